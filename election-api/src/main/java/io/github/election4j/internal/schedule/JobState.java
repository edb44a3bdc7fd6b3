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

/** When one job is due in this process. */
final class JobState {

  static final long NEVER = Long.MAX_VALUE;

  final String name;
  final Schedule schedule;
  final String description;
  final Ticks ticks;
  private final long addedNanos;

  /** For a fixed delay: when the latest run ended. Empty until a run of this leadership has. */
  private OptionalLong endedNanos = OptionalLong.empty();

  private Optional<StartedRun> latestRun = Optional.empty();

  /** How long the latest run in this process took that was not interrupted. */
  private Duration lastDuration = Duration.ZERO;

  JobState(String name, Schedule schedule, long addedNanos) {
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
    latestRun = Optional.empty();
  }

  void onRunStarted(StartedRun run) {
    latestRun = Optional.of(run);
  }

  /** A run of an earlier leadership or registration does not begin the fixed delay. */
  void onRunEnded(StartedRun run, long nowNanos) {
    if (latestRun.equals(Optional.of(run))) {
      endedNanos = OptionalLong.of(nowNanos);
    }
  }

  void setLastDuration(Duration duration) {
    lastDuration = duration;
  }

  /** Empty until a run has succeeded, because a job that fails often does so early. */
  Optional<Duration> knownDuration(Optional<JobRecord> record) {
    return record
        .flatMap(JobRecord::lastSuccessDuration)
        .map(success -> success.compareTo(lastDuration) > 0 ? success : lastDuration);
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

  Optional<Instant> overdueTick(Now now) {
    return ticks.next().filter(tick -> !tick.isAfter(now.wall()));
  }
}
