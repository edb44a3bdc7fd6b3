/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Instant;

/** One run under a job's name in this process. Two runs are never equal. */
public final class StartedRun {

  /** What has caused a run. */
  public enum Cause {
    TICK,
    DELAY,
    /** A call of {@code runJobIfLeader} with the name of the job. */
    CALL
  }

  private final String name;
  private final Cause cause;
  private final long term;
  private final Instant scheduledTime;
  private final Now started;

  public StartedRun(String name, Cause cause, long term, Instant scheduledTime, Now started) {
    this.name = name;
    this.cause = cause;
    this.term = term;
    this.scheduledTime = scheduledTime;
    this.started = started;
  }

  /**
   * This run, if it starts only at {@code nanos} after a wait for its record. The wall time stays,
   * because it identifies the run in that record.
   */
  StartedRun delayedUntil(long nanos) {
    return new StartedRun(name, cause, term, scheduledTime, new Now(nanos, started.wall()));
  }

  public String name() {
    return name;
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
