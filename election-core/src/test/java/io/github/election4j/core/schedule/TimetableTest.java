/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import io.github.election4j.core.records.Members;
import io.github.election4j.core.records.RecordCodec;
import io.github.election4j.core.records.TestRecords;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the timetable of a sole voter, whose job records survive from one leadership to the next.
 * Times are in milliseconds. The tests call {@code poll()} only after an event, or when the delay
 * returned by the previous call has elapsed.
 */
@DisplayName("Timetable")
class TimetableTest extends PlayedTimetable {
  @Test
  @DisplayName("The timetable starts each of 1,000 jobs at its scheduled time")
  void manyJobs() {
    IntStream.range(0, 1_000).forEach(job -> add("job-" + job, every(1_000 + job), 5));
    lead();
    passTo(2_002);

    assertEquals(1_000, runs.stream().map(Run::job).distinct().count());
    assertEquals(
        List.of(), runs.stream().filter(run -> run.started() > run.scheduled() + 2).toList());
    assertEquals(List.of(1_002L), starts("job-1"), "ticks are claimed in batches of 2 ms");
  }

  @Test
  @DisplayName(
      "A fixed-delay job runs as soon as a leader is elected, unless the job's initial delay"
          + " has not yet passed")
  void fixedDelay() {
    add("poller", delayed(1_000), 100);
    add("later", delayed(60_000).withInitialDelay(Duration.ofMillis(700)), 100);
    lead();
    passTo(1_500);

    lead();
    passTo(1_600);

    assertEquals(List.of(0L, 1_100L, 1_500L), starts("poller"));
    assertEquals(List.of(700L, 1_500L), starts("later"));
  }

  @Test
  @DisplayName(
      "A scheduled run waits until a manual run of the same job has ended, and takes precedence"
          + " over further manual runs")
  void tickWinsAgainstCalls() {
    add("job", every(1_000), 5);
    lead();
    passTo(900);
    StartedRun first = acquireCall("job");
    timetable.onCallStarted(first);
    passTo(1_100);
    first.markEnded();
    assertFalse(names.tryAcquire(call("job")));
    timetable.onRunEnded(first, JobStatus.Outcome.SUCCEEDED, now());
    pollAt = time;
    passTo(1_200);

    assertEquals(List.of(new Run("job", 1_100, 1_000)), runs);
    assertTrue(names.tryAcquire(call("job")));
  }

  @Test
  @DisplayName(
      "All runs that become due while a job is still running are merged into one later run")
  void neverOverlaps() {
    add("slow", every(1_000), 2_500);
    lead();
    passTo(6_100);

    assertEquals(List.of(1_000L, 3_500L, 6_000L), starts("slow"));
    assertEquals(List.of(1_000L, 3_000L, 6_000L), ticks("slow"));
  }

