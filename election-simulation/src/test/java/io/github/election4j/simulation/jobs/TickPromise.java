/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.SECOND;
import static io.github.election4j.simulation.jobs.JobTenure.NEVER;

import io.github.election4j.JobStatus;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.simulation.jobs.JobPlan.Job;
import io.github.election4j.simulation.jobs.JobProcess.JobThread;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks the promise for one process: a tick starts at most once, and no tick or run is lost
 * without a warning. It knows the runs and the log, and nothing of the records. Names that end in
 * {@code At} are true times, and ticks are wall times.
 */
final class TickPromise {

  private static final int MAX_CRASHES = 3;

  /** How far a clock can be set back, or differ, while no tick is repeated. */
  private static final long MINUTE = 60 * SECOND;

  private final JobProcess process;
  private final JobHistory history;

  TickPromise(JobProcess process) {
    this.process = process;
    history = process.history;
  }

  private void require(boolean holds, Object subject, String found) {
    process.require(holds, Invariant.TICK_RUNS_ONCE, subject, found);
  }

  private List<JobThread> startsOf(Job job, long tick) {
    return history.runsOf(job).stream().filter(run -> run.scheduledNanos == tick).toList();
  }

  // ---- at the start of a run

  void checkStart(JobThread run) {
    Job job = run.job;
    long tick = run.scheduledNanos;
    List<JobThread> earlier = startsOf(job, tick);
    if (history.excuses.allowLossOrRepetition(tick)) {
      require(
          job.windowNanos() > 0
              || earlier.stream().noneMatch(other -> other.process().equals(process)),
          run,
          "has run in this process before");
    } else if (earlier.isEmpty()) {
      require(!isSuperseded(job, tick), run, "starts after a later tick");
      require(
          job.windowNanos() > 0 || tick > deployedWall(job), run, "is from before its deployment");
    } else {
      checkRepetition(run, earlier);
    }
  }

  private boolean isSuperseded(Job job, long tick) {
    return history.runsOf(job).stream()
        .anyMatch(
            run ->
                run.scheduledNanos > tick
                    && run.scheduledNanos <= process.wallNanos() + MINUTE
                    && !history.excuses.allowLossOrRepetition(run.scheduledNanos));
  }

  /** If the previous leader had another schedule under that name, only this process counts. */
  private long deployedWall(Job job) {
    boolean changed =
        !history.hadFault()
            && previousWith(job.name())
                .filter(other -> !other.process.jobs.contains(job))
                .isPresent();
    return history.processes().stream()
        .filter(other -> changed ? other.equals(process) : other.jobs.contains(job))
        .mapToLong(JobProcess::earliestStartWallNanos)
        .min()
        .orElseThrow();
  }

  private Optional<JobTenure> previousWith(String name) {
    return history
        .tenures()
        .filter(
            tenure ->
                tenure.hasEnded()
                    && tenure.process.jobs.stream().anyMatch(job -> job.name().equals(name)))
        .max(Comparator.comparingLong(tenure -> tenure.gainedAt));
  }

  private void checkRepetition(JobThread run, List<JobThread> earlier) {
    require(run.job.windowNanos() > 0, run, "has started before");
    if (history.plan.hasLegacyMembers()) {
      // No member may know that the tick has ended, and then it must be repeated.
      return;
    }
    require(
        earlier.stream().noneMatch(JobThread::isKnownToHaveEnded),
        run,
        "is repeated after its end");
    require(
        Math.max(run.tenure.gainedWallNanos, process.wallNanos() - JobPlan.LONGEST_WAIT_NANOS)
                - run.scheduledNanos
            < run.job.windowNanos(),
        run,
        "is repeated although it is too old");
    require(
        earlier.stream().filter(JobThread::hasCrashed).count()
            < MAX_CRASHES + history.excuses.countUnknownCrashes(earlier.getFirst()),
        run,
        "is repeated after three crashes");
  }

  // ---- when a leader has had time for everything that is due

  /** The tick must have started, or a warning must say that it has not. */
  void checkMissedTick(Job job, long tick, JobTenure tenure) {
    if (history.excuses.allowLossOrRepetition(tick) || isSuperseded(job, tick)) {
      return;
    }
    String subject = history.describe(job, tick);
    List<JobThread> starts = startsOf(job, tick);
    if (starts.isEmpty() && tick > owedAfterWall(job, tenure)) {
      long previous =
          history.runsOf(job).stream()
              .mapToLong(run -> run.scheduledNanos)
              .filter(time -> time < tick)
              .max()
              .orElse(0);
      boolean missed =
          tick <= tenure.gainedWallNanos + history.plan.skewNanos()
              || (history.hadFault() && wasClaimedEarlier(job, tick));
      boolean warned =
          history.wasWarnedOf(job, previous + 1, tick)
              || history.countDoubts(job, tick, "skips its ticks") > 0;
      require(missed && warned, subject, "has not started");
    }
  }

