/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * A simultaneous reading of the monotonic clock and the wall clock. The monotonic clock may
 * overflow, and the wall clock may be set forwards or backwards.
 */
public record Now(long nanos, Instant wall) {

  /**
   * Converts a monotonic time to a wall-clock time. Uses the current offset between the clocks,
   * even if the wall clock has been adjusted since {@code atNanos}.
   */
  Instant wallAt(long atNanos) {
    return wall.plusNanos(atNanos - nanos);
  }

  /**
   * Returns the number of nanoseconds until {@code time}, which is negative if {@code time} is in
   * the past. The result saturates instead of overflowing.
   */
  long nanosUntil(Instant time) {
    return TimeUnit.NANOSECONDS.convert(Duration.between(wall, time));
  }
}
