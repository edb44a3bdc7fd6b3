/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus;
import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledRun;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Scheduled jobs on a ManualElection whose clock the test advances")
class ManualClockTest {
  private static final Instant ONE_O_CLOCK = Instant.parse("2030-01-01T01:00:00Z");
  private static final Instant TICK = ONE_O_CLOCK.plusSeconds(3_600);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Schedule NIGHTLY = Schedule.daily(LocalTime.of(2, 0), ZoneOffset.UTC);
  private static final Schedule REPEATABLE = NIGHTLY.atLeastOnceWithin(Duration.ofHours(6));

  private final ManualElection election = new ManualElection("a", ONE_O_CLOCK);
  private final BlockingQueue<Instant> starts = new LinkedBlockingQueue<>();

  @AfterEach
  void close() {
    election.lose();
    election.close();
  }

  private void record(ScheduledRun run) {
    starts.add(run.scheduledTime());
  }

  private void blockInFirstTerm(ScheduledRun run) throws InterruptedException {
    record(run);
    new CountDownLatch(run.term() == 1 ? 1 : 0).await();
  }

  private JobStatus report() {
    return election.jobs().getFirst();
  }

  private void pass(Duration time) throws InterruptedException, TimeoutException {
    election.advance(time).awaitJobs(Await.TIMEOUT);
  }

  @Test
  @DisplayName(
      "A job runs when the manual clock reaches its scheduled time, and not a nanosecond earlier")
  void runsAtTick() throws Exception {
    election.grant().schedule("report", NIGHTLY, this::record);
    pass(HOUR.minusNanos(1));
    assertEquals(List.of(), List.copyOf(starts));

    pass(Duration.ofNanos(1));
    assertEquals(List.of(TICK), List.copyOf(starts));
    assertEquals(Optional.of(TICK), report().lastSuccess());
    assertEquals(TICK, election.clock().instant());
  }

  @Test
  @DisplayName(
      "If the manual clock jumps over several scheduled times, the job runs once, for the latest"
          + " scheduled time")
  void jumps() throws Exception {
    election.grant().schedule("report", NIGHTLY, this::record);
    pass(Duration.ofDays(3));
    assertEquals(List.of(TICK.plus(Duration.ofDays(2))), List.copyOf(starts));
  }

  @Test
  @DisplayName("A tick that passes while the member 'other' leads is treated as done")
  void tickOfOtherLeader() throws Exception {
    election.grant().schedule("report", NIGHTLY, this::record);
    election.handOver();
    pass(HOUR.multipliedBy(2));

    election.grant().awaitJobs(Await.TIMEOUT);
    assertEquals(List.of(), List.copyOf(starts));

    pass(Duration.ofDays(1));
    assertEquals(List.of(TICK.plus(Duration.ofDays(1))), List.copyOf(starts));
  }

  @Test
  @DisplayName("A tick that passes after the leadership of 'other' was lost runs at the next grant")
  void tickAfterOtherLeader() throws Exception {
    election.grant().schedule("report", NIGHTLY, this::record);
    election.handOver();
    pass(HOUR.dividedBy(2));
    election.lose();
    pass(HOUR);

    election.grant().awaitJobs(Await.TIMEOUT);

    assertEquals(List.of(TICK), List.copyOf(starts));
  }

  @Test
  @DisplayName(
      "With atLeastOnceWithin, a tick that passes while 'other' leads runs at the next grant")
  void repeatableTickOfOtherLeader() throws Exception {
    election.grant().schedule("report", REPEATABLE, this::record);
    election.handOver();
    pass(HOUR.multipliedBy(2));

    election.grant().awaitJobs(Await.TIMEOUT);

    assertEquals(List.of(TICK), List.copyOf(starts));
  }

