/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import java.time.Duration;

/** A time on a monotonic clock by which something must have happened. */
public record Deadline(Clock clock, long atNanos) {

  /** Longer than any process lives, and short enough to be added to a time without overflow. */
  private static final Duration MAX_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE / 4);

  /** A negative timeout has passed already. */
  public static Deadline after(Clock clock, Duration timeout) {
    Duration bounded = timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
    return new Deadline(clock, clock.nanoTime() + (bounded.isNegative() ? 0 : bounded.toNanos()));
  }

  public Deadline plus(Duration more) {
    return new Deadline(clock, atNanos + more.toNanos());
  }

  /** Zero when the deadline has passed. */
  public long remainingNanos() {
    return Math.max(0, atNanos - clock.nanoTime());
  }

  public boolean hasPassed() {
    return remainingNanos() == 0;
  }
}
