/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** When one job is due in this process, and how its last run went. */
final class JobState {

  static final long NEVER = Long.MAX_VALUE;

  /**
   * How far a hand-over keeps away from a tick. The successor takes the ticks before the last
   * message of this leader as done, so the margin covers a heartbeat interval and clock skew.
   */
  private static final long TICK_MARGIN_NANOS = Duration.ofMillis(200).toNanos();

  private final Schedule schedule;
  private final Ticks ticks;
  private final long addedNanos;

  private boolean running;
  private boolean ranInThisLeadership;
  private long startedNanos;
  private long lastDurationNanos;
  private OptionalLong endedNanos = OptionalLong.empty();

  JobState(Schedule schedule, long addedNanos) {
    this.schedule = schedule;
    this.addedNanos = addedNanos;
    ticks = new Ticks(schedule);
  }

  /** Begins a leadership. The ticks before {@code coveredNanos} were those of another leader. */
  void lead(OptionalLong coveredNanos, Now now) {
    ranInThisLeadership = false;
    long covered = coveredNanos.orElse(addedNanos);
    ticks.planAfter(now.wallAt(covered - addedNanos > 0 ? covered : addedNanos), now);
  }

  void onClockSetBack(Now now) {
    if (overdueTick(now).isEmpty()) {
      ticks.planAfter(now.wall(), now);
    }
  }

  /** Zero or less if the initial delay is over. */
  long nanosUntilReady(Now now) {
    return schedule.initialDelay().toNanos() - (now.nanos() - addedNanos);
  }

  /** Zero or less if a run is due. A job never overlaps itself. */
  long nanosUntilDue(Now now) {
    if (running) {
      return NEVER;
    }
    long untilReady = nanosUntilReady(now);
    Optional<Duration> delay = schedule.delay();
    if (delay.isEmpty()) {
      return Math.max(untilReady, ticks.next().map(now::nanosUntil).orElse(NEVER));
    }
    return ranInThisLeadership
        ? delay.get().toNanos() - (now.nanos() - endedNanos.orElseThrow())
        : untilReady;
  }

  /** Files a job that is not due under the time at which that may change. */
  <J> void enqueue(J job, DueQueue<J> queue, Now now) {
    if (running) {
      return;
    }
    if (schedule.delay().isPresent()) {
      queue.addAt(job, now.nanos() + nanosUntilDue(now));
    } else if (nanosUntilReady(now) > 0) {
      queue.addAt(job, now.nanos() + nanosUntilReady(now));
    } else {
      ticks.next().ifPresent(tick -> queue.addAt(job, tick));
    }
  }

  /** Returns the scheduled time of the run. */
  Instant start(Now now) {
    Instant scheduled = schedule.delay().isPresent() ? now.wall() : ticks.take(now);
    running = true;
    ranInThisLeadership = true;
    startedNanos = now.nanos();
    return scheduled;
  }

  void onRunEnded(long nowNanos) {
    lastDurationNanos = running ? nowNanos - startedNanos : 0;
    running = false;
    endedNanos = OptionalLong.of(nowNanos);
  }

  long startedNanos() {
    return startedNanos;
  }

  /** Of the latest run that has ended; 0 before that. */
  long lastDurationNanos() {
    return lastDurationNanos;
  }

  /** For a job that is running. */
  long expectedEndNanos() {
    return startedNanos + lastDurationNanos;
  }

  /** Whether the next run is for a tick that did not fall into the last run. */
  boolean keepsUpWithTicks(Now now) {
    return ticks
        .next()
        .filter(tick -> endedNanos.isEmpty() || tick.isAfter(now.wallAt(endedNanos.getAsLong())))
        .isPresent();
  }

  Optional<Instant> overdueTick(Now now) {
    return ticks.next().filter(tick -> !tick.isAfter(now.wall()));
  }

  /** Positive while a tick is too close for a hand-over: the time after which to ask again. */
  long nanosUntilClearOfTicks(Now now) {
    long untilNext = ticks.next().map(now::nanosUntil).filter(time -> time > 0).orElse(NEVER);
    long sinceLast =
        ticks.last().map(tick -> -now.nanosUntil(tick)).filter(time -> time >= 0).orElse(NEVER);
    // With frequent ticks the margin shrinks, so that half of the time remains clear.
    long margin = Math.min(TICK_MARGIN_NANOS, untilNext / 4 + sinceLast / 4);
    return untilNext < margin ? untilNext : margin - sinceLast;
  }
}
