/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.schedule;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which runs may start during a hand-over, and when the hand-over may complete. Jobs
 * continue while a long run finishes, but the rules ensure that a moment without any run comes:
 *
 * <ul>
 *   <li>A tick starts on time while the hand-over is <em>open</em>, because the successor would not
 *       run it. It is open until shortly after the first run of each job in it has ended. Each job
 *       has only one first run, so ticks cannot keep it open for ever.
 *   <li>Any other run starts only beside a run that has already taken twice as long as this job's
 *       last run. So a poller continues beside a report, and two pollers do not keep each other
 *       going.
 *   <li>No run starts that would probably be interrupted by the end of the grace.
 * </ul>
 */
final class Drain {

  /** Long enough to wait for a tick that is close, and for the margin after it. */
  private static final long OPEN_NANOS = Duration.ofMillis(500).toNanos();

  private final long deadlineNanos;
  private final Set<JobState> started;
  private final Set<JobState> inFirstRun;
  private long openUntilNanos;

  Drain(Collection<JobState> running, long nowNanos, long deadlineNanos) {
    this.deadlineNanos = deadlineNanos;
    started = new HashSet<>(running);
    inFirstRun = new HashSet<>(running);
    openUntilNanos = nowNanos + OPEN_NANOS;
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

  /** Zero or less if an idle job may start. {@code oldest} has the longest run under way. */
  long nanosUntilAllowed(JobState job, Optional<JobState> oldest, Now now) {
    if (job.lastDurationNanos() >= deadlineNanos - now.nanos()) {
      return JobState.NEVER;
    }
    boolean isOpen = !inFirstRun.isEmpty() || openUntilNanos - now.nanos() > 0;
    if (isOpen && job.keepsUpWithTicks(now)) {
      return 0;
    }
    return oldest
        .map(other -> other.startedNanos() + 2 * job.lastDurationNanos() - now.nanos())
        .orElse(JobState.NEVER);
  }

  /** Zero or less if the hand-over may complete. For a moment at which no job runs. */
  long nanosUntilComplete(Collection<JobState> jobs, Now now) {
    long untilClear =
        jobs.stream().mapToLong(job -> job.nanosUntilClearOfTicks(now)).max().orElse(0);
    return Math.min(
        untilClear, Math.min(openUntilNanos - now.nanos(), deadlineNanos - now.nanos()));
  }
}
