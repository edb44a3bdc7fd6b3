/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import io.github.election4j.Leadership;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import io.github.election4j.ScheduledRun;
import io.github.election4j.internal.schedule.JobNames;
import io.github.election4j.internal.schedule.Now;
import io.github.election4j.internal.schedule.Timetable;
import io.github.election4j.internal.schedule.Timetable.Action;
import io.github.election4j.wire.PlainText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The scheduled jobs of a {@link ManualElection}, by the engine's {@link Timetable} and the real
 * clocks. In each leadership one job of {@link ManualTasks} polls the timetable, so a hand-over
 * waits until the timetable releases it. The caller holds the election's lock.
 */
final class ManualJobs {

  private final ReentrantLock lock;
  private final Condition changed;
  private final ManualTasks tasks;
  private final JobNames names = new JobNames();
  private final Timetable<Job> timetable = new Timetable<>();
  private final List<Job> jobs = new ArrayList<>();

  /** The leadership whose timetable is polled. */
  private Optional<Leadership> polled = Optional.empty();

  private OptionalLong predecessorNanos = OptionalLong.empty();

  ManualJobs(ReentrantLock lock, ManualTasks tasks) {
    this.lock = lock;
    this.tasks = tasks;
    changed = lock.newCondition();
  }

  private static Now now() {
    return new Now(System.nanoTime(), Instant.now());
  }

  Registration add(String name, Schedule schedule, ScheduledJob work) {
    Now now = now();
    names.add(name, schedule, now.wall());
    Job job = new Job(name, work);
    jobs.add(job);
    timetable.add(job, schedule, now.nanos(), now);
    changed.signalAll();
    return job;
  }

  /** Another member has led until now, so the ticks so far are not caught up. */
  void onOtherLeaderEnded() {
    predecessorNanos = OptionalLong.of(System.nanoTime());
  }

  /** Does nothing if there is no job, or if this leadership has been started. */
  void start(Leadership leadership) {
    if (!names.isEmpty() && !polled.equals(Optional.of(leadership))) {
      polled = Optional.of(leadership);
      timetable.lead(predecessorNanos, now());
      tasks.startRun(leadership, this::pollUntilReleased);
    }
  }

  /** The leadership has ended. Runs are interrupted after {@code graceNanos} at the latest. */
  void stop(long graceNanos) {
    long now = System.nanoTime();
    timetable.beginHandOver(now, now + graceNanos);
    timetable.onTasksEnded(now);
    changed.signalAll();
  }

  private void pollUntilReleased(ManualRun poller) {
    Leadership leadership = poller.leadership;
    try {
      while (!poller.interrupted && polled.equals(Optional.of(leadership))) {
        OptionalLong waitNanos = poll(leadership);
        if (waitNanos.isEmpty()) {
          return;
        }
        changed.awaitNanos(waitNanos.getAsLong());
      }
    } catch (InterruptedException leadershipHasEnded) {
      // The runs get interrupts of their own.
    }
  }

  /** Returns the time until the next poll; empty if the hand-over may complete. */
  private OptionalLong poll(Leadership leadership) {
    OptionalLong waitNanos = OptionalLong.empty();
    for (Action<Job> action : timetable.poll(now())) {
      switch (action) {
        case Action.Start<Job> start -> start.job().start(leadership, start.scheduledTime());
        case Action.Warn<Job> warn ->
            InMemoryLog.logger()
                .log(
                    System.Logger.Level.WARNING,
                    PlainText.line("Job '" + warn.job().name + "' " + warn.text()));
        case Action.Wait<Job> wait -> waitNanos = OptionalLong.of(wait.nanos());
        case Action.Release<Job> ignored -> {}
      }
    }
    return waitNanos;
  }

  private final class Job implements Registration {

    private final String name;
    private final ScheduledJob work;
    private Optional<ManualRun> running = Optional.empty();

    Job(String name, ScheduledJob work) {
      this.name = name;
      this.work = work;
    }

    void start(Leadership leadership, Instant scheduledTime) {
      running = Optional.of(tasks.startRun(leadership, run -> execute(run, scheduledTime)));
    }

    private void execute(ManualRun run, Instant scheduledTime) {
      try {
        Run scheduled = new Run(run, scheduledTime);
        if (scheduled.isValid()) {
          tasks.runScheduled(run, name, ignored -> work.run(scheduled));
        }
      } finally {
        running = Optional.empty();
        timetable.onRunEnded(this, System.nanoTime());
        changed.signalAll();
      }
    }

    @Override
    public void close() {
      lock.lock();
      try {
        if (jobs.remove(this)) {
          names.remove(name);
          tasks.forgetJob(name);
          timetable.remove(this, System.nanoTime());
          running.filter(run -> !run.isOnCurrentThread()).ifPresent(ManualRun::interrupt);
          changed.signalAll();
        }
      } finally {
        lock.unlock();
      }
    }
  }

  private record Run(ManualRun run, Instant scheduledTime) implements ScheduledRun {

    @Override
    public long term() {
      return run.term();
    }

    @Override
    public boolean isValid() {
      // The calls of the leadership take the lock, so this thread then sees an interrupt.
      return (run.leadership.isValid() || run.isHandingOver()) && !run.interrupted;
    }

    @Override
    public boolean isHandingOver() {
      return run.isHandingOver();
    }
  }
}
