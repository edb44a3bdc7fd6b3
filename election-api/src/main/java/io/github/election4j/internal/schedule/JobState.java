/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import io.github.election4j.Schedule;
import io.github.election4j.internal.records.JobRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** One registration of a job in this process, and when the job is due. */
public final class JobState {

  static final long NEVER = Long.MAX_VALUE;

  /** A run is stuck only if it takes so many times as long as any earlier run of its job. */
  private static final int STUCK_FACTOR = 5;

  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY = Duration.ofSeconds(30);

  final String name;
  final Schedule schedule;
  final String description;
  final Ticks ticks;

  /** {@code atLeastOnceWithin} runs no tick from before this time. */
  final Instant earliestTick;

  /** Returns false if the run cannot start. Otherwise {@link Timetable#onRunEnded} must follow. */
  final Predicate<StartedRun> starter;

  /** Whether a tick waits for a call to end. Further calls are refused, or they would starve it. */
  volatile boolean isTickWaiting;

  private final long addedNanos;

  /** For a fixed delay: when the latest run ended. Empty until a run of this leadership has. */
  private OptionalLong endedNanos = OptionalLong.empty();

  /** How long the latest run in this process took that was not interrupted. */
  private Duration lastDuration = Duration.ZERO;

  private Duration longestDuration = Duration.ZERO;

  /** The delay after the next failure of the schedule's function. */
  private Duration retryDelay = FIRST_RETRY;

  private boolean scheduleFailed;

  JobState(
      String name,
      Schedule schedule,
      long addedNanos,
      Instant earliestTick,
      Predicate<StartedRun> starter) {
    this.earliestTick = earliestTick;
    this.starter = starter;
    this.name = name;
    this.schedule = schedule;
    this.addedNanos = addedNanos;
    description = schedule.toString();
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

  /** The fixed delay, or the time from a tick to the next tick. Empty after the last tick. */
  Optional<Duration> periodAfter(Instant tick) {
    try {
      return schedule
          .delay()
          .or(() -> schedule.next(tick).map(next -> Duration.between(tick, next)));
    } catch (RuntimeException | Error reportedByThePlanner) {
      return Optional.of(Duration.ZERO);
    }
  }

  /** How long a run may take: its period, and far longer than the job's earlier runs. */
  long stuckAfterNanos(StartedRun run, Optional<JobRecord> record) {
    Duration earlier = longer(longestDuration, knownDuration(record).orElse(Duration.ZERO));
    return periodAfter(run.scheduledTime())
        .map(time -> longer(time, earlier.multipliedBy(STUCK_FACTOR)))
        .filter(limit -> limit.toDays() < 36_500)
        .map(Duration::toNanos)
        .orElse(NEVER);
  }

  /** Returns the delay after which the job is planned again. It doubles until a run has started. */
  Duration onScheduleFailed() {
    scheduleFailed = true;
    Duration delay = retryDelay;
    retryDelay = delay.multipliedBy(2).compareTo(MAX_RETRY) < 0 ? delay.multipliedBy(2) : MAX_RETRY;
    return delay;
  }

  boolean needsPlan() {
    return scheduleFailed;
  }

  /** Returns whether this plan ends a failure of the schedule. */
  boolean onPlanned() {
    boolean recovered = scheduleFailed;
    scheduleFailed = false;
    return recovered;
  }

  /** Empty until a run has succeeded, because a job that fails often does so early. */
  Optional<Duration> knownDuration(Optional<JobRecord> record) {
    return record
        .flatMap(JobRecord::lastSuccessDuration)
        .map(success -> longer(success, lastDuration));
  }

  /** Zero or less if the initial delay is over, and the fixed delay too. */
  long nanosUntilReady(Now now) {
    long untilNanos = schedule.initialDelay().toNanos() - (now.nanos() - addedNanos);
    if (hasTicks() || endedNanos.isEmpty()) {
      return untilNanos;
    }
    long delayNanos = schedule.delay().orElseThrow().toNanos();
    return Math.max(untilNanos, delayNanos - (now.nanos() - endedNanos.getAsLong()));
  }

  /** The tick after {@code since} that this member would run, if no leader has planned one. */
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
   * Postpones a job's next run to the end of this member's initial delay, while that delay lasts.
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
