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
 * Decides which jobs may still start in a hand-over (design, section 10 rule 7). A job starts only
 * if it is known to be short: beside work that was under way when the hand-over began, and that has
 * already taken twice as long as the job does. So a poller continues beside a report, and the jobs
 * cannot keep each other going.
 */
final class HandOverStarts {

  /**
   * How far a hand-over to a legacy member keeps away from a tick, to cover a heartbeat interval
   * and clock skew. Such a member assumes that all ticks have run up to the last heartbeat.
   */
  private static final long MARGIN_NANOS = Duration.ofMillis(200).toNanos();

  /** Long enough to wait for a tick that is close, and for the margin after that tick. */
  private static final long MAX_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  private final long beganNanos;

  /** When the remaining runs are interrupted. No run starts after this time. */
  final long interruptNanos;

  /** The runs that were under way at the beginning and still are, from the oldest. */
  private final SequencedSet<StartedRun> awaited;

  private boolean otherWorkEnded;

  /** When the pause for a legacy successor began. */
  private OptionalLong pauseNanos = OptionalLong.empty();

  HandOverStarts(Collection<StartedRun> running, long nowNanos, long interruptNanos) {
    awaited = new LinkedHashSet<>(running);
    beganNanos = nowNanos;
    this.interruptNanos = interruptNanos;
  }

  /** The member's tasks and calls have ended, and so have the runs of its earlier terms. */
  void onOtherWorkEnded() {
    otherWorkEnded = true;
  }

  boolean hasOtherWorkEnded() {
    return otherWorkEnded;
  }

  void onRunEnded(StartedRun run) {
    awaited.remove(run);
  }

  /** Zero or less if a job that is due may start; {@link JobState#NEVER} if it never will. */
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

  /** Begins the pause for a legacy successor, and returns false if it has begun before. */
  boolean tryBeginPause(Now now) {
    boolean begins = pauseNanos.isEmpty();
    pauseNanos = begins ? OptionalLong.of(now.nanos()) : pauseNanos;
    return begins;
  }

  /**
   * Zero or less outside of the pause. In the pause, punctual ticks start however long they are.
   */
  long nanosLeftOfPause(Now now) {
    return pauseNanos.isEmpty()
        ? 0
        : Math.min(
            MAX_PAUSE_NANOS - (now.nanos() - pauseNanos.getAsLong()), interruptNanos - now.nanos());
  }

  /** Positive while a tick is too close for a hand-over: the time after which to ask again. */
  static long nanosUntilClear(Ticks ticks, Now now) {
    long untilNext =
        ticks.next().map(now::nanosUntil).filter(time -> time > 0).orElse(JobState.NEVER);
    long sinceLast =
        ticks
            .last()
            .map(tick -> -now.nanosUntil(tick))
            .filter(time -> time >= 0)
            .orElse(JobState.NEVER);
    // With frequent ticks the margin shrinks, so that half of the time remains clear.
    long margin = Math.min(MARGIN_NANOS, untilNext / 4 + sinceLast / 4);
    return untilNext < margin ? untilNext : margin - sinceLast;
  }
}
