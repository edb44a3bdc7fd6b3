/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Registration;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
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
 * when it is lost.
 *
 * <p>Safety: a hand-over releases the lease only when no run of its term goes on, <em>nor one of an
 * earlier term</em>. A member may lead again while a run of its previous leadership ignores the
 * interrupt (design, section 4 rule 8, Hand-over).
 *
 * <p>Confined to the executor, except where it says otherwise.
 */
final class TaskTracker {

  private final DriverContext context;
  private final BooleanSupplier memberEnded;
  private final TaskLauncher launcher;
  private final Consumer<ElectionEvent> events;
  private final Runnable onRunEnded;

  /** Those that may run again, or whose run has not ended. Other threads read it. */
  private final Queue<Registered> registrations = new ConcurrentLinkedQueue<>();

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
      Runnable onRunEnded) {
    this.context = context;
    this.memberEnded = memberEnded;
    this.launcher = launcher;
    this.events = events;
    this.onRunEnded = onRunEnded;
  }

  /** Registers a task, which starts at once if this member leads. For any thread. */
  Registration add(LeadershipTask task, boolean onlyOnce) {
    Registered registered = new Registered(task, onlyOnce);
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
          .filter(run -> !run.thread.isCurrentThread())
          .ifPresent(run -> run.thread.interrupt());
      context.executor().executeAsync(() -> registrations.removeIf(Registered::isSpent));
    };
  }

  /** For any thread. */
  boolean isCurrentThreadTask() {
    return running().anyMatch(run -> run.thread.isCurrentThread());
  }

  /** For any thread. */
  boolean isAnyRunning() {
    return running().findAny().isPresent();
  }

  /** Blocks until the runs of a term have noticed their interrupts. For threads of listeners. */
  void awaitInterrupts(long term) {
    runningIn(term).forEach(run -> run.thread.awaitInterrupt());
  }

  /** The runs that have not ended, interrupted or not. */
  private Stream<Run> running() {
    return registrations.stream().flatMap(registered -> registered.running().stream());
  }

  private List<Run> runningIn(long term) {
    return running().filter(run -> run.term == term).toList();
  }

  void startAll(Leadership gained) {
    if (!closed) {
      leadership = Optional.of(gained);
      registrations.forEach(registered -> registered.start(gained));
    }
  }

  /** Interrupts the runs of the present leadership, which has ended, and starts their grace. */
  void interruptAll() {
    if (leadership.isEmpty()) {
      return;
    }
    long term = leadership.get().term();
    leadership = Optional.empty();
    List<Run> ending = runningIn(term);
    ending.forEach(run -> run.thread.interruptAsync());
    if (!ending.isEmpty()) {
      long now = context.clock().nanoTime();
      long graceNanos = context.settings().handOver().taskGrace().toNanos();
      context
          .scheduler()
          .schedule(graceNanos, () -> context.executor().execute(() -> onGraceOver(term, now)));
    }
  }

  private void onGraceOver(long term, long interruptedNanos) {
    List<Run> left = runningIn(term);
    if (!left.isEmpty()) {
      left.forEach(run -> run.overran = true);
      Duration since = Duration.ofNanos(context.clock().nanoTime() - interruptedNanos);
      events.accept(new ElectionEvent.TaskOverrun(term, since));
      reportIfDecided();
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
    List<Run> left = running().filter(run -> run.term <= term).toList();
    if (left.isEmpty()) {
      awaitedTerm = OptionalLong.empty();
      context.submit(new Input.TasksEnded(term));
    } else if (left.stream().anyMatch(run -> run.overran)) {
      awaitedTerm = OptionalLong.empty();
      context.submit(new Input.TasksOverran(term));
    }
  }

  /** Interrupts all runs, and starts none from now on. */
  void close() {
    closed = true;
    leadership = Optional.empty();
    running().forEach(run -> run.thread.interruptAsync());
  }

  private final class Registered {

    private final LeadershipTask task;
    private final boolean onlyOnce;
    private volatile boolean cancelled;
    private volatile Optional<Run> latest = Optional.empty();

    Registered(LeadershipTask task, boolean onlyOnce) {
      this.task = task;
      this.onlyOnce = onlyOnce;
    }

    Optional<Run> running() {
      return latest.filter(run -> !run.ended);
    }

    /** Starts no second run in a term, and none while the run of an earlier term goes on. */
    void start(Leadership gained) {
      boolean usedUp = latest.filter(run -> onlyOnce || gained.term() <= run.term).isPresent();
      if (cancelled || usedUp || running().isPresent()) {
        return;
      }
      Run run = new Run(this, gained);
      latest = Optional.of(run);
      // Safety: read after the write of latest. A thread that ends the member during this step then
      // finds the run and keeps the port open, or this one finds the end and starts nothing.
      if (memberEnded.getAsBoolean()) {
        run.onEnd();
        return;
      }
      run.thread.start();
      if (cancelled) {
        // The registration was closed before its closer could find this run.
        run.thread.interruptAsync();
      }
    }

    boolean isSpent() {
      return running().isEmpty() && (cancelled || (onlyOnce && latest.isPresent()));
    }
  }

  /** One run of a task, in one term. */
  private final class Run {

    private final Registered registered;
    private final long term;
    private final TaskLauncher.Run thread;
    private volatile boolean ended;
    private boolean overran;

    Run(Registered registered, Leadership gained) {
      this.registered = registered;
      this.term = gained.term();
      this.thread = launcher.prepare(registered.task, gained, this::onEnd);
    }

    private void onEnd() {
      ended = true;
      context
          .executor()
          .executeAsync(
              () -> {
                leadership.ifPresent(registered::start);
                registrations.removeIf(Registered::isSpent);
                reportIfDecided();
              });
      onRunEnded.run();
    }
  }
}
