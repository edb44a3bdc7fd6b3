/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import java.time.Instant;
import java.util.OptionalLong;

/** The two clocks of this machine; tests use others. */
interface Clock {

  /** How often both clocks are read at most for one answer. */
  int READINGS = 5;

  Clock SYSTEM =
      new Clock() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public Instant wallTime() {
          return Instant.now();
        }
      };

  /** The monotonic clock, in nanoseconds since an arbitrary moment; compared by difference only. */
  long nanoTime();

  /** The wall clock; may be set forwards and backwards. */
  Instant wallTime();

  /**
   * If reading both clocks takes longer, the thread was preempted, and the readings do not match.
   */
  long LONGEST_READING_NANOS = 1_000_000;

  /** When a moment of the monotonic clock was, by the present time of the wall clock. */
  default Instant instantOf(long nanos) {
    for (int tries = 1; ; tries++) {
      long before = nanoTime();
      Instant wall = wallTime();
      if (nanoTime() - before <= LONGEST_READING_NANOS || tries == READINGS) {
        return wall.minusNanos(before - nanos);
      }
    }
  }

  /**
   * Notices that the wall clock has advanced much further than the monotonic clock. The machine was
   * probably suspended, and a lease that looks valid has ended (design, section 4 rule 12). A wall
   * clock that an operator sets forwards looks the same, and ends a leadership without need, which
   * is safe. For one thread at a time.
   */
  final class SuspensionWatch {

    private final Clock clocks;
    private final long toleranceNanos;
    private OptionalLong lastOffsetNanos = OptionalLong.empty();

    SuspensionWatch(Clock clocks, long toleranceNanos) {
      this.clocks = clocks;
      this.toleranceNanos = toleranceNanos;
    }

    /**
     * By how many nanoseconds the wall clock has run ahead since the last call; empty if hardly.
     */
    OptionalLong jump() {
      long before = clocks.nanoTime();
      Instant wall = clocks.wallTime();
      if (clocks.nanoTime() - before > LONGEST_READING_NANOS) {
        return OptionalLong.empty();
      }
      long offset = wall.getEpochSecond() * 1_000_000_000 + wall.getNano() - before;
      long ahead = lastOffsetNanos.isPresent() ? offset - lastOffsetNanos.getAsLong() : 0;
      lastOffsetNanos = OptionalLong.of(offset);
      return ahead > toleranceNanos ? OptionalLong.of(ahead) : OptionalLong.empty();
    }
  }
}
