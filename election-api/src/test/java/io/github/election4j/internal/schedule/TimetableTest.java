/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Schedule;
import io.github.election4j.internal.schedule.Timetable.Action;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Times are milliseconds. The timetable is polled only when it asks for it, or after an event. */
@DisplayName("The timetable")
class TimetableTest {

  private static final long MILLI = 1_000_000;
  private static final long YEAR = Duration.ofDays(365).toMillis();

  /** The monotonic clock overflows during each test. */
  private static final long FIRST_NANOS = Long.MAX_VALUE - 1_500 * MILLI;

  private record Run(String job, long started, long scheduled) {}

  private final Timetable<String> timetable = new Timetable<>();
  private final Map<String, Long> durations = new HashMap<>();
  private final Map<String, Long> ends = new HashMap<>();
  private final List<Run> runs = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private long time;
  private long wallOffset;
  private long pollAt;
  private long released = -1;

  private static long nanos(long millis) {
    return FIRST_NANOS + millis * MILLI;
  }

  private Now now() {
    return new Now(nanos(time), Instant.ofEpochMilli(time + wallOffset));
  }

  private static Schedule every(long millis) {
    return Schedule.every(Duration.ofMillis(millis));
  }

  private static Schedule delayed(long millis) {
    return Schedule.fixedDelay(Duration.ofMillis(millis));
  }

  private void add(String job, Schedule schedule, long duration) {
    durations.put(job, duration);
    timetable.add(job, schedule, nanos(time), now());
    pollAt = time;
  }

  private void lead() {
    timetable.lead(OptionalLong.empty(), now());
    pollAt = time;
  }

  private void handOver() {
    timetable.beginHandOver(nanos(time), nanos(time + 13_500));
    timetable.onTasksEnded(nanos(time));
    pollAt = time;
  }

  private void passTo(long end) {
    for (; time < end; time++) {
      for (String job : List.copyOf(ends.keySet())) {
        if (ends.remove(job, time)) {
          timetable.onRunEnded(job, nanos(time));
          pollAt = time;
        }
      }
      while (pollAt <= time) {
        pollAt = Long.MAX_VALUE;
        timetable.poll(now()).forEach(this::execute);
      }
    }
  }

  private void execute(Action<String> action) {
    switch (action) {
      case Action.Start<String> start -> {
        runs.add(new Run(start.job(), time, start.scheduledTime().toEpochMilli()));
        assertEquals(null, ends.put(start.job(), time + durations.get(start.job())), "an overlap");
      }
      case Action.Warn<String> warn -> warnings.add(warn.job() + " " + warn.text());
      case Action.Wait<String> wait -> pollAt = time + Math.ceilDiv(wait.nanos(), MILLI);
      case Action.Release<String> ignored -> {
        assertEquals(Map.of(), ends);
        released = time;
      }
    }
  }

  private List<Long> starts(String job) {
    return runs.stream().filter(run -> run.job().equals(job)).map(Run::started).toList();
  }

  private List<Long> ticks(String job) {
    return runs.stream().filter(run -> run.job().equals(job)).map(Run::scheduled).toList();
  }

  private long longestGap(String job, long until) {
    List<Long> starts = new ArrayList<>(starts(job));
    starts.add(until);
    return IntStream.range(1, starts.size())
        .mapToLong(i -> starts.get(i) - starts.get(i - 1))
        .max()
        .orElseThrow();
  }

  @Test
  @DisplayName("starts a thousand jobs at their ticks")
  void manyJobs() {
    IntStream.range(0, 1_000).forEach(job -> add("job-" + job, every(1_000 + job), 5));
    lead();
    passTo(2_000);

    assertEquals(1_000, runs.size());
    assertEquals(List.of(), runs.stream().filter(run -> run.started != run.scheduled).toList());
  }

  @Test
  @DisplayName("does not look at idle jobs when it starts a poller")
  void idleJobsCostNothing() {
    AtomicInteger looks = new AtomicInteger();
    Timetable<Object> counted = new Timetable<>();
    for (int job = 0; job < 1_000; job++) {
      Object idle =
          new Object() {
            @Override
            public boolean equals(Object other) {
              return this == other;
            }

            @Override
            public int hashCode() {
              looks.incrementAndGet();
              return System.identityHashCode(this);
            }
          };
      counted.add(idle, every(YEAR), nanos(0), now());
    }
    counted.add("poller", delayed(1), nanos(0), now());
    counted.lead(OptionalLong.empty(), now());
    counted.poll(now());
    looks.set(0);

    counted.onRunEnded("poller", nanos(time++));

    assertInstanceOf(Action.Start.class, counted.poll(now()).getFirst());
    assertEquals(0, looks.get());
  }

  @Test
  @DisplayName("runs the latest of the ticks since the predecessor once, late")
  void catchesUp() {
    add("missed", every(1_000), 5);
    add("covered", every(2_400), 5);
    passTo(4_500);
    timetable.lead(OptionalLong.of(nanos(2_500)), now());
    pollAt = time;
    passTo(5_001);

    assertEquals(List.of(4_500L, 5_000L), starts("missed"));
    assertEquals(List.of(4_000L, 5_000L), ticks("missed"));
    assertEquals(List.of(4_800L), ticks("covered"));
  }

  @Test
  @DisplayName("catches up nothing from before the registration, or that it has run itself")
  void catchesUpNothingElse() {
    passTo(1_100);
    add("job", every(1_000), 5);
    lead();
    passTo(3_100);
    timetable.stop();
    lead();
    passTo(3_900);

    assertEquals(List.of(2_000L, 3_000L), ticks("job"));
  }

