/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import io.github.election4j.internal.records.JobRecord;
import io.github.election4j.internal.records.LegacyMembers;
import io.github.election4j.internal.records.Members;
import io.github.election4j.internal.records.RecordCodec;
import io.github.election4j.internal.records.RecordMessage;
import io.github.election4j.internal.records.RecordStore;
import io.github.election4j.internal.records.Replication;
import io.github.election4j.internal.records.TestRecords;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collections;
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
  }

  @Test
  @DisplayName(
      "A new leader does not start a run that was due before the job was registered, or a run that"
          + " has already happened")
  void catchesUpNothingElse() {
    passTo(1_100);
    add("job", every(1_000), 5);
    lead();
    passTo(3_100);

    lead();
    passTo(3_900);

    assertEquals(List.of(2_000L, 3_000L), ticks("job"));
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

  private StartedRun call(String job) {
    return new StartedRun(states.get(job), StartedRun.Cause.CALL, term, now().wall(), now());
  }

  @Test
  @DisplayName(
      "A scheduled run waits until a manual run of the same job has ended, and takes precedence"
          + " over further manual runs")
  void tickWinsAgainstCalls() {
    add("job", every(1_000), 5);
    lead();
    passTo(900);
    StartedRun first = call("job");
    assertTrue(names.tryAcquire(first));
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
      "A leader hands over immediately if no job is running and no scheduled run is imminent")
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
  @DisplayName("A leader without jobs or job records hands over immediately")
  void handsOverWithoutJobs() {
    lead();
    handOver();
    passTo(100);

    assertEquals(0, released);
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
      "A new leader catches up on the latest missed run, even if the run was due before the"
          + " leader's process started")
  void catchesUp() {
    add("job", every(1_000), 5);
    lead();
    passTo(1_500);
    crash();
    time = 3_900;
    add("job", every(1_000), 5);
    time = 4_100;

    leadSince(3_950);
    passTo(4_500);

    assertEquals(List.of(1_000L, 3_000L, 4_000L), ticks("job"));
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName(
      "After a job's schedule has changed, a leader does not catch up on runs that were due before"
          + " the new schedule was registered")
  void changedSchedule() {
    add("job", every(10_000), 5);
    lead();
    passTo(100);
    crash();
    time = 3_500;

    add("job", every(1_000), 5);
    lead();
    passTo(4_500);

    assertEquals(List.of(4_000L), ticks("job"));
    assertEquals(List.of(), warnings);
    assertTrue(notices.getFirst().startsWith("job has a different schedule"), notices::toString);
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
  @DisplayName("A job that is closed and later registered again is treated as a new job")
  void closedAndRegistered() {
    Schedule repeated = every(10_000).atLeastOnceWithin(Duration.ofSeconds(5));
    time = 6_000;
    add("plain", every(10_000), 5);
    add("repeated", repeated, 5);
    lead();
    passTo(7_000);
    timetable.remove("plain");
    timetable.remove("repeated");
    passTo(11_000);

    add("plain", every(10_000), 5);
    add("repeated", repeated, 5);
    passTo(12_000);

    assertEquals(List.of(new Run("repeated", 11_000, 10_000)), runs);
  }

  @Test
  @DisplayName(
      "A leader logs the reason when atLeastOnceWithin() makes it start a run that was due"
          + " before the job was registered")
  void tickWithoutRecord() {
    time = 12_000;
    add("plain", every(10_000), 5);
    add("old", every(10_000).atLeastOnceWithin(Duration.ofSeconds(1)), 5);
    add("young", every(10_000).atLeastOnceWithin(Duration.ofSeconds(5)), 5);
    lead();
    passTo(13_000);

    assertEquals(List.of(new Run("young", 12_000, 10_000)), runs);
    assertEquals(
        List.of(
            "young has no record of its latest tick, and runs it because of atLeastOnceWithin."),
        notices);
  }

  @Test
  @DisplayName(
      "If a job is registered long after the leader was elected, the leader catches up on"
          + " only the latest missed run")
  void registeredLate() {
    time = 8_300;
    add("job", every(4_000).atLeastOnceWithin(Duration.ofHours(1)), 5);

    leadSince(4_100);
    passTo(9_000);

    assertEquals(List.of(8_000L), ticks("job"));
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
    term++;
    version += 2;
    lead();
    passTo(1_600);
    assertEquals(List.of("other"), listedByMemberWithoutJobs());
    // The record of the job "other" must be updated, because a leader that runs preview 7 reads
    // only each job's own record.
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
      "With atLeastOnceWithin(), a leader starts a run that may already have happened, even if the"
          + " job is registered late")
  void doubtAboutLateJob() {
    Schedule schedule = every(10_000).atLeastOnceWithin(Duration.ofSeconds(9));
    time = 9_500;
    add("report", schedule, 5);
    lead();
    passTo(9_600);
    crash();
    time = 11_000;
    term++;
    version += 2;
    lead();
    passTo(12_000);
    add("report", schedule, 5);
    passTo(13_000);

    assertEquals(List.of(new Run("report", 12_000, 10_000)), runs);
  }

  @Test
  @DisplayName(
      "A run that was due while the leader had not registered the job is skipped, unless the job"
          + " uses atLeastOnceWithin()")
  void switchedOff() {
    Schedule repeated = every(10_000).atLeastOnceWithin(Duration.ofSeconds(5));
    time = 6_000;
    add("plain", every(10_000), 5);
    add("repeated", repeated, 5);
    lead();
    passTo(6_100);
    crash();
    lead();
    passTo(12_000);
    crash();
    add("plain", every(10_000), 5);
    add("repeated", repeated, 5);
    lead();
    passTo(13_000);

    assertEquals(List.of(new Run("repeated", 12_000, 10_000)), runs);
    assertEquals(
        "plain does not run at 1970-01-01T00:00:10Z, because this leader does not have the job.",
        notices.getFirst());
  }

  @Test
  @DisplayName(
      "A new leader catches up on a missed run if the job is registered within five seconds"
          + " after the leader was elected")
  void registeredSoonAfterGain() {
    add("job", every(10_000), 5);
    lead();
    passTo(100);
    crash();
    time = 11_000;
    lead();
    passTo(15_900);
    add("job", every(10_000), 5);
    passTo(16_000);

    assertEquals(List.of(10_000L), ticks("job"));
  }

  @Test
  @DisplayName(
      "A follower logs a single warning when a job is overdue because the job is not registered on"
          + " the leader")
  void leaderLacksJob() {
    add("job", every(3_000), 5);
    Members led = new Members("a", 1, Optional.of("b"), TestRecords.voters(1, "a", "b"));
    replication.update(led, nanos(time), now().wall());
    RecordMessage.Memory complete = new RecordMessage.Memory(1, 0);
    replication.answer(
        "b", new RecordMessage(RecordMessage.Kind.APPEND, 1, 0, 0, complete, List.of(), 0), led);
    passTo(20_000);
    answerProbes(led, RecordMessage.Kind.NOT_FOLLOWING, 0);
    passTo(30_000);
    answerProbes(led, RecordMessage.Kind.PROBE, 1);
    passTo(40_000);
    assertEquals(
        List.of(), warnings, "the leader is silent, is not active, or has further records");
    answerProbes(led, RecordMessage.Kind.PROBE, 0);
    passTo(42_000);
    assertEquals(List.of(), warnings);
    passTo(42_001);
    assertEquals(1, warnings.size());
    passTo(60_000);

    assertEquals(
        List.of(
            "job is overdue since 1970-01-01T00:00:03Z, because the leader does not have the job."
                + " Schedule it on every member that can lead."),
        warnings);
  }

  @Test
  @DisplayName(
      "If a schedule change moves a job's next run into the past, the leader logs a warning with"
          + " the old and the new time")
  void otherZone() {
    LocalTime daily = LocalTime.of(0, 0, 1);
    add("job", Schedule.daily(daily, ZoneOffset.UTC), 5);
    lead();
    passTo(1_500);
    crash();
    add("job", Schedule.daily(daily, ZoneOffset.ofTotalSeconds(-3)), 5);
    time = 5_000;
    lead();
    passTo(5_100);

    assertEquals(1, warnings.size());
    assertTrue(
        warnings
            .getFirst()
            .contains(
                "was 1970-01-02T00:00:01Z (daily at 00:00:01 Z), and is now 1970-01-01T00:00:04Z"),
        warnings::toString);
  }

  @Test
  @DisplayName(
      "A new leader does not overwrite a possibly outdated job record until it has noted"
          + " which runs may already have happened")
  void doubtWithoutLeadership() {
    add("job", every(1_000), 800);
    lead();
    passTo(1_500);
    crash();
    JobRecord before = store.find("job").orElseThrow();
    time = 2_500;
    term += 2;
    version += 2;

    read();
    assertEquals(before, store.find("job").orElseThrow());

    add("job", every(1_000), 800);
    timetable.lead(term, nanos(time), now());
    passTo(2_600);
    assertEquals(2, warnings.size());
    assertTrue(warnings.getFirst().startsWith("job has an unfinished run of 1970-01-01T00:00:01Z"));
    assertTrue(warnings.getLast().startsWith("job skips its ticks from 1970-01-01T00:00:02Z"));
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
        .list(store, now(), true).stream().map(JobStatus::name).toList();
  }

  @Test
  @DisplayName(
      "A new leader warns once about its predecessor's unfinished run, and does not repeat the run")
  void unfinished() {
    add("report", every(10_000), 5_000);
    lead();
    passTo(11_000);
    crash();

    add("report", every(10_000), 5_000);
    lead();
    passTo(12_000);
    lead();
    passTo(13_000);

    assertEquals(List.of(10_000L), ticks("report"));
    assertEquals(
        List.of(
            "report has an unfinished run of 1970-01-01T00:00:10Z: member a started it in term 1,"
                + " and has not reported its end. The run is not repeated; to have such runs"
                + " repeated, give the job atLeastOnceWithin."),
        warnings);
  }

  @Test
  @DisplayName(
      "A leader distinguishes another leader's crashed run of a job from its own unfinished"
          + " run of the same job")
  void crashBesideOwnRun() {
    add("job", every(1_000), 60_000);
    lead();
    passTo(1_500);
    timetable.stop(now());
    JobRecord.Start other =
        new JobRecord.Start(Instant.ofEpochSecond(1), now().wall(), "b", ++term, false);
    replication.writeLate(store.find("job").orElseThrow().started(other), term);
    lead();
    passTo(1_501);

    assertEquals(
        Optional.of(JobStatus.Outcome.UNKNOWN), store.find("job").orElseThrow().lastOutcome());
    assertEquals(1, store.find("job").orElseThrow().plan().crashes());
  }

  @Test
  @DisplayName(
      "With atLeastOnceWithin(), a run is repeated after any number of interrupts, but is"
          + " abandoned after three crashes")
  void atLeastOnce() {
    Schedule schedule = every(60_000).atLeastOnceWithin(Duration.ofSeconds(30));
    time = 60_001;
    add("report", schedule, 5_000);
    for (int interrupts = 0; interrupts < 4; interrupts++) {
      lead();
      passTo(time + 100);
      timetable.stop(now());
      endRuns(JobStatus.Outcome.INTERRUPTED, at -> true);
    }
    for (int crashes = 0; crashes < 5; crashes++) {
      lead();
      passTo(time + 100);
      crash();
      add("report", schedule, 5_000);
    }

    assertEquals(Collections.nCopies(4 + 3, 60_000L), ticks("report"));
    assertTrue(warnings.getLast().contains("3 leaders have ended"), warnings::toString);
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

  @Test
  @DisplayName(
      "A new leader runs a job on schedule even if the previous leader's clock was a year ahead")
  void recordFromWrongClock() {
    wallOffset = YEAR;
    add("job", every(1_000), 5);
    lead();
    passTo(1_500);
    crash();
    wallOffset = 0;

    add("job", every(1_000), 5);
    lead();
    passTo(2_500);

    assertEquals(List.of(YEAR + 1_000, 2_000L), ticks("job"));
    assertEquals(1, warnings.size(), warnings::toString);
  }

  @Test
  @DisplayName(
      "A new leader runs a job on schedule even if a previous leader, whose clock was a year"
          + " ahead, left a run unfinished")
  void openTickFromWrongClock() {
    Schedule schedule = every(1_000).atLeastOnceWithin(Duration.ofMillis(100));
    wallOffset = YEAR;
    time = 500;
    add("job", schedule, 800);
    lead();
    passTo(1_500);
    crash();
    wallOffset = 0;
    add("job", schedule, 800);
    lead();
    passTo(2_500);

    assertEquals(List.of(YEAR + 1_000, 2_000L), ticks("job"));
  }

  @Test
  @DisplayName(
      "While a hand-over waits for a running job, the leader starts only jobs that are known to be"
          + " short")
  void continuesInAHandOver() {
    add("report", every(20_000), 9_000);
    add("cleanup", every(2_000), 50);
    add("unknown", every(25_000), 50);
    lead();
    passTo(20_500);

    handOver();
    passTo(40_000);

    assertEquals(29_000, released);
    assertEquals(28_000, starts("cleanup").getLast());
    assertEquals(List.of(), starts("unknown"));
    lead();
    passTo(40_001);
    assertEquals(List.of(25_000L), ticks("unknown"));
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName(
      "Jobs that run back to back, whether periodic or with a fixed delay, do not prolong a"
          + " hand-over")
  void busyJobs() {
    add("first", delayed(0), 100);
    add("second", delayed(0), 130);
    add("third", every(70), 150);
    lead();
    passTo(1_010);

    handOver();
    passTo(20_000);

    assertTrue(released > 1_010 && released <= 1_010 + 150, "released at " + released);
  }

  @Test
  @DisplayName(
      "Short jobs keep running on schedule while a hand-over waits for a leadership task to end")
  void waitsForTasks() {
    add("job", every(1_000), 5);
    lead();
    passTo(1_500);

    timetable.beginHandOver(nanos(time), nanos(time + 13_500));
    passTo(3_500);
    timetable.onOtherWorkEnded();
    pollAt = time;
    passTo(5_000);

    assertEquals(3_500, released);
    assertEquals(List.of(1_000L, 2_000L, 3_000L), starts("job"));
  }

  @Test
  @DisplayName("The start and end of a run are logged only for jobs that run at most once an hour")
  void logsInfrequentRuns() {
    wallOffset = 3_600_000 - 10;
    add("hourly", every(3_600_000), 1_500);
    add("frequent", every(1_800_000), 1_500);
    lead();
    passTo(2_000);

    assertEquals(2, runs.size());
    assertEquals(
        List.of(
            "hourly has started its run of 1970-01-01T01:00:00Z.",
            "hourly has ended its run of 1970-01-01T01:00:00Z after 1.500 s: SUCCEEDED."),
        notices);
  }

  @Test
  @DisplayName("A leader logs the start and end of at most 200 job runs per second")
  void limitsLoggedRuns() {
    wallOffset = 3_600_000 - 10;
    IntStream.range(0, 300).forEach(job -> add("job-" + job, every(3_600_000), 5));
    lead();
    passTo(100);

    assertEquals(300, runs.size());
    assertEquals(400, notices.size());
  }

  @ParameterizedTest
  @CsvSource({
    "0, 12000, give the job atLeastOnceWithin",
    "9000, 12000, The run will be repeated",
    "1000, 12000, 'not repeated, because the tick is older'",
    "60000, 21000, 'not repeated, because a later tick'"
  })
  @DisplayName("The warning about an unfinished job run states whether the run will be repeated")
  void announcesRepetition(long window, long failoverAt, String expected) {
    time = 9_500;
    Schedule schedule =
        window == 0 ? every(10_000) : every(10_000).atLeastOnceWithin(Duration.ofMillis(window));
    add("report", every(10_000), 5_000);
    lead();
    passTo(10_500);
    crash();
    time = failoverAt;
    add("report", schedule, 5_000);
    lead();
    passTo(failoverAt + 10);

    assertTrue(warnings.getFirst().contains(expected), warnings::toString);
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
    StartedRun call = call("report");
    assertTrue(names.tryAcquire(call));
    timetable.onCallStarted(call);
    ends.put(call, 200L);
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
    StartedRun call = call("report");
    assertTrue(names.tryAcquire(call));
    timetable.remove("report");
    add("report", schedule, 100);
    passTo(101);
    timetable.onCallStarted(call);
    ends.put(call, 200L);
    passTo(300);

    assertEquals(List.of(new Run("report", 0, 0)), runs);
  }

  @Test
  @DisplayName(
      "A leader warns if a job is registered again with a schedule that makes a past tick due")
  void rescheduledOnLeader() {
    Duration window = Duration.ofSeconds(30);
    add("report", every(60_000).atLeastOnceWithin(window), 5);
    lead();
    passTo(25_000);
    timetable.remove("report");
    add("report", every(20_000).atLeastOnceWithin(window), 5);
    passTo(25_100);

    assertEquals(List.of(0L, 20_000L), ticks("report"));
    assertEquals(1, warnings.size());
    assertTrue(warnings.getFirst().contains("That tick has passed"), warnings::toString);
  }

  /**
   * Leads the voters "a", "b" and "c", with a job whose first run starts at the time 0. Voter "c"
   * never replies.
   */
  private void leadWithSilentVoter(long runMillis) {
    RecordStore copy = new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES);
    Replication follower = new Replication(copy, new LegacyMembers(), 1);
    add("report", every(60_000).atLeastOnceWithin(Duration.ofSeconds(30)), runMillis);
    lead();
    Members own = new Members("a", term, Optional.of("a"), TestRecords.voters(2, "a", "b", "c"));
    Members other = new Members("b", term, Optional.of("a"), own.configuration());
    replication.update(own, nanos(time), now().wall());
    follower.update(other, nanos(time), now().wall());
    exchange =
        () ->
            replication.poll(
                own,
                nanos(time),
                call -> {
                  if (call.peer().equals("b")) {
                    call.receiver()
                        .onReply(follower.answer("a", call.request(), other), nanos(time));
                    completeTerm = call.request().memory().completeTerm();
                    pollAt = time;
                  }
                });
    passTo(1_000);
  }

  @Test
  @DisplayName("A voter that does not confirm the final job records delays a hand-over by 30 ms")
  void waitsForLastVoter() {
    leadWithSilentVoter(5);
    handOver();
    passTo(2_000);

    assertEquals(1_030, released);
  }

  @Test
  @DisplayName(
      "If a run outlasts a hand-over, the leader sends its final job records at the interrupt")
  void flushesAtInterrupt() {
    leadWithSilentVoter(60_000);
    handOver();
    passTo(14_500);
    assertEquals(0, completeTerm);

    passTo(14_501);
    assertEquals(term, completeTerm);
    assertEquals(-1, released);
  }

  @Test
  @DisplayName("A manual run that starts just before a tick is stuck only after a whole period")
  void callBeforeTick() {
    add("report", every(60_000), 5);
    lead();
    passTo(55_000);
    StartedRun call = call("report");
    assertTrue(names.tryAcquire(call));
    timetable.onCallStarted(call);
    passTo(120_000);

    assertEquals(List.of("report is stuck after 60"), warnings);
  }

  @Test
  @DisplayName(
      "Only the first leader warns that a tick may be repeated, even if a later leader runs it")
  void warnsOfDoubtOnce() {
    Schedule schedule = every(10_000).atLeastOnceWithin(Duration.ofSeconds(9));
    time = 9_500;
    add("report", schedule, 5);
    lead();
    passTo(9_600);
    crash();
    time = 11_000;
    term++;
    version += 2;
    add("report", schedule.withInitialDelay(Duration.ofSeconds(2)), 5);
    lead();
    passTo(12_000);
    lead();
    passTo(14_000);

    assertEquals(List.of(new Run("report", 13_000, 10_000)), runs);
    assertEquals(1, warnings.size(), warnings::toString);
  }

  @Test
  @DisplayName("A hand-over to a member without records avoids the next tick of an overdue job")
  void avoidsTickOfOverdueJob() {
    add("job", every(1_000), 5_000);
    lead();
    passTo(2_990);

    assertEquals(10 * MILLI, JobHandOver.nanosUntilClear(states.get("job"), now()));
  }

  private void answerProbes(Members led, RecordMessage.Kind kind, long position) {
    RecordMessage reply =
        new RecordMessage(
            kind, 1, position, position, new RecordMessage.Memory(0, 0), List.of(), 0);
    exchange =
        () ->
            replication.poll(led, nanos(time), call -> call.receiver().onReply(reply, nanos(time)));
  }

  @Test
  @DisplayName("Only crashed, interrupted and doubted runs are counted as unfinished")
  void unfinishedKinds() {
    assertEquals(
        List.of(
            JobEvent.Kind.UNFINISHED, JobEvent.Kind.SKIPPED_IN_DOUBT, JobEvent.Kind.RUN_IN_DOUBT),
        Stream.of(JobEvent.Kind.values()).filter(JobEvent.Kind::isUnfinished).toList());
  }
}
