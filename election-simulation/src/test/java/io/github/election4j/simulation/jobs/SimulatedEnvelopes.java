/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.RecordCodec;
import io.github.election4j.core.records.RecordMessage;
import io.github.election4j.core.records.RecordMessage.Kind;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.internal.adapter.Calls;
import io.github.election4j.internal.adapter.Router;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The envelopes of one process, over the real protocol of the adapter for bytes and the network of
 * its simulation. It also checks that an idle leader sends nothing, and that it reports jobs with a
 * fixed delay at most once a second.
 */
public final class SimulatedEnvelopes implements Router.Receiver {

  private static final String GROUP = "jobs";

  /** Less than any transport may declare, so that even a few records need several envelopes. */
  private static final int MAX_FRAME_BYTES = 700;

  /** The way of one envelope and of its reply. A message that is lost never arrives. */
  public interface Route {

    void there(Runnable arrival);

    void back(Runnable arrival);

    /** The process at the called address, at the moment of the arrival. */
    Optional<JobProcess> callee();

    /** Whether the absence of a process is reported, as by a refused connection. */
    boolean refuses();
  }

  private final Calls calls = new Calls(GROUP, MAX_FRAME_BYTES, 0);
  private final Router router = new Router(MAX_FRAME_BYTES);
  private final JobProcess process;
  private final Map<String, Long> reportedAt = new HashMap<>();
  private final Map<String, List<JobRecord>> backlogs = new HashMap<>();

  /** The records of earlier leaders that this process has sent. */
  private final Set<JobRecord> inherited = new HashSet<>();

  /** The latest term in which this process has sent all its records to a peer. */
  private long completeTerm;

  /** While this is true, it answers no envelope, as when its worker is starved. */
  boolean isDeaf;

  /** How many of its next reads the network loses. */
  int readsToLose;

  @SuppressWarnings("ArrayRecordComponent") // Arrivals are never compared.
  private record Arrival(long at, byte[] request) {}

  /** The envelopes that this process has received, which a broker may deliver again. */
  private final List<Arrival> received = new ArrayList<>();

  SimulatedEnvelopes(JobProcess process, String id) {
    router.tryAdd(GROUP, id, this);
    this.process = process;
  }

  public CompletableFuture<Envelope> exchange(
      String peer, Envelope request, Duration timeout, Route route) {
    CompletableFuture<Envelope> reply = new CompletableFuture<>();
    RecordMessage message = decode(request);
    checkIsNeeded(peer, message);
    checkReadIsFinal(message);
    Calls.Call<Envelope> call;
    try {
      call = calls.newCall(peer, request);
    } catch (IOException oversized) {
      process.require(false, Invariant.JOB_IS_ON_RECORD, request, "does not fit the transport");
      return CompletableFuture.failedFuture(oversized);
    }
    Consumer<Runnable> back = arrival -> route.back(() -> process.platform.run(arrival));
    Consumer<byte[]> answer = bytes -> back.accept(() -> complete(reply, call, bytes));
    process.platform.runAfter(
        timeout.toNanos(), () -> reply.completeExceptionally(new TimeoutException()));
    if (message.kind() == Kind.READ) {
      watchRead(peer, message.term(), reply);
    }
    if (message.kind() == Kind.READ && readsToLose > 0) {
      readsToLose--;
      return reply;
    }
    route.there(
        () -> {
          Optional<JobProcess> callee = route.callee();
          if (callee.isPresent()) {
            callee.get().platform.run(() -> deliver(callee.get(), message, call, answer));
          } else if (route.refuses()) {
            back.accept(
                () -> reply.completeExceptionally(new ConnectException("Connection refused")));
          }
        });
    return reply;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback only counts.
  private void watchRead(String peer, long term, CompletableFuture<Envelope> reply) {
    reply.whenComplete(
        (answer, failure) -> process.memory.onReadEnded(term, peer, failure == null));
  }

  private void deliver(
      JobProcess callee,
      RecordMessage message,
      Calls.Call<Envelope> call,
      Consumer<byte[]> answer) {
    if (message.kind() == Kind.READ) {
      process.memory.onReadArrived(message.term(), callee);
    }
    callee.envelopes().received.add(new Arrival(process.now(), call.request()));
    callee.envelopes().receive(call.request(), answer);
  }

  /**
   * Delivers the envelopes again that earlier processes at this address have received until a true
   * time.
   */
  void replayUntil(long at) {
    process.history.note(process.id, "receives old envelopes again");
    process.history.processes().stream()
        .filter(earlier -> earlier.id.equals(process.id) && !earlier.equals(process))
        .flatMap(earlier -> earlier.envelopes().received.stream())
        .filter(old -> old.at <= at)
        .forEach(old -> receive(old.request, reply -> {}));
  }

  public static int maxMessageBytes() {
    return new Calls(GROUP, MAX_FRAME_BYTES, 0).maxMessageBytes();
  }

  private static void complete(
      CompletableFuture<Envelope> reply, Calls.Call<Envelope> call, byte[] bytes) {
    try {
      reply.complete(call.decodeReply(bytes));
    } catch (IOException refused) {
      reply.completeExceptionally(refused);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The router's result never fails.
  private void receive(byte[] request, Consumer<byte[]> answer) {
    router.answer(request, ByteTransport.Caller.at("").asMember()).thenAccept(answer);
  }

  @Override
  public CompletableFuture<Envelope> onEnvelope(Envelope request, RequestHandler.Origin origin) {
    return isDeaf ? new CompletableFuture<>() : process.handler().exchange(request, origin);
  }

  @Override
  public CompletableFuture<Reply> onRequest(Request request, RequestHandler.Origin origin) {
    throw new IllegalStateException("requests take the simulated transport");
  }

  private static RecordMessage decode(Envelope request) {
    try {
      return RecordCodec.decode(request);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Once a leader has sent all its records, no further run of an earlier leader may appear. */
  private void checkReadIsFinal(RecordMessage message) {
    if (message.kind() == Kind.APPEND) {
      for (JobRecord record : message.records()) {
        boolean isInherited =
            record.version().term() < message.term()
                && record.start().filter(run -> !run.memberId().equals(process.id)).isPresent();
        process.require(
            !isInherited || !inherited.add(record) || message.term() != completeTerm,
            Invariant.JOB_IS_ON_RECORD,
            record,
            "was merged after the read");
      }
      completeTerm = message.memory().configuration() > 0 ? message.term() : completeTerm;
    }
  }

  private void checkIsNeeded(String peer, RecordMessage message) {
    // A call by hand and the close of a registration are reported at once, even for a fixed delay.
    JobPlan plan = process.history.plan;
    if (message.kind() == Kind.APPEND && !plan.runsByHand() && !plan.closesRegistrations()) {
      // Records that do not fit into one envelope follow at once. Only the last part has a memory.
      backlogs.computeIfAbsent(peer, absent -> new ArrayList<>()).addAll(message.records());
      if (message.memory().configuration() == 0) {
        return;
      }
      List<JobRecord> records = backlogs.remove(peer);
      Long lastAt = reportedAt.put(peer, process.now());
      boolean isReport = records.stream().allMatch(record -> record.schedule().contains("delay"));
      if (isReport && lastAt != null && process.leadsSteadily()) {
        process.require(
            !records.isEmpty() && process.now() - lastAt > SECOND * 9 / 10,
            Invariant.JOB_IS_ON_RECORD,
            "an envelope to " + peer,
            "is sent without need");
      }
    }
  }
}
