/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.platform.Clock;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * Detects that the wall clock has advanced much further than the monotonic clock. This usually
 * means that the host was suspended, so a lease that looks valid may have expired (design, section
 * 4 rule 12, Not covered). Setting the wall clock forward has the same effect and also ends a
 * leadership, which is safe.
 */
final class SuspensionDetector {

  /**
   * On Windows, the wall clock advances in ticks of up to 15.6 ms, and such a tick must not be
   * mistaken for a suspension.
   */
  private static final long MIN_TOLERANCE_NANOS = 20_000_000;

  private final Clock clock;
  private final long toleranceNanos;
  private OptionalLong lastOffsetNanos = OptionalLong.empty();

  SuspensionDetector(Clock clock, long toleranceNanos) {
    this.clock = clock;
    this.toleranceNanos = Math.max(toleranceNanos, MIN_TOLERANCE_NANOS);
  }

  /**
   * Returns how far the wall clock has jumped ahead of the monotonic clock since the last call, or
   * empty if the jump is within the tolerance.
   */
  OptionalLong jump() {
    long before = clock.nanoTime();
    Instant wall = clock.wallTime();
    if (clock.nanoTime() - before > Clock.MAX_READING_NANOS) {
      return OptionalLong.empty();
    }
    long offset = wall.getEpochSecond() * 1_000_000_000 + wall.getNano() - before;
    long ahead = lastOffsetNanos.isPresent() ? offset - lastOffsetNanos.getAsLong() : 0;
    lastOffsetNanos = OptionalLong.of(offset);
    return ahead > toleranceNanos ? OptionalLong.of(ahead) : OptionalLong.empty();
  }
}
