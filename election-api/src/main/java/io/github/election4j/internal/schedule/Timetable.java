/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import static java.util.Objects.requireNonNull;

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
 */
public final class Timetable<J> {

  /** A leader polls at least this often, so that it notices when the wall clock is set. */
  private static final long MAX_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

  public sealed interface Action<J> {

    /** Start a run, and report its end to {@link Timetable#onRunEnded}. */
    record Start<J>(J job, Instant scheduledTime) implements Action<J> {}

    /** Log that a job does not run as scheduled. {@code text} follows the job's name. */
    record Warn<J>(J job, String text) implements Action<J> {}

    /** Poll again after this time at the latest. */
    record Wait<J>(long nanos) implements Action<J> {}

    /** Let the hand-over complete. No run is under way, and none starts in this leadership. */
    record Release<J>() implements Action<J> {}
  }

  private final Map<J, JobState> jobs = new LinkedHashMap<>();

  /** The jobs whose run began in this leadership, from the oldest run. */
  private final Set<JobState> running = new LinkedHashSet<>();

  private final DueQueue<J> queue = new DueQueue<>();

  /** The jobs that are due, but that the hand-over does not allow to start. */
  private final Set<J> deferred = new LinkedHashSet<>();

  private final List<Action<J>> actions = new ArrayList<>();
  private boolean leading;
  private Optional<Drain> drain = Optional.empty();
  private Instant latestWall = Instant.MIN;

  /** Adds a job that was registered at {@code addedNanos}. Earlier ticks are not caught up. */
  public void add(J job, Schedule schedule, long addedNanos, Now now) {
    JobState state = new JobState(schedule, addedNanos);
    jobs.put(job, state);
    if (leading) {
      callSchedule(job, () -> state.lead(OptionalLong.empty(), now));
      queue.addAt(job, now.nanos());
    }
  }

  /** Removes a job. Its run, if any, needs no call of {@link #onRunEnded}. */
  public void remove(J job, long nowNanos) {
    onRunEnded(job, nowNanos);
    jobs.remove(job);
    queue.remove(job);
    deferred.remove(job);
  }

  /** Begins a leadership. {@code predecessorNanos} is the last sign of life of another leader. */
  public void lead(OptionalLong predecessorNanos, Now now) {
    stop();
    leading = true;
    latestWall = now.wall();
    jobs.forEach((job, state) -> callSchedule(job, () -> state.lead(predecessorNanos, now)));
    jobs.keySet().forEach(job -> queue.addAt(job, now.nanos()));
  }

  /** Begins a hand-over, which interrupts the remaining runs at {@code deadlineNanos}. */
  public void beginHandOver(long nowNanos, long deadlineNanos) {
    drain = Optional.of(new Drain(running, nowNanos, deadlineNanos));
  }

  /**
   * Notes that the hand-over waits for nothing but the runs of this leadership. Until then the jobs
   * continue, because the successor could not run their ticks.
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

  public void onRunEnded(J job, long nowNanos) {
    JobState state = jobs.get(job);
    if (state != null) {
      state.onRunEnded(nowNanos);
      running.remove(state);
      queue.addAt(job, nowNanos);
      drain.ifPresent(handOver -> handOver.onRunEnded(state, nowNanos));
    }
  }

  /** Returns what the caller must do now, in order. */
  public List<Action<J>> poll(Now now) {
    if (leading) {
      if (now.wall().isBefore(latestWall)) {
        jobs.forEach((job, state) -> callSchedule(job, () -> state.onClockSetBack(now)));
        jobs.keySet().forEach(job -> queue.addAt(job, now.nanos()));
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
    Set<J> candidates = new LinkedHashSet<>(deferred);
    candidates.addAll(queue.takeDue(now));
    deferred.clear();
    long waitNanos = MAX_WAIT_NANOS;
    for (J job : candidates) {
      JobState state = requireNonNull(jobs.get(job));
      if (state.nanosUntilDue(now) > 0) {
        state.enqueue(job, queue, now);
        continue;
      }
      long untilNanos =
          drain
              .map(handOver -> handOver.nanosUntilAllowed(state, running.stream().findFirst(), now))
              .orElse(0L);
      if (untilNanos > 0) {
        deferred.add(job);
        waitNanos = Math.min(waitNanos, untilNanos);
      } else {
        callSchedule(job, () -> start(job, state, now));
        // In a hand-over, this run may allow a job that the loop has passed.
        waitNanos = drain.isPresent() ? 0 : waitNanos;
      }
    }
    return Math.min(waitNanos, queue.nanosUntilFirst(now));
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
