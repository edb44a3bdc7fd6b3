/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The description of a schedule in a job's record")
class ScheduleTextTest {

  private static final Duration HOUR = Duration.ofHours(1);

  private static Schedule by(String expression) {
    return Schedule.of(time -> time.plusHours(1), ZoneOffset.UTC, expression);
  }

  @Test
  @DisplayName("Descriptions have the phrases of saved records")
  void golden() {
    assertEquals(
        List.of(
            "every PT1H, after PT1H, at least once within PT1H",
            "with a delay of PT1H, after PT1H",
            "daily at 12:00 Z",
            "by a function in Z",
            "by '0 0 * * * *' in Z"),
        Stream.of(
                Schedule.every(HOUR).atLeastOnceWithin(HOUR).withInitialDelay(HOUR),
                Schedule.fixedDelay(HOUR).withInitialDelay(HOUR),
                Schedule.daily(LocalTime.NOON, ZoneOffset.UTC),
                Schedule.of(time -> time, ZoneOffset.UTC),
                by("0 0 * * * *"))
            .map(ScheduleText::of)
            .toList());
    assertTrue(ScheduleText.hasFixedDelay("with a delay of PT1H"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ", at least once within PT1H",
        ", after PT1H",
        "with a delay of ",
        "...",
        "\n$1"
      })
  @DisplayName(
      "Neither the length nor the content of an expression changes a description's meaning")
  void anyExpression(String part) {
    for (int length = 0; length < 120; length++) {
      Schedule schedule = by(part + "x".repeat(length));
      String plain = ScheduleText.of(schedule);
      String repeating = ScheduleText.of(schedule.withInitialDelay(HOUR).atLeastOnceWithin(HOUR));
      String other = ScheduleText.of(by("other" + part + "x".repeat(length)));

      assertEquals(Math.min(95, schedule.toString().length()), plain.length());
      assertEquals(schedule.toString().length() > 95, plain.endsWith("..."), plain);
      assertTrue(repeating.length() < 96 && ScheduleText.mayRepeat(repeating), repeating);
      assertFalse(ScheduleText.mayRepeat(plain) || ScheduleText.hasFixedDelay(plain), plain);
      assertTrue(ScheduleText.haveSameTicks(plain, repeating), plain);
      assertTrue(ScheduleText.haveSameTicks(repeating, plain), repeating);
      assertFalse(ScheduleText.haveSameTicks(repeating, other), other);
    }
  }

  @Test
  @DisplayName("A saved description that is cut off still repeats, and has the same ticks")
  void cutOff() {
    for (int length = 60; length < 120; length++) {
      Schedule schedule = by("x".repeat(length)).atLeastOnceWithin(HOUR);
      String old = schedule.toString().substring(0, 96);

      assertTrue(ScheduleText.mayRepeat(old), old);
      assertTrue(ScheduleText.haveSameTicks(old, ScheduleText.of(schedule)), old);
    }
  }

  @Test
  @DisplayName("A period is not taken for another period with whose text it begins")
  void prefix() {
    String hourly = ScheduleText.of(Schedule.every(HOUR));
    String longer = ScheduleText.of(Schedule.every(HOUR.plusMinutes(30)));

    assertFalse(ScheduleText.haveSameTicks(longer, hourly));
    assertFalse(ScheduleText.haveSameTicks(hourly, longer));
    assertTrue(
        ScheduleText.haveSameTicks(
            ScheduleText.of(Schedule.every(HOUR).atLeastOnceWithin(HOUR)), hourly));
  }
}
