/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Registration;
import io.github.election4j.core.machine.Input;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The tasks that run while this member is the active leader. Each registration has one run at a
 * time, which begins when a tenure is gained and is interrupted when it is lost. A lease is
 * released only when no run of its term goes on <em>nor one of an earlier term</em>: a member may
 * lead again while a run of its last tenure does not end.
 *
 * <p>Used within steps alone, except for the runs and where it says otherwise.
 */
final class TaskTracker {

  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** How often to look whether an interrupt is delivered, and then whether the task noticed it. */
  private static final int MOST_LOOKS = 1_000;

  private static final int LOOKS_TO_NOTICE = 50;

  private final ElectionThreads threads;
  private final SerialExecutor executor;
  private final Duration grace;
  private final Consumer<Input> machine;
  private final Consumer<ElectionEvent> events;

  /** Those that may run again, or whose run has not ended; for any thread. */
  private final Queue<Registered> registrations = new ConcurrentLinkedQueue<>();

  private Optional<Leadership> tenure = Optional.empty();
  private boolean closed;

  /** The machine waits for the end of the runs of this term. */
  private OptionalLong awaited = OptionalLong.empty();

  /** A run may go on for the grace after its interrupt. */
  TaskTracker(
      ElectionThreads threads,
      SerialExecutor executor,
      Duration grace,
      Consumer<Input> machine,
      Consumer<ElectionEvent> events) {
    this.threads = threads;
    this.executor = executor;
    this.grace = grace;
    this.machine = machine;
    this.events = events;
  }

  // ---- for any thread

  /** Registers a task; it begins at once if this member is the active leader. */
  Registration add(LeadershipTask task, boolean onlyOnce) {
    Registered registered = new Registered(task, onlyOnce);
    executor.executeAsync(
        () -> {
          if (!closed) {
            registrations.add(registered);
            tenure.ifPresent(registered::begin);
          }
        });
    return () -> {
      registered.takenBack = true;
      // A run that takes its own registration back goes on until it returns.
      registered.run().filter(run -> !run.isCurrentThread()).ifPresent(Run::interrupt);
      executor.executeAsync(() -> registrations.removeIf(Registered::isSpent));
    };
  }

  boolean isCurrentThreadOne() {
    return runs().anyMatch(Run::isCurrentThread);
  }

  boolean areRunning() {
    return runs().findAny().isPresent();
  }

  /** Returns when the runs of a term have noticed their interrupt, or have had the time to. */
  void awaitInterrupts(long term) {
    runsOf(term).forEach(Run::awaitInterrupt);
  }

  /** The runs that go on, interrupted or not. */
  private Stream<Run> runs() {
    return registrations.stream().flatMap(registered -> registered.run().stream());
  }

  private List<Run> runsOf(long term) {
    return runs().filter(run -> run.term() == term).toList();
  }

  // ---- within steps

  void begin(Leadership leadership) {
    if (!closed) {
      tenure = Optional.of(leadership);
      registrations.forEach(registered -> registered.begin(leadership));
    }
  }

  /** The tenure is over: interrupts its runs, and waits for nothing. */
  void interrupt() {
    if (tenure.isEmpty()) {
      return;
    }
    long term = tenure.get().term();
    tenure = Optional.empty();
    List<Run> ending = runsOf(term);
    ending.forEach(Run::interruptElsewhere);
    if (!ending.isEmpty()) {
      long now = System.nanoTime();
      threads.host.after(grace.toNanos(), () -> executor.execute(() -> graceIsOver(term, now)));
    }
  }

  private void graceIsOver(long term, long interruptedNanos) {
    List<Run> left = runsOf(term);
    if (!left.isEmpty()) {
      left.forEach(run -> run.overran = true);
      Duration since = Duration.ofNanos(System.nanoTime() - interruptedNanos);
      events.accept(new ElectionEvent.TaskOverrun(term, since));
      tellIfOver();
    }
  }

  /**
   * Asks for the machine to be told when no run of a term, or of an earlier one, goes on, or when
   * one of them has overrun its grace.
   */
  void reportEnd(long term) {
    awaited = OptionalLong.of(term);
    tellIfOver();
  }

