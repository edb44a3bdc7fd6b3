/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.TaskStatus;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides when the tasks of the application run, and tells the machine when they have ended. Each
 * registration has one run at a time, which starts when a leadership is gained and is interrupted
 * when it is lost. The runs of {@link TaskCalls} and of {@link ScheduledJobs} have no registration,
 * and end in the same way.
 *
 * <p>A hand-over delays the interrupt of a run for as long as it is in a job, until its grace is
 * nearly over. A lost lease ends that delay (design, section 4 rule 17, Grace).
 *
 * <p>Safety: a hand-over releases the lease only when no run of its term goes on, <em>nor one of an
 * earlier term</em>. A member may lead again while a run of its previous leadership ignores the
 * interrupt (design, section 4 rule 8, Hand-over).
 *
 * <p>A job, or a task that is inside a job, is interrupted after nine tenths of the grace period,
 * which leaves the last tenth for its cleanup. It counts as finished only if it was not interrupted
 * and returns before the lease ends. The scheduled jobs of a leadership together count as one job,
 * and their hold also ends after nine tenths of the grace period at the latest.
 *
 * <p>Confined to the executor, except where it says otherwise.
 */
final class TaskTracker {

  /** Learns why the tasks cannot work. */
  @FunctionalInterface
  interface Obstacles {

    /** Whether a policy keeps the member out, and whether a run goes on after its grace. */
    void update(boolean staysOut, boolean hangs);
  }

  /** A job that has not finished is interrupted when this fraction of its grace is over. */
  private static final double INTERRUPT_FRACTION = 0.9;

  private final DriverContext context;
  private final BooleanSupplier memberEnded;
  private final TaskLauncher launcher;
  private final Consumer<ElectionEvent> events;
  private final Obstacles obstacles;
  private final Runnable onRunEnded;

  /** Those that may run again, or whose run has not ended. Other threads read it. */
  private final Queue<Registered> registrations = new ConcurrentLinkedQueue<>();

  private final TaskOutcomes outcomes;
  private final TaskCalls calls;
  private final ScheduledJobs scheduled;

  private Optional<Leadership> leadership = Optional.empty();
  private boolean closed;

  /** The term whose runs the machine waits for. */
  private OptionalLong awaitedTerm = OptionalLong.empty();

  /** {@code onRunEnded} runs on the thread of each run that has ended. */
  TaskTracker(
      DriverContext context,
      BooleanSupplier memberEnded,
      TaskLauncher launcher,
      Consumer<ElectionEvent> events,
      Obstacles obstacles,
      Runnable onRunEnded) {
    this.context = context;
    this.memberEnded = memberEnded;
    this.launcher = launcher;
    this.events = events;
    this.obstacles = obstacles;
    this.onRunEnded = onRunEnded;
    outcomes = new TaskOutcomes(context.log());
    calls = new TaskCalls(this::registeredRuns, outcomes, this::onCallEndedInGrace);
    scheduled = new ScheduledJobs(context, launcher, outcomes, this::onCallEndedInGrace);
  }

  /** Registers a task, which starts at once if this member leads. For any thread. */
  Registration add(LeadershipTask task, boolean onlyOnce) {
    return add(new Registered(task, onlyOnce, Optional.empty()));
  }

  /** Likewise, with a policy for its failures. */
  Registration add(LeadershipTask task, OnFailure policy) {
    return add(new Registered(task, false, Optional.of(policy)));
  }

  private Registration add(Registered registered) {
    context
        .executor()
        .executeAsync(
            () -> {
              if (!closed) {
                registrations.add(registered);
                leadership.ifPresent(registered::start);
              }
            });
    return () -> {
      registered.cancelled = true;
      // A run that closes its own registration goes on until it returns.
      registered
          .running()
          .filter(run -> !run.thread().isCurrentThread())
          .ifPresent(TaskRun::interrupt);
      context
          .executor()
          .executeAsync(
              () -> {
                registered.endDelay();
                onRunsChanged();
              });
    };
  }

  /** For any thread. */
  TaskCalls calls() {
    return calls;
  }

  /** For any thread. */
  ScheduledJobs scheduled() {
    return scheduled;
  }

  private void onCallEndedInGrace() {
    context.executor().executeAsync(this::onRunsChanged);
    onRunEnded.run();
  }

