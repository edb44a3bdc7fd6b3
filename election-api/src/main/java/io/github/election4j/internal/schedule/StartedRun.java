/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** One run under a job's name in this process. Two runs are never equal. */
public final class StartedRun {

  /** What has caused a run. */
  public enum Cause {
    TICK,
    DELAY,
    /** A call of {@code runJobIfLeader} with the name of the job. */
    CALL
  }

  final JobState job;
  private final Cause cause;
  private final long term;
  private final Instant scheduledTime;
  private Now started;
  private volatile Supplier<List<StackTraceElement>> stack = List::of;
  private volatile boolean ended;

  public StartedRun(JobState job, Cause cause, long term, Instant scheduledTime, Now started) {
    this.job = job;
    this.cause = cause;
    this.term = term;
    this.scheduledTime = scheduledTime;
    this.started = started;
  }

  /**
   * The run starts only at {@code nanos}, after a wait for its record. The wall time stays, because
   * it identifies the run in that record.
   */
  void delayUntil(long nanos) {
    started = new Now(nanos, started.wall());
  }

  /** Takes the stack of the run's thread. For any thread. */
  public void attach(Supplier<List<StackTraceElement>> ofThread) {
    stack = ofThread;
  }

  public List<StackTraceElement> stack() {
    return stack.get();
  }

  /** Must follow once the report of the end is queued for the timetable. For any thread. */
  public void markEnded() {
    ended = true;
  }

  boolean hasEnded() {
    return ended;
  }

  public String name() {
    return job.name;
  }

  /** Whether the job has {@code atLeastOnceWithin}. */
  public boolean mayRepeat() {
    return job.schedule.repeatWindow().isPresent();
  }

  /** A sentence, without its full stop, that says what follows if this run does not finish. */
  public String describeRepetition() {
    if (cause == Cause.DELAY) {
      return TickPlanner.NEXT_RUN_FOLLOWS;
    }
    return mayRepeat()
        ? "The next leader repeats the run, if that is still within the time of atLeastOnceWithin"
        : TickPlanner.NOT_REPEATED;
  }

  public Cause cause() {
    return cause;
  }

  public long term() {
    return term;
  }

  public Instant scheduledTime() {
    return scheduledTime;
  }

  Now started() {
    return started;
  }
}
