/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.simulation.jobs.JobTenure.NEVER;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.simulation.jobs.JobPlan.Job;
import io.github.election4j.simulation.jobs.JobProcess.JobThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Checks when the runs of one process start: none that is not due, and each one that is. Names that
 * end in {@code At} are true times, and ticks are wall times.
 */
final class JobTimes {

  /** Starting a run takes no virtual time, but may come later within the same instant. */
  private static final long SLACK_NANOS = MILLISECOND;

  private final JobProcess process;
  private final JobHistory history;
  private final long startedWallNanos;

  /** The runs that began in a hand-over and did not have to, such as those of pollers. */
  private final List<JobThread> optional = new ArrayList<>();

  JobTimes(JobProcess process) {
    this.process = process;
    history = process.history;
    startedWallNanos = process.wallNanos();
  }

  /** Converts by the present offset between the clocks. */
  private long trueTimeOf(long tick) {
    return process.now() + tick - process.wallNanos();
  }

  private long readyAt(Job job) {
    return process.startedAt + job.schedule().initialDelay().toNanos();
  }

  // ---- at the start of a run

  void checkStart(JobThread run) {
    Job job = run.job;
    Optional<JobThread> previous = process.lastRunOf(job);
    process.require(
        process.now() >= readyAt(job),
        Invariant.JOB_KEEPS_SCHEDULE,
        run,
        "starts within its initial delay");
    if (job.hasTicks()) {
      checkTick(run, previous);
    } else {
      process.require(
          process.now() >= afterDelay(job, run.tenure) && run.scheduledNanos == process.wallNanos(),
          Invariant.JOB_KEEPS_SCHEDULE,
          run,
          "starts within its delay, or is told another time");
    }
    boolean isPunctualTick =
        job.hasTicks()
            && previous.filter(last -> last.endedAt > trueTimeOf(run.scheduledNanos)).isEmpty();
    if (run.tenure.isHandingOver() && !isPunctualTick) {
      optional.add(run);
    }
  }

  private void checkTick(JobThread run, Optional<JobThread> previous) {
    long tick = run.scheduledNanos;
    long latest = run.job.ticks().latest(process.wallNanos());
    process.require(
        tick == run.job.ticks().latest(tick) && tick <= latest,
        Invariant.JOB_KEEPS_SCHEDULE,
        run,
        "is no tick that has come");
    process.require(
        tick == latest || history.wasShownBefore(latest),
        Invariant.TICK_RUNS_ONCE,
        run,
        "is not the latest of the missed ticks");
    process.require(
        tick > startedWallNanos || trueTimeOf(tick) > process.startedAt,
        Invariant.TICK_RUNS_ONCE,
        run,
        "is from before the start of the process");
    process.require(
        previous
            .filter(last -> tick < last.scheduledNanos && trueTimeOf(tick) < last.startedAt)
            .isEmpty(),
        Invariant.TICK_RUNS_ONCE,
        run,
        "is from before the previous run");
    process.require(
        process.runsOf(run.job).stream().noneMatch(other -> other.scheduledNanos == tick),
        Invariant.TICK_RUNS_ONCE,
        run,
        "has run in this process before");
    process.require(
        history.onTickStarted(run.job, tick, run.tenure),
        Invariant.TICK_RUNS_ONCE,
        run,
        "has run in another process");
  }

  /** When a job with a fixed delay is due. Each leadership begins with a run. */
  private long afterDelay(Job job, JobTenure tenure) {
    long delayNanos = job.schedule().delay().orElseThrow().toNanos();
    return process
        .lastRunOf(job)
        .filter(last -> last.tenure.equals(tenure) && last.endedAt != NEVER)
        .map(last -> last.endedAt + delayNanos)
        .orElse(tenure.gainedAt);
  }

  // ---- at any moment of a leadership

  void checkNothingIsOverdue(JobTenure tenure) {
    for (Job job : history.plan.jobs()) {
      long idleAt = process.lastRunOf(job).map(last -> last.endedAt).orElse(0L);
      if (isPast(Math.max(Math.max(idleAt, readyAt(job)), tenure.gainedAt))) {
        if (job.hasTicks()) {
          checkLatestTick(job, tenure);
        } else {
          checkPoller(job, tenure);
        }
      }
    }
    if (tenure.isHandingOver()) {
      checkHandOver(tenure);
    }
  }

  private boolean isPast(long at) {
    return at < process.now() - SLACK_NANOS;
  }

