/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;

/**
 * Decides which jobs may still start during a hand-over (design, section 10 rule 7). A job starts
 * only while a run that began before the hand-over is still in progress, and only if the earlier
 * run has already lasted twice as long as the new run is expected to take. For example, a short
 * polling job keeps running while the hand-over waits for a long report. Runs that start during the
 * hand-over do not enable other jobs to start, so the jobs cannot prolong the hand-over
 * indefinitely.
 */
final class HandOverStarts {

  /**
   * The minimum time between a tick and a hand-over to a legacy member, which is a member that does
   * not keep job records. A legacy member assumes that all ticks up to the previous leader's last
   * heartbeat have run, so the margin must cover a heartbeat interval and clock skew.
   */
  private static final long MARGIN_NANOS = Duration.ofMillis(200).toNanos();

  /**
   * The maximum length of the pause before a hand-over to a legacy member (a member without job
   * records). The pause is long enough to wait for an imminent tick, and for {@link #MARGIN_NANOS}
   * after that tick.
   */
  private static final long MAX_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  /**
   * How long a hand-over waits for the remaining voters after a majority has confirmed the final
   * job records. The wait is short, because an unresponsive voter delays every hand-over by this
   * time.
   */
  private static final long LAST_VOTERS_NANOS = Duration.ofMillis(30).toNanos();

  private final long beganNanos;

  /**
   * The monotonic time at which the remaining runs are interrupted. No run starts after this time.
   */
  final long interruptNanos;

  /** The runs that started before the hand-over and have not ended, oldest first. */
  private final SequencedSet<StartedRun> awaited;

  private boolean otherWorkEnded;

  /** When the pause before a hand-over to a legacy member began, or empty if it has not begun. */
  private OptionalLong pauseNanos = OptionalLong.empty();

  /** When a majority confirmed the final job records, or empty if that has not happened yet. */
  private OptionalLong flushedNanos = OptionalLong.empty();

  HandOverStarts(Collection<StartedRun> running, long nowNanos, long interruptNanos) {
    awaited = new LinkedHashSet<>(running);
    beganNanos = nowNanos;
    this.interruptNanos = interruptNanos;
  }

  /**
   * Records that the hand-over is now waiting only for scheduled runs of this term. The member's
   * tasks, its other calls of {@code runIfLeader} and {@code runJobIfLeader}, and all runs from
   * earlier terms have ended.
   */
  void onOtherWorkEnded() {
    otherWorkEnded = true;
  }

  boolean hasOtherWorkEnded() {
    return otherWorkEnded;
  }

  void onRunEnded(StartedRun run) {
    awaited.remove(run);
  }

  /**
   * Returns the time until a job that is due may start. The result is zero or less if the job may
   * start now, and {@link JobState#NEVER} if it may not start in this hand-over.
   */
  long nanosUntilAllowed(JobState job, Optional<Duration> knownDuration, Now now) {
    long neededNanos = 2 * knownDuration.map(Duration::toNanos).orElse(0L);
    if (neededNanos < 0 || neededNanos >= interruptNanos - now.nanos()) {
      return JobState.NEVER;
    }
    if (nanosLeftOfPause(now) > 0) {
      return job.ticks.next().filter(tick -> -now.nanosUntil(tick) < MARGIN_NANOS).isPresent()
          ? 0
          : JobState.NEVER;
    }
    if (knownDuration.isEmpty() || (awaited.isEmpty() && otherWorkEnded)) {
      return JobState.NEVER;
    }
    long oldestNanos = awaited.isEmpty() ? beganNanos : awaited.getFirst().started().nanos();
    return neededNanos - (now.nanos() - oldestNanos);
  }

  /**
   * Begins the pause before a hand-over to a legacy member. Returns false if the pause has already
   * begun.
   */
  boolean tryBeginPause(Now now) {
    boolean begins = pauseNanos.isEmpty();
    pauseNanos = begins ? OptionalLong.of(now.nanos()) : pauseNanos;
    return begins;
  }

  /**
   * Returns the time left in the pause before a hand-over to a legacy member. The result is zero or
   * less if no pause is in progress. During the pause, a job whose tick is less than {@link
   * #MARGIN_NANOS} overdue may start even if all earlier runs have ended or the job's duration is
   * unknown.
   */
  long nanosLeftOfPause(Now now) {
    return pauseNanos.isEmpty()
        ? 0
        : Math.min(
            MAX_PAUSE_NANOS - (now.nanos() - pauseNanos.getAsLong()), interruptNanos - now.nanos());
  }

  /**
   * Returns the nanoseconds to wait before checking again whether a hand-over to a legacy member
   * can proceed. The result is zero or less if the current time is far enough from both the job's
   * previous tick and its next tick.
   */
  static long nanosUntilClear(JobState job, Now now) {
    long untilNext = job.upcomingTick(now).map(now::nanosUntil).orElse(JobState.NEVER);
    long sinceLast =
        job.ticks
            .last()
            .map(tick -> -now.nanosUntil(tick))
            .filter(time -> time >= 0)
            .orElse(JobState.NEVER);
    // With frequent ticks the margin shrinks, so that a hand-over is possible half of the time.
    long margin = Math.min(MARGIN_NANOS, untilNext / 4 + sinceLast / 4);
    return untilNext < margin ? untilNext : margin - sinceLast;
  }

  /**
   * Returns how much longer to wait for the other voters after a majority has confirmed the final
   * job records. During a deployment, the members of that majority may also be shutting down, and
   * the next leader may be a voter that has not received the records yet.
   */
  long nanosLeftForLastVoters(Now now) {
    flushedNanos = OptionalLong.of(flushedNanos.orElse(now.nanos()));
    return LAST_VOTERS_NANOS - (now.nanos() - flushedNanos.getAsLong());
  }
}