  /** {@code tick} is the latest tick of a job that is idle here. */
  void checkLatestTick(Job job, long tick, JobTenure tenure) {
    checkMissedTick(job, tick, tenure);
    String subject = history.describe(job, tick);
    List<JobThread> starts = startsOf(job, tick);
    boolean mustEnd =
        !history.excuses.allowLossOrRepetition(tick)
            && !isSuperseded(job, tick)
            && !history.plan.hasLegacyMembers()
            && process.wallNanos() - tick < job.windowNanos()
            && !starts.isEmpty()
            && !job.isChanged();
    if (mustEnd && starts.stream().noneMatch(JobThread::hasFinished)) {
      require(wasGivenUp(job, tick), subject, "is not repeated");
    }
  }

  /** A clock that was set back shows a tick again, which an earlier leader may have claimed. */
  private boolean wasClaimedEarlier(Job job, long tick) {
    return history.tenures().anyMatch(tenure -> tenure.gainedWallNanos >= tick)
        || history.wasWarnedOf(job, tick, tick);
  }

  private boolean wasGivenUp(Job job, long tick) {
    return history.warnings.stream()
        .anyMatch(
            warning ->
                warning.job().equals(job.name())
                    && warning.tick() == tick
                    && warning.text().contains("does not repeat"));
  }

  /** A leader owes the ticks since its own start, and those since an earlier leader had the job. */
  private long owedAfterWall(Job job, JobTenure tenure) {
    long skewNanos = history.plan.skewNanos();
    if (job.isChanged()) {
      // The record of the other schedule may cover any time that the clocks have shown.
      return Math.max(tenure.gainedWallNanos, history.excuses.latestWall()) + skewNanos;
    }
    long firstLed =
        history
            .tenures()
            .filter(
                other ->
                    other.process.jobs.contains(job)
                        && !history.excuses.isForgotten(other)
                        && Math.min(other.endedAt, process.now()) - other.gainedAt > SECOND)
            .mapToLong(other -> other.gainedWallNanos)
            .min()
            .orElse(NEVER - skewNanos);
    long firstRegistered =
        history
            .tenures()
            .filter(other -> other.process.jobs.contains(job))
            .min(Comparator.comparingLong(other -> other.gainedAt))
            .orElseThrow()
            .process
            .latestStartWallNanos();
    return Math.max(firstRegistered, Math.min(firstLed, process.latestStartWallNanos()))
        + skewNanos;
  }

  /** The runs of earlier leaderships that have not finished must have been reported by now. */
  void checkUnfinishedRuns(JobTenure tenure) {
    for (Job job : history.plan.jobs().stream().filter(Job::hasTicks).toList()) {
      for (JobThread run : history.runsOf(job)) {
        long tick = run.scheduledNanos;
        if (!run.tenure.equals(tenure)
            && !run.hasFinished()
            && !history.plan.hasLegacyMembers()
            && !history.excuses.isForgotten(run.tenure)
            && !history.excuses.allowLossOrRepetition(tick)) {
          require(
              history.wasWarnedOf(job, tick, tick) || (history.hadFault() && wasInDoubt(job, tick)),
              run,
              "has not finished, and no warning says so");
        }
      }
    }
  }

  private boolean wasInDoubt(Job job, long tick) {
    return history.warnings.stream()
        .anyMatch(
            warning ->
                warning.job().equals(job.name())
                    && warning.tick() <= tick
                    && warning.text().contains("Too few"));
  }

  /** Without a fault, only a run that was really interrupted causes a warning. */
  void checkWarning(JobHistory.Warning warning) {
    if (!history.hadFault()
        && !history.plan.hasLegacyMembers()
        && !history.excuses.allowDoubt(warning)) {
      boolean isTrue =
          history.plan.jobs().stream()
              .filter(job -> job.name().equals(warning.job()))
              .flatMap(job -> startsOf(job, warning.tick()).stream())
              .anyMatch(run -> !run.hasFinished());
      require(isTrue, "a warning", "has no cause: " + warning.text());
    }
  }

  /** Every member lists the last success of each job, at most two reports late. */
  void checkView(List<JobStatus> view, long knownAt) {
    for (Job job : history.plan.jobs()) {
      Optional<JobThread> success =
          history.runsOf(job).reversed().stream()
              .filter(run -> run.hasSucceeded && run.endedAt < knownAt && run.isKnownToHaveEnded())
              .findFirst()
              .filter(
                  run ->
                      !history.excuses.allowLossOrRepetition(
                              run.endedWallNanos - run.durationNanos())
                          && !job.isChanged());
      if (success.isPresent()) {
        long shown =
            view.stream()
                .filter(status -> status.name().equals(job.name()))
                .flatMap(status -> status.lastSuccess().stream())
                .mapToLong(JobPlan::nanosOf)
                .findAny()
                .orElse(0);
        boolean isLater =
            history.runsOf(job).stream()
                .anyMatch(
                    run -> run.endedWallNanos == shown && run.endedAt >= success.get().endedAt);
        process.require(
            isLater, Invariant.JOB_IS_ON_RECORD, success.get(), "has succeeded, but is not listed");
      }
    }
  }
}
