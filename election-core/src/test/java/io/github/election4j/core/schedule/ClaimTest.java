/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.Members;
import io.github.election4j.core.records.RecordCall;
import io.github.election4j.core.records.RecordStore;
import io.github.election4j.core.records.Replication;
import io.github.election4j.core.records.TestRecords;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The claims and calls of a leader whose voter may answer late")
class ClaimTest extends PlayedTimetable {

  private final Replication follower = new Replication(new RecordStore(name -> true, 16_384), 1);
  private final List<RecordCall> waiting = new ArrayList<>();
  private boolean isSilent;

  private void answer(RecordCall call) {
    if (isSilent) {
      waiting.add(call);
      return;
    }
    Members view = new Members("b", term, Optional.of("a"), TestRecords.voters(1, "a", "b"));
    follower.update(view, nanos(time), now().wall());
    call.receiver().onReply(follower.answer("a", call.request(), view), nanos(time));
  }

  private void answerAgain() {
    isSilent = false;
    waiting.forEach(this::answer);
    waiting.clear();
    exchange.run();
    pollAt = time;
  }

  /** The job has run at 1 s, and the claim of its tick at 2 s is unconfirmed at 2.1 s. */
  private void claim() {
    add("job", every(1_000), 5);
    leadWith(this::answer);
    passTo(1_500);
    isSilent = true;
    passTo(2_100);
    assertTrue(recordOf("job").running().isPresent());
  }

  private void assertRetracted() {
    assertEquals(List.of(1_000L), ticks("job"));
    assertEquals(Instant.ofEpochSecond(1), recordOf("job").plan().covered());
    assertEquals(Optional.empty(), names.ownerOf("job"));
  }

  @Test
  @DisplayName("A run starts when its claim is confirmed, and its duration excludes that wait")
  void confirmed() {
    claim();
    answerAgain();
    passTo(2_500);

    assertEquals(List.of(1_000L, 2_100L), starts("job"));
    assertEquals(Optional.of(Duration.ofMillis(5)), recordOf("job").lastSuccessDuration());
  }

  @Test
  @DisplayName("A leader that has lost its term retracts its claim")
  void lostTerm() {
    claim();
    replication.update(
        new Members("a", 2, Optional.empty(), TestRecords.voters(1, "a", "b")),
        nanos(time),
        now().wall());
    timetable.stop(now());

    assertRetracted();
  }

  @Test
  @DisplayName("All claims release their jobs' names even if a retraction fails with an error")
  void errorInRetraction() {
    add("other", every(1_000), 5);
    claim();
    assertEquals(2, names.running().size());

    failNextWrite();
    assertThrows(OutOfMemoryError.class, () -> timetable.stop(now()));

    assertEquals(List.of(), names.owners().toList());
  }

  @Test
  @DisplayName("A new leadership retracts the claim of the previous leadership")
  void nextTerm() {
    claim();
    timetable.lead(++term, nanos(time), now());
    assertRetracted();
  }

  @Test
  @DisplayName("Closing a job retracts its claim")
  void closed() {
    claim();
    timetable.remove("job");
    assertRetracted();
  }

  @Test
  @DisplayName("A hand-over retracts a claim, and waits until the voter has confirmed that")
  void handedOver() {
    claim();
    handOver();
    passTo(2_200);
    assertRetracted();
    assertEquals(-1, released);

    answerAgain();
    passTo(2_300);
    assertEquals(2_200, released);
  }

  @Test
  @DisplayName("A claim that is confirmed early in a hand-over starts when the job counts as short")
  void confirmedInHandOver() {
    claim();
    timetable.beginHandOver(nanos(time), nanos(time + 5_000));
    answerAgain();
    passTo(2_105);
    assertRetracted();

    passTo(2_200);
    assertEquals(List.of(1_000L, 2_110L), starts("job"));
  }

  @Test
  @DisplayName("A claim whose run is refused is retracted, and claimed again after 10 ms")
  void refusedStart() {
    claim();
    refusesStarts = true;
    answerAgain();
    passTo(2_105);
    assertRetracted();

    refusesStarts = false;
    passTo(2_200);
    assertEquals(List.of(1_000L, 2_110L), starts("job"));
  }

  @Test
  @DisplayName("A refused run with a fixed delay is tried again after 10 ms")
  void refusedPoller() {
    add("poller", delayed(1_000), 5);
    refusesStarts = true;
    lead();
    passTo(5);
    refusesStarts = false;
    passTo(100);

    assertEquals(List.of(10L), starts("poller"));
  }

  @Test
  @DisplayName("A claim counts as stalled after 5 s, until the leadership ends")
  void stalled() {
    claim();
    passTo(7_001);
    timetable.stop(now());

    assertEquals(List.of("stalled true", "stalled false"), warnings);
  }

  @Test
  @DisplayName("Runs during the read are recorded after the read, with their ends")
  void runsDuringRead() {
    add("poller", delayed(100), 5);
    add("job", every(60_000), 5);
    isSilent = true;
    leadWith(this::answer);
    runByHand("job", 7);
    passTo(422);
    assertTrue(store.isEmpty());
    answerAgain();
    passTo(423);

    assertEquals(Optional.of(Instant.ofEpochMilli(320)), recordOf("poller").lastSuccess());
    assertEquals(Instant.ofEpochMilli(420), recordOf("poller").plan().covered());
    assertEquals(Optional.of(Instant.ofEpochMilli(7)), recordOf("job").lastSuccess());
    assertEquals(Optional.of(Instant.ofEpochSecond(60)), recordOf("job").nextTick());
    passTo(430);
    assertEquals(Optional.of(Instant.ofEpochMilli(525)), recordOf("poller").nextTick());
  }