  private void tellIfOver() {
    if (awaited.isEmpty()) {
      return;
    }
    long term = awaited.getAsLong();
    List<Run> left = runs().filter(run -> run.term() <= term).toList();
    if (left.isEmpty()) {
      awaited = OptionalLong.empty();
      machine.accept(new Input.TasksEnded(term));
    } else if (left.stream().anyMatch(run -> run.overran)) {
      awaited = OptionalLong.empty();
      machine.accept(new Input.TasksOverran(term));
    }
  }

  void close() {
    closed = true;
    tenure = Optional.empty();
    runs().forEach(Run::interruptElsewhere);
  }

  private final class Registered {

    private final LeadershipTask task;
    private final boolean onlyOnce;
    private volatile boolean takenBack;
    private volatile Optional<Run> latest = Optional.empty();

    Registered(LeadershipTask task, boolean onlyOnce) {
      this.task = task;
      this.onlyOnce = onlyOnce;
    }

    /** Its run that goes on. */
    Optional<Run> run() {
      return latest.filter(run -> !run.ended);
    }

    /** Not a second time in a term, and not while the run of an earlier term goes on. */
    void begin(Leadership leadership) {
      boolean usedUp =
          latest.filter(run -> onlyOnce || leadership.term() <= run.term()).isPresent();
      if (takenBack || usedUp || run().isPresent()) {
        return;
      }
      Run run = new Run(this, leadership);
      latest = Optional.of(run);
      run.start();
      if (takenBack) {
        // The registration may have been taken back before the run could be found.
        run.interruptElsewhere();
      }
    }

    boolean isSpent() {
      return run().isEmpty() && (takenBack || (onlyOnce && latest.isPresent()));
    }
  }

  /** One run of a task, in one tenure, on a thread of its own. */
  private final class Run {

    private final Registered registered;
    private final Leadership leadership;
    private final Thread thread;
    private final AtomicBoolean interrupting = new AtomicBoolean();
    private volatile boolean interrupted;
    private volatile boolean ended;

    /** Used within steps alone. */
    private boolean overran;

    Run(Registered registered, Leadership leadership) {
      this.registered = registered;
      this.leadership = leadership;
      thread = threads.user("task-of-term-" + leadership.term(), this::run);
    }

    long term() {
      return leadership.term();
    }

    boolean isCurrentThread() {
      return thread.equals(Thread.currentThread());
    }

    void start() {
      try {
        threads.start(thread);
      } catch (RuntimeException | Error noThread) {
        ended = true;
        warn("no thread could be had for a task: it is not run in this term", noThread);
      }
    }

    private void run() {
      try {
        registered.task.run(leadership);
      } catch (InterruptedException normalEnd) {
        threads.log.debug(() -> "a task was interrupted");
      } catch (Throwable fault) {
        warn("a task failed: it is not run again in this term", fault);
      } finally {
        ended = true;
        executor.executeAsync(this::hasEnded);
      }
    }

    private void warn(String what, Throwable fault) {
      threads.log.in(term()).warning(what, fault);
    }

    private void hasEnded() {
      tenure.ifPresent(registered::begin);
      registrations.removeIf(Registered::isSpent);
      tellIfOver();
    }

    /**
     * Interrupts it, once: a second interrupt would hit a task that is cleaning up. An interrupt
     * closes the channel that the task uses, which may wait for a disk that hangs.
     */
    void interrupt() {
      if (interrupting.compareAndSet(false, true)) {
        thread.interrupt();
        interrupted = true;
      }
    }

    void interruptElsewhere() {
      if (!interrupting.get()) {
        threads.work("interrupt", this::interrupt);
      }
    }

    /**
     * Returns when it has noticed its interrupt, or has had the time to: a task that computes may
     * never look. Time is counted in looks, since this process may stand still meanwhile.
     */
    void awaitInterrupt() {
      for (int look = 0;
          look < MOST_LOOKS && !interrupted && !thread.isInterrupted() && !ended;
          look++) {
        LockSupport.parkNanos(this, LOOK_NANOS);
      }
      for (int look = 0; look < LOOKS_TO_NOTICE && thread.isInterrupted(); look++) {
        LockSupport.parkNanos(this, LOOK_NANOS);
      }
    }
  }
}
