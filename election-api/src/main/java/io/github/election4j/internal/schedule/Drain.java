/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which runs may start during a hand-over, and when the hand-over may complete. The
 * successor takes all ticks until then as done, so the jobs must continue. But a moment must come
 * at which no job runs:
 *
 * <ul>
 *   <li>A tick starts on time, unless it fell into the previous run of its job.
 *   <li>Any other run starts only beside work that has already taken twice as long as this job's
 *       last run. So a poller continues beside a report, but two pollers do not keep each other
 *       going.
 *   <li>The hand-over is <em>open</em> until shortly after the member's tasks, and the first run of
 *       each job, have ended. After that it no longer waits for a tick that is close, and a poller
 *       must not fill the pause between the runs of two ticks.
 *   <li>No run starts that would probably be interrupted by the end of the grace.
 * </ul>
 */
final class Drain {

  /** Long enough to wait for a tick that is close, and for the margin after it. */
  private static final long OPEN_NANOS = Duration.ofMillis(500).toNanos();

  private final long beganNanos;
  private final long deadlineNanos;
  private final Set<JobState> started;
  private final Set<JobState> inFirstRun;
  private boolean tasksEnded;
  private long openUntilNanos;

  Drain(Collection<JobState> running, long nowNanos, long deadlineNanos) {
    beganNanos = nowNanos;
    this.deadlineNanos = deadlineNanos;
    started = new HashSet<>(running);
    inFirstRun = new HashSet<>(running);
  }

  void onTasksEnded(long nowNanos) {
    if (!tasksEnded) {
      tasksEnded = true;
      openUntilNanos = nowNanos + OPEN_NANOS;
    }
  }

  boolean haveTasksEnded() {
    return tasksEnded;
  }

  void onRunStarted(JobState job) {
    if (started.add(job)) {
      inFirstRun.add(job);
    }
  }

  void onRunEnded(JobState job, long nowNanos) {
    if (inFirstRun.remove(job)) {
      openUntilNanos = nowNanos + OPEN_NANOS;
    }
  }

  private boolean fitsInGrace(JobState job, Now now) {
    return job.lastDurationNanos() < deadlineNanos - now.nanos();
  }

  /** Zero or less if an idle job may start. {@code oldest} has the longest run under way. */
  long nanosUntilAllowed(JobState job, Optional<JobState> oldest, Now now) {
    if (!fitsInGrace(job, now)) {
      return JobState.NEVER;
    }
    if (job.keepsUpWithTicks(now)) {
      return 0;
    }
    long duration = job.lastDurationNanos();
    boolean isOpen = !tasksEnded || !inFirstRun.isEmpty() || openUntilNanos - now.nanos() > 0;
    long besideTasks = tasksEnded ? JobState.NEVER : beganNanos + 2 * duration - now.nanos();
    long besideRun =
        oldest
            .filter(other -> isOpen || other.expectedEndNanos() - now.nanos() > duration)
            .map(other -> other.startedNanos() + 2 * duration - now.nanos())
            .orElse(JobState.NEVER);
    return Math.min(besideTasks, besideRun);
  }

  /**
   * Zero or less if the hand-over may complete, for a moment at which nothing runs. It does not
   * wait for a tick that could not start here, so that the successor runs that tick.
   */
  long nanosUntilComplete(Collection<JobState> jobs, Now now) {
    long untilClear =
        jobs.stream()
            .filter(job -> fitsInGrace(job, now) && job.nanosUntilReady(now) <= 0)
            .mapToLong(job -> job.nanosUntilClearOfTicks(now))
            .max()
            .orElse(0);
    return Math.min(
        untilClear, Math.min(openUntilNanos - now.nanos(), deadlineNanos - now.nanos()));
  }
}