  @Test
  @DisplayName(
      "If the clock jumps a year ahead, a job does not catch up on the skipped runs, and"
          + " keeps running after the clock is corrected")
  void clockSetAhead() {
    AtomicInteger calls = new AtomicInteger();
    add("job", seconds(calls), 5);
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
  @DisplayName(
      "A schedule function that fails is retried with exponential back-off, while other jobs"
          + " keep running")
  void brokenFunction() {
    add(
        "broken",
        Schedule.of(
            after -> time >= 1_000 && time < 5_000 ? after : after.withNano(0).plusSeconds(1),
            ZoneOffset.UTC),
        5);
    add("job", every(4_000), 5);
    lead();

    passTo(9_500);

    assertEquals(List.of(4_000L, 8_000L), starts("job"));
    assertEquals(
        List.of(
            "broken fails for 1", "broken fails for 2", "broken fails for 4", "broken recovers"),
        warnings);
    assertEquals(List.of(8_000L, 9_000L), ticks("broken"));
  }

  @Test
  @DisplayName(
      "A job run is reported as stuck once it has taken longer than 20 s, the job's period,"
          + " and five times as long as earlier runs")
  void stuck() {
    add("quick", every(1_000), 5);
    add("slow", delayed(1_000), 9_000);
    add("minutely", every(60_000), 1_000_000);
    add("nightly", every(86_400_000).atLeastOnceWithin(Duration.ofDays(1)), 1_200_000);
    lead();
    passTo(9_500);
    durations.putAll(Map.of("quick", 1_000_000L, "slow", 1_000_000L));

    passTo(300_000);

    assertEquals(List.of(0L), starts("nightly"));
    assertEquals(
        List.of("quick is stuck after 20", "slow is stuck after 45", "minutely is stuck after 60"),
        warnings);
  }

  @ParameterizedTest
  @CsvSource({"1000000, job is stuck after 60", "50000,"})
  @DisplayName("A run of a closed job is reported as stuck if it blocks the next job of that name")
  void stuckRunOfClosedJob(long duration, String warning) {
    add("job", delayed(60_000), duration);
    lead();
    passTo(10_000);
    timetable.remove("job");
    passTo(25_000);
    add("job", delayed(60_000), 5);
    passTo(100_000);

    assertEquals(Stream.ofNullable(warning).toList(), warnings);
  }

  @Test
  @DisplayName("A run is stuck by the period of the job that has replaced its own")
  void stuckByNewPeriod() {
    add("job", delayed(YEAR), 1_000_000);
    lead();
    passTo(30_000);
    timetable.remove("job");
    add("job", delayed(40_000), 5);
    passTo(100_000);

    assertEquals(List.of("job is stuck after 40"), warnings);
  }

  @Test
  @DisplayName("A job with a fixed delay runs again after an error in the timetable")
  void fixedDelayAfterError() {
    add("job", delayed(1_000), 5);
    failNextWrite();
    lead();
    passTo(500);
    lead();

    assertTrue(timetable.poll(now()) > 0, "the timetable asks for a busy loop");
    passTo(3_000);
    assertEquals(List.of("job fails for 1", "job recovers"), warnings);
    assertEquals(List.of(0L, 500L, 1_505L, 2_510L), starts("job"));
  }

  @Test
  @DisplayName("A fixed delay begins again after a run by hand that was interrupted")
  void delayAfterInterruptedCall() {
    add("job", delayed(1_000), 5);
    lead();
    passTo(500);
    StartedRun call = acquireCall("job");
    timetable.onCallStarted(call);
    passTo(1_500);

    timetable.onRunEnded(call, JobStatus.Outcome.INTERRUPTED, now());
    pollAt = time;
    passTo(3_000);

    assertEquals(List.of(0L, 2_500L), starts("job"));
  }

  @Test
  @DisplayName("A job runs again after an error in the claim of a tick")
  void errorInClaim() {
    add("job", every(10_000), 5);
    lead();
    passTo(9_999);
    runs.clear();

    failNextWrite();
    passTo(10_500);
    assertEquals(List.of(), names.running());

    passTo(20_500);
    assertEquals(List.of(20_000L), ticks("job"));
  }

  @Test
  @DisplayName(
      "If a running fixed-delay job is removed and registered again, its next run starts as"
          + " soon as the current run ends")
  void registeredAgain() {
    add("poller", delayed(60_000), 100);
    lead();
    passTo(50);

    timetable.remove("poller");
    add("poller", delayed(60_000), 100);
    passTo(1_000);

    assertEquals(List.of(0L, 100L), starts("poller"));
  }

  @Test
  @DisplayName("Starting a job with a fixed delay does not evaluate the schedules of idle jobs")
  void idleJobsCostNothing() {
    AtomicInteger calls = new AtomicInteger();
    add("idle", seconds(calls), 5);
    add("poller", delayed(1), 1);
    lead();
    passTo(1);
    calls.set(0);

    passTo(900);

    assertEquals(450, starts("poller").size());
    assertEquals(0, calls.get());
  }

  @Test
  @DisplayName(
      "A leader that cannot finish reading the job records reports its jobs as stalled, and"
          + " can still hand over")
  void stalledRead() {
    add("job", every(1_000), 5);
    add("poller", delayed(1_000), 5);
    timetable.lead(1, nanos(time), now());
    Members withSilentVoter =
        new Members("a", 1, Optional.of("a"), TestRecords.voters(1, "a", "b"));
    replication.update(withSilentVoter, nanos(time), now().wall());
    passTo(6_500);
    assertEquals(List.of("stalled true"), warnings);

    handOver();
    passTo(7_000);

    assertEquals(6_500, released);
    assertEquals(List.of(), starts("job"));
    assertEquals(7, starts("poller").size());
  }

  @Test
  @DisplayName(
      "If a leader's job records may be incomplete, later leaders also skip runs that may"
          + " have happened, even of jobs unknown to that leader")
  void doubtAboutOtherJob() {
    add("other", every(1_000), 5);
    lead();
    passTo(500);
    crash();
    time = 1_500;
    leadInDoubt();
    passTo(1_600);
    assertEquals(List.of("other"), listedByMemberWithoutJobs());
    // The record of the job "other" is updated too, although this leader lacks that job.
    assertEquals(Instant.ofEpochMilli(1_500), store.find("other").orElseThrow().plan().covered());

    add("other", every(1_000), 5);
    lead();
    passTo(2_500);
    assertEquals(List.of(2_000L), ticks("other"));
    assertEquals(1, warnings.size());
    assertTrue(warnings.getFirst().startsWith("other skips its ticks from 1970-01-01T00:00:01Z"));
  }

  @Test
  @DisplayName(
      "A fixed-delay job is still listed after the leader crashes during a run, even if the"
          + " job is not registered on the new leader")
  void pollerOfAnotherVersion() {
    time = 1_000;
    add("poller", delayed(100), 500);
    lead();
    passTo(1_200);

    crash();
    lead();

    assertEquals(List.of("poller"), listedByMemberWithoutJobs());
  }

  private List<String> listedByMemberWithoutJobs() {
    return new JobNames(RecordCodec.MAX_RECORDS_BYTES, Instant.MIN, event -> {})
        .list(store, now(), false).stream().map(JobStatus::name).toList();
  }

  @Test
  @DisplayName("A leader does not repeat completed runs when its clock is set back")
  void clockSetBack() {
    add("job", every(20_000), 5);
    lead();
    passTo(90_000);

    wallOffset = -80_000;
    passTo(190_000);

    assertEquals(List.of(20_000L, 40_000L, 60_000L, 80_000L, 100_000L), ticks("job"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A missed or unfinished tick runs even if the leadership begins with a manual run")
  void runsAfterCall(boolean hasStarted) {
    Schedule schedule = every(60_000).atLeastOnceWithin(Duration.ofSeconds(30));
    add("report", schedule, 5_000);
    if (hasStarted) {
      lead();
    }
    passTo(100);
    crash();
    add("report", schedule, 5_000);
    lead();
    runByHand("report", 100);
    passTo(300);

    assertEquals(hasStarted ? List.of(0L, 200L) : List.of(200L), starts("report"));
    assertEquals(0, ticks("report").getLast());
  }

  @Test
  @DisplayName(
      "A finished run is not repeated if a manual run starts before its end has been recorded")
  void callBeforeRecordedEnd() {
    Schedule schedule = every(60_000).atLeastOnceWithin(Duration.ofSeconds(30));
    add("report", schedule, 100);
    lead();
    passTo(100);
    ends.keySet().forEach(StartedRun::markEnded);
    StartedRun call = acquireCall("report");
    timetable.remove("report");
    add("report", schedule, 100);
    passTo(101);
    timetable.onCallStarted(call);
    ends.put(call, 200L);
    passTo(300);

    assertEquals(List.of(new Run("report", 0, 0)), runs);
  }

  @Test
  @DisplayName("A manual run that starts just before a tick is stuck only after a whole period")
  void callBeforeTick() {
    add("report", every(60_000), 5);
    lead();
    passTo(55_000);
    StartedRun call = acquireCall("report");
    timetable.onCallStarted(call);
    passTo(120_000);

    assertEquals(List.of("report is stuck after 60"), warnings);
  }

  @ParameterizedTest
  @CsvSource({"2100, 1000", "2101, 2000"})
  @DisplayName(
      "A new leader runs the tick from before its election only if the initial delay has passed")
  void initialDelay(long delay, long firstTick) {
    add("job", every(1_000).withInitialDelay(Duration.ofMillis(delay)), 5);
    time = 2_100;
    leadSince(1_500);
    passTo(2_500);

    assertEquals(firstTick, ticks("job").getFirst());
  }

  @Test
  @DisplayName("A job whose initial delay ends before its first tick starts at that tick")
  void shortInitialDelay() {
    add("job", every(1_000).withInitialDelay(Duration.ofMillis(300)), 5);
    lead();
    passTo(1_500);

    assertEquals(List.of(1_000L), starts("job"));
  }

  @Test
  @DisplayName(
      "No tick starts if the member has been elected again, but is not active in the new term yet")
  void laterTerm() {
    add("job", every(1_000), 5);
    lead();
    passTo(500);
    term++;
    read();
    passTo(1_500);

    assertEquals(List.of(), runs);
  }

  @Test
  @DisplayName(
      "A tick that was planned during a manual run takes precedence over further manual runs")
  void plannedDuringCall() {
    add("job", every(1_000), 5);
    lead();
    StartedRun first = acquireCall("job");
    passTo(1_100);
    first.markEnded();

    assertFalse(names.tryAcquire(call("job")));
  }

  @Test
  @DisplayName("The back-off of a failing schedule function begins again after a run has started")
  void backOffIsReset() {
    add(
        "job",
        Schedule.of(
            after -> time == 1_000 || time == 4_000 ? after : after.withNano(0).plusSeconds(1),
            ZoneOffset.UTC),
        5);
    lead();
    passTo(4_500);

    assertEquals(List.of("job fails for 1", "job recovers", "job fails for 1"), warnings);
  }

  @ParameterizedTest
  @CsvSource({"FAILED, 45", "INTERRUPTED, 20"})
  @DisplayName(
      "A long failed run raises the limit for a stuck run, but an interrupted run does not")
  void stuckAfterOutcome(JobStatus.Outcome outcome, int seconds) {
    add("job", delayed(1_000), 1_000_000);
    lead();
    passTo(9_000);
    endRuns(outcome, any -> true);
    passTo(60_000);

    assertEquals(List.of("job is stuck after " + seconds), warnings);
  }

  @Test
  @DisplayName("Neither the wait for a long run nor its end evaluates the schedule again")
  void longRunCostsNothing() {
    AtomicInteger calls = new AtomicInteger();
    add(
        "job",
        Schedule.of(
            after -> {
              calls.incrementAndGet();
              return after.plusMinutes(1);
            },
            ZoneOffset.UTC),
        40_000);
    lead();
    passTo(81_000);
    calls.set(0);
    passTo(101_000);

    assertEquals(Optional.of(Instant.ofEpochSecond(100)), recordOf("job").lastSuccess());
    assertEquals(0, calls.get());
  }

  @Test
  @DisplayName("A run reports the stack of its thread once that thread exists")
  void stack() {
    add("job", every(1_000), 5);
    StartedRun run = call("job");
    assertEquals(Optional.of(List.of()), run.stack());

    List<StackTraceElement> stack = List.of(new StackTraceElement("Report", "run", null, 1));
    run.attach(() -> Optional.of(stack));
    assertEquals(Optional.of(stack), run.stack());
  }

  @Test
  @DisplayName(
      "Jobs with a fixed delay that are due together start in the order of their registration")
  void order() {
    add("first", delayed(1_000), 5);
    add("second", delayed(1_000), 5);
    lead();
    passTo(1);

    assertEquals(List.of("first", "second"), runs.stream().map(Run::job).toList());
  }
}
