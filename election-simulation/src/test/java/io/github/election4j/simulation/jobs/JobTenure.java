/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.simulation.jobs.JobPlan.Job;

/**
 * One active leadership with its hand-over, in true time. Its end decides which ticks the successor
 * may lose or repeat, because a successor knows only when it last heard this leader.
 */
final class JobTenure {

  /** The time of an event that has not happened. */
  static final long NEVER = Long.MAX_VALUE;

  /** A hand-over waits for this long at most for a moment that is clear of all ticks. */
  static final long CLEARING_NANOS = 500 * MILLISECOND;

  private static final long MARGIN_NANOS = 200 * MILLISECOND;
  private static final long INTERRUPT_NANOS = JobPlan.GRACE.toNanos() / 10 * 9;

  final long term;
  final long gainedAt;
  long handOverAt = NEVER;
  long endedAt = NEVER;

  /** When a freeze, a partition or a loss of power began. */
  long cutOffAt = NEVER;

  /** When the task of {@code whileLeader} returned. */
  long taskEndedAt = NEVER;

  long heartbeatNanos;
  int releases;
  boolean crashed;

  /** Whether it may have stopped its jobs, and leads on only to give a successor a vote. */
  boolean isCaretaker;

  /** Whether the followers learned of the crash in time to take it as the last sign of life. */
  boolean crashWasNoticed;

  JobTenure(long term, long gainedAt) {
    this.term = term;
    this.gainedAt = gainedAt;
  }

  boolean hasEnded() {
    return endedAt != NEVER;
  }

  boolean isHandingOver() {
    return handOverAt != NEVER;
  }

  /** When the hand-over interrupts the runs. */
  long interruptAt() {
    return isHandingOver() ? handOverAt + INTERRUPT_NANOS : NEVER;
  }

  /** Whether a successor may repeat a tick that this leader has run. */
  boolean mayRepeat(Job job, long tickAt, long skewNanos) {
    if (cutOffAt != NEVER) {
      return tickAt >= cutOffAt - heartbeatNanos - skewNanos;
    }
    long unheardNanos = (releases == 1 || crashWasNoticed ? 0 : heartbeatNanos) + skewNanos;
    return hasEnded() && unheardNanos > marginNanos(job) && tickAt >= endedAt - unheardNanos;
  }

  /** Whether a successor may take a tick as done that came just after this leader's end. */
  boolean mayLose(Job job, long tickAt, long uncertaintyNanos) {
    long silentAt = Math.min(endedAt, cutOffAt);
    return uncertaintyNanos > marginNanos(job) && Math.abs(tickAt - silentAt) <= uncertaintyNanos;
  }

  /** How far the end of this leadership must have been from the ticks of a job. */
  private long marginNanos(Job job) {
    boolean choseItsEnd =
        isHandingOver() && !crashed && cutOffAt == NEVER && endedAt - handOverAt < CLEARING_NANOS;
    return choseItsEnd ? Math.min(MARGIN_NANOS, job.ticks().periodNanos() / 4) : 0;
  }
}
