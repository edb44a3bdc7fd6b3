/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Schedule")
class ScheduleTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final LocalTime HALF_PAST_TWO = LocalTime.of(2, 30);

  private static List<String> ticks(Schedule schedule, String after, int count) {
    return Stream.iterate(Instant.parse(after), time -> schedule.next(time).orElseThrow())
        .skip(1)
        .limit(count)
        .map(Instant::toString)
        .toList();
  }

  /**
   * Returns a schedule that, like a cron expression, matches both occurrences of a repeated local
   * time.
   */
  private static Schedule matching(Predicate<ZonedDateTime> minute) {
    return Schedule.of(
        after ->
            Stream.iterate(after.truncatedTo(ChronoUnit.MINUTES), time -> time.plusMinutes(1))
                .skip(1)
                .filter(minute)
                .findFirst()
                .orElseThrow(),
        BERLIN);
  }

  @Test
  @DisplayName("A periodic schedule is due at the same times regardless of when a process starts")
  void every() {
    Schedule schedule = Schedule.every(Duration.ofMinutes(10));
    List<String> expected = List.of("2026-01-01T12:10:00Z", "2026-01-01T12:20:00Z");

    assertEquals(expected, ticks(schedule, "2026-01-01T12:00:00Z", 2));
    assertEquals(expected, ticks(schedule, "2026-01-01T12:09:59.999999Z", 2));
  }

  @Test
  @DisplayName(
      "The manual's weekly function gives the next Monday from any time, and also from a tick")
  void weeklyFunction() {
    Schedule weekly =
        Schedule.of(
            after -> {
              ZonedDateTime tick = after.with(DayOfWeek.MONDAY).with(LocalTime.of(2, 0));
              return tick.isAfter(after) ? tick : tick.plusWeeks(1);
            },
            ZoneOffset.UTC);
    List<String> mondays = List.of("2030-01-07T02:00:00Z", "2030-01-14T02:00:00Z");

    assertEquals(mondays, ticks(weekly, "2029-12-31T02:00:00Z", 2));
    assertEquals(mondays, ticks(weekly, "2030-01-06T23:00:00.5Z", 2));
    assertEquals(mondays, ticks(weekly, "2030-01-07T01:59:59.999Z", 2));
  }

  @Test
  @DisplayName("A daily schedule is due exactly once on the day when daylight saving time begins")
  void dailyInAGap() {
    assertEquals(
        List.of("2026-03-28T01:30:00Z", "2026-03-29T01:30:00Z", "2026-03-30T00:30:00Z"),
        ticks(Schedule.daily(HALF_PAST_TWO, BERLIN), "2026-03-28T00:00:00Z", 3));
  }

  @Test
  @DisplayName("A daily schedule is due exactly once on the day when daylight saving time ends")
  void dailyInAnOverlap() {
    List<String> expected =
        List.of("2026-10-24T00:30:00Z", "2026-10-25T00:30:00Z", "2026-10-26T01:30:00Z");
    Schedule function = matching(time -> time.toLocalTime().equals(HALF_PAST_TWO));

    assertEquals(expected, ticks(Schedule.daily(HALF_PAST_TWO, BERLIN), "2026-10-24T00:00:00Z", 3));
    assertEquals(expected, ticks(function, "2026-10-24T00:00:00Z", 3));
    assertEquals(expected.subList(2, 3), ticks(function, "2026-10-25T01:10:00Z", 1));
  }

  @Test
  @DisplayName(
      "An hourly schedule is due in both occurrences of the hour that repeats when daylight saving"
          + " time ends")
  void hourlyInAnOverlap() {
    assertEquals(
        List.of("2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z", "2026-10-25T02:30:00Z"),
        ticks(matching(time -> time.getMinute() == 30), "2026-10-25T00:00:00Z", 3));
  }

  @Test
  @DisplayName(
      "Schedule.next() returns empty for a fixed-delay schedule, which has no fixed run times")
  void fixedDelay() {
    Schedule schedule =
        Schedule.fixedDelay(Duration.ofSeconds(2)).withInitialDelay(Duration.ofSeconds(3));

    assertEquals(Optional.empty(), schedule.next(Instant.EPOCH));
    assertEquals(Optional.of(Duration.ofSeconds(2)), schedule.delay());
    assertEquals(Duration.ofSeconds(3), schedule.initialDelay());
  }

  @Test
  @DisplayName(
      "Schedule.atLeastOnceWithin() stores the time window, and is invalid with a zero"
          + " window or a fixed-delay schedule")
  void atLeastOnce() {
    Duration hour = Duration.ofHours(1);
    Schedule hourly = Schedule.every(hour);

    assertEquals(Optional.empty(), hourly.repeatWindow());
    assertEquals(
        Optional.of(hour), hourly.atLeastOnceWithin(hour).withInitialDelay(hour).repeatWindow());
    assertThrows(
        IllegalArgumentException.class,
        () -> hourly.atLeastOnceWithin(Duration.ZERO).next(Instant.EPOCH));
    assertThrows(
        IllegalArgumentException.class,
        () -> Schedule.fixedDelay(hour).atLeastOnceWithin(hour).next(Instant.EPOCH));
  }
}
