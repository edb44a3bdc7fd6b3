/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Wraps a member's transport, and records the envelopes that the member sends. */
final class RecordedEnvelopes implements TransportProvider {

  /** The kind of the question to a former leader about its running jobs. */
  private static final int QUESTION = 8;

  private final TransportProvider provider;
  private final UnaryOperator<Member> route;
  private final CompletableFuture<RequestHandler> served = new CompletableFuture<>();
  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger answers = new AtomicInteger();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  RecordedEnvelopes(TransportProvider provider) {
    this(provider, UnaryOperator.identity());
  }

  /** {@code route} gives each peer the address at which the transport calls it. */
  RecordedEnvelopes(TransportProvider provider, UnaryOperator<Member> route) {
    this.provider = provider;
    this.route = route;
  }

  /** Returns the member's side of the transport. */
  RequestHandler handler() {
    return served.join();
  }

  /** Counts the envelopes of all kinds. */
  int sent() {
    return sent.get();
  }

  /** Counts the questions that were answered or have failed. */
  int questions() {
    return answers.get() + failures.size();
  }

  /** Counts the questions that were answered. */
  int answers() {
    return answers.get();
  }

  /** Returns the exception of each question that was not answered. */
  List<Throwable> failures() {
    return List.copyOf(failures);
  }

  @Override
  public String name() {
    return provider.name();
  }

  @Override
  public Transport open(TransportContext context) throws IOException {
    return new Recording(provider.open(context));
  }

  @Override
  public String toString() {
    return "%s answers, and the failures %s".formatted(answers, failures);
  }

  private final class Recording implements Transport {
    private final Transport real;

    Recording(Transport real) {
      this.real = real;
    }

    @Override
    public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
      sent.incrementAndGet();
      CompletableFuture<Envelope> reply = real.exchange(route.apply(member), request, timeout);
      return request.kind() == QUESTION ? reply.whenComplete(this::onResult) : reply;
    }

    private void onResult(Envelope answer, Throwable failure) {
      if (failure == null) {
        answers.incrementAndGet();
      } else {
        failures.add(failure);
      }
    }

    @Override
    public void serve(RequestHandler handler) {
      served.complete(handler);
      real.serve(handler);
    }

    @Override
    public Reply call(Member member, Request request, Duration timeout)
        throws IOException, InterruptedException {
      return real.call(route.apply(member), request, timeout);
    }

    @Override
    public int maxMessageBytes() {
      return real.maxMessageBytes();
    }

    @Override
    public void peersChanged(Collection<Member> peers) {
      real.peersChanged(peers.stream().map(route).toList());
    }

    @Override
    public void close() {
      real.close();
    }
  }
}
