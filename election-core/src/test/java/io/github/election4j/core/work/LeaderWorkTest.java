/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionEvent.TaskOverrun;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Registration;
import io.github.election4j.Role;
import io.github.election4j.core.app.ElectionThreads;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.driver.TestWork;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.platform.ManualPlatform;
import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Tasks that run while a member is the leader")
class LeaderWorkTest {

  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration SHORT = Duration.ofMillis(1);

  private final ManualPlatform platform = new ManualPlatform();
  private final TestThreads fixture = TestThreads.on(platform);
  private final ElectionThreads threads = fixture.threads();
  private Optional<TestWork> made = Optional.empty();
  private final List<String> reports = new CopyOnWriteArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final CountDownLatch release = new CountDownLatch(1);

  @AfterEach
  void nothingIsLeft() {
    release.countDown();
    made.ifPresent(TestWork::close);
    Await.until("all bodies have ended", this::noneRuns, threads::running);
    fixture.shutdown();
  }

  private TestWork tasks(Duration grace) {
    TestWork tasks =
        new TestWork(
            platform,
            fixture,
            grace,
            input -> reports.add(words(input)),
            event -> overran(event, grace));
    made = Optional.of(tasks);
    return tasks;
  }

  private static String words(Input input) {
    return switch (input) {
      case Input.TasksEnded ended -> "term %d ended".formatted(ended.term());
      case Input.TasksOverran overran -> "term %d has not ended".formatted(overran.term());
      default -> input.toString();
    };
  }

  private void overran(ElectionEvent event, Duration grace) {
    TaskOverrun overrun = assertInstanceOf(TaskOverrun.class, event);
    boolean tooEarly = overrun.overrun().compareTo(grace) < 0;
    reports.add("term %d overran%s".formatted(event.term(), tooEarly ? " too early" : ""));
  }

  private boolean noneRuns() {
    return threads.running().stream().noneMatch(name -> name.contains("task-of-term"));
  }

  private LeadershipTask patient(String name) {
    return leadership -> {
      log.add("%s begins %d".formatted(name, leadership.term()));
      try {
        new CountDownLatch(1).await();
      } finally {
        log.add("%s ends %d".formatted(name, leadership.term()));
      }
    };
  }

  /** A task that keeps running after its interrupt, until {@link #release} is counted down. */
  private LeadershipTask stubborn() {
    return leadership -> {
      log.add("begins %d".formatted(leadership.term()));
      boolean interrupted = false;
      // On a busy machine the grace period may end before the interrupt arrives.
      while (release.getCount() > 0 || !interrupted) {
        LockSupport.parkNanos(1_000_000);
        // Clears the interrupt, or the loop would spin and keep a carrier thread busy.
        interrupted |= Thread.interrupted();
      }
      log.add("ends %d, interrupted: %s".formatted(leadership.term(), interrupted));
    };
  }

  private void awaitLog(String... expected) {
    Await.until("the log is " + List.of(expected), () -> log.equals(List.of(expected)), () -> log);
  }

  private void awaitReports(String... expected) {
    Await.until(
        "the reports are " + List.of(expected),
        () -> reports.equals(List.of(expected)),
        () -> reports);
  }

