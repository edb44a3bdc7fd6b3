/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import java.time.Instant;

/** The monotonic clock and the wall clock of a machine. For any thread. */
public interface Clock {

  /**
   * If reading both clocks takes longer, the thread was preempted and the readings do not match.
   */
  long MAX_READING_NANOS = 1_000_000;

  /**
   * How often {@link #instantOf} reads both clocks before it accepts readings that do not match.
   */
  int MAX_READINGS = 5;

  /** Nanoseconds since an arbitrary moment. The value may overflow, so compare differences only. */
  long nanoTime();

  /** The wall clock, which may be set forwards and backwards. No timeout depends on it. */
  Instant wallTime();

  /**
   * Converts a value of {@link #nanoTime} to wall time, by the present offset between the clocks.
   */
  default Instant instantOf(long nanos) {
    for (int readings = 1; ; readings++) {
      long before = nanoTime();
      Instant wall = wallTime();
      if (nanoTime() - before <= MAX_READING_NANOS || readings == MAX_READINGS) {
        return wall.minusNanos(before - nanos);
      }
    }
  }
}