  private void checkLatestTick(Job job, JobTenure tenure) {
    long tick = job.ticks().latest(process.wallNanos());
    long tickAt = trueTimeOf(tick);
    if (!isPast(tickAt) || tickAt <= process.startedAt || history.isSettled(job, tick)) {
      return;
    }
    String subject = history.describe(job, tick);
    if (tenure.isHandingOver() && !mustStartInHandOver(job, tick, tenure)) {
      return;
    }
    if (tickAt <= tenure.gainedAt) {
      process.require(
          history.mayLose(job, tick, process), Invariant.TICK_RUNS_ONCE, subject, "is lost");
    } else {
      process.require(false, Invariant.JOB_STARTS_IN_TIME, subject, "has not started");
    }
  }

  /** A hand-over skips a tick that fell into the last run, or whose run would be interrupted. */
  private boolean mustStartInHandOver(Job job, long tick, JobTenure tenure) {
    return keepsUp(job) && fitsIntoGrace(job, Math.max(trueTimeOf(tick), readyAt(job)), tenure);
  }

  private boolean keepsUp(Job job) {
    return process
        .lastRunOf(job)
        .filter(last -> last.endedAt >= trueTimeOf(last.scheduledNanos + job.ticks().periodNanos()))
        .isEmpty();
  }

  private boolean fitsIntoGrace(Job job, long startAt, JobTenure tenure) {
    return lastDurationNanos(job) < tenure.interruptAt() - Math.max(startAt, process.now());
  }

  private long lastDurationNanos(Job job) {
    return process.lastRunOf(job).map(JobThread::durationNanos).orElse(0L);
  }

  /** In a hand-over, a poller continues beside work that has taken twice as long as it does. */
  private void checkPoller(Job job, JobTenure tenure) {
    long dueAt = afterDelay(job, tenure);
    if (tenure.isHandingOver()) {
      LongStream awaited =
          process
              .running()
              .filter(run -> run.tenure.equals(tenure) && run.startedAt < tenure.handOverAt)
              .mapToLong(run -> run.startedAt);
      long oldestAt = awaited.min().orElse(tenure.taskEndedAt == NEVER ? tenure.handOverAt : NEVER);
      if (oldestAt == NEVER || !fitsIntoGrace(job, dueAt, tenure)) {
        return;
      }
      dueAt = Math.max(dueAt, oldestAt + 2 * lastDurationNanos(job));
    }
    process.require(!isPast(dueAt), Invariant.JOB_STARTS_IN_TIME, job.name(), "has not started");
  }

  /**
   * When the necessary work has ended, the hand-over may wait for a moment that is clear of ticks,
   * and for the optional runs under way. Each of those may be followed by a shorter one.
   */
  private void checkHandOver(JobTenure tenure) {
    long necessaryUntil = Math.max(tenure.handOverAt, tenure.taskEndedAt);
    long longestOptionalNanos = 0;
    for (Job job : history.plan.jobs()) {
      for (JobThread run : process.runsOf(job).reversed()) {
        if (run.endedAt < tenure.handOverAt) {
          break;
        }
        if (optional.contains(run)) {
          longestOptionalNanos = Math.max(longestOptionalNanos, job.runNanos() * 5 / 4);
        } else {
          necessaryUntil = Math.max(necessaryUntil, run.endedAt);
        }
      }
    }
    long allowedNanos = JobTenure.CLEARING_NANOS + 3 * longestOptionalNanos;
    process.require(
        tenure.cutOffAt != NEVER || necessaryUntil >= process.now() - allowedNanos - SLACK_NANOS,
        Invariant.HAND_OVER_IS_NOT_PROLONGED,
        "the hand-over",
        "has not ended");
  }

  // ---- at the end of a leadership

  /** Tells the history which ticks this leader could not start before it fell silent. */
  void notePendingTicks(JobTenure tenure) {
    for (Job job : history.plan.jobs().stream().filter(Job::hasTicks).toList()) {
      long wall = process.wallNanos();
      boolean cannotStart =
          process.now() < readyAt(job)
              || (tenure.isHandingOver() && !fitsIntoGrace(job, process.now(), tenure));
      boolean isBehind =
          !keepsUp(job)
              && (tenure.isHandingOver() || process.running().anyMatch(run -> run.job.equals(job)));
      if (cannotStart || isBehind) {
        history.onLeftPending(job, job.ticks().latest(wall - history.uncertaintyNanos()));
        history.onLeftPending(job, job.ticks().latest(wall + history.uncertaintyNanos()));
      }
    }
  }
}
