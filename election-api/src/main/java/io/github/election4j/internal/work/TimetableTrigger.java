/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.Leadership;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import io.github.election4j.ScheduledRun;
import io.github.election4j.internal.schedule.JobNames;
import io.github.election4j.internal.schedule.Now;
import io.github.election4j.internal.schedule.Timetable;
import io.github.election4j.internal.schedule.Timetable.Action;
import io.github.election4j.internal.work.RunRegistry.Group;
import io.github.election4j.internal.work.WorkHost.Level;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Starts the runs that the {@link Timetable} chooses.
 *
 * <p>The timetable calls functions of the application, and a thousand runs may start at once. So it
 * is confined to {@link #worker}, which no lease depends on, and the executor only sends it events.
 */
final class TimetableTrigger implements RunRegistry.Holder {

  private final WorkHost host;
  private final RunRegistry registry;
  private final TaskLauncher launcher;
  private final Outcomes outcomes;
  private final JobNames names = new JobNames();
  private final BatchWorker worker;

  /** The latest leadership, until it has a hold. Only the executor writes it. */
  private volatile Optional<Leadership> unheld = Optional.empty();

  // Confined to the worker.
  private final Timetable<Job> timetable = new Timetable<>();
  private Optional<Group> held = Optional.empty();

  TimetableTrigger(WorkHost host, RunRegistry registry, TaskLauncher launcher, Outcomes outcomes) {
    this.host = host;
    this.registry = registry;
    this.launcher = launcher;
    this.outcomes = outcomes;
    worker = new BatchWorker(host, "jobs", this::poll);
  }

  // ---- for any thread

  Registration add(String name, Schedule schedule, ScheduledJob work) {
    Now added = host.now();
    names.add(name, schedule, added.wall());
    Job job = new Job(name, work);
    worker.submit(() -> timetable.add(job, schedule, added.nanos(), host.now()));
    // Read after the name was added. The executor writes it, and then reads the names.
    if (unheld.isPresent()) {
      host.execute(this::holdIfLeading);
    }
    return job;
  }

  boolean isEmpty() {
    return names.isEmpty();
  }

  // ---- in the executor

  void onLeadershipGained(Leadership leadership) {
    unheld = Optional.of(leadership);
    holdIfLeading();
  }

  /** An election without scheduled jobs takes no hold, so its hand-over waits for no worker. */
  private void holdIfLeading() {
    unheld = unheld.filter(leadership -> host.holdsLease(leadership.term()));
    if (unheld.isPresent() && !isEmpty()) {
      Group group = registry.groupOf(unheld.get(), true);
      unheld = Optional.empty();
      group.hold(this);
      OptionalLong predecessorNanos = host.predecessorNanos();
      worker.submit(
          () -> {
            held = Optional.of(group);
            timetable.lead(predecessorNanos, host.now());
          });
    }
  }

  @Override
  public void onHandOverBegun(long interruptNanos) {
    long nowNanos = host.nanoTime();
    worker.submit(() -> timetable.beginHandOver(nowNanos, interruptNanos));
  }

  @Override
  public void onOtherRunsEnded() {
    worker.submit(() -> timetable.onTasksEnded(host.nanoTime()));
  }

  // ---- on the worker

  private void poll() {
    Now now = host.now();
    // Without the lease the ticks stay due, for this member if it leads next.
    if (held.isEmpty() || !held.get().mayStart()) {
      return;
    }
    Group group = held.get();
    for (Action<Job> action : timetable.poll(now)) {
      switch (action) {
        case Action.Start<Job> start -> {
          start.job().start(group, start.scheduledTime());
          worker.expectTask();
        }
        case Action.Warn<Job> warn -> {
          String job = "Job '" + warn.job().name + "' ";
          host.log(
              Level.WARNING, group.leadership.term(), job, job + warn.text(), Optional.empty());
        }
        case Action.Wait<Job> wait -> worker.wakeAt(now.nanos() + wait.nanos());
        case Action.Release<Job> ignored -> group.release();
      }
    }
  }

  private final class Job extends Registered {

    private final String name;
    private final ScheduledJob work;
    private volatile Instant scheduledTime = Instant.EPOCH;

    Job(String name, ScheduledJob work) {
      super(launcher);
      this.name = name;
      this.work = work;
    }

    void start(Group group, Instant time) {
      scheduledTime = time;
      launch(group, Optional.of(name));
    }

    @Override
    void execute(Run run) throws Exception {
      if (!run.isCutShort()) {
        work.run(new JobRun(run, scheduledTime));
      }
    }

    @Override
    void onReturned(Run run, Optional<Throwable> thrown) {
      outcomes.onJobEnded(run, Optional.of(name), thrown, true);
    }

    @Override
    void onEnded(Run run) {
      long nowNanos = host.nanoTime();
      worker.submit(() -> timetable.onRunEnded(this, nowNanos));
    }

    @Override
    void onCancelled() {
      names.remove(name);
      outcomes.forgetJob(name);
      worker.submit(() -> timetable.remove(this, host.nanoTime()));
    }
  }

  private record JobRun(Run run, Instant scheduledTime) implements ScheduledRun {

    @Override
    public long term() {
      return run.term();
    }

    @Override
    public boolean isValid() {
      return !run.isCutShort();
    }

    @Override
    public boolean isHandingOver() {
      return run.isHandingOver();
    }
  }
}
