/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.ElectionCounters.Absence;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The time that a member spends without a leader")
class TimeWithoutLeaderTest {

  private TimeWithoutLeader absence = new TimeWithoutLeader(true, 100, 0, 0);

  private static Absence nanos(long now, long longest, long total) {
    return new Absence(Duration.ofNanos(now), Duration.ofNanos(longest), Duration.ofNanos(total));
  }

  @Test
  @DisplayName("The time without a leader is measured from the moment the member starts")
  void first() {
    assertEquals(nanos(7, 7, 7), absence.snapshot(107));
    absence = absence.with(true, 110);
    assertEquals(nanos(20, 20, 20), absence.snapshot(120));
  }

  @Test
  @DisplayName(
      "The time without a leader is reported as the current period, the longest period and the"
          + " total")
  void several() {
    absence = absence.with(false, 130);
    assertEquals(nanos(0, 30, 30), absence.snapshot(500));
    absence = absence.with(false, 600);
    absence = absence.with(true, 700);
    assertEquals(nanos(10, 30, 40), absence.snapshot(710));
    assertEquals(nanos(50, 50, 80), absence.snapshot(750));
    absence = absence.with(false, 760);
    assertEquals(nanos(0, 60, 90), absence.snapshot(1_000));
  }
}