  /** For any thread. */
  TaskStatus status(NodeView view) {
    boolean failing = registrations.stream().anyMatch(registered -> registered.isFailing(view));
    return outcomes.status(view, failing, isAnyHanging());
  }

  /** For any thread. */
  long runsCutShort() {
    return outcomes.runsCutShort();
  }

  /** See {@link GroupDriver#awaitedByHandOver}. For any thread. */
  List<Optional<String>> awaitedByHandOver() {
    return running().filter(TaskRun::isHandingOver).map(TaskRun::job).toList();
  }

  /** For any thread. */
  boolean isCurrentThreadTask() {
    return running().anyMatch(run -> run.thread().isCurrentThread());
  }

  /** For any thread. */
  boolean isAnyRunning() {
    for (Registered registered : registrations) {
      if (registered.running().isPresent()) {
        return true;
      }
    }
    return calls.isAnyRunning() || scheduled.isAnyRunning();
  }

  /** See {@link GroupDriver#isWorking}. For any thread. */
  boolean isWorking() {
    // Read before the runs, so that a run that starts meanwhile is not missed.
    return scheduled.mayStartRun() || running().anyMatch(run -> !run.hasOverrun());
  }

  private boolean isAnyHanging() {
    return running().anyMatch(TaskRun::hasOverrun);
  }

  /** Blocks until the runs of a term have noticed their interrupts. For threads of listeners. */
  void awaitInterrupts(long term) {
    running()
        .filter(run -> run.term() == term && run.isInterrupted())
        .forEach(run -> run.thread().awaitInterrupt());
  }

  /** The runs that have not ended, interrupted or not. */
  private Stream<TaskRun> running() {
    return Stream.concat(registeredRuns(), calls.running());
  }

  private Stream<TaskRun> registeredRuns() {
    return Stream.concat(taskRuns(), scheduled.running());
  }

  private Stream<TaskRun> taskRunsAndCalls() {
    return Stream.concat(taskRuns(), calls.running());
  }

  private Stream<TaskRun> taskRuns() {
    return registrations.stream().flatMap(registered -> registered.running().stream());
  }

  void startAll(Leadership gained) {
    if (!closed) {
      leadership = Optional.of(gained);
      registrations.forEach(registered -> registered.start(gained));
      scheduled.onLeadershipGained(gained);
    }
  }

  /** Begins the grace of the runs of the present leadership, which has ended. */
  void stopAll() {
    if (leadership.isPresent()) {
      long term = leadership.get().term();
      leadership = Optional.empty();
      beginScheduledGrace(term);
      beginGrace(taskRunsAndCalls().filter(run -> run.term() == term));
    }
  }

  /**
   * Scheduled runs have a grace of their own. It ends at the same time for all, also for the runs
   * that start during the hand-over.
   */
  private void beginScheduledGrace(long term) {
    long now = context.clock().nanoTime();
    long interruptNanos = (long) (context.jobGraceNanos() * INTERRUPT_FRACTION);
    if (!scheduled.onLeadershipEnded(now + interruptNanos)) {
      return;
    }
    scheduledRuns(term).forEach(TaskRun::markInGrace);
    executeAfter(
        interruptNanos,
        () -> {
          scheduled.release(term);
          interrupt(scheduledRuns(term));
          onRunsChanged();
        });
    executeAfter(context.jobGraceNanos(), () -> onGraceOver(scheduledRuns(term).toList(), now));
  }

  private Stream<TaskRun> scheduledRuns(long term) {
    return scheduled.running().filter(run -> run.term() == term);
  }

  /**
   * Stops the calls whose lease is gone, and the jobs whose hand-over has lost its lease. A lease
   * becomes valid by the clock, so a call can run in a leadership whose gain no step has announced.
   */
  void onPublished(NodeView view) {
    if (isAnyRunning()) {
      scheduled.running().filter(run -> !view.holdsLease(run.term())).forEach(TaskRun::markInGrace);
      beginGrace(calls.running().filter(run -> !view.holdsLease(run.term())));
    }
  }

