/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Member;
import io.github.election4j.spi.EnvelopeTransport;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * The transport of an election, which stays the same for its users when a replica moves to another
 * address. No method that a step calls takes the lock.
 */
sealed class ReplaceableTransport implements NonBlockingTransport {

  /**
   * The open transport as it was given and as it is used, and the sums of the counters of those
   * before it.
   */
  private record Current(
      Transport given, NonBlockingTransport transport, Map<String, Long> earlier) {}

  private final Function<Transport, NonBlockingTransport> adapter;
  private volatile Current current;

  /** Orders {@link #replace} and {@link #close}, so that no transport stays open. */
  private final ReentrantLock lock = new ReentrantLock();

  private boolean closed;

  /**
   * The result is an {@link EnvelopeTransport} only if {@code first} is one. {@code adapter} is
   * applied to each transport that blocks.
   */
  static ReplaceableTransport of(
      Transport first, Function<Transport, NonBlockingTransport> adapter) {
    return first instanceof EnvelopeTransport
        ? new WithEnvelopes(first, adapter)
        : new ReplaceableTransport(first, adapter);
  }

  private ReplaceableTransport(Transport first, Function<Transport, NonBlockingTransport> adapter) {
    this.adapter = adapter;
    current = new Current(first, adapt(first), Map.of());
  }

  private NonBlockingTransport adapt(Transport transport) {
    return transport instanceof NonBlockingTransport nonBlocking
        ? nonBlocking
        : adapter.apply(transport);
  }

  /** Frees the present address. Requests fail until {@link #replace}. Blocks. */
  void release() {
    current.transport().close();
  }

  /**
   * Serves through {@code next}, or closes it if the election is closed. For a member without
   * peers, after {@link #release}.
   */
  void replace(Transport next, RequestHandler handler) {
    lock.lock();
    try {
      if (closed) {
        next.close();
        return;
      }
      // The socket provider owns its counters, so the new transport may report the old counts too.
      Map<String, Long> earlier = counters();
      next.counters().forEach((name, count) -> earlier.merge(name, -count, Long::sum));
      current = new Current(next, adapt(next), earlier);
      serve(handler);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void serve(RequestHandler handler) {
    current.transport().serve(handler);
  }

  @Override
  public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
    current.transport().send(member, request, timeout, receiver);
  }

  @Override
  public Reply call(Member member, Request request, Duration timeout)
      throws IOException, InterruptedException {
    return current.transport().call(member, request, timeout);
  }

  @Override
  public void peersChanged(Collection<Member> peers) {
    current.transport().peersChanged(peers);
  }

  @Override
  public Map<String, Long> counters() {
    Current now = current;
    Map<String, Long> sums = new LinkedHashMap<>(now.earlier());
    // A point in time, such as a certificate's expiry, is no count: its sum would defeat an alert.
    sums.keySet().removeIf(name -> name.endsWith("-epoch-seconds"));
    now.transport().counters().forEach((name, count) -> sums.merge(name, count, Long::sum));
    return sums;
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
    release();
  }

  /**
   * All transports of an election come from one provider, so each replacement has envelopes too.
   */
  private static final class WithEnvelopes extends ReplaceableTransport
      implements EnvelopeTransport {

    WithEnvelopes(Transport first, Function<Transport, NonBlockingTransport> adapter) {
      super(first, adapter);
    }

    private EnvelopeTransport envelopes() {
      return (EnvelopeTransport) super.current.given();
    }

    @Override
    public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
      return envelopes().exchange(member, request, timeout);
    }

    @Override
    public int maxMessageBytes() {
      return envelopes().maxMessageBytes();
    }
  }
}
