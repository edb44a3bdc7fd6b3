/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.platform.Clock;
import java.time.Instant;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Detecting that the machine was suspended")
class SuspensionDetectorTest {

  private static final long MILLI = 1_000_000;

  /** Clocks that only the test advances. */
  private static final class HandClocks implements Clock {

    private long nanos;
    private long wallMillis = 1_700_000_000_000L;
    private long nanosPerReading;
    private int preemptions;

    void pass(long millis) {
      nanos += millis * MILLI;
      wallMillis += millis;
    }

    @Override
    public long nanoTime() {
      nanos += nanosPerReading;
      if (preemptions > 0) {
        preemptions--;
        pass(50);
      }
      return nanos;
    }

    @Override
    public Instant wallTime() {
      return Instant.ofEpochMilli(wallMillis);
    }
  }

  private final HandClocks clocks = new HandClocks();
  private final SuspensionDetector watch = new SuspensionDetector(clocks, 60 * MILLI);

  @Test
  @DisplayName(
      "A machine suspension is not reported as long as the wall clock and the monotonic clock"
          + " advance by the same amount")
  void steady() {
    assertEquals(OptionalLong.empty(), watch.jump());
    clocks.pass(3_600_000);
    assertEquals(OptionalLong.empty(), watch.jump());
  }

  @Test
  @DisplayName(
      "A machine suspension is detected exactly once when the wall clock jumps ahead of the"
          + " monotonic clock")
  void suspended() {
    assertEquals(OptionalLong.empty(), watch.jump());
    clocks.pass(10);
    clocks.wallMillis += 61;
    assertEquals(OptionalLong.of(61 * MILLI), watch.jump());
    assertEquals(OptionalLong.empty(), watch.jump());
  }

  @Test
  @DisplayName(
      "One tick of a coarse wall clock is not mistaken for a machine suspension, even with a very"
          + " short lease")
  void coarseTick() {
    SuspensionDetector ofShortLease = new SuspensionDetector(clocks, 5 * MILLI);
    assertEquals(OptionalLong.empty(), ofShortLease.jump());
    clocks.wallMillis += 16;
    assertEquals(OptionalLong.empty(), ofShortLease.jump());
    clocks.wallMillis += 21;
    assertEquals(OptionalLong.of(21 * MILLI), ofShortLease.jump());
  }

  @Test
  @DisplayName("Many small corrections of the wall clock are not mistaken for a machine suspension")
  void slewed() {
    assertEquals(OptionalLong.empty(), watch.jump());
    for (int i = 0; i < 100; i++) {
      clocks.pass(50);
      clocks.wallMillis += 5;
      assertEquals(OptionalLong.empty(), watch.jump());
    }
  }

  @Test
  @DisplayName("Setting the wall clock back is not mistaken for a machine suspension")
  void setBack() {
    assertEquals(OptionalLong.empty(), watch.jump());
    clocks.wallMillis -= 3_600_000;
    assertEquals(OptionalLong.empty(), watch.jump());
  }

  @Test
  @DisplayName(
      "A thread preemption between two clock readings is not mistaken for a machine suspension,"
          + " even at the next check")
  void preempted() {
    assertEquals(OptionalLong.empty(), watch.jump());
    clocks.nanosPerReading = 200 * MILLI;
    assertEquals(OptionalLong.empty(), watch.jump());
    clocks.nanosPerReading = 0;
    clocks.wallMillis += 400;
    assertEquals(OptionalLong.empty(), watch.jump());
  }

  @Test
  @DisplayName(
      "A monotonic time is converted to the correct wall-clock time, even if the thread is"
          + " preempted during the conversion")
  void order() {
    long gain = clocks.nanos;
    clocks.pass(100);
    clocks.preemptions = 3;
    assertEquals(Instant.ofEpochMilli(clocks.wallMillis - 100), clocks.instantOf(gain));
  }
}
