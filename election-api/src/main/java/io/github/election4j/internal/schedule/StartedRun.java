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
    DELAY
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
