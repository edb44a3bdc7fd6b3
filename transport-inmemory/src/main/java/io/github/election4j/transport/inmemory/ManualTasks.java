/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import io.github.election4j.JobCutShortException;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.TaskStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The tasks of a {@link ManualElection} and their runs. The caller holds the election's lock,
 * except for {@link #call}.
 */
final class ManualTasks {

  private final ReentrantLock lock;
  private final Condition runEnded;
  private final Duration grace;
  private final Consumer<Leadership> resign;
  private final Runnable onJobEnded;
  private final List<Task> tasks = new ArrayList<>();
  private final List<ManualRun> runs = new ArrayList<>();

  /** The jobs whose latest run has failed. All calls of {@code runIfLeader} have the empty name. */
  private final Set<Optional<String>> failedJobs = new HashSet<>();

  private Optional<Leadership> latest = Optional.empty();
  private long failures;
  private long runsCutShort;
  private Optional<Throwable> lastFailure = Optional.empty();

  private static final class Task {
    final LeadershipTask work;
    final Optional<OnFailure> onFailure;
    final boolean once;
    Optional<ManualRun> running = Optional.empty();
    long startedTerm;
    boolean failed;

    Task(LeadershipTask work, Optional<OnFailure> onFailure, boolean once) {
      this.work = work;
      this.onFailure = onFailure;
      this.once = once;
    }

    boolean resigns() {
      return onFailure.filter(OnFailure::resigns).isPresent();
    }
  }

  /** {@code onJobEnded} is called without the lock, after each run of {@link #startRun}. */
  ManualTasks(
      ReentrantLock lock, Duration grace, Consumer<Leadership> resign, Runnable onJobEnded) {
    this.onJobEnded = onJobEnded;
    this.lock = lock;
    this.runEnded = lock.newCondition();
    this.grace = grace;
    this.resign = resign;
  }

  Registration add(LeadershipTask work, Optional<OnFailure> onFailure, boolean once) {
    Task task = new Task(work, onFailure, once);
    tasks.add(task);
    return () -> {
      lock.lock();
      try {
        tasks.remove(task);
        task.running.filter(run -> !run.isOnCurrentThread()).ifPresent(ManualRun::interrupt);
      } finally {
        lock.unlock();
      }
    };
  }

  /** Starts the tasks that have not run in this term, and on request those that wait to retry. */
  void start(Leadership leadership, boolean retry) {
    latest = Optional.of(leadership);
    for (Task task : tasks) {
      boolean due =
          task.once
              ? task.startedTerm == 0
              : task.startedTerm < leadership.term()
                  || (retry && task.failed && task.onFailure.isPresent());
      if (due && task.running.isEmpty()) {
        task.startedTerm = leadership.term();
        task.failed = false;
        ManualRun run = new ManualRun(leadership);
        run.thread =
            Thread.ofVirtual()
                .name("election-manual-task-of-term-" + leadership.term())
                .unstarted(() -> runRegistered(run, task));
        task.running = Optional.of(run);
        runs.add(run);
        run.thread.start();
      }
    }
  }

  private void runRegistered(ManualRun run, Task task) {
    Optional<Throwable> thrown = execute(task.work, run);
    boolean failed;
    lock.lock();
    try {
      failed = countIfFailure(run, thrown) && run.leadership.isValid();
      task.failed = failed;
      task.running = Optional.empty();
      remove(run);
    } finally {
      lock.unlock();
    }
    if (failed && task.resigns()) {
      resign.accept(run.leadership);
    }
  }

  /**
   * Starts a job on a thread of its own, even during a hand-over. {@code body} is called with the
   * lock held.
   */
  ManualRun startRun(Leadership leadership, Consumer<ManualRun> body) {
    ManualRun run = new ManualRun(leadership);
    run.jobs = 1;
    Runnable locked =
        () -> {
          lock.lock();
          try {
            body.accept(run);
          } finally {
            remove(run);
            lock.unlock();
          }
          onJobEnded.run();
        };
    run.thread =
        Thread.ofVirtual().name("election-manual-job-of-term-" + run.term()).unstarted(locked);
    runs.add(run);
    run.thread.start();
    return run;
  }

  /** Runs a scheduled job within {@link #startRun}, and releases the lock meanwhile. */
  void runScheduled(ManualRun run, String name, LeadershipTask work) {
    try {
      runCall(run, Optional.of(name), work, true);
    } catch (Exception | Error reported) {
      // runCall has logged and counted it, and the schedule continues.
    }
  }

  /** A job that will not run again no longer counts as failing. */
  void forgetJob(String name) {
    failedJobs.remove(Optional.of(name));
  }

  /** Implements {@code runJobIfLeader}, and without a {@code job} name {@code runIfLeader}. */
  boolean call(Optional<String> job, LeadershipTask work) throws Exception {
    lock.lock();
    try {
      List<ManualRun> own =
          runs.stream()
              .filter(run -> run.isOnCurrentThread() && latest.equals(Optional.of(run.leadership)))
              .toList();
      if (job.isPresent() && own.stream().anyMatch(run -> run.interrupted)) {
        return false;
      }
      Optional<ManualRun> enclosing = own.stream().filter(run -> !run.interrupted).findAny();
      boolean isPartOfJob =
          job.isPresent() && enclosing.filter(run -> run.jobs > 0 && !run.isCutShort()).isPresent();
      // The enclosing run is asked, so that a job around a skipped task does not count as finished.
      if (!isPartOfJob
          && enclosing
              .<Leadership>map(run -> run)
              .or(() -> latest)
              .filter(Leadership::isValid)
              .isEmpty()) {
        return false;
      }
      if (enclosing.isPresent()) {
        callWithin(enclosing.get(), job, work);
      } else {
        callInOwnRun(job, work);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void callWithin(ManualRun run, Optional<String> job, LeadershipTask work)
      throws Exception {
    try {
      runCall(run, job, work, job.isPresent());
    } catch (JobCutShortException cut) {
      if (run.interrupted || cut.getCause() instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw cut;
    } finally {
      run.stop();
    }
  }

  private void callInOwnRun(Optional<String> job, LeadershipTask work) throws Exception {
    ManualRun run = new ManualRun(latest.orElseThrow());
    runs.add(run);
    try {
      runCall(run, job, work, true);
    } catch (InterruptedException thrown) {
      if (!run.interrupted) {
        throw thrown;
      }
    } catch (JobCutShortException cut) {
      if (!run.interrupted && cut.getCause() instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw cut;
    } finally {
      remove(run);
      // An enclosing run on this thread needs the interrupt, too.
      if (run.interrupted
          && runs.stream().anyMatch(other -> other.isOnCurrentThread() && other.interrupted)) {
        Thread.currentThread().interrupt();
      } else if (run.interrupted) {
        Thread.interrupted();
      }
    }
  }

  /** Releases the lock for the time of {@code work}. */
  private void runCall(
      ManualRun run, Optional<String> job, LeadershipTask work, boolean tracksFailing)
      throws Exception {
    int opened = job.isPresent() ? 1 : 0;
    run.jobs += opened;
    run.reported = Optional.empty();
    lock.unlock();
    Optional<Throwable> thrown = execute(work, run);
    lock.lock();
    run.jobs -= opened;
    boolean failed = countIfFailure(run, thrown);
    if (!failed && (thrown.isPresent() || run.isCutShort())) {
      thrown = onCutShort(run, job, thrown);
    } else if (tracksFailing && run.leadership.isValid()) {
      failedJobs.remove(job);
      if (failed) {
        failedJobs.add(job);
      }
    }
    if (thrown.orElse(null) instanceof Error error) {
      throw error;
    }
    if (thrown.orElse(null) instanceof Exception exception) {
      throw exception;
    }
  }

  private static Optional<Throwable> execute(LeadershipTask work, ManualRun run) {
    try {
      work.run(run);
      return Optional.empty();
    } catch (Exception | Error thrown) {
      return Optional.of(thrown);
    }
  }

  private boolean countIfFailure(ManualRun run, Optional<Throwable> thrown) {
    Optional<Throwable> failure = thrown.filter(run::isFailure);
    if (failure.isPresent() && run.markReported(failure.get())) {
      failures++;
      lastFailure = failure;
      InMemoryLog.logger().log(System.Logger.Level.WARNING, "A task failed", failure.get());
    }
    return failure.isPresent();
  }

  /** Returns what the call throws. */
  private Optional<Throwable> onCutShort(
      ManualRun run, Optional<String> job, Optional<Throwable> thrown) {
    String message =
        "%s was interrupted in term %d, so its work may be incomplete"
            .formatted(job.map(name -> "Job '" + name + "'").orElse("A task"), run.term());
    Optional<Throwable> result = thrown;
    if (job.isPresent() && !(thrown.orElse(null) instanceof JobCutShortException)) {
      result = Optional.of(new JobCutShortException(message));
      thrown.ifPresent(result.get()::initCause);
    }
    if (result.map(run::markReported).orElse(true)) {
      runsCutShort++;
      InMemoryLog.logger().log(System.Logger.Level.WARNING, message);
    }
    return result;
  }

  private void remove(ManualRun run) {
    runs.remove(run);
    runEnded.signalAll();
    // A task whose run has outlasted its term is due in the current one.
    latest.filter(Leadership::isValid).ifPresent(current -> start(current, false));
  }

  /**
   * Stops all runs, whose leadership has ended, and waits for them unless the caller is one.
   * Releases the lock meanwhile.
   *
   * @param beforeJobsFinish runs before the wait, if that is for a job
   * @return false if one has not ended within the grace
   */
  boolean stop(Runnable beforeJobsFinish) {
    failedJobs.clear();
    tasks.forEach(task -> task.failed &= task.resigns());
    long term = latest.orElseThrow().term();
    List<ManualRun> stopping = stopping(term);
    stopping.forEach(ManualRun::stop);
    if (stopping.stream().noneMatch(ManualRun::isOnCurrentThread)) {
      if (isAnyJobFinishing()) {
        beforeJobsFinish.run();
      }
      return awaitGrace(term);
    }
    Thread.ofVirtual().name("election-manual-grace").start(() -> lockAndAwaitGrace(term));
    return true;
  }

  private void lockAndAwaitGrace(long term) {
    lock.lock();
    try {
      awaitGrace(term);
    } finally {
      lock.unlock();
    }
  }

  /** How long after the end of a leadership its jobs are interrupted. */
  Duration timeUntilInterrupt() {
    return grace.minus(grace.dividedBy(10));
  }

  /** Waits for the runs of this term and earlier ones, also for those that start meanwhile. */
  private boolean awaitGrace(long term) {
    awaitEnd(term, timeUntilInterrupt());
    stopping(term).forEach(ManualRun::interrupt);
    awaitEnd(term, grace.minus(timeUntilInterrupt()));
    List<ManualRun> left = stopping(term);
    left.forEach(run -> run.overdue = true);
    runEnded.signalAll();
    return left.isEmpty();
  }

  private List<ManualRun> stopping(long term) {
    return runs.stream().filter(run -> !run.overdue && run.term() <= term).toList();
  }

  private void awaitEnd(long term, Duration timeout) {
    boolean interrupted = false;
    long end = System.nanoTime() + timeout.toNanos();
    for (long left = timeout.toNanos();
        left > 0 && !stopping(term).isEmpty();
        left = end - System.nanoTime()) {
      try {
        runEnded.awaitNanos(left);
      } catch (InterruptedException deferred) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Interrupts the jobs of a hand-over that has lost its lease. */
  void interruptAll() {
    runs.forEach(ManualRun::interrupt);
  }

  boolean isAnyJobFinishing() {
    return runs.stream().anyMatch(run -> run.jobs > 0 && !run.interrupted && run.isHandingOver());
  }

  /** Waits for the runs of a hand-over that another call has begun, unless the caller is one. */
  void awaitStopped() {
    while (runs.stream().anyMatch(run -> !run.overdue)
        && runs.stream().noneMatch(ManualRun::isOnCurrentThread)) {
      runEnded.awaitUninterruptibly();
    }
  }

  boolean isWithinGrace(Leadership leadership) {
    return runs.stream().anyMatch(run -> run.leadership.equals(leadership) && !run.overdue);
  }

  Duration grace() {
    return grace;
  }

  long runsCutShort() {
    return runsCutShort;
  }

  TaskStatus status() {
    boolean failing = !failedJobs.isEmpty() || tasks.stream().anyMatch(task -> task.failed);
    return new TaskStatus(
        failures, failing, runs.stream().anyMatch(run -> run.overdue), lastFailure);
  }
}