  @Test
  @DisplayName(
      "Jobs that are registered one after another all run, even if the manual clock does not"
          + " advance")
  void severalJobs() throws Exception {
    election.grant().advance(HOUR.multipliedBy(2));
    for (int job = 1; job <= 510; job++) {
      election.schedule("job" + job, REPEATABLE, this::record);
      election.awaitJobs(Await.TIMEOUT);
      assertEquals(job, starts.size());
    }
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "6, 0"})
  @DisplayName(
      "A job run that was aborted by a crash is repeated only within the window set by"
          + " atLeastOnceWithin()")
  void repeats(int hoursLater, int repetitions) throws Exception {
    election.schedule("report", REPEATABLE, this::blockInFirstTerm);
    election.grant().advance(HOUR);
    assertEquals(TICK, starts.take());
    election.lose();
    election.advance(HOUR.multipliedBy(hoursLater)).grant().awaitJobs(Await.TIMEOUT);
    assertEquals(Collections.nCopies(repetitions, TICK), List.copyOf(starts));
  }

  @Test
  @DisplayName(
      "An unfinished job run is repeated even if the schedule function returns a time relative to"
          + " its argument")
  void relativeFunction() throws Exception {
    Schedule relative = Schedule.of(after -> after.plusSeconds(30), ZoneOffset.UTC);
    election.schedule(
        "report", relative.atLeastOnceWithin(Duration.ofSeconds(25)), this::blockInFirstTerm);
    election.grant().advance(Duration.ofSeconds(5));
    Instant tick = starts.take();
    election.lose();
    election.grant().awaitJobs(Await.TIMEOUT);
    assertEquals(List.of(tick), List.copyOf(starts));
  }

  @Test
  @DisplayName(
      "A manually triggered run does not cancel a pending retry that is waiting for the job's"
          + " initial delay to elapse")
  void runByHandBesideOpenTick() throws Exception {
    Schedule relative = Schedule.of(after -> after.plusDays(1), ZoneOffset.UTC);
    Registration first =
        election.schedule("report", relative.atLeastOnceWithin(HOUR), this::blockInFirstTerm);
    election.grant().advance(Duration.ofHours(23));
    Instant tick = starts.take();
    election.lose();
    first.close();

    // Another window and an initial delay do not make it another schedule.
    election.schedule(
        "report",
        relative.atLeastOnceWithin(HOUR.multipliedBy(8)).withInitialDelay(HOUR),
        this::record);
    election.grant().awaitJobs(Await.TIMEOUT);
    assertTrue(election.runJobIfLeader("report", job -> {}));
    election.awaitJobs(Await.TIMEOUT);
    election.lose();
    election.grant();
    pass(HOUR);
    assertEquals(List.of(tick), List.copyOf(starts));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "Europe/Berlin", "America/New_York"})
  @DisplayName(
      "A job runs only once if its schedule function returns LocalDateTime.MAX after the first"
          + " scheduled time")
  void farTick(String zone) throws Exception {
    LocalDateTime launch = LocalDateTime.of(2031, 7, 1, 2, 0);
    Schedule once =
        Schedule.of(
            after ->
                (after.toLocalDateTime().isBefore(launch) ? launch : LocalDateTime.MAX)
                    .atZone(after.getZone()),
            ZoneId.of(zone));
    election.grant().schedule("report", once, this::record);
    pass(Duration.ofDays(1_000));
    election.handOver();
    election.grant();
    pass(Duration.ofDays(1_000));
    assertEquals(List.of(launch.atZone(ZoneId.of(zone)).toInstant()), List.copyOf(starts));
    assertFalse(election.tasks().failing());
  }

  /** Waits for the hand-over without asking the run, and then ends in the given way. */
  private void endInHandOver(String way, BooleanSupplier isHandingOver) throws IOException {
    Await.until("the hand-over begins", () -> !election.isLeader());
    if (way.equals("throws")) {
      throw new IOException("the pool is closed");
    }
    assertTrue(way.equals("finishes") || isHandingOver.getAsBoolean());
  }

  @ParameterizedTest
  @CsvSource({
    "true, stops, INTERRUPTED, 1",
    "true, throws, INTERRUPTED, 1",
    "true, finishes, SUCCEEDED, 0",
    "false, stops, SUCCEEDED, 0",
    "false, throws, FAILED, 0"
  })
  @DisplayName(
      "With atLeastOnceWithin(), a job run that stops early or throws during a hand-over is"
          + " repeated")
  void endsInHandOver(boolean repeatable, String way, Outcome outcome, int repetitions)
      throws Exception {
    election.schedule(
        "report",
        repeatable ? REPEATABLE : NIGHTLY,
        run -> {
          record(run);
          if (run.term() == 1) {
            endInHandOver(way, run::isHandingOver);
          }
        });
    election.grant().advance(HOUR);
    starts.take();
    election.handOver();
    assertEquals(Optional.of(outcome), report().lastOutcome());
    assertEquals(outcome == Outcome.SUCCEEDED, report().lastSuccess().isPresent());

    election.grant().awaitJobs(Await.TIMEOUT);
    assertEquals(Collections.nCopies(repetitions, TICK), List.copyOf(starts));
  }

  @Test
  @DisplayName(
      "Job runs that stop early for a hand-over do not count towards the limit of three crashes"
          + " per scheduled run")
  void stopsAreNoCrashes() throws Exception {
    election.schedule(
        "report",
        REPEATABLE,
        run -> {
          record(run);
          endInHandOver("stops", run::isHandingOver);
        });
    election.advance(HOUR);
    for (int start = 0; start < 5; start++) {
      election.grant();
      assertEquals(TICK, starts.take());
      election.handOver();
    }
  }

  @Test
  @DisplayName(
      "A manually triggered run of an at-least-once job is recorded as INTERRUPTED if it stops"
          + " early for a hand-over")
  void runByHandStops() throws Exception {
    election.grant().schedule("report", REPEATABLE, this::record);
    election.awaitJobs(Await.TIMEOUT);
    election.runJobIfLeader(
        "report",
        job -> {
          election.handOver();
          assertTrue(job.isHandingOver());
        });
    Await.until("the end is recorded", () -> report().lastOutcome().isPresent());
    assertEquals(Optional.of(Outcome.INTERRUPTED), report().lastOutcome());
  }

  @Test
  @DisplayName(
      "A job's next scheduled time is never earlier than the end of the job's initial delay")
  void initialDelay() throws Exception {
    Duration minute = Duration.ofMinutes(1);
    election.grant().schedule("rate", Schedule.every(minute).withInitialDelay(HOUR), this::record);
    election.schedule("delay", Schedule.fixedDelay(minute).withInitialDelay(HOUR), this::record);
    pass(HOUR.dividedBy(2));
    for (JobStatus job : election.jobs()) {
      assertEquals(Optional.of(TICK), job.nextTick());
    }
    assertEquals(List.of(), List.copyOf(starts));
    pass(HOUR.dividedBy(2));
    assertEquals(List.of(TICK, TICK), List.copyOf(starts));
  }

  @Test
  @DisplayName("If awaitJobs() times out, the exception lists the jobs that are still running")
  void timesOut() throws Exception {
    election.schedule("report", NIGHTLY, this::blockInFirstTerm);
    election.grant().advance(HOUR);
    Exception timeout =
        assertThrows(TimeoutException.class, () -> election.awaitJobs(Duration.ZERO));
    assertTrue(timeout.getMessage().contains("report"), timeout::getMessage);
  }

  @Test
  @DisplayName(
      "ManualElection.advance() throws if the duration is negative or if the ManualElection uses"
          + " the real clock")
  void refuses() {
    assertThrows(IllegalArgumentException.class, () -> election.advance(HOUR.negated()));
    try (ManualElection real = new ManualElection("b")) {
      assertThrows(IllegalStateException.class, () -> real.advance(HOUR));
    }
  }
}