  private void beginGrace(Stream<TaskRun> runs) {
    List<TaskRun> ending = runs.filter(run -> !run.isInGrace()).toList();
    ending.forEach(TaskRun::markInGrace);
    interruptUnlessFinishing();
    if (ending.isEmpty()) {
      return;
    }
    long now = context.clock().nanoTime();
    long graceNanos = context.settings().handOver().taskGrace().toNanos();
    if (!ending.stream().allMatch(TaskRun::isInterrupted)) {
      executeAfter((long) (graceNanos * INTERRUPT_FRACTION), () -> interrupt(ending.stream()));
    }
    executeAfter(graceNanos, () -> onGraceOver(ending, now));
  }

  private void executeAfter(long delayNanos, Runnable task) {
    context.scheduler().schedule(delayNanos, () -> context.executor().execute(task));
  }

  private void interruptUnlessFinishing() {
    interrupt(running().filter(run -> run.isInGrace() && !run.mayFinish()));
  }

  private static void interrupt(Stream<TaskRun> runs) {
    runs.filter(run -> !run.isInterrupted() && !run.hasEnded()).forEach(TaskRun::interruptAsync);
  }

  private void onGraceOver(List<TaskRun> ending, long sinceNanos) {
    List<TaskRun> left = ending.stream().filter(run -> !run.hasEnded()).toList();
    if (!left.isEmpty()) {
      left.forEach(TaskRun::markOverran);
      Duration since = Duration.ofNanos(context.clock().nanoTime() - sinceNanos);
      events.accept(new ElectionEvent.TaskOverrun(left.getFirst().term(), since));
      onRunsChanged();
    }
  }

  private void onRunsChanged() {
    // A task whose job has returned gets the interrupt that was delayed for that job.
    interruptUnlessFinishing();
    registrations.removeIf(Registered::isSpent);
    reportIfDecided();
    if (!closed) {
      obstacles.update(
          registrations.stream().anyMatch(registered -> registered.staysOut), isAnyHanging());
    }
  }

  /** Executes {@link Effect.EndTasks}. */
  void reportEndOf(long term) {
    awaitedTerm = OptionalLong.of(term);
    reportIfDecided();
  }

  private void reportIfDecided() {
    if (awaitedTerm.isEmpty()) {
      return;
    }
    long term = awaitedTerm.getAsLong();
    // Safety: read before the runs, because a further run may start for as long as this is true.
    if (scheduled.holds(term)) {
      Stream<TaskRun> others =
          Stream.concat(taskRunsAndCalls(), scheduled.running().filter(run -> run.term() < term));
      if (others.allMatch(TaskRun::hasOverrun)) {
        scheduled.onTasksEnded();
      }
      return;
    }
    List<TaskRun> left = running().filter(run -> run.term() <= term).toList();
    if (left.isEmpty()) {
      awaitedTerm = OptionalLong.empty();
      context.submit(new Input.TasksEnded(term));
    } else if (left.stream().allMatch(TaskRun::hasOverrun)) {
      // Safety: not for the first that overruns. The report ends the heartbeats, which keep other
      // members from becoming active while the remaining runs are within their grace.
      awaitedTerm = OptionalLong.empty();
      context.submit(new Input.TasksOverran(term));
    }
  }

  /** Interrupts all runs, and starts none from now on. */
  void close() {
    closed = true;
    leadership = Optional.empty();
    registrations.forEach(Registered::endDelay);
    interrupt(running());
  }

  private final class Registered {

    private final LeadershipTask task;
    private final boolean onlyOnce;
    private final boolean resigns;
    private final Optional<Backoff> backoff;
    private final TaskLauncher threads = launcher.withCallerContext();
    private volatile boolean cancelled;
    private volatile boolean staysOut;
    private volatile Optional<TaskRun> latest = Optional.empty();

    /** The latest run that has failed. */
    private volatile Optional<TaskRun> failed = Optional.empty();

    /** Whether the executor has yet to apply the policy to {@link #latest}. */
    private boolean busy;

    private long launchedNanos;

    Registered(LeadershipTask task, boolean onlyOnce, Optional<OnFailure> policy) {
      this.task = task;
      this.onlyOnce = onlyOnce;
      resigns = policy.filter(OnFailure::resigns).isPresent();
      backoff = policy.map(given -> new Backoff(context, given));
    }

    Optional<TaskRun> running() {
      return latest.filter(run -> !run.hasEnded());
    }

    private boolean hasFailed(TaskRun run) {
      return failed.equals(Optional.of(run));
    }

