/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.ScheduledRun;
import io.github.election4j.internal.schedule.StartedRun;
import java.time.Instant;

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
   * Returns whether the job uses {@code atLeastOnceWithin} and may have stopped early because of a
   * hand-over. Called just after the job has returned or thrown. Such a run is recorded as
   * interrupted, so that the next leader can repeat it.
   */
  public boolean isLeftOpen(boolean hasThrown) {
    return started.mayRepeat() && run.hasStoppedForHandOver(hasThrown);
  }
}
