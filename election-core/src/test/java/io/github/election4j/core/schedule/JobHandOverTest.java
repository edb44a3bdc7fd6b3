/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus;
import io.github.election4j.core.records.Members;
import io.github.election4j.core.records.RecordCodec;
import io.github.election4j.core.records.RecordStore;
import io.github.election4j.core.records.Replication;
import io.github.election4j.core.records.TestRecords;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The hand-over of scheduled jobs")
class JobHandOverTest extends PlayedTimetable {

  /** The term that the latest delivered message has marked as final, or 0. */
  private long completeTerm;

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

  /**
   * Leads the voters "a", "b" and "c", with a job whose first run starts at the time 0. Voter "c"
   * never replies.
   */
  private void leadWithSilentVoter(long runMillis) {
    RecordStore copy = new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES);
    Replication follower = new Replication(copy, 1);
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
  @DisplayName(
      "A job does not start again in a hand-over after a run that the next leader must repeat")
  void leftOpen() {
    add("job", every(1_000).atLeastOnceWithin(Duration.ofSeconds(1)), 5);
    lead();
    passTo(1_002);
    timetable.beginHandOver(nanos(time), nanos(10_000));
    endRuns(JobStatus.Outcome.INTERRUPTED, any -> true);
    passTo(5_000);

    assertEquals(List.of(0L, 1_000L), starts("job"));
  }

  @ParameterizedTest
  @CsvSource({"1500, 2200, 1000", "1500, 2201, 2000", "1900, 9000, 2100"})
  @DisplayName(
      "A job starts once the hand-over has lasted twice as long as a run, if more than that time is"
          + " left")
  void needsTime(long begin, long interrupt, long lastStart) {
    add("job", every(1_000), 100);
    lead();
    passTo(begin);
    timetable.beginHandOver(nanos(time), nanos(interrupt));
    passTo(2_900);

    assertEquals(lastStart, starts("job").getLast());
  }

  @Test
  @DisplayName(
      "The timetable does not count a call of an earlier term among the runs of its leadership")
  void callOfEarlierTerm() {
    add("job", every(60_000), 5);
    lead();
    StartedRun earlier = acquireCall("job");
    lead();
    timetable.onCallStarted(earlier);
    handOver();
    passTo(100);

    assertEquals(0, released);
  }

  @Test
  @DisplayName("A hand-over ends the wait for the registration of a job that is due")
  void lapsesAtOnce() {
    add("job", every(1_000), 5);
    lead();
    passTo(500);
    crash();
    lead();
    passTo(1_500);
    assertEquals(List.of(), kinds);

    handOver();
    passTo(1_600);
    assertEquals(List.of(JobEvent.Kind.LAPSED), kinds);
  }
}