  @Test
  @DisplayName("A run by hand is sent to the voter at once, but a run with a fixed delay is not")
  void urgency() {
    add("poller", delayed(100), 5);
    add("job", every(60_000), 5);
    leadWith(this::answer);
    passTo(50);
    isSilent = true;
    passTo(500);
    assertEquals(List.of(), waiting);

    runByHand("job", 5);
    exchange.run();
    assertEquals(1, waiting.size());
  }

  @Test
  @DisplayName("A tick that waits for a call starts when that call is refused")
  void refusedCall() {
    add("job", every(1_000), 5);
    lead();
    passTo(900);
    StartedRun run = acquireCall("job");
    passTo(1_200);
    timetable.onCallRefused(run, now());
    pollAt = time;
    passTo(1_300);

    assertEquals(List.of(1_200L), starts("job"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "A hand-over waits for a call, even if the call began before the timetable learned of the"
          + " leadership")
  void handOverAwaitsCall(boolean isEarly) {
    add("job", every(60_000), 5);
    StartedRun run =
        new StartedRun(states.get("job"), StartedRun.Cause.CALL, 1, now().wall(), now());
    if (isEarly) {
      assertTrue(names.tryAcquire(run));
      lead();
    } else {
      lead();
      runByHand("job", 300);
    }
    handOver();
    passTo(300);
    if (isEarly) {
      timetable.onCallRefused(run, now());
      pollAt = time;
    }
    passTo(400);

    assertEquals(300, released);
  }

  @Test
  @DisplayName("A new job waits for all calls that share its name, and then excludes further calls")
  void sharedName() {
    assertTrue(names.tryShare("job"));
    assertTrue(names.tryShare("job"));
    add("job", every(1_000), 500);
    lead();
    for (long end : List.of(1_100L, 1_200L)) {
      passTo(end);
      names.unshare("job");
      timetable.onNameFreed("job", now());
      pollAt = time;
    }
    passTo(1_300);

    assertEquals(List.of(1_200L), starts("job"));
    assertFalse(names.tryShare("job"));
  }

  @Test
  @DisplayName(
      "A run that is interrupted under a continuing leader is repeated after a second, even with a"
          + " long expression")
  void repeatsAfterSecond() {
    add(
        "job",
        Schedule.of(after -> after.plusSeconds(10), ZoneOffset.UTC, "x".repeat(100))
            .atLeastOnceWithin(Duration.ofSeconds(9)),
        500);
    lead();
    passTo(1_100);
    assertTrue(names.ownerOf("job").orElseThrow().describeRepetition().contains("run is repeated"));
    endRuns(JobStatus.Outcome.INTERRUPTED, any -> true);
    passTo(3_000);

    assertEquals(List.of(1_000L, 2_100L), starts("job"));
    assertTrue(notices.getLast().contains("repeats its unfinished run"), notices::toString);
  }

  @Test
  @DisplayName("The crash of a run by hand does not count as a crash of the open tick")
  void crashByHand() {
    Schedule schedule = every(60_000).atLeastOnceWithin(Duration.ofSeconds(30));
    add("job", schedule, 500);
    lead();
    passTo(100);
    endRuns(JobStatus.Outcome.INTERRUPTED, any -> true);
    runByHand("job", 500);
    crash();
    lead();
    passTo(200);

    assertEquals(0, recordOf("job").plan().crashes());
    assertTrue(
        warnings.getFirst().endsWith("The run was started by hand, and is not repeated."),
        warnings::toString);
  }

  @Test
  @DisplayName("A leader without the jobs says for each crashed run whether it is repeated")
  void describesRepetitions() {
    add("repeating", every(60_000).atLeastOnceWithin(Duration.ofSeconds(30)), 500);
    add("plain", every(100), 500);
    add("poller", delayed(100), 500);
    lead();
    passTo(150);
    assertEquals(
        StartedRun.NOT_REPEATED, names.ownerOf("plain").orElseThrow().describeRepetition());
    assertEquals(
        StartedRun.NEXT_RUN_FOLLOWS, names.ownerOf("poller").orElseThrow().describeRepetition());
    crash();
    lead();
    passTo(160);

    assertEquals(
        List.of(
            StartedRun.NOT_REPEATED,
            StartedRun.NEXT_RUN_FOLLOWS,
            "The run is repeated if a leader has the job within the time of atLeastOnceWithin"),
        warnings.stream().sorted().map(line -> line.replaceAll(".*its end\\. |\\.$", "")).toList());
  }

  @Test
  @DisplayName("A claim is retracted if the clock is set back by over a minute")
  void clockSetBack() {
    claim();
    wallOffset = -3_600_000;
    answerAgain();
    passTo(2_200);

    assertEquals(List.of(1_000L), ticks("job"));
    assertEquals(Optional.empty(), recordOf("job").running());
  }

  @ParameterizedTest
  @EnumSource(names = {"SUCCEEDED", "FAILED", "INTERRUPTED"})
  @DisplayName(
      "The end of a run is sent at once, so that a crash soon afterwards does not repeat it")
  void endIsSentAtOnce(JobStatus.Outcome outcome) {
    add("job", every(10_000), 5_000);
    leadWith(this::answer);
    passTo(10_100);
    isSilent = true;
    endRuns(outcome, end -> true);
    passTo(10_101);

    assertEquals(
        List.of(Optional.of(outcome)),
        waiting.stream()
            .flatMap(call -> call.request().records().stream())
            .map(JobRecord::lastOutcome)
            .toList());
  }
}
