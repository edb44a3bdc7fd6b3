/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.records.Members;
import io.github.election4j.core.records.RecordMessage;
import io.github.election4j.core.records.TestRecords;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The jobs of a follower that its leader lacks")
class UnplannedJobsTest extends PlayedTimetable {

  @Test
  @DisplayName(
      "A follower logs a single warning when a job is overdue because the job is not registered on"
          + " the leader")
  void leaderLacksJob() {
    add("job", every(3_000), 5);
    Members led = followCaughtUp();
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

  private Members followCaughtUp() {
    Members led = new Members("a", 1, Optional.of("b"), TestRecords.voters(1, "a", "b"));
    replication.update(led, nanos(time), now().wall());
    RecordMessage.Memory complete = new RecordMessage.Memory(1, 0);
    replication.answer(
        "b", new RecordMessage(RecordMessage.Kind.APPEND, 1, 0, 0, complete, List.of(), 1), led);
    return led;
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
  @DisplayName("A follower scans every 2 s while a job is unplanned, and otherwise needs no timer")
  void scanInterval() {
    add("job", every(60_000), 5);
    followCaughtUp();
    assertEquals(2_000 * MILLI, timetable.poll(now()));

    time = 500;
    assertEquals(1_500 * MILLI, timetable.poll(now()));

    timetable.remove("job");
    time = 2_000;
    assertEquals(JobState.NEVER, timetable.poll(now()));
  }
}
