/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import java.util.Locale;

/**
 * The bounds on what other processes can make a port hold, with their defaults. The names of the
 * constants become the names of published counters, and must not change.
 *
 * <p>A <em>stranger</em> is an operator, or a caller that claims a member id which the
 * configuration does not contain.
 */
public enum Limit {
  /** Connections that have not finished their handshake. */
  HANDSHAKES(64),
  /** Milliseconds for a handshake. */
  HANDSHAKE_TIME(2_000),
  /** Connections that have finished their handshake. */
  CONNECTIONS(512),
  /** The part of {@link #CONNECTIONS} that strangers may have. The rest is reserved for members. */
  CONNECTIONS_OF_STRANGERS(128),
  /** The part of {@link #CONNECTIONS_OF_STRANGERS} that one host may have. */
  CONNECTIONS_OF_HOST(64),
  /**
   * Connections that claim the same member id. A member needs two while it reconnects, and a false
   * claim must not displace them.
   */
  CONNECTIONS_OF_MEMBER(4),
  /** Milliseconds for which a stranger may be silent while it has no request in progress. */
  IDLE_TIME(30_000),
  /** Milliseconds from the first byte of a frame to its last. */
  FRAME_TIME(10_000),
  /** The longest body from an operator: 255 members of 250 bytes each fit. */
  FRAME_BYTES(64 << 10),
  /** Unanswered requests of one connection. */
  REQUESTS_OF_CONNECTION(256),
  /** Unanswered requests of all connections; strangers may have an eighth of them. */
  REQUESTS(1_024),
  /** Bytes held for one connection: eight of the largest messages, with their replies. */
  BYTES_OF_CONNECTION(6 << 20),
  /** Bytes held for all connections; strangers may have half of them. */
  BYTES(64 << 20);

  private final long defaultValue;

  Limit(long defaultValue) {
    this.defaultValue = defaultValue;
  }

  /** The name under which the limit is counted and documented. */
  public String counter() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  long defaultValue() {
    return defaultValue;
  }
}
