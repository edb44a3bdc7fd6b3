/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.support.CronExpression;

/**
 * Compares Spring's cron parser inside a {@link Schedule} with a model that knows no parser: it
 * lists the local times of each day, and asks {@code java.time} for their instants.
 */
@DisplayName("Cron schedules at daylight saving transitions")
class CronAtClockChangeTest {
  private static final Instant FROM = Instant.parse("2027-01-01T00:00:00Z");
  private static final Instant UNTIL = Instant.parse("2029-01-01T00:00:00Z");
  private static final Duration MARGIN = Duration.ofHours(50);

  private static final Collection<ZoneId> ZONES = zones();

  /** One zone for each set of rules in those years. */
  private static Collection<ZoneId> zones() {
    Map<List<ZoneOffsetTransition>, ZoneId> zones = new LinkedHashMap<>();
    ZoneId.getAvailableZoneIds().stream()
        .sorted()
        .map(ZoneId::of)
        .forEach(zone -> zones.putIfAbsent(changesOf(zone), zone));
    return zones.values();
  }

  private static List<ZoneOffsetTransition> changesOf(ZoneId zone) {
    return Stream.iterate(
            zone.getRules().nextTransition(FROM),
            change -> change != null && change.getInstant().isBefore(UNTIL),
            change -> zone.getRules().nextTransition(change.getInstant()))
        .toList();
  }

  private static List<Integer> numbers(String field, int count) {
    return field.equals("*")
        ? IntStream.range(0, count).boxed().toList()
        : Stream.of(field.split(",")).map(Integer::valueOf).toList();
  }

  private static NavigableSet<Instant> model(
      String minutes, String hours, ZoneId zone, Instant change) {
    NavigableSet<Instant> ticks = new TreeSet<>();
    for (int day = -4; day <= 4; day++) {
      for (int hour : numbers(hours, 24)) {
        for (int minute : numbers(minutes, 60)) {
          ZonedDateTime first =
              ZonedDateTime.of(
                  LocalDate.ofInstant(change, zone).plusDays(day).atTime(hour, minute), zone);
          ticks.add(first.toInstant());
          if (hours.equals("*")) {
            ticks.add(first.withLaterOffsetAtOverlap().toInstant());
          }
        }
      }
    }
    return ticks;
  }

  @ParameterizedTest
  @CsvSource({"30, 2", "0, *"})
  @DisplayName(
      "Across daylight saving transitions in every time zone, a daily cron job fires once a day"
          + " and an hourly job keeps firing")
  void agreesWithModel(String minutes, String hours) {
    assertAgreesWithModel(minutes, hours);
  }

  @ParameterizedTest
  @Tag("thorough")
  @CsvSource(
      delimiter = '|',
      value = {
        "0|0",
        "0|2",
        "0|1,2",
        "0,30|2",
        "0,45|2,3",
        "30|23",
        "0|0,6,12,18",
        "5,20|*",
        "0,15,30,45|*"
      })
  @DisplayName(
      "Across daylight saving transitions, daily and sub-hourly cron schedules fire at the times"
          + " that a reference model predicts")
  void agreesAtOtherTimes(String minutes, String hours) {
    assertAgreesWithModel(minutes, hours);
  }

  private static void assertAgreesWithModel(String minutes, String hours) {
    CronExpression cron = CronExpression.parse("0 %s %s * * *".formatted(minutes, hours));
    assertTrue(ZONES.size() > 20);
    for (ZoneId zone : ZONES) {
      Schedule schedule = Schedule.of(cron::next, zone);
      for (ZoneOffsetTransition change : changesOf(zone)) {
        Instant at = change.getInstant();
        NavigableSet<Instant> ticks = model(minutes, hours, zone, at);
        // A member may ask at any time, not only at a tick.
        Set<Instant> times = new HashSet<>(ticks.subSet(at.minus(MARGIN), at.plus(MARGIN)));
        IntStream.rangeClosed(-20, 20).forEach(step -> times.add(at.plusSeconds(step * 420L)));
        for (Instant after : times) {
          assertEquals(
              Optional.of(ticks.higher(after)),
              schedule.next(after),
              () -> "after " + after.atZone(zone));
        }
      }
    }
  }

  @Test
  @DisplayName(
      "A cron schedule finds its next run even if the scheduled time is a year ahead and falls in"
          + " a daylight saving gap")
  void farAway() {
    Schedule yearly =
        Schedule.of(CronExpression.parse("0 30 2 26 3 *")::next, ZoneId.of("Europe/Berlin"));

    assertEquals(
        Optional.of(Instant.parse("2028-03-26T01:30:00Z")),
        yearly.next(Instant.parse("2027-03-27T00:00:00Z")));
  }

  @Test
  @DisplayName(
      "A daylight saving transition does not shift the times that a custom schedule function"
          + " returns")
  void otherFunctions() {
    ZoneId zone = ZoneId.of("America/New_York");
    Instant before = Instant.parse("2027-03-13T17:00:00Z");
    Instant fixed = Instant.parse("2027-03-20T12:00:00Z");

    assertEquals(Optional.of(fixed), Schedule.of(after -> fixed.atZone(zone), zone).next(before));
    assertEquals(
        Optional.of(before.plus(Duration.ofHours(23))),
        Schedule.of(after -> after.plusDays(1), zone).next(before));
  }
}
