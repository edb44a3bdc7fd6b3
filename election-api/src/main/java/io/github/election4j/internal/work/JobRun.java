/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.JobStatus;
import io.github.election4j.ScheduledRun;
import io.github.election4j.internal.schedule.StartedRun;
import java.time.Instant;
import java.util.Optional;

/** The {@link ScheduledRun} that is passed to a scheduled job. Thread-safe. */
public record JobRun(Run run, StartedRun started) implements ScheduledRun {
  @Override
  public long term() {
    return run.term();
  }

  @Override
  public Instant scheduledTime() {
    return started.scheduledTime();
  }

  @Override
  public boolean isValid() {
    return !run.isCutShort();
  }

  @Override
  public boolean isHandingOver() {
    return run.isHandingOver();
  }

  /**
   * Returns whether a run that has just returned or thrown counts as interrupted. A run of the
   * application's own {@code Election} can only say whether it is valid.
   */
  public static boolean isInterrupted(ScheduledRun any, Optional<Throwable> thrown) {
    return any instanceof JobRun own
        ? own.run.outcome(thrown, own.started.mayRepeat()) == JobStatus.Outcome.INTERRUPTED
        : !any.isValid();
  }
}