  @Test
  @DisplayName("begins each leadership with a run of a fixed delay, but not in its initial delay")
  void fixedDelay() {
    add("poller", delayed(1_000), 100);
    add("later", delayed(60_000).withInitialDelay(Duration.ofMillis(700)), 100);
    lead();
    passTo(1_500);
    timetable.stop();
    lead();
    passTo(1_600);

    assertEquals(List.of(0L, 1_100L, 1_500L), starts("poller"));
    assertEquals(List.of(700L, 1_500L), starts("later"));
  }

  @Test
  @DisplayName("merges the ticks during a run into one run after it")
  void neverOverlaps() {
    add("slow", every(1_000), 2_500);
    lead();
    passTo(6_100);

    assertEquals(List.of(1_000L, 3_500L, 6_000L), starts("slow"));
    assertEquals(List.of(1_000L, 3_000L, 6_000L), ticks("slow"));
  }

  @Test
  @DisplayName("repeats no tick after the clock is set back")
  void clockSetBack() {
    add("job", every(1_000), 5);
    lead();
    passTo(3_500);
    wallOffset = -3_000;
    passTo(8_100);

    assertEquals(List.of(1_000L, 2_000L, 3_000L, 4_000L, 5_000L), ticks("job"));
  }

  @Test
  @DisplayName("runs once when the clock is set ahead by a year, and goes on when it is corrected")
  void clockSetAhead() {
    AtomicInteger calls = new AtomicInteger();
    Schedule seconds =
        Schedule.of(
            after -> {
              calls.incrementAndGet();
              return after.withNano(0).plusSeconds(1);
            },
            ZoneOffset.UTC);
    add("job", seconds, 5);
    lead();
    passTo(1_500);
    wallOffset = YEAR;
    passTo(3_500);
    wallOffset = 0;
    passTo(6_500);

    assertEquals(List.of(1_000L, YEAR + 2_000, YEAR + 3_000, 5_000L, 6_000L), ticks("job"));
    assertTrue(calls.get() < 100, calls + " calls");
  }

  @Test
  @DisplayName("keeps the other jobs going while a hand-over waits for a long run")
  void continuesInAHandOver() {
    add("report", delayed(60_000), 12_000);
    add("poller", delayed(200), 20);
    add("cleanup", every(2_000), 50);
    lead();
    passTo(100);
    handOver();
    passTo(20_000);

    assertEquals(12_200, released);
    assertTrue(longestGap("poller", released) <= 440);
    assertEquals(List.of(2_000L, 4_000L, 6_000L, 8_000L, 10_000L, 12_000L), starts("cleanup"));
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName("lets neither busy pollers nor busy ticks prolong a hand-over")
  void busyJobs() {
    add("first", delayed(0), 100);
    add("second", delayed(0), 130);
    add("third", every(70), 150);
    lead();
    passTo(1_010);
    handOver();
    passTo(20_000);

    assertTrue(released > 1_010 && released <= 1_010 + 2 * 150, "released at " + released);
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().startsWith("third skips its run of "), warnings::toString);
  }

  @Test
  @DisplayName("loses no tick of two schedules whose runs overlap, and hands over when both pause")
  void interleavedTicks() {
    add("first", every(1_000), 900);
    add("second", every(1_100), 1_000);
    lead();
    passTo(3_500);
    handOver();
    passTo(20_000);

    assertEquals(10_900, released);
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName("does not let a poller fill the pause between the runs of two ticks")
  void pollerBesideTicks() {
    add("job", every(2_000), 1_500);
    add("poller", delayed(0), 700);
    lead();
    passTo(2_100);
    handOver();
    passTo(20_000);

    assertTrue(released > 2_100 && released <= 5_500, "released at " + released);
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName("continues the jobs for as long as a task delays the hand-over")
  void waitsForTasks() {
    add("job", every(1_000), 5);
    add("poller", delayed(200), 10);
    lead();
    passTo(500);
    timetable.beginHandOver(nanos(time), nanos(time + 13_500));
    passTo(3_500);
    timetable.onTasksEnded(nanos(time));
    pollAt = time;
    passTo(5_000);

    assertEquals(3_500, released);
    assertEquals(List.of(1_000L, 2_000L, 3_000L), starts("job"));
    assertEquals(210, longestGap("poller", released));
  }

  @Test
  @DisplayName("leaves a close tick to the successor if its run would outlast the grace")
  void leavesALongRun() {
    add("report", every(30_000), 20_000);
    lead();
    passTo(59_900);
    handOver();
    passTo(61_000);

    assertEquals(59_900, released);
  }

  @Test
  @DisplayName("runs a tick that is close before it hands over, and waits for the margin after it")
  void avoidsATick() {
    add("job", every(2_000), 5);
    lead();
    passTo(1_900);
    handOver();
    passTo(5_000);

    assertEquals(List.of(2_000L), starts("job"));
    assertEquals(2_200, released);
  }

  @Test
  @DisplayName("hands over at once if nothing runs and no tick is close")
  void handsOverAtOnce() {
    add("job", every(2_000), 5);
    add("poller", delayed(0), 10);
    lead();
    passTo(1_000);
    handOver();
    passTo(5_000);

    assertEquals(1_000, released);
  }

  @Test
  @DisplayName("warns of a function that fails, and continues the other jobs")
  void brokenFunction() {
    add("broken", Schedule.of(after -> after.withSecond(1).withNano(0), ZoneOffset.UTC), 5);
    add("job", every(1_000), 5);
    lead();
    passTo(2_500);

    assertEquals(List.of(1_000L, 2_000L), starts("job"));
    assertEquals(1, warnings.size(), warnings::toString);
  }
}
