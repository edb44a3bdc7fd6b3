/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.Schedule;
import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.ScheduleText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** The local state of one job registration. This state determines when the job is due. */
public final class JobState {

  static final long NEVER = Long.MAX_VALUE;

  /** The minimum time that a run must have taken before it is reported as stuck. */
  public static final long MIN_STUCK_NANOS = Duration.ofSeconds(20).toNanos();

  /**
   * A run is reported as stuck only if it has taken this many times as long as the job's longest
   * earlier run.
   */
  private static final int STUCK_FACTOR = 5;

  /** Starts the runs of one job. */
  @FunctionalInterface
  public interface Starter {

    /**
     * Starts {@code run}, or returns false if it cannot start. {@link Timetable#onRunEnded} must be
     * called when a started run ends.
     */
    boolean tryStart(StartedRun run);
  }

  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY = Duration.ofSeconds(30);

  final String name;
  final Schedule schedule;
  final String description;
  final Ticks ticks;

  /** Ticks before this time are not run, even with {@code atLeastOnceWithin}. */
  final Instant earliestTick;

  final Starter starter;

  /**
   * Whether a tick is waiting for a call of {@code runJobIfLeader}, or for a former leader's run,
   * to end. While the tick waits, new calls are refused, because they could starve the tick.
   */
  volatile boolean isTickWaiting;

  private final long addedNanos;

  /**
   * When the latest run ended, which is when a fixed delay begins. Empty until a run has ended in
   * the current leadership.
   */
  private OptionalLong endedNanos = OptionalLong.empty();

  /** The duration of the latest uninterrupted run in this process. */
  private Duration lastDuration = Duration.ZERO;

  private Duration longestDuration = Duration.ZERO;

  /** How long to wait before retrying if the schedule function throws again. */
  private Duration retryDelay = FIRST_RETRY;

  private boolean scheduleFailed;

  JobState(String name, Schedule schedule, long addedNanos, Instant earliestTick, Starter starter) {
    this.earliestTick = earliestTick;
    this.starter = starter;
    this.name = name;
    this.schedule = schedule;
    this.addedNanos = addedNanos;
    description = ScheduleText.of(schedule);
    ticks = new Ticks(schedule);
  }

  boolean hasTicks() {
    return schedule.delay().isEmpty();
  }

  Instant added(Now now) {
    return now.wallAt(addedNanos);
  }

  void onLeadershipBegun() {
    endedNanos = OptionalLong.empty();
  }

  void onRunStarted() {
    retryDelay = FIRST_RETRY;
  }

  void beginDelay(long nowNanos) {
    endedNanos = OptionalLong.of(nowNanos);
  }

  void addDuration(Duration duration) {
    lastDuration = duration;
    longestDuration = longer(longestDuration, duration);
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  /**
   * Returns the fixed delay, or the time from the run's tick to the next tick. Returns empty if
   * there is no further tick. A run by hand has no tick, so the job's next tick is used instead.
   */
  Optional<Duration> periodOf(StartedRun run) {
    boolean isCall = run.cause() == StartedRun.Cause.CALL;
    return periodAfter(ticks.next().filter(next -> isCall).orElse(run.scheduledTime()));
  }

  /**
   * Like {@link #periodOf(StartedRun)}, for a run in a record. A run by hand or of another schedule
   * may have begun just before a tick, which would give it a period of almost zero.
   */
  Optional<Duration> periodOf(JobRecord.Start run) {
    Instant time = run.scheduledTime();
    boolean isTick = periodAfter(time.minusNanos(1)).equals(Optional.of(Duration.ofNanos(1)));
    return periodAfter(ticks.next().filter(next -> !isTick).orElse(time));
  }

  /** Returns the fixed delay, or the time from {@code tick} to the next tick, if there is one. */
  private Optional<Duration> periodAfter(Instant tick) {
    try {
      return schedule
          .delay()
          .or(() -> schedule.next(tick).map(next -> Duration.between(tick, next)));
    } catch (RuntimeException | Error reportedByThePlanner) {
      return Optional.of(Duration.ZERO);
    }
  }

  /**
   * Returns the time after which a run is considered stuck: the job's period, or {@link
   * #STUCK_FACTOR} times the duration of the job's longest earlier run, whichever is longer.
   */
  long stuckAfterNanos(Optional<Duration> period, Optional<JobRecord> record) {
    Duration earlier = longer(longestDuration, knownDuration(record).orElse(Duration.ZERO));
    return period
        .map(time -> longer(time, earlier.multipliedBy(STUCK_FACTOR)))
        .filter(limit -> limit.toDays() < 36_500)
        .map(Duration::toNanos)
        .orElse(NEVER);
  }

  /**
   * Records that the schedule function has thrown, and returns the delay after which the job is
   * planned again. The delay doubles with each failure, and is reset when a run starts.
   */
  Duration onScheduleFailed() {
    scheduleFailed = true;
    Duration delay = retryDelay;
    retryDelay = delay.multipliedBy(2).compareTo(MAX_RETRY) < 0 ? delay.multipliedBy(2) : MAX_RETRY;
    return delay;
  }

  boolean needsPlan() {
    return scheduleFailed;
  }

  /**
   * Records that the job's next tick has been computed. Returns true if the schedule function had
   * thrown on the previous attempt.
   */
  boolean onPlanned() {
    boolean recovered = scheduleFailed;
    scheduleFailed = false;
    return recovered;
  }

  /**
   * Returns how long a run of this job is expected to take. The result is empty until a run has
   * succeeded, because a failed run often ends early.
   */
  Optional<Duration> knownDuration(Optional<JobRecord> record) {
    return record
        .flatMap(JobRecord::lastSuccessDuration)
        .map(success -> longer(success, lastDuration));
  }

  /**
   * Returns the time until both the initial delay and the fixed delay have elapsed. The result is
   * zero or less if both have already elapsed.
   */
  long nanosUntilReady(Now now) {
    long untilNanos = schedule.initialDelay().toNanos() - (now.nanos() - addedNanos);
    if (hasTicks() || endedNanos.isEmpty()) {
      return untilNanos;
    }
    long delayNanos = schedule.delay().orElseThrow().toNanos();
    return Math.max(untilNanos, delayNanos - (now.nanos() - endedNanos.getAsLong()));
  }

  /**
   * Returns the first tick after {@code since} that this member would run as the leader. Returns
   * empty if a leader has already planned the job's next tick.
   */
  Optional<Instant> unplannedTick(Optional<JobRecord> record, Instant since) {
    try {
      return record.flatMap(JobRecord::nextTick).isPresent()
          ? Optional.empty()
          : schedule.next(
              record.map(known -> known.plan().covered()).filter(since::isBefore).orElse(since));
    } catch (RuntimeException | Error reportedByTheLeader) {
      return Optional.empty();
    }
  }

  /**
   * Returns the time of the job's next run, which is normally {@code next}. If the job's initial
   * delay on this member has not elapsed yet, the result is no earlier than the end of the initial
   * delay.
   */
  Optional<Instant> afterInitialDelay(Optional<Instant> next, Now now) {
    Instant end = added(now).plus(schedule.initialDelay());
    if (!end.isAfter(now.wall()) || (next.isEmpty() && hasTicks())) {
      return next;
    }
    return Optional.of(next.filter(end::isBefore).orElse(end));
  }

  Optional<Instant> overdueTick(Now now) {
    return ticks.next().filter(tick -> !tick.isAfter(now.wall()));
  }
}
