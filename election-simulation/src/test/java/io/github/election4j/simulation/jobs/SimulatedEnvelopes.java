/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.internal.records.RecordCodec;
import io.github.election4j.internal.records.RecordMessage;
import io.github.election4j.internal.records.RecordMessage.Kind;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Speaker;
import io.github.election4j.wire.Envelope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The envelopes of one process, over the network of its simulation. It also checks that an idle
 * leader sends nothing, and that it reports jobs with a fixed delay at most once a second.
 */
public final class SimulatedEnvelopes {

  /** The way of one envelope and of its reply. A message that is lost never arrives. */
  public interface Route {

    void there(Runnable arrival);

    void back(Runnable arrival);

    /** The process at the called address, at the moment of the arrival. */
    Optional<JobProcess> callee();

    /** Whether the absence of a process is reported, as by a refused connection. */
    boolean refuses();
  }

  private final JobProcess process;
  private final Map<String, Long> reportedAt = new HashMap<>();

  /** Whether its release or its transport has no envelopes. */
  final boolean isLegacy;

  /** While this is true, it answers no envelope, as when its worker is starved. */
  boolean isDeaf;

  SimulatedEnvelopes(JobProcess process, boolean isLegacy) {
    this.process = process;
    this.isLegacy = isLegacy;
  }

  public CompletableFuture<Envelope> exchange(
      String peer, Envelope request, Duration timeout, Route route) {
    CompletableFuture<Envelope> reply = new CompletableFuture<>();
    if (isLegacy) {
      reply.completeExceptionally(new UnsupportedOperationException("a legacy member"));
      return reply;
    }
    checkIsNeeded(peer, request);
    Consumer<Throwable> fail =
        failure ->
            route.back(() -> process.platform.run(() -> reply.completeExceptionally(failure)));
    Consumer<Envelope> answer =
        envelope -> route.back(() -> process.platform.run(() -> reply.complete(envelope)));
    process.platform.runAfter(
        timeout.toNanos(), () -> reply.completeExceptionally(new TimeoutException()));
    route.there(
        () -> {
          Optional<JobProcess> callee = route.callee();
          if (callee.isPresent()) {
            callee
                .get()
                .platform
                .run(() -> callee.get().envelopes().receive(request, answer, fail));
          } else if (route.refuses()) {
            fail.accept(new ConnectException("Connection refused"));
          }
        });
    return reply;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback takes the failure.
  private void receive(Envelope request, Consumer<Envelope> answer, Consumer<Throwable> fail) {
    if (isLegacy) {
      fail.accept(new UnsupportedOperationException("a legacy member"));
    } else if (!isDeaf) {
      RequestHandler.Origin origin =
          new RequestHandler.Origin("", false, new Speaker.Greeted(request.sender()));
      process
          .handler()
          .exchange(request, origin)
          .whenComplete(
              (reply, failure) -> {
                if (failure == null) {
                  answer.accept(reply);
                } else {
                  fail.accept(failure);
                }
              });
    }
  }

  private void checkIsNeeded(String peer, Envelope request) {
    RecordMessage message;
    try {
      message = RecordCodec.decode(request);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    if (message.kind() == Kind.APPEND) {
      Long lastAt = reportedAt.put(peer, process.now());
      boolean isReport =
          message.records().stream().allMatch(record -> record.schedule().contains("delay"));
      if (isReport && lastAt != null && process.leadsSteadily()) {
        process.require(
            !message.records().isEmpty() && process.now() - lastAt > SECOND * 9 / 10,
            Invariant.JOB_IS_ON_RECORD,
            "an envelope to " + peer,
            "is sent without need");
      }
    }
  }
}
