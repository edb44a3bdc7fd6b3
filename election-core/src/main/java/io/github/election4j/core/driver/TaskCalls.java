/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.JobCutShortException;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs tasks and jobs on the threads of their callers: {@code runIfLeader} and {@code
 * runJobIfLeader}. A call takes no step, so it costs little and waits for nothing. {@link
 * TaskTracker} interrupts and awaits the runs. For any thread.
 */
public final class TaskCalls {

  private final Supplier<Stream<TaskRun>> registeredRuns;
  private final TaskOutcomes outcomes;
  private final Runnable onEndInGrace;

  /** The runs of the calls that no other run encloses. */
  private final Queue<TaskRun> ownRuns = new ConcurrentLinkedQueue<>();

  private volatile boolean closing;

  /** {@code onEndInGrace} runs after each call that has ended later than its leadership. */
  TaskCalls(
      Supplier<Stream<TaskRun>> registeredRuns, TaskOutcomes outcomes, Runnable onEndInGrace) {
    this.registeredRuns = registeredRuns;
    this.outcomes = outcomes;
    this.onEndInGrace = onEndInGrace;
  }

  Stream<TaskRun> running() {
    return ownRuns.stream();
  }

  boolean isAnyRunning() {
    return !ownRuns.isEmpty();
  }

  /** Implements {@code Election.runIfLeader}. */
  public boolean runTask(
      LeadershipTask task, Leadership current, Supplier<TaskThread.Borrowed> caller)
      throws Exception {
    Optional<Call> begun = begin(Optional.empty(), current, caller);
    if (begun.isEmpty()) {
      return false;
    }
    Call call = begun.get();
    try {
      task.run(call.run);
    } catch (Throwable thrown) {
      call.end(Optional.of(thrown));
      if (!(call.clearedInterrupt && thrown instanceof InterruptedException)) {
        throw thrown;
      }
      return true;
    } finally {
      call.end(Optional.empty());
    }
    return true;
  }

  /** Implements {@code Election.runJobIfLeader}. */
  public boolean runJob(
      String name, LeadershipTask job, Leadership current, Supplier<TaskThread.Borrowed> caller)
      throws Exception {
    Optional<Call> begun = begin(Optional.of(name), current, caller);
    if (begun.isEmpty()) {
      return false;
    }
    Call call = begun.get();
    try {
      job.run(call.run);
    } catch (Throwable thrown) {
      call.end(Optional.of(thrown));
      if (call.cutShort.isEmpty()) {
        throw thrown;
      }
      if (thrown instanceof InterruptedException && !call.clearedInterrupt) {
        // The interrupt is meant for the caller too, who gets another exception.
        Thread.currentThread().interrupt();
      }
    } finally {
      call.end(Optional.empty());
    }
    if (call.cutShort.isPresent()) {
      call.passOnInterrupt();
      throw call.cutShort.get();
    }
    return true;
  }

  /**
   * Begins a call on the current thread, which must then {@linkplain Call#end end} it. Empty if the
   * task or job may not start. {@code job} is empty for a task.
   */
  public Optional<Call> begin(
      Optional<String> job, Leadership current, Supplier<TaskThread.Borrowed> caller) {
    if (!current.isValid() && !current.isHandingOver()) {
      return Optional.empty();
    }
    List<TaskRun> enclosing =
        Stream.concat(registeredRuns.get(), running())
            .filter(run -> run.term() == current.term() && run.thread().isCurrentThread())
            .toList();
    if (job.isPresent() && refusesJob(enclosing)) {
      return Optional.empty();
    }
    // A call within a run that will be interrupted gets no run of its own, whose second interrupt
    // would disturb the cleanup after the first.
    Call call =
        enclosing.stream()
            .filter(run -> !run.isInterrupted())
            .findAny()
            .map(run -> new Call(job, run, Optional.empty()))
            .orElseGet(() -> borrow(job, current, caller.get()));
    boolean starts = false;
    try {
      starts = call.open();
    } finally {
      if (!starts) {
        call.close();
      }
    }
    return starts ? Optional.of(call) : Optional.empty();
  }

  private boolean refusesJob(List<TaskRun> enclosing) {
    return enclosing.stream().anyMatch(TaskRun::isInterrupted)
        || (closing && enclosing.stream().noneMatch(TaskRun::isInJob));
  }

  /**
   * Starts no further job. A hand-over may begin later than its close, whose timeout would then
   * shorten the grace of a job that has started meanwhile.
   */
  void onCloseBegun() {
    closing = true;
  }

  private Call borrow(Optional<String> job, Leadership current, TaskThread.Borrowed thread) {
    return new Call(job, new TaskRun(current, thread, () -> false), Optional.of(thread));
  }

  /** One call. Confined to the caller's thread. */
  public final class Call {
    private final Optional<String> job;
    private final TaskRun run;

    /** Empty if the call is a part of an enclosing run. */
    private final Optional<TaskThread.Borrowed> borrowed;

    private boolean closed;
    private boolean clearedInterrupt;
    private Optional<JobCutShortException> cutShort = Optional.empty();

    private Call(Optional<String> job, TaskRun run, Optional<TaskThread.Borrowed> borrowed) {
      this.job = job;
      this.run = run;
      this.borrowed = borrowed;
    }

    private boolean open() {
      run.forgetReported();
      // With isValid, a job around a task that is skipped does not count as finished.
      boolean starts = job.isPresent() ? run.enterJob(job.get()) : run.isValid();
      if (borrowed.isEmpty() || !starts) {
        return starts;
      }
      ownRuns.add(run);
      // Safety: read after the run was added. A step publishes the loss before it looks for runs,
      // so it finds this one, or this thread finds the loss.
      return run.holdsLease();
    }

    /**
     * Reports the outcome and closes the call. Only the first call of this method has an effect.
     */
    public void end(Optional<Throwable> thrown) {
      if (closed) {
        return;
      }
      try {
        report(thrown);
      } finally {
        close();
      }
    }

    /** After {@link #end}: whether the caller is told that the work may be incomplete. */
    public boolean wasCutShort() {
      return cutShort.isPresent();
    }

    /**
     * Interrupts the task around this job again. A {@link TaskRun} is interrupted only once, so a
     * task whose job has consumed that interrupt would otherwise wait for ever.
     */
    private void passOnInterrupt() {
      if (borrowed.isEmpty() && run.isInterrupted()) {
        // Takes over an interrupt that is still on its way, which would otherwise be a second one.
        run.interrupt();
        Thread.currentThread().interrupt();
      }
    }

    private void report(Optional<Throwable> thrown) {
      boolean failed = thrown.filter(run::isFailure).isPresent();
      if (!failed && (thrown.isPresent() || run.isCutShort())) {
        cutShort = Optional.of(outcomes.onCutShort(run, job, thrown));
        return;
      }
      thrown.ifPresent(failure -> outcomes.onFailure(run, job, failure));
      if (job.isPresent() || borrowed.isPresent()) {
        outcomes.setFailing(job, run.term(), failed);
      }
    }

    private void close() {
      closed = true;
      if (borrowed.isPresent()) {
        clearedInterrupt = borrowed.get().giveBack();
        run.markEnded();
        ownRuns.remove(run);
      } else if (job.isPresent()) {
        run.leaveJob();
      }
      // No step waits for a call that has ended within its leadership.
      if (!run.holdsLease()) {
        onEndInGrace.run();
      }
    }
  }
}
