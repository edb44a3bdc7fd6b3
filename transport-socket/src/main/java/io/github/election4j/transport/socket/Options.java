/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;

/**
 * How a socket transport is set up: where it listens if not at the member's own address, its TLS,
 * the limits that are not as usual, and what makes its platform threads. Members with equal options
 * may share a port.
 */
record Options(
    Optional<Address> bind,
    Optional<SocketTls> tls,
    Map<Limit, Long> limits,
    Timeouts timeouts,
    ThreadFactory threads) {

  private static final long MIN_BYTES = 2 << 20;

  static final Options DEFAULTS = forHeap(Runtime.getRuntime().maxMemory());

  /**
   * The defaults for a process whose heap may become so large: together, the limits let others have
   * less than half of it, if it is of 32 MB or more.
   */
  static Options forHeap(long heapBytes) {
    Timeouts usual =
        new Timeouts(
            Duration.ofSeconds(2),
            Duration.ofMillis(20),
            Duration.ofMillis(500),
            Duration.ofSeconds(1));
    return new Options(
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            usual,
            Thread.ofPlatform().daemon().factory())
        .with(Limit.BYTES, Math.clamp(heapBytes / 4, MIN_BYTES, Limit.BYTES.defaultValue()));
  }

  Options withBind(Address address) {
    return new Options(Optional.of(address), tls, limits, timeouts, threads);
  }

  Options withTls(SocketTls changed) {
    return new Options(bind, Optional.of(changed), limits, timeouts, threads);
  }

  Options withTimeouts(Timeouts changed) {
    return new Options(bind, tls, limits, changed, threads);
  }

  Options with(Limit limit, long number) {
    Map<Limit, Long> changed = new EnumMap<>(Limit.class);
    changed.putAll(limits);
    changed.put(limit, number);
    return new Options(bind, tls, changed, timeouts, threads);
  }

  long of(Limit limit) {
    return limits.getOrDefault(limit, limit.defaultValue());
  }

  Duration time(Limit limit) {
    return Duration.ofMillis(of(limit));
  }

  /**
   * How long this side waits for a peer, and how often it tries. {@code connect} is for the
   * handshake too, and shorter than the time after which any system gives up by itself, so that a
   * failed connect within it was refused. A connection on which calls were made, and nothing came
   * for {@code silence}, is given up: a new one gets through as soon as the network does, while the
   * old one may wait for its next retransmission for minutes.
   */
  record Timeouts(Duration connect, Duration minBackoff, Duration maxBackoff, Duration silence) {}

  /**
   * What others can have too much of, and how much they may have unless it is set. The names are
   * published, and never change.
   */
  enum Limit {
    /** Connections whose other side has not said who it is. */
    HANDSHAKES(64),
    /** Milliseconds until it must have. */
    HANDSHAKE_TIME(2_000),
    /** Connections whose handshake is over. */
    CONNECTIONS(512),
    /** Of these, the connections of strangers: the other places are kept for members. */
    CONNECTIONS_OF_STRANGERS(128),
    /** Of these, the connections from one host. */
    CONNECTIONS_OF_HOST(64),
    /**
     * Connections that say that they are of the same member. More than one, since a stranger that
     * merely says so must not displace the member. A member needs one, and two while it connects
     * anew.
     */
    CONNECTIONS_OF_MEMBER(4),
    /** Milliseconds in which a stranger sends nothing, and nothing is worked on for it. */
    IDLE_TIME(30_000),
    /** Milliseconds for the rest of a frame that has begun. */
    FRAME_TIME(10_000),
    /** The longest body from an operator: 255 members of 250 bytes each fit. */
    FRAME_BYTES(64 << 10),
    /** Requests of one connection that have no reply yet. */
    REQUESTS_OF_CONNECTION(256),
    /** Requests of all connections that have no reply yet; strangers may have an eighth of them. */
    REQUESTS(1_024),
    /** Bytes held for one connection: eight of the largest messages, with their replies. */
    BYTES_OF_CONNECTION(6 << 20),
    /** Bytes held for all connections; strangers may have half of them. */
    BYTES(64 << 20);

    private final long defaultValue;

    Limit(long usual) {
      this.defaultValue = usual;
    }

    /** The name under which it is counted and documented. */
    String counter() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    long defaultValue() {
      return defaultValue;
    }
  }
}
