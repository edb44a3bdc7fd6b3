/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import io.github.election4j.core.records.JobRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The records of runs")
class RunRecorderTest extends PlayedTimetable {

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
    replication.writeLate(recordOf("job").started(other), term);
    lead();
    passTo(1_501);

    assertEquals(Optional.of(JobStatus.Outcome.UNKNOWN), recordOf("job").lastOutcome());
    assertEquals(1, recordOf("job").plan().crashes());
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

  @Test
  @DisplayName("Only crashed, interrupted and doubted runs are counted as unfinished")
  void unfinishedKinds() {
    assertEquals(
        List.of(
            JobEvent.Kind.UNFINISHED, JobEvent.Kind.SKIPPED_IN_DOUBT, JobEvent.Kind.RUN_IN_DOUBT),
        Stream.of(JobEvent.Kind.values()).filter(JobEvent.Kind::isUnfinished).toList());
  }

  @ParameterizedTest
  @CsvSource({"true, INTERRUPTED", "false, UNKNOWN"})
  @DisplayName(
      "A run that has lost its leadership is reported once, and is no crash. While it continues"
          + " here, its outcome is unknown")
  void interrupted(boolean hasEnded, JobStatus.Outcome outcome) {
    add("job", every(1_000), 5_000);
    lead();
    passTo(1_100);
    timetable.stop(now());
    endRuns(JobStatus.Outcome.INTERRUPTED, any -> hasEnded);
    lead();
    passTo(1_200);
    lead();
    passTo(1_300);

    assertEquals(List.of(JobEvent.Kind.UNFINISHED), kinds);
    assertEquals(Optional.of(outcome), recordOf("job").lastOutcome());
    assertEquals(0, recordOf("job").plan().crashes());
  }

  @Test
  @DisplayName(
      "A run of the leader's own term is not reported as unfinished, and its end closes the tick")
  void ownTerm() {
    add("job", every(1_000), 500);
    lead();
    passTo(1_100);
    timetable.lead(term, nanos(time), now());
    read();
    passTo(1_600);

    assertEquals(List.of(), kinds);
    assertEquals(Optional.empty(), recordOf("job").plan().open());
  }

  @Test
  @DisplayName("Only the last two runs during a long read are written to the record")
  void longRead() {
    add("poller", delayed(10), 5);
    timetable.lead(++term, nanos(time), now());
    passTo(1_000);
    read();
    passTo(1_001);

    assertEquals(67, runs.size());
    assertEquals(4, recordOf("poller").version().sequence());
  }

  @Test
  @DisplayName("The end of a run whose start was never recorded does not end the recorded run")
  void unrecordedRun() {
    add("job", every(1_000), 5_000);
    lead();
    passTo(1_100);
    crash();
    JobRecord crashed = recordOf("job");

    // Neither of these two leaderships reads the records.
    add("job", every(1_000), 5_000);
    timetable.lead(++term, nanos(time), now());
    runByHand("job", 100);
    timetable.lead(++term, nanos(time), now());
    add("poller", delayed(1_000), 5);
    passTo(1_300);

    assertEquals(crashed, recordOf("job"));
  }
}
