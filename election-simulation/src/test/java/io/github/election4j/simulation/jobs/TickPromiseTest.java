/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Schedule;
import io.github.election4j.simulation.jobs.JobPlan.Habit;
import io.github.election4j.simulation.jobs.JobPlan.Job;
import io.github.election4j.simulation.jobs.JobPlan.Ticks;
import io.github.election4j.simulation.jobs.JobPlan.Versions;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random stories rarely skip a tick, so they cannot show that this excuse is narrow. */
@DisplayName("The job simulation's excuse for a tick that another schedule has run")
class TickPromiseTest {

  private static final Duration PERIOD = Duration.ofSeconds(20);
  private static final Job PLAIN = job(Schedule.every(PERIOD));
  private static final Job REPEATED = job(Schedule.every(PERIOD).atLeastOnceWithin(PERIOD));

  private static Job job(Schedule schedule) {
    return new Job("job", schedule, new Ticks(PERIOD.toNanos(), 0), 1, Habit.PLAIN, Versions.BOTH);
  }

  @ParameterizedTest
  @CsvSource({"-60, false", "-1, false", "0, false", "1, true", "9, true", "10, false"})
  @DisplayName("The other run must precede the tick, by less than half of its period")
  void bounds(long leadSeconds, boolean isExcused) {
    long leadNanos = Duration.ofSeconds(leadSeconds).toNanos();

    assertEquals(isExcused, TickPromise.replacesTick(PLAIN, PLAIN, leadNanos, true));
  }

  @Test
  @DisplayName("With atLeastOnceWithin, the other run must have finished")
  void unfinishedRun() {
    assertTrue(TickPromise.replacesTick(PLAIN, PLAIN, 1, false));
    assertTrue(TickPromise.replacesTick(REPEATED, REPEATED, 1, true));
    assertFalse(TickPromise.replacesTick(REPEATED, REPEATED, 1, false));
  }
}
