/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Schedule;
import io.github.election4j.core.records.RecordCodec;
import io.github.election4j.core.records.RecordStore;
import io.github.election4j.core.records.ScheduleText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("JobNames")
class JobNamesTest {

  private static final Now START = new Now(0, Instant.EPOCH);
  private static final Schedule VALID = Schedule.every(Duration.ofSeconds(1));

  private final List<JobEvent> logged = new ArrayList<>();
  private final JobNames names =
      new JobNames(RecordCodec.MAX_RECORDS_BYTES, Instant.MIN, logged::add);

  private String refusal(String name, Schedule schedule) {
    return assertThrows(
            IllegalArgumentException.class, () -> names.add(name, schedule, START, run -> false))
        .getMessage();
  }

  static Stream<Schedule> invalid() {
    return Stream.of(
        Schedule.every(Duration.ZERO),
        Schedule.every(Duration.ofSeconds(-1)),
        Schedule.every(Duration.ofNanos(1_500_000)),
        Schedule.every(Duration.ofSeconds(Long.MAX_VALUE)),
        Schedule.fixedDelay(Duration.ofMillis(-1)),
        Schedule.fixedDelay(Duration.ofSeconds(Long.MAX_VALUE)),
        VALID.withInitialDelay(Duration.ofMillis(-1)),
        Schedule.of(after -> null, ZoneOffset.UTC),
        Schedule.of(after -> after, ZoneOffset.UTC),
        Schedule.of(after -> after.withHour(2), ZoneOffset.UTC),
        Schedule.of(after -> after.withMonth(13), ZoneOffset.UTC));
  }

  @ParameterizedTest
  @MethodSource("invalid")
  @DisplayName(
      "A job with an invalid schedule is refused with a message that contains the job's name, and"
          + " the name remains available")
  void invalidSchedule(Schedule schedule) {
    String message = refusal("report", schedule);

    assertTrue(message.startsWith("job 'report' cannot be scheduled: "), message);
    assertTrue(names.isEmpty());
  }

  @Test
  @DisplayName("Scheduling a job fails while another job with the same name is registered")
  void repeatedName() {
    names.add("report", VALID, START, run -> false);
    assertEquals(
        "job 'report' cannot be scheduled: another job has that name; give each job a name of its"
            + " own",
        refusal("report", VALID));

    names.remove("report");
    names.add("report", VALID, START, run -> false);
    assertFalse(names.isEmpty());
  }

  @Test
  @DisplayName("A job with a blank or overlong name is refused with a short message")
  void invalidName() {
    assertTrue(refusal(" ", VALID).contains("not blank"));
    String message = refusal("a\n".repeat(1_000_000), VALID);
    assertTrue(message.length() < 2_000 && !message.contains("\n"));
  }

  @Test
  @DisplayName("Scheduling a job fails if 10,000 jobs are already scheduled")
  void tooMany() {
    for (int job = 0; job < 10_000; job++) {
      names.add("job-" + job, VALID, START, run -> false);
    }
    assertTrue(refusal("more", VALID).contains("10000 jobs"));
  }

  @Test
  @DisplayName("A job without a job record is listed as overdue after its scheduled time")
  void unrecorded() {
    JobNames own = new JobNames(RecordCodec.MAX_RECORDS_BYTES, Instant.MIN, logged::add);
    RecordStore store = new RecordStore(own::contains, RecordCodec.MAX_RECORDS_BYTES);
    own.add("job", Schedule.every(Duration.ofSeconds(10)), START, run -> false);
    Now later = new Now(25_000_000_000L, Instant.ofEpochSecond(25));

    assertEquals(
        Optional.of(Instant.ofEpochSecond(10)),
        own.list(store, later, false).getFirst().nextTick());
    assertTrue(
        own.list(store, later, true).getFirst().nextTick().orElseThrow().isAfter(later.wall()));
  }

  @Test
  @DisplayName(
      "A job whose schedule has already ended is accepted with a log message, and is listed"
          + " without a next run")
  void endedSchedule() {
    ZonedDateTime launch = Instant.ofEpochSecond(10).atZone(ZoneOffset.UTC);
    Schedule once = Schedule.of(after -> after.isBefore(launch) ? launch : null, ZoneOffset.UTC);
    Now later = new Now(0, Instant.ofEpochSecond(25));
    names.add("launch", once, later, run -> false);
    names.add("repeatable", once.atLeastOnceWithin(Duration.ofHours(1)), later, run -> false);

    assertEquals(List.of("launch"), logged.stream().map(JobEvent::job).toList());
    assertFalse(logged.getFirst().kind().isWarning());
    assertTrue(logged.getFirst().text().startsWith("Job 'launch' has no further tick"));
    RecordStore store = new RecordStore(names::contains, RecordCodec.MAX_RECORDS_BYTES);
    assertEquals(Optional.empty(), names.list(store, later, false).getFirst().nextTick());
  }

  @Test
  @DisplayName(
      "A job is found by its name, and is listed with its first run after the initial delay")
  void initialDelays() {
    JobNames own = new JobNames(1_000, Instant.MIN, event -> {});
    Now start = new Now(0, Instant.EPOCH);
    Duration delay = Duration.ofSeconds(30);
    JobState job =
        own.add(
            "a",
            Schedule.every(Duration.ofSeconds(10)).withInitialDelay(delay),
            start,
            run -> true);
    own.add("b", Schedule.fixedDelay(delay).withInitialDelay(delay), start, run -> true);

    assertEquals(Optional.of(job), own.find("a"));
    assertTrue(own.size() == 2 && own.contains("b") && !own.contains("c"));
    assertEquals(
        List.of(30L, 30L),
        own.list(new RecordStore(name -> true, 1_000), start, false).stream()
            .map(each -> each.nextTick().orElseThrow().getEpochSecond())
            .toList());
  }

  @Test
  @DisplayName("A name of 256 characters is accepted if its record just fits the transport")
  void atLimits() {
    String name = "x".repeat(256);
    JobNames own =
        new JobNames(RecordCodec.maxSizeOf(name, ScheduleText.of(VALID)), Instant.MIN, logged::add);
    own.add(name, VALID, START, run -> false);

    assertTrue(own.contains(name));
  }

  @Test
  @DisplayName("The refusal of a schedule whose function throws gives the exception")
  void functionThrows() {
    String message = refusal("job", Schedule.of(after -> after.withMonth(13), ZoneOffset.UTC));

    assertTrue(message.contains("its function threw java.time.DateTimeException"), message);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 62, 70, 92, 200})
  @DisplayName(
      "A job's status has the whole expression of its schedule, whatever its record has room for")
  void wholeExpression(int length) {
    String expression = "x".repeat(length) + ", after PT1H";
    Schedule schedule =
        Schedule.of(time -> time.plusHours(4), ZoneOffset.UTC, expression)
            .atLeastOnceWithin(Duration.ofHours(6));
    names.add("report", schedule, START, run -> false);

    RecordStore store = new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES);
    assertEquals(
        "by '" + expression + "' in Z, at least once within PT6H",
        names.list(store, START, false).getFirst().schedule());
  }
}
