/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import java.time.Duration;

/**
 * How long this side waits for a peer, and how often it tries again.
 *
 * @param connect for the connect and the handshake together. It is shorter than any system's own
 *     timeout, so a connect that fails within it has not timed out.
 * @param minBackoff the pause after the first failed attempt
 * @param maxBackoff the longest pause between two attempts
 * @param silence a connection with unanswered calls is closed if nothing arrives for this long. A
 *     new connection works as soon as the network does, while the old one may wait minutes for its
 *     next retransmission.
 */
public record Timeouts(
    Duration connect, Duration minBackoff, Duration maxBackoff, Duration silence) {

  public static final Timeouts DEFAULTS =
      new Timeouts(
          Duration.ofSeconds(2),
          Duration.ofMillis(20),
          Duration.ofMillis(500),
          Duration.ofSeconds(1));
}
