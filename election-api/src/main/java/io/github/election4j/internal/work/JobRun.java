/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.ScheduledRun;
import io.github.election4j.internal.schedule.StartedRun;
import java.time.Instant;

/** What a scheduled job gets to know about its run. For any thread. */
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
   * Whether a job with {@code atLeastOnceWithin} that has just returned or thrown has left its work
   * to the next leader. Such a run counts as interrupted, so its tick stays open.
   */
  public boolean isLeftOpen(boolean hasThrown) {
    return started.mayRepeat() && run.hasStoppedForHandOver(hasThrown);
  }
}
