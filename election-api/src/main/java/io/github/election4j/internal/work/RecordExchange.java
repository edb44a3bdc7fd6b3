/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.internal.records.Members;
import io.github.election4j.internal.records.RecordCall;
import io.github.election4j.internal.records.RecordCodec;
import io.github.election4j.internal.records.RecordMessage;
import io.github.election4j.internal.records.Replication;
import io.github.election4j.wire.Envelope;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Carries the messages of a {@link Replication} between the worker and the host's transport. The
 * transport's threads only queue their work, because a lease depends on them.
 */
final class RecordExchange {

  static final String CHECK_TRANSPORT =
      "Check that the transport and any proxy deliver envelopes, and that a transport with a size"
          + " limit declares it in maxMessageBytes()";

  private static final String NO_ENVELOPES =
      "keeps no records of its scheduled jobs, because its transport has no envelopes. A failover"
          + " can lose or repeat a tick, and each hand-over repeats a finished job with"
          + " atLeastOnceWithin. Let the transport, and any wrapper around it, implement"
          + " ByteTransport or EnvelopeTransport";

  private final AtomicBoolean warned = new AtomicBoolean();
  private final WorkHost host;
  private final BatchWorker worker;
  private final Replication replication;

  /** Updates the replication, and returns the members by which it was updated. */
  private final Supplier<Members> update;

  private Optional<Throwable> lastFailure = Optional.empty();

  RecordExchange(
      WorkHost host, BatchWorker worker, Replication replication, Supplier<Members> update) {
    this.host = host;
    this.worker = worker;
    this.replication = replication;
    this.update = update;
  }

  /** Present if this member's transport has no envelopes. For any thread. */
  Optional<String> limitation() {
    return host.maxEnvelopeBodyBytes().isPresent()
        ? Optional.empty()
        : Optional.of("this member " + NO_ENVELOPES);
  }

  /** Warns at most once. For any thread. */
  void warnIfNoEnvelopes() {
    if (limitation().isPresent() && !warned.getAndSet(true)) {
      String text = "This member " + NO_ENVELOPES + ".";
      host.log(WorkHost.Level.WARNING, host.members().term(), text, text, Optional.empty());
    }
  }

  /** Answers an envelope whose sender the host has verified. For any thread. */
  CompletableFuture<Envelope> answer(Envelope request) {
    CompletableFuture<Envelope> reply = new CompletableFuture<>();
    worker.submit(
        () -> {
          try {
            RecordMessage message = RecordCodec.decode(request);
            Members members = update.get();
            if (!members.isGenuine(request.sender(), RecordCodec.identityIn(request))) {
              throw new IOException(
                  "the envelope lacks the identity of member " + request.sender());
            }
            reply.complete(
                RecordCodec.encode(
                    members.self(), 0, replication.answer(request.sender(), message, members)));
          } catch (IOException | RuntimeException refused) {
            reply.completeExceptionally(refused);
          }
        });
    return reply;
  }

  /** On the worker. */
  Optional<Throwable> lastFailure() {
    return lastFailure;
  }

  /** Sends what is due, and returns the time until the next call. On the worker. */
  long poll(Members members, long nowNanos) {
    return replication.poll(members, nowNanos, call -> send(members, call));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback takes the failure.
  private void send(Members members, RecordCall call) {
    CompletableFuture<Envelope> reply;
    try {
      reply =
          host.exchange(
              call.peer(),
              RecordCodec.encode(
                  members.self(), members.identityOf(members.self()), call.request()));
    } catch (RuntimeException | Error failure) {
      reply = CompletableFuture.failedFuture(failure);
    }
    reply.whenComplete(
        (envelope, failure) -> worker.submit(() -> onResult(call, envelope, failure)));
    worker.expectTask();
  }

  private void onResult(RecordCall call, Envelope reply, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof UnsupportedOperationException) {
      call.receiver().onUnsupported();
      return;
    }
    lastFailure = Optional.ofNullable(cause).or(() -> lastFailure);
    Optional<RecordMessage> message = Optional.empty();
    try {
      if (reply != null && reply.sender().equals(call.peer())) {
        message = Optional.of(RecordCodec.decode(reply));
      }
    } catch (IOException | UnsupportedOperationException unreadable) {
      String text =
          "Member " + call.peer() + " has sent records of jobs that cannot be read: " + unreadable;
      host.log(
          WorkHost.Level.WARNING,
          call.request().term(),
          "unreadable records",
          text,
          Optional.empty());
    }
    long nowNanos = host.nanoTime();
    message.ifPresentOrElse(
        read -> call.receiver().onReply(read, nowNanos), () -> call.receiver().onFailure(nowNanos));
  }
}