    boolean isFailing(NodeView view) {
      return staysOut
          || (!cancelled
              && latest.filter(run -> hasFailed(run) && view.holdsLease(run.term())).isPresent());
    }

    /** Starts no second run in a term, and none while the run of an earlier term goes on. */
    void start(Leadership gained) {
      boolean usedUp = latest.filter(run -> onlyOnce || gained.term() <= run.term()).isPresent();
      if (!usedUp && !staysOut) {
        launch(gained);
      }
    }

    private void launch(Leadership gained) {
      if (cancelled || busy) {
        return;
      }
      endDelay();
      TaskLauncher.Run thread = threads.prepare(ignored -> runTask(), gained, this::onEnd);
      TaskRun run = new TaskRun(gained, thread, () -> cancelled);
      launchedNanos = context.clock().nanoTime();
      latest = Optional.of(run);
      busy = true;
      // Safety: read after the write of latest. A thread that ends the member during this step then
      // finds the run and keeps the port open, or this one finds the end and starts nothing.
      if (memberEnded.getAsBoolean()) {
        onEnd();
        return;
      }
      try {
        thread.start();
      } catch (RuntimeException | Error noThread) {
        onThrown(run, noThread);
        onEnd();
        return;
      }
      if (cancelled) {
        // The registration was closed before its closer could find this run.
        run.interruptAsync();
      }
    }

    /** On the thread of the run. */
    private void runTask() {
      TaskRun run = latest.orElseThrow();
      try {
        task.run(run);
      } catch (Throwable thrown) {
        onThrown(run, thrown);
      }
    }

    private void onThrown(TaskRun run, Throwable thrown) {
      if (outcomes.onTaskThrew(run, thrown)) {
        failed = Optional.of(run);
      }
    }

    /** For any thread. */
    private void onEnd() {
      TaskRun run = latest.orElseThrow();
      run.markEnded();
      context.executor().executeAsync(() -> afterRun(run));
      onRunEnded.run();
    }

    private void afterRun(TaskRun run) {
      busy = false;
      backoff.ifPresent(delay -> delay.onRunEnded(context.clock().nanoTime() - launchedNanos));
      if (!cancelled && hasFailedInThisTerm(run)) {
        applyPolicy(leadership.orElseThrow());
      }
      leadership.ifPresent(this::start);
      onRunsChanged();
    }

    private boolean leadsIn(long term) {
      return leadership.filter(present -> present.term() == term).isPresent();
    }

    private void applyPolicy(Leadership failedIn) {
      if (backoff.isEmpty()) {
        context
            .log()
            .warning(
                "The failed task will not run again in this term. To retry it, give it an OnFailure"
                    + " policy.");
      } else if (resigns) {
        staysOut = true;
        long millis = backoff.get().schedule(this::comeBack) / 1_000_000;
        context
            .log()
            .warning(
                "resigned after a failure",
                "This member gives up the leadership for %d ms, because a task failed. If the task fails on all members, there is no leader meanwhile."
                    .formatted(millis));
      } else {
        long millis = backoff.get().schedule(() -> retry(failedIn)) / 1_000_000;
        context.log().info("task retry", "The failed task runs again in %d ms.".formatted(millis));
      }
    }

    private void retry(Leadership failedIn) {
      if (!leadsIn(failedIn.term())) {
        return;
      }
      // Safety: after a pause this may run before the step that notices the end of the lease.
      if (failedIn.isValid()) {
        launch(failedIn);
      } else {
        backoff.orElseThrow().schedule(() -> retry(failedIn));
      }
    }

    private void comeBack() {
      staysOut = false;
      context.log().info("The delay after the failed task is over.");
      // The member still leads if the delay was shorter than the wait for a successor.
      leadership.ifPresent(this::retry);
      onRunsChanged();
    }

    void endDelay() {
      backoff.ifPresent(Backoff::cancel);
      staysOut = false;
    }

    /** A failed run stays registered for its leadership, so that {@link #isFailing} finds it. */
    boolean isSpent() {
      return running().isEmpty()
          && (cancelled
              || (onlyOnce && latest.filter(run -> !hasFailedInThisTerm(run)).isPresent()));
    }

    private boolean hasFailedInThisTerm(TaskRun run) {
      return hasFailed(run) && leadsIn(run.term());
    }
  }
}
