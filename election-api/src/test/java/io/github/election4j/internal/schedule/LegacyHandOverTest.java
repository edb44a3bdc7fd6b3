/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Design, section 11 rule 2. */
@DisplayName("A hand-over to a member that keeps no records")
class LegacyHandOverTest extends PlayedTimetable {

  private void handOverAt(long millis) {
    leadWith(call -> call.receiver().onUnsupported());
    passTo(millis);
    handOver();
    passTo(millis + 3_000);
  }

  @ParameterizedTest
  @CsvSource({
    "2000, 3000, 3000, 1",
    "2000, 3800, 3800, 1",
    "2000, 3801, 4200, 2",
    "2000, 4000, 4200, 2",
    "2000, 4100, 4200, 2",
    "400, 810, 900, 2",
    "400, 1101, 1300, 3"
  })
  @DisplayName(
      "The leader runs a tick that is near, and releases its lease 200 ms or a quarter of the"
          + " period away from any tick")
  void avoidsTicks(long period, long begin, long release, int ticks) {
    add("job", every(period), 5);
    handOverAt(begin);

    assertEquals(release, released);
    assertEquals(ticks, ticks("job").size());
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName("The leader waits at most 500 ms for a moment without ticks")
  void boundedPause() {
    List.of(2_100, 2_400, 2_700).forEach(period -> add("job" + period, every(period), 5));
    handOverAt(2_000);

    assertEquals(2_500, released);
  }

  @ParameterizedTest
  @CsvSource({"2199, 1", "2200, 0"})
  @DisplayName(
      "A tick that has waited for a long run starts if it is less than 200 ms late, and otherwise"
          + " causes a warning")
  void leftOver(long runMillis, int starts) {
    add("long", delayed(60_000), runMillis);
    add("job", every(2_000), 5);
    handOverAt(1_000);

    assertEquals(starts, starts("job").size());
    assertEquals(1 - starts, warnings.size());
  }

  @Test
  @DisplayName("A hand-over to a member without records avoids the next tick of an overdue job")
  void avoidsTickOfOverdueJob() {
    add("job", every(1_000), 5_000);
    lead();
    passTo(2_990);

    assertEquals(10 * MILLI, JobHandOver.nanosUntilClear(states.get("job"), now()));
  }

  @Test
  @DisplayName("The wait for a moment without ticks ends with the grace period")
  void pauseEndsAtInterrupt() {
    add("job", every(2_000), 5);
    leadWith(call -> call.receiver().onUnsupported());
    passTo(4_010);
    handOver(4_050);
    passTo(5_000);

    assertEquals(4_050, released);
  }

  @Test
  @DisplayName(
      "The leader waits after a tick that has just run, but not after a tick that is in the future")
  void lastTickInFuture() {
    add("job", every(2_000), 5);
    lead();
    passTo(2_100);
    wallOffset = -100;
    assertEquals(200 * MILLI, JobHandOver.nanosUntilClear(states.get("job"), now()));

    wallOffset = -101;
    assertTrue(JobHandOver.nanosUntilClear(states.get("job"), now()) < 0);
  }
}
