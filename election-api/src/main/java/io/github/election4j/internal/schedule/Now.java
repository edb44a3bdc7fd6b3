/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** One reading of the monotonic clock, which may overflow, and the wall clock, which may be set. */
public record Now(long nanos, Instant wall) {

  /** Converts by the present offset between the clocks, even if the wall clock was set since. */
  Instant wallAt(long atNanos) {
    return wall.plusNanos(atNanos - nanos);
  }

  /** Negative for a time in the past. Saturates instead of overflowing. */
  long nanosUntil(Instant time) {
    return TimeUnit.NANOSECONDS.convert(Duration.between(wall, time));
  }
}
