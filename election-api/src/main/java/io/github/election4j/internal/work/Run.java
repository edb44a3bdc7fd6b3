/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.JobCutShortException;
import io.github.election4j.Leadership;
import io.github.election4j.internal.work.RunRegistry.Group;
import io.github.election4j.internal.work.TaskLauncher.RunThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One run of a task, in one term and on one thread. It is also the {@link Leadership} that the task
 * gets, so it knows whether the task has learned of the end. Calls of {@code runIfLeader} and
 * {@code runJobIfLeader} within the task belong to the same run. For any thread.
 */
final class Run implements Leadership {

  private final long number;
  private final Object owner;
  private final Leadership leadership;
  private final BooleanSupplier cancelled;

  private volatile RunThread thread = () -> {};

  /** The group whose grace period applies. Only the run's thread changes it. */
  private volatile Group group;

  /** How many calls of {@code runJobIfLeader} are open. Only the run's thread writes it. */
  private volatile int jobs;

  /** The name of the outermost open job, or of the last one. */
  private volatile String jobName = "";

  /** The names of the open jobs. Used by the run's thread alone, once it has started. */
  private final List<String> openJobs = new ArrayList<>(1);

  private volatile boolean foundInvalid;
  private volatile boolean foundHandOver;
  private volatile boolean interrupted;
  private volatile boolean ended;

  /** The exception that was reported last. Used by the run's thread alone, until it has ended. */
  private Optional<Throwable> reported = Optional.empty();

  /** {@code cancelled} says whether the registration of the task is closed. */
  Run(long number, Object owner, Group group, BooleanSupplier cancelled) {
    this.number = number;
    this.owner = owner;
    this.group = group;
    leadership = group.leadership;
    this.cancelled = cancelled;
  }

  // ---- for the task

  @Override
  public long term() {
    return leadership.term();
  }

  @Override
  public boolean isValid() {
    return noteIfInvalid(leadership.isValid());
  }

  @Override
  public Duration remaining() {
    Duration remaining = leadership.remaining();
    noteIfInvalid(remaining.isPositive());
    return remaining;
  }

  private boolean noteIfInvalid(boolean valid) {
    if (!valid) {
      foundInvalid = true;
    }
    return valid;
  }

  @Override
  public boolean isHandingOver() {
    boolean handingOver = leadership.isHandingOver();
    if (handingOver) {
      foundHandOver = true;
    }
    return handingOver;
  }

  @Override
  public String toString() {
    return "leadership of term " + term();
  }

  // ---- jobs

  /** As {@link #isValid}, but the task learns nothing. */
  boolean hasValidLease() {
    return leadership.isValid();
  }

  /**
   * Opens a job, and returns whether it may start. {@link #leaveJob} must follow in either case,
   * unless the run ends with the job. A job inside another one may start during a hand-over, or the
   * outer one would finish without it.
   */
  @SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes jobs.
  boolean enterJob(String name) {
    if (jobs == 0) {
      jobName = name;
    }
    openJobs.add(name);
    // Safety: the write comes before the read of the lease. A step publishes the end of the lease
    // before it calls mayFinish, so it spares this job, or this job does not start.
    return jobs++ > 0 ? !isCutShort() : hasValidLease();
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes jobs.
  void leaveJob() {
    jobs--;
    openJobs.removeLast();
  }

  /** Only for the run's own thread. */
  boolean isInJob(String name) {
    return openJobs.contains(name);
  }

  boolean isInJob() {
    return jobs > 0;
  }

  /** The name of the outermost open job. */
  Optional<String> job() {
    return isInJob() ? Optional.of(jobName) : Optional.empty();
  }

  /** Whether a job is open during a hand-over, which delays the interrupt. */
  boolean mayFinish() {
    return jobs > 0 && leadership.isHandingOver();
  }

  /** Whether the end of the leadership may have kept the task from completing its work. */
  boolean isCutShort() {
    // In this order, because a hand-over may begin between the two reads of the lease.
    return interrupted || foundInvalid || !(hasValidLease() || leadership.isHandingOver());
  }

  /**
   * Whether a hand-over may have made the job stop early: {@link #isHandingOver} has returned true
   * to the job, or the job has thrown during the hand-over, when the application may be shutting
   * down.
   */
  boolean hasStoppedForHandOver(boolean hasThrown) {
    return foundHandOver || (hasThrown && leadership.isHandingOver());
  }

  /** Why the run has not finished, and what to do about it. */
  String whyCutShort() {
    if (cancelled.getAsBoolean() && interrupted) {
      return "the registration of its task was closed";
    }
    if (!leadership.isHandingOver()) {
      return "the lease was lost";
    }
    if (!interrupted && !foundInvalid) {
      return "it stopped during a hand-over";
    }
    return interrupted
        ? "a hand-over interrupted it. To let it finish, "
            + (isInJob() ? "" : "use runJobIfLeader, and ")
            + "set taskGrace to more than the job takes"
        : "isValid() returned false during a hand-over. A job that is allowed to finish should"
            + " check isHandingOver() instead";
  }

  /**
   * An exception that the end of the leadership explains is no failure: interrupts make I/O throw.
   */
  boolean isFailure(Throwable thrown) {
    if (thrown instanceof InterruptedException || thrown instanceof JobCutShortException) {
      return hasValidLease() && !interrupted && !cancelled.getAsBoolean();
    }
    // Outside of a job the interrupt is due as soon as the lease is gone.
    boolean toldToStop = isCutShort() || (!isInJob() && !hasValidLease());
    return !(thrown instanceof Exception && toldToStop);
  }

  /** Returns false for an exception that an inner call has reported, so that it counts once. */
  boolean markReported(Throwable thrown) {
    boolean isNew = !reported.equals(Optional.of(thrown));
    reported = Optional.of(thrown);
    return isNew;
  }

  /** A task may throw one instance again and again, and each of these failures counts. */
  void forgetReported() {
    reported = Optional.empty();
  }

  // ---- the end

  Group group() {
    return group;
  }

  /**
   * Gives this run the grace period of another group of its term, unless that group accepts no more
   * runs. Only for the run's own thread.
   *
   * <p>Safety: the run leaves its group only after {@code target} has accepted it as it would a new
   * run, so a release waits for the run at every moment.
   */
  void moveTo(Group target) {
    Group source = group;
    if (!target.equals(source)) {
      boolean accepted = target.tryRegister(this);
      group = accepted ? target : source;
      (accepted ? source : target).unregister(this);
    }
  }

  /** Higher for a later run. */
  long number() {
    return number;
  }

  /** Whether this run is one of the registry {@code candidate}. A thread may serve several. */
  boolean belongsTo(Object candidate) {
    return owner.equals(candidate);
  }

  /** Called once, before the run is registered. Returns its argument. */
  <T extends RunThread> T attach(T own) {
    thread = own;
    return own;
  }

  /** May block: see {@link RunThread#interrupt}. */
  void interrupt() {
    if (!ended) {
      interrupted = true;
      thread.interrupt();
    }
  }

  List<StackTraceElement> stack() {
    return thread.stack();
  }

  void awaitInterrupt() {
    thread.awaitInterrupt();
  }

  boolean isInterrupted() {
    return interrupted;
  }

  void markEnded() {
    ended = true;
  }
}