  @Test
  @DisplayName(
      "A task starts each time its member becomes leader, and is interrupted when the member loses"
          + " leadership")
  void eachTerm() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeader(patient("it"));
    for (long term : List.of(3L, 7L)) {
      tasks.lead(term);
      Await.until("it runs", () -> log.contains("it begins " + term));
      tasks.beginHandOver();
      Await.until("it has ended", () -> log.contains("it ends " + term));
    }
    awaitLog("it begins 3", "it ends 3", "it begins 7", "it ends 7");
  }

  @Test
  @DisplayName("A task that is registered to run once runs in only one term")
  void once() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeaderOnce(patient("once"));
    tasks.work.whileLeader(patient("always"));
    tasks.lead(1);
    Await.until("both run", () -> log.size() == 2);
    tasks.beginHandOver();
    Await.until("both have ended", () -> log.size() == 4);
    tasks.lead(2);
    Await.until("the other one runs again", () -> log.contains("always begins 2"));
    tasks.beginHandOver();
    Await.until("it has ended", () -> log.contains("always ends 2"));
    assertFalse(log.contains("once begins 2"));
  }

  @Test
  @DisplayName(
      "A task registered with whileLeaderOnce() runs in the next term if the lease expires before"
          + " the task can start")
  void onceAfterExpiry() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeaderOnce(patient("once"));
    settle();

    long now = platform.nanoTime();
    tasks.view.publish(TestWork.view(Role.LEADER, 1, new Lease(true, now - 2, now - 1)));
    tasks.executor.execute(() -> tasks.work.onLeadershipGained(tasks.lease.leadership(1)));
    tasks.lead(2);

    awaitLog("once begins 2");
  }

  @Test
  @DisplayName(
      "A task that returns or throws without being interrupted runs again in the next term,"
          + " and not before")
  void endsByItself() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeader(leadership -> log.add("returns " + leadership.term()));
    tasks.work.whileLeader(leadership -> {
      log.add("throws " + leadership.term());
      throw new IllegalStateException("on purpose");
    });
    tasks.lead(1);
    Await.until("both have ended", () -> noneRuns() && log.size() == 2, () -> log);
    tasks.work.whileLeader(patient("later"));
    Await.until("another one begins", () -> log.contains("later begins 1"));
    assertEquals(3, log.size(), log::toString);
    tasks.beginHandOver();
    tasks.lead(2);
    Await.until("all run again", () -> log.containsAll(List.of("returns 2", "throws 2")));
    tasks.close();
  }

  @Test
  @DisplayName(
      "Runs of the same task never overlap: a run from an earlier term delays the next run")
  void oneBodyAtATime() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeader(stubborn());
    tasks.lead(1);
    awaitLog("begins 1");
    tasks.beginHandOver();
    tasks.lead(2);
    tasks.work.whileLeader(patient("other"));
    Await.until("another one runs in term 2", () -> log.contains("other begins 2"));
    assertFalse(log.contains("begins 2"));
    release.countDown();
    Await.until("it begins", () -> log.contains("begins 2"), () -> log);
    assertTrue(log.contains("ends 1, interrupted: true"));
    tasks.close();
  }

  @Test
  @DisplayName(
      "A task is interrupted when another thread closes its registration, and does not run again")
  void takenBack() {
    TestWork tasks = tasks(LONG);
    Registration registration = tasks.work.whileLeader(patient("it"));
    tasks.lead(1);
    awaitLog("it begins 1");
    registration.close();
    registration.close();
    awaitLog("it begins 1", "it ends 1");
    tasks.beginHandOver();
    tasks.lead(2);
    tasks.work.whileLeader(leadership -> log.add("another runs"));
    awaitLog("it begins 1", "it ends 1", "another runs");
  }

  @Test
  @DisplayName("A task that closes its own registration is not interrupted")
  void takesItselfBack() {
    TestWork tasks = tasks(LONG);
    AtomicReference<Registration> self = new AtomicReference<>();
    CountDownLatch known = new CountDownLatch(1);
    self.set(
        tasks.work.whileLeader(leadership -> {
          known.await();
          self.get().close();
          log.add("interrupted: " + Thread.currentThread().isInterrupted());
        }));
    known.countDown();
    tasks.lead(1);
    awaitLog("interrupted: false");
  }

  @Test
  @DisplayName("A hand-over waits until all running tasks of the current term have finished")
  void reportsEnd() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeader(patient("it"));
    tasks.work.whileLeader(stubborn());
    tasks.lead(4);
    Await.until("both run", () -> log.size() == 2);
    tasks.beginHandOver();
    tasks.reportEndOf(4);
    Await.until("one has ended", () -> log.contains("it ends 4"));
    settle();
    assertEquals(List.of(), reports);
    release.countDown();
    awaitReports("term 4 ended");
  }

  @Test
  @DisplayName("A hand-over does not wait if no task is running")
  void reportsEndAtOnce() {
    TestWork tasks = tasks(LONG);
    tasks.reportEndOf(1);
    awaitReports("term 1 ended");
  }

  @Test
  @DisplayName(
      "Before releasing the lease, a hand-over also waits for a task that is still running"
          + " from an earlier term")
  void earlierTermIsAwaited() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeader(stubborn());
    tasks.lead(2);
    awaitLog("begins 2");
    tasks.beginHandOver();
    tasks.lead(3);
    tasks.work.whileLeader(patient("other"));
    Await.until("another one runs in term 3", () -> log.contains("other begins 3"));
    tasks.beginHandOver();
    tasks.reportEndOf(3);
    Await.until("that one has ended", () -> log.contains("other ends 3"));
    settle();
    assertEquals(List.of(), reports);
    release.countDown();
    awaitReports("term 3 ended");
  }

  @Test
  @DisplayName(
      "If a task from an earlier term is still running after its grace period, a hand-over does not"
          + " release the lease early")
  void earlierTermOverran() {
    TestWork tasks = tasks(SHORT);
    tasks.work.whileLeader(stubborn());
    tasks.lead(2);
    awaitLog("begins 2");
    tasks.beginHandOver();
    elapseGrace();
    awaitReports("term 2 overran");
    tasks.lead(3);
    tasks.beginHandOver();
    tasks.reportEndOf(3);
    awaitReports("term 2 overran", "term 3 has not ended");
    release.countDown();
  }

  @Test
  @DisplayName(
      "A task is allowed its full grace period, even if a task from an earlier term has exceeded"
          + " its own grace period")
  void graceBesideAnOverrun() {
    TestWork tasks = tasks(SHORT);
    tasks.work.whileLeaderOnce(stubborn());
    tasks.lead(2);
    awaitLog("begins 2");
    tasks.beginHandOver();
    elapseGrace();
    awaitReports("term 2 overran");

    Semaphore flushed = new Semaphore(0);
    tasks.work.whileLeader(leadership -> flushed.acquireUninterruptibly());
    tasks.lead(3);
    tasks.beginHandOver();
    tasks.reportEndOf(3);
    settle();
    settle();
    List<String> withinGrace = List.copyOf(reports);
    flushed.release();
    assertEquals(List.of("term 2 overran"), withinGrace);
    awaitReports("term 2 overran", "term 3 has not ended");
  }

  private void elapseGrace() {
    settle();
    platform.elapse(SHORT);
  }

  /** Waits until the executor has run everything that was submitted so far. */
  private void settle() {
    CountDownLatch done = new CountDownLatch(1);
    made.orElseThrow().executor.executeAsync(done::countDown);
    Await.until("all has been done", () -> done.getCount() == 0);
  }

  @Test
  @DisplayName(
      "A hand-over waits for a running task even after the task's registration was closed,"
          + " because the task may still act as leader")
  void takenBackIsAwaited() {
    TestWork tasks = tasks(LONG);
    Registration registration = tasks.work.whileLeader(stubborn());
    tasks.lead(5);
    awaitLog("begins 5");
    registration.close();
    tasks.beginHandOver();
    tasks.reportEndOf(5);
    settle();
    assertEquals(List.of(), reports);
    release.countDown();
    awaitReports("term 5 ended");
  }

  @Test
  @DisplayName(
      "A task that overruns its grace period is reported once, even if no hand-over is waiting for"
          + " the task")
  void overruns() {
    TestWork tasks = tasks(SHORT);
    tasks.work.whileLeader(stubborn());
    tasks.lead(1);
    awaitLog("begins 1");
    tasks.beginHandOver();
    elapseGrace();
    awaitReports("term 1 overran");
    release.countDown();
    awaitLog("begins 1", "ends 1, interrupted: true");
    assertEquals(1, reports.size(), reports::toString);
  }

  @Test
  @DisplayName("A hand-over stops waiting for a task when the task overruns its grace period")
  void overrunsAwaited() {
    TestWork tasks = tasks(SHORT);
    tasks.work.whileLeader(stubborn());
    tasks.lead(1);
    awaitLog("begins 1");
    tasks.beginHandOver();
    tasks.reportEndOf(1);
    elapseGrace();
    awaitReports("term 1 overran", "term 1 has not ended");
    release.countDown();
    awaitLog("begins 1", "ends 1, interrupted: true");
    Await.until("its thread has ended", this::noneRuns);
    assertEquals(2, reports.size(), reports::toString);
  }

  @Test
  @DisplayName("A hand-over does not wait for a task that has already overrun its grace period")
  void overranBefore() {
    TestWork tasks = tasks(Duration.ZERO);
    tasks.work.whileLeader(stubborn());
    tasks.lead(1);
    awaitLog("begins 1");
    tasks.beginHandOver();
    elapseGrace();
    awaitReports("term 1 overran");
    tasks.reportEndOf(1);
    awaitReports("term 1 overran", "term 1 has not ended");
    release.countDown();
  }

  @Test
  @DisplayName("A task is interrupted when the member closes, and no task starts afterwards")
  void close() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeader(patient("it"));
    tasks.lead(1);
    awaitLog("it begins 1");
    tasks.close();
    awaitLog("it begins 1", "it ends 1");
    tasks.lead(2);
    tasks.work.whileLeader(patient("late"));
    settle();
    assertEquals(2, log.size(), log::toString);
    Await.until("none runs", this::noneRuns, threads::running);
  }

  @Test
  @DisplayName(
      "isCurrentThreadInRun() returns true on a thread that is running a task, and false on"
          + " another thread")
  void knowsItsThread() {
    TestWork tasks = tasks(LONG);
    assertFalse(tasks.work.isCurrentThreadInRun());
    tasks.work.whileLeader(leadership -> log.add("a body: " + tasks.work.isCurrentThreadInRun()));
    tasks.lead(1);
    awaitLog("a body: true");
  }

  @Test
  @DisplayName("A task does not start if the member closes immediately after becoming leader")
  void endedDuringGain() {
    TestWork tasks = tasks(LONG);
    tasks.work.whileLeader(patient("it"));
    settle();
    tasks.view.publish(TestWork.view(Role.CLOSED, 1, Lease.NONE));
    tasks.executor.execute(() -> tasks.work.onLeadershipGained(tasks.lease.leadership(1)));
    settle();

    assertFalse(tasks.work.isAnyRunning());
    assertEquals(List.of(), threads.running());
  }
}
