/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides which scheduled jobs of one member start, and when. The caller reports what happens, and
 * then calls {@link #poll}. It reads no clock and starts no thread. Not thread-safe.
 *
 * <p>Members exchange nothing about their jobs. Instead, each leader is responsible for the ticks
 * up to its last sign of life, and its successor for all later ticks.
 *
 * <p>The methods call the functions of the application's schedules, so they must not run on a
 * thread that a lease depends on.
 *
 * @param <J> the caller's value for a job, which is its key
 * @since 0.1
 */
public final class Timetable<J> {

  /** A leader polls at least this often, so that it notices when the wall clock is set. */
  private static final long MAX_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * What the caller must do.
   *
   * @param <J> the caller's value for a job
   * @since 0.1
   */
  public sealed interface Action<J> {

    /**
     * Start a run, and report its end to {@link Timetable#onRunEnded}.
     *
     * @param <J> the caller's value for a job
     * @param job the job
     * @param scheduledTime when the run was due
     * @since 0.1
     */
    record Start<J>(J job, Instant scheduledTime) implements Action<J> {}

    /**
     * Log that a job does not run as scheduled.
     *
     * @param <J> the caller's value for a job
     * @param job the job
     * @param text the rest of a sentence that begins with the job's name
     * @since 0.1
     */
    record Warn<J>(J job, String text) implements Action<J> {}

    /**
     * Poll again after this time at the latest.
     *
     * @param <J> the caller's value for a job
     * @param nanos the time from the poll; at least 0
     * @since 0.1
     */
    record Wait<J>(long nanos) implements Action<J> {}

    /**
     * Let the hand-over complete. No run is under way, and none starts in this leadership.
     *
     * @param <J> the caller's value for a job
     * @since 0.1
     */
    record Release<J>() implements Action<J> {}
  }

  private final Map<J, JobState> jobs = new LinkedHashMap<>();

  /** The jobs whose run began in this leadership, from the oldest run. */
  private final Set<JobState> running = new LinkedHashSet<>();

  private final List<Action<J>> actions = new ArrayList<>();
  private boolean leading;
  private Optional<Drain> drain = Optional.empty();
  private Instant latestWall = Instant.MIN;

  /** Creates a timetable without jobs, for a member that does not lead. */
  public Timetable() {}

  /**
   * Adds a job.
   *
   * @param job not in this timetable
   * @param schedule a schedule that {@link JobNames#add} has accepted
   * @param addedNanos when the job was registered; earlier ticks are not caught up
   * @param now the present time
   */
  public void add(J job, Schedule schedule, long addedNanos, Now now) {
    JobState state = new JobState(schedule, addedNanos);
    jobs.put(job, state);
    if (leading) {
      callSchedule(job, () -> state.lead(OptionalLong.empty(), now));
    }
  }

  /**
   * Removes a job. Its run, if any, needs no call of {@link #onRunEnded}.
   *
   * @param job any job
   * @param nowNanos the present time
   */
  public void remove(J job, long nowNanos) {
    onRunEnded(job, nowNanos);
    jobs.remove(job);
  }

  /**
   * Begins a leadership.
   *
   * @param predecessorNanos the last sign of life of another leader, if this member has seen any
   * @param now the present time
   */
  public void lead(OptionalLong predecessorNanos, Now now) {
    stop();
    leading = true;
    latestWall = now.wall();
    jobs.forEach((job, state) -> callSchedule(job, () -> state.lead(predecessorNanos, now)));
  }

  /**
   * Begins a hand-over, which ends with {@link Action.Release}.
   *
   * @param nowNanos the present time
   * @param deadlineNanos when the caller will interrupt the runs that have not ended
   */
  public void beginHandOver(long nowNanos, long deadlineNanos) {
    drain = Optional.of(new Drain(running, nowNanos, deadlineNanos));
  }

  /**
   * Notes that the hand-over waits for nothing but the runs of this leadership. Until then the jobs
   * continue, because the successor could not run their ticks.
   *
   * @param nowNanos the present time
   */
  public void onTasksEnded(long nowNanos) {
    drain.ifPresent(handOver -> handOver.onTasksEnded(nowNanos));
  }

  /** Ends the leadership. No run starts until the next call of {@link #lead}. */
  public void stop() {
    leading = false;
    drain = Optional.empty();
    running.clear();
  }

  /**
   * Notes the end of a run, whatever its outcome.
   *
   * @param job the job of an {@link Action.Start}
   * @param nowNanos when the run ended
   */
  public void onRunEnded(J job, long nowNanos) {
    JobState state = jobs.get(job);
    if (state != null) {
      state.onRunEnded(nowNanos);
      running.remove(state);
      drain.ifPresent(handOver -> handOver.onRunEnded(state, nowNanos));
    }
  }

  /**
   * Decides what happens now.
   *
   * @param now the present time
   * @return what the caller must do, in order
   */
  public List<Action<J>> poll(Now now) {
    if (leading) {
      if (now.wall().isBefore(latestWall)) {
        jobs.forEach((job, state) -> callSchedule(job, () -> state.onClockSetBack(now)));
      }
      latestWall = now.wall();
      long waitNanos = startDueJobs(now);
      if (drain.isPresent() && drain.get().haveTasksEnded() && running.isEmpty()) {
        waitNanos = Math.min(waitNanos, releaseIfComplete(drain.get(), now));
      }
      if (leading) {
        actions.add(new Action.Wait<>(waitNanos));
      }
    }
    List<Action<J>> result = List.copyOf(actions);
    actions.clear();
    return result;
  }

  /** Returns the time until the next job is due. */
  private long startDueJobs(Now now) {
    long waitNanos = MAX_WAIT_NANOS;
    for (Map.Entry<J, JobState> entry : jobs.entrySet()) {
      JobState state = entry.getValue();
      long untilNanos = state.nanosUntilDue(now);
      if (drain.isPresent() && untilNanos != JobState.NEVER) {
        Optional<JobState> oldest = running.stream().findFirst();
        untilNanos = Math.max(untilNanos, drain.get().nanosUntilAllowed(state, oldest, now));
      }
      if (untilNanos > 0) {
        waitNanos = Math.min(waitNanos, untilNanos);
      } else {
        callSchedule(entry.getKey(), () -> start(entry.getKey(), state, now));
        // In a hand-over, this run may allow a job that the loop has passed.
        waitNanos = drain.isPresent() ? 0 : waitNanos;
      }
    }
    return waitNanos;
  }

  private void start(J job, JobState state, Now now) {
    actions.add(new Action.Start<>(job, state.start(now)));
    running.add(state);
    drain.ifPresent(handOver -> handOver.onRunStarted(state));
  }

  private long releaseIfComplete(Drain handOver, Now now) {
    long untilNanos = handOver.nanosUntilComplete(jobs.values(), now);
    if (untilNanos <= 0) {
      jobs.forEach((job, state) -> state.overdueTick(now).ifPresent(tick -> skip(job, tick)));
      actions.add(new Action.Release<>());
      stop();
    }
    return untilNanos;
  }

  private void skip(J job, Instant tick) {
    actions.add(
        new Action.Warn<>(
            job, "skips its run of " + tick + ", which could not start during the hand-over."));
  }

  /** A function that throws must not stop the other jobs. */
  private void callSchedule(J job, Runnable call) {
    try {
      call.run();
    } catch (Throwable failure) {
      actions.add(
          new Action.Warn<>(
              job,
              "does not run again in this leadership, because its schedule failed: " + failure));
    }
  }
}
