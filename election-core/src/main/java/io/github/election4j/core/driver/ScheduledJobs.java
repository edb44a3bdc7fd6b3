/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.Leadership;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import io.github.election4j.ScheduledRun;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.internal.schedule.JobNames;
import io.github.election4j.internal.schedule.Now;
import io.github.election4j.internal.schedule.Timetable;
import io.github.election4j.internal.schedule.Timetable.Action;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Implements {@code Election.schedule}: it starts the runs that the {@link Timetable} chooses.
 * {@link TaskTracker} interrupts and awaits them like other jobs.
 *
 * <p>The timetable calls functions of the application, and a thousand runs may start at once. So it
 * is confined to {@link #worker}, which no lease depends on, and the executor only sends it events.
 *
 * <p>Safety: runs start during a hand-over too, but only under a {@link Hold}, and the hand-over
 * releases nothing while that exists (design, section 4 rule 17, Grace).
 */
final class ScheduledJobs {

  /** The right to start runs in one leadership. */
  private static final class Hold {
    final Leadership leadership;

    /** The tracker sets this, and then looks for runs. A run registers, and then reads this. */
    volatile boolean released;

    Hold(Leadership leadership) {
      this.leadership = leadership;
    }

    boolean mayStart() {
      // In this order, because a hand-over may begin between the two reads of the lease.
      return (leadership.isValid() || leadership.isHandingOver()) && !released;
    }
  }

  private final DriverContext context;
  private final TaskLauncher launcher;
  private final TaskOutcomes outcomes;
  private final Runnable onEndInGrace;
  private final JobNames names = new JobNames();
  private final Queue<TaskRun> runs = new ConcurrentLinkedQueue<>();

  // Confined to the executor.
  private final Predecessor predecessor;
  private Optional<Leadership> leadership = Optional.empty();

  /** Other threads read it. */
  private volatile Optional<Hold> hold = Optional.empty();

  private final BatchWorker worker;

  // Confined to the worker.
  private final Timetable<Job> timetable = new Timetable<>();
  private Optional<Hold> polled = Optional.empty();

  /** {@code onEndInGrace} runs when a hand-over may have less to wait for. On any thread. */
  ScheduledJobs(
      DriverContext context, TaskLauncher launcher, TaskOutcomes outcomes, Runnable onEndInGrace) {
    this.context = context;
    this.launcher = launcher;
    this.outcomes = outcomes;
    this.onEndInGrace = onEndInGrace;
    predecessor = new Predecessor(context.settings().timing().heartbeatInterval().toNanos());
    worker = new BatchWorker(context, "election-jobs", this::poll);
  }

  // ---- for any thread

  Registration add(String name, Schedule schedule, ScheduledJob work) {
    long addedNanos = context.clock().nanoTime();
    names.add(name, schedule, context.clock().wallTime());
    Job job = new Job(name, work);
    worker.submit(() -> timetable.add(job, schedule, addedNanos, now()));
    context.executor().executeAsync(this::holdIfLeading);
    return job;
  }

  boolean isEmpty() {
    return names.isEmpty();
  }

  Stream<TaskRun> running() {
    return runs.stream();
  }

  boolean isAnyRunning() {
    return !runs.isEmpty();
  }

  /** Whether a further run may start, as it may during a hand-over. */
  boolean mayStartRun() {
    return hold.filter(Hold::mayStart).isPresent();
  }

  // ---- in the executor

  void onInput(Input input, NodeView view, long nowNanos) {
    predecessor.onInput(input, view, nowNanos);
  }

  void onLeadershipGained(Leadership gained) {
    leadership = Optional.of(gained);
    hold = Optional.empty();
    holdIfLeading();
  }

  /** An election without scheduled jobs takes no hold, so its hand-over waits for no worker. */
  private void holdIfLeading() {
    if (leadership.isPresent() && hold.isEmpty() && !isEmpty()) {
      Hold taken = new Hold(leadership.get());
      hold = Optional.of(taken);
      OptionalLong predecessorNanos = predecessor.aliveNanos();
      worker.submit(
          () -> {
            polled = Optional.of(taken);
            timetable.lead(predecessorNanos, now());
          });
    }
  }

  /** Returns whether runs of this leadership may exist, or may still start. */
  boolean onLeadershipEnded(long interruptNanos) {
    leadership = Optional.empty();
    long nowNanos = context.clock().nanoTime();
    hold.ifPresent(
        ending -> worker.submit(() -> timetable.beginHandOver(nowNanos, interruptNanos)));
    return hold.isPresent();
  }

  boolean holds(long term) {
    return holdOf(term).filter(found -> !found.released).isPresent();
  }

  /** The hand-over now waits for nothing but the scheduled runs of its term. */
  void onTasksEnded() {
    worker.submit(() -> timetable.onTasksEnded(context.clock().nanoTime()));
  }

  /** No further run of this term starts. */
  void release(long term) {
    holdOf(term).ifPresent(found -> found.released = true);
  }

  private Optional<Hold> holdOf(long term) {
    return hold.filter(found -> found.leadership.term() == term);
  }

  // ---- on the worker

  private Now now() {
    long nanos = context.clock().nanoTime();
    return new Now(nanos, context.clock().instantOf(nanos));
  }

  private void poll() {
    Now now = now();
    // Without the lease the ticks stay due, for this member if it leads next.
    if (polled.isEmpty() || !polled.get().mayStart()) {
      return;
    }
    Hold held = polled.get();
    for (Action<Job> action : timetable.poll(now)) {
      switch (action) {
        case Action.Start<Job> start -> start.job().start(held, start.scheduledTime());
        case Action.Warn<Job> warn ->
            context
                .log()
                .warning(
                    "schedule of " + warn.job().name,
                    "Job '" + warn.job().name + "' " + warn.text());
        case Action.Wait<Job> wait -> worker.wakeAt(now.nanos() + wait.nanos());
        case Action.Release<Job> ignored -> {
          held.released = true;
          onEndInGrace.run();
        }
      }
    }
  }

  private final class Job implements Registration {

    private final String name;
    private final ScheduledJob work;
    private final TaskLauncher threads = launcher.withCallerContext();
    private final AtomicBoolean cancelled = new AtomicBoolean();
    private volatile Optional<Run> latest = Optional.empty();

    Job(String name, ScheduledJob work) {
      this.name = name;
      this.work = work;
    }

    void start(Hold held, Instant scheduledTime) {
      TaskLauncher.Run thread = threads.prepare(ignored -> execute(), held.leadership, this::onEnd);
      TaskRun task = new TaskRun(held.leadership, thread, cancelled::get);
      task.enterJob(name);
      latest = Optional.of(new Run(task, scheduledTime));
      runs.add(task);
      // Safety: read after the run was added. A step publishes the loss of the lease, or releases
      // the hold, before it looks for runs. So it finds this run, or this run does not start.
      if (!held.mayStart() || cancelled.get()) {
        onEnd();
        return;
      }
      try {
        thread.start();
      } catch (RuntimeException | Error noThread) {
        outcomes.onJobEnded(task, name, Optional.of(noThread));
        onEnd();
      }
    }

    /** On the thread of the run. */
    private void execute() {
      Run run = latest.orElseThrow();
      Optional<Throwable> thrown = Optional.empty();
      try {
        // An interrupt that came before the thread had started may have had no effect.
        if (run.isValid()) {
          work.run(run);
        }
      } catch (Throwable failure) {
        thrown = Optional.of(failure);
      }
      outcomes.onJobEnded(run.task(), name, thrown);
    }

    private void onEnd() {
      TaskRun task = latest.orElseThrow().task();
      task.markEnded();
      runs.remove(task);
      long nowNanos = context.clock().nanoTime();
      worker.submit(() -> timetable.onRunEnded(this, nowNanos));
      if (!task.holdsLease()) {
        onEndInGrace.run();
      }
    }

    @Override
    public void close() {
      if (cancelled.compareAndSet(false, true)) {
        names.remove(name);
        outcomes.forgetJob(name);
        worker.submit(() -> timetable.remove(this, context.clock().nanoTime()));
        // A run that closes its own registration goes on until it returns.
        latest
            .map(Run::task)
            .filter(task -> !task.hasEnded() && !task.thread().isCurrentThread())
            .ifPresent(TaskRun::interrupt);
      }
    }
  }

  private record Run(TaskRun task, Instant scheduledTime) implements ScheduledRun {

    @Override
    public long term() {
      return task.term();
    }

    @Override
    public boolean isValid() {
      return !task.isCutShort();
    }

    @Override
    public boolean isHandingOver() {
      return task.isHandingOver();
    }
  }
}
