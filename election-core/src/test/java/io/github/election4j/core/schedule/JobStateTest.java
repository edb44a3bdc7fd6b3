/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Schedule;
import io.github.election4j.core.records.JobRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The local state of a job")
class JobStateTest {

  private static final Now START = new Now(0, Instant.EPOCH);

  private static JobState job(Schedule schedule) {
    return new JobState("job", schedule, 0, Instant.MIN, run -> true);
  }

  private static JobState jobBy(UnaryOperator<ZonedDateTime> next) {
    return job(Schedule.of(next, ZoneOffset.UTC));
  }

  private static StartedRun runOf(JobState job) {
    return new StartedRun(job, StartedRun.Cause.TICK, 1, START.wall(), START);
  }

  @Test
  @DisplayName("The period of a scheduled run begins at the run's own tick")
  void irregularPeriod() {
    JobState job = jobBy(after -> after.plusHours(after.getHour() + 1L));
    job.ticks.planAfter(START.wall(), START);

    assertEquals(Optional.of(Duration.ofHours(1)), job.periodOf(runOf(job)));
  }

  @Test
  @DisplayName("A run can count as stuck even if the function of its schedule throws")
  void failingFunction() {
    JobState job = jobBy(after -> after.withMonth(13));

    assertEquals(0, job.stuckAfterNanos(job.periodOf(runOf(job)), Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({"36500", "365000"})
  @DisplayName("A run with a period of a century or more is never stuck, and causes no overflow")
  void longPeriod(long days) {
    JobState job = jobBy(after -> after.plusDays(days));

    assertEquals(JobState.NEVER, job.stuckAfterNanos(job.periodOf(runOf(job)), Optional.empty()));
  }

  @Test
  @DisplayName("A fixed delay counts from the end of the previous run")
  void fixedDelay() {
    JobState job = job(Schedule.fixedDelay(Duration.ofMillis(1)));
    job.beginDelay(200_000);

    assertEquals(700_000, job.nanosUntilReady(new Now(500_000, Instant.EPOCH)));
  }

  @Test
  @DisplayName(
      "A job that the leader has closed is not overdue for the ticks that its record covers")
  void closedRecord() {
    JobState job = job(Schedule.every(Duration.ofSeconds(1)));
    JobRecord closed =
        JobRecord.of("job", job.description, Instant.ofEpochSecond(5), Optional.empty());

    assertEquals(
        Optional.of(Instant.ofEpochSecond(6)),
        job.unplannedTick(Optional.of(closed), START.wall()));
  }
}
