/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.SECOND;
import static io.github.election4j.simulation.jobs.JobTenure.NEVER;
import static io.github.election4j.simulation.jobs.JobTimes.RECORD_NANOS;

import io.github.election4j.core.schedule.JobEvent.Kind;
import io.github.election4j.simulation.jobs.JobPlan.Job;
import io.github.election4j.simulation.jobs.JobProcess.JobThread;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cases in which the promise does not hold. Each is a row of the manual's {@code jobs.md}, and
 * no other class excuses a lost or repeated tick. {@link TickPromise} asks only after it has found
 * the promise broken, so the counts show how often each case matters. A case applies only if the
 * facts of the simulator show it, and never because the product has logged it. Names that end in
 * {@code At} are true times, and ticks are wall times.
 */
final class Excuses {

  enum Excuse {
    FEW_REMEMBER("Too few voters remember"),
    END_NOT_REPORTED("A leader fails just after a run"),
    LEADER_LACKS_JOB("A leader lacks the job"),
    CLOCK_SET_BACK("A clock is set back");

    /** How the row of the manual begins. */
    final String row;

    Excuse(String row) {
      this.row = row;
    }
  }

  /** How long a new leader waits for a job to be registered. */
  static final long REGISTRATION_NANOS = 5 * SECOND;

  /** A record reaches the members, and is then saved within a second. */
  private static final long SAVE_NANOS = 2 * SECOND;

  private static final long MINUTE = 60 * SECOND;

  private record Interval(long from, long until) {
    boolean contains(long time) {
      return time >= from && time <= until;
    }
  }

  /** Too few voters remembered. A surviving process had the records of {@code keptAt}. */
  private record Loss(long at, long keptAt) {}

  private record Use(Excuse excuse, String job, long tick) {}

  private final JobHistory history;
  private final Set<Use> uses = new HashSet<>();
  private final List<Loss> losses = new ArrayList<>();

  /** The wall times that a leader sees although a clock has shown them over a minute before. */
  private final List<Interval> shownTwice = new ArrayList<>();

  private long shownSince;

  /** When the clocks were last set back by over a minute. */
  private long setBackAt = NEVER;

  Excuses(JobHistory history, long wallNanos) {
    this.history = history;
    shownSince = wallNanos;
  }

  /** Adds how many ticks each case has excused. */
  void addCountsTo(Map<Excuse, Long> counts) {
    uses.forEach(use -> counts.merge(use.excuse, 1L, Long::sum));
  }

  private boolean apply(Excuse excuse, Job job, long tick, boolean applies) {
    if (applies) {
      uses.add(new Use(excuse, job.name(), tick));
    }
    return applies;
  }

  // ---- what happens

  /** A majority of the voters has restarted, or the voters that remember are unreachable. */
  void onFewRemember(long keptAt) {
    losses.add(new Loss(history.timeline.now(), keptAt));
  }

  void onClocksSet(long jumpNanos) {
    long wall = history.wallNanos();
    if (jumpNanos < -MINUTE) {
      setBackAt = history.timeline.now();
      shownTwice.add(new Interval(shownSince, wall + history.plan.skewNanos()));
      // Of the earlier ticks, a leader has caught up only the latest.
      history.plan.jobs().stream()
          .filter(Job::hasTicks)
          .map(job -> job.ticks().latest(shownSince))
          .forEach(tick -> shownTwice.add(new Interval(tick, tick)));
      // A leader notices the new time within a second, and continues from then.
      shownTwice.add(
          new Interval(
              wall + jumpNanos - 86_400 * SECOND,
              wall + jumpNanos + 3 * SECOND + history.plan.skewNanos()));
    }
    shownSince = jumpNanos > MINUTE ? wall + jumpNanos : shownSince;
  }

  // ---- what the checks ask

  /** The two cases in which a tick can be lost, repeated or run out of order. */
  boolean allowAnything(Job job, long tick) {
    return apply(
        Excuse.CLOCK_SET_BACK,
        job,
        tick,
        shownTwice.stream().anyMatch(shown -> shown.contains(tick))
            || (mayHaveFutureRecord(job, tick) && isLastBeforeClockWarning(job, tick)));
  }

  /**
   * Whether a record from before the clocks were set back may still have existed at a tick. A run
   * corrects the record, but not in an old file.
   */
  private boolean mayHaveFutureRecord(Job job, long tick) {
    return hadClockSetBack()
        && (lossesSince(setBackAt) > 0
            || history
                .ticksOf(job)
                .noneMatch(run -> run.startedAt > setBackAt && run.scheduledNanos < tick));
  }

  /** A leader that overrides a future record loses the one tick that it would have caught up. */
  private boolean isLastBeforeClockWarning(Job job, long tick) {
    return history.clockWarnings(job).anyMatch(wall -> job.ticks().latest(wall) == tick);
  }

  /** Whether {@code run} may start although {@code earlier} has covered its tick. */
  boolean allowStartAfter(JobThread earlier, JobThread run) {
    return allowAnything(run.job, run.scheduledNanos)
        || allowAnything(run.job, earlier.scheduledNanos)
        || apply(
            Excuse.FEW_REMEMBER,
            run.job,
            run.scheduledNanos,
            lossesSince(earlier.startedAt) > 0
                && (run.job.windowNanos() > 0 || hasClockBehind(earlier, run)));
  }

  /** Whether a process or a leadership has begun after a run, with a clock before the tick. */
  private boolean hasClockBehind(JobThread earlier, JobThread run) {
    return history
        .tenures()
        .filter(tenure -> tenure.gainedAt > earlier.startedAt)
        .anyMatch(tenure ->
            tenure.process.earliestWallOf(
                    tenure.process.startedAt > earlier.startedAt
                        ? tenure.process.startedAt
                        : tenure.gainedAt)
                < run.scheduledNanos);
  }

  /** Whether {@code atLeastOnceWithin} may repeat a run that has returned or thrown. */
  boolean allowRepetitionOf(JobThread finished, JobThread run) {
    return apply(
            Excuse.END_NOT_REPORTED,
            run.job,
            run.scheduledNanos,
            !finished.isKnownToHaveEnded() && wasReportedAsUnfinished(finished))
        || allowUnreported(finished)
        || allowAnything(run.job, run.scheduledNanos);
  }

  private boolean wasReportedAsUnfinished(JobThread run) {
    return history.wasReported(run.job, run.scheduledNanos, Kind.UNFINISHED)
        || history.warnedAt(run.job, run.scheduledNanos).findAny().isPresent();
  }

  /** A loss of memory does not affect the end of a run that a surviving process or file has. */
  private boolean mayBeForgotten(JobThread run) {
    long knownAt = run.isKnownToHaveEnded() && run.job.hasTicks() ? run.endedAt : NEVER;
    return losses.stream().anyMatch(loss -> loss.at >= run.startedAt && keptAt(loss) < knownAt);
  }

  /** The file is written as a whole, at the latest after each run of a job with a window. */
  private long keptAt(Loss loss) {
    return history.plan.jobs().stream()
        .filter(job -> job.windowNanos() > 0)
        .flatMap(history::ticksOf)
        .filter(run -> run.endedAt > loss.keptAt && run.endedAt < loss.at && isSaved(run))
        .mapToLong(run -> run.endedAt)
        .max()
        .orElse(loss.keptAt);
  }

  /** Whether every member has had the time to save the end of a run. */
  private boolean isSaved(JobThread run) {
    long savedAt = run.endedAt + SAVE_NANOS;
    return history.diskOf(run.process().id).isPresent()
        && history.oldFileAt < run.startedAt
        && savedAt < run.tenure.endedAt
        && history.wasCalmBetween(run.startedAt, savedAt)
        && history.processes().stream()
            .filter(process -> process.startedAt <= savedAt && process.endedAt >= run.startedAt)
            .allMatch(process -> process.hasHad(run.job, run.startedAt, savedAt));
  }

  /** Whether the next leaders may not know how a run has ended. */
  boolean allowUnreported(JobThread run) {
    return apply(Excuse.FEW_REMEMBER, run.job, run.scheduledNanos, mayBeForgotten(run))
        || allowAnything(run.job, run.scheduledNanos);
  }

  /** Whether a tick that has not finished may stay so, without a warning that gives it up. */
  boolean allowNoRepetition(JobThread run) {
    return allowAnything(run.job, run.scheduledNanos)
        || apply(Excuse.LEADER_LACKS_JOB, run.job, run.scheduledNanos, hadOtherSchedule(run.job));
  }

  /**
   * Whether a leader may be in doubt about a tick: the tick is from before a leadership at whose
   * start too few voters remembered. Only the leaderships up to {@code warnedAt} count, because
   * later leaderships neither justify a warning nor make it wrong.
   */
  boolean allowDoubt(Job job, long tick, long warnedAt) {
    List<JobTenure> later =
        history
            .tenures()
            .filter(tenure -> tick <= tenure.process.latestWallOf(tenure.gainedAt))
            .toList();
    return apply(
        Excuse.FEW_REMEMBER,
        job,
        tick,
        hadFaultSincePlanned(job, warnedAt)
            && later.stream()
                .filter(each -> each.gainedAt <= warnedAt)
                .anyMatch(each -> !each.process.memory.hadMajorityIn(each.term)));
  }

  /** Orderly restarts pass the records on, however few voters have had the time to receive them. */
  private boolean hadFaultSincePlanned(Job job, long untilAt) {
    long writtenAt =
        history
            .tenures()
            .filter(tenure -> tenure.endedAt <= untilAt && hadTimeToWrite(tenure, tenure.gainedAt))
            .filter(tenure -> history.possessionsOf(job).anyMatch(each -> each.spans(tenure)))
            .mapToLong(tenure -> tenure.gainedAt)
            .max()
            .orElse(0);
    return !history.wasCalmBetween(writtenAt, untilAt);
  }

  boolean hadClockSetBack() {
    return setBackAt != NEVER;
  }

  long lossesSince(long at) {
    return losses.stream().filter(loss -> loss.at >= at).count();
  }

  private boolean hadTimeToWrite(JobTenure tenure, long fromAt) {
    long untilAt = fromAt + RECORD_NANOS;
    return untilAt < Math.min(tenure.endedAt, history.timeline.now())
        && history.wasCalmBetween(fromAt, untilAt);
  }

  /**
   * Whether a tick may run although no process had the job at its time. That is so if no leader has
   * had the time to record that it lacked the job.
   */
  boolean allowTickWithoutJob(Job job, long tick) {
    List<Possession> possessions = history.possessionsOf(job).toList();
    boolean existed =
        possessions.stream().anyMatch(each -> each.process.earliestWallOf(each.fromAt) < tick);
    Predicate<JobTenure> hasNoticed =
        tenure ->
            possessions.stream().noneMatch(each -> each.overlaps(tenure))
                && tick > tenure.process.latestWallOf(lastLedWith(job, tenure.gainedAt))
                && (hadTimeToWrite(
                        tenure,
                        Math.max(
                            tenure.gainedAt + REGISTRATION_NANOS,
                            tenure.process.latestTimeOf(tick)))
                    || hasHandedOverAfter(tenure, tick))
                && lossesSince(tenure.gainedAt) == 0;
    return allowAnything(job, tick)
        || apply(
            Excuse.LEADER_LACKS_JOB,
            job,
            tick,
            existed
                && history.tenures().noneMatch(hasNoticed)
                && possessions.stream().noneMatch(each -> wasClosedByLeader(each, tick)));
  }

  /** Whether the last leader that had a job before a tick has recorded that it closed the job. */
  private boolean wasClosedByLeader(Possession closed, long tick) {
    return closed.untilAt != NEVER
        && closed.process.latestWallOf(closed.untilAt) < tick
        && lossesSince(closed.untilAt) == 0
        && history
            .possessionsOf(closed.job)
            .allMatch(each ->
                each.untilAt <= closed.untilAt || each.process.earliestWallOf(each.fromAt) > tick)
        && closed.process.tenures.stream()
            .anyMatch(tenure ->
                history.wasCalmBetween(tenure.gainedAt, closed.untilAt)
                    && tenure.gainedAt + RECORD_NANOS < closed.untilAt
                    && closed.untilAt < tenure.handOverAt
                    && hadTimeToWrite(tenure, closed.untilAt));
  }

  private boolean hasHandedOverAfter(JobTenure tenure, long tick) {
    return tenure.released
        && tenure.process.latestTimeOf(tick) < tenure.handOverAt
        && history.wasCalmBetween(tenure.gainedAt, tenure.endedAt);
  }

  private long lastLedWith(Job job, long beforeAt) {
    return history
        .tenures()
        .filter(tenure -> tenure.gainedAt < beforeAt)
        .filter(tenure -> history.possessionsOf(job).anyMatch(each -> each.overlaps(tenure)))
        .mapToLong(tenure -> tenure.endedAt)
        .max()
        .orElse(0);
  }

  /**
   * Whether a tick may be lost without a warning. A leader without a record of the job, or with the
   * record of another schedule or of a closed registration, runs no tick from before it registered
   * the job. So the tick is owed only if it is later than all such registrations.
   */
  boolean allowSilentLoss(Job job, long tick) {
    if (allowAnything(job, tick)
        || apply(Excuse.LEADER_LACKS_JOB, job, tick, isCoveredByOtherSchedule(job, tick))) {
      return true;
    }
    // A leader may have measured the window or the time of a registration before the clock was set
    // back. That counts only up to a minute, because after a larger step the leader must continue
    // from its own time.
    long setBackNanos =
        history
            .offsetsSince(0)
            .map(offset -> history.timeline.now() + offset - history.wallNanos())
            .filter(nanos -> nanos <= MINUTE)
            .max()
            .orElseThrow();
    long ageNanos = history.wallNanos() + history.plan.skewNanos() + setBackNanos - tick;
    if (job.windowNanos() > ageNanos && !hadOtherSchedule(job)) {
      return false;
    }
    boolean wasForgotten = false;
    boolean isBeforeRegistration = false;
    // From the present leader back to the first one that can have had the job as a new one.
    for (JobTenure tenure : history.tenuresFromLatest()) {
      List<Possession> own =
          history.possessionsOf(job).filter(each -> each.overlaps(tenure)).toList();
      boolean hasWritten =
          own.stream().anyMatch(each -> each.spans(tenure))
              && hadTimeToWrite(tenure, tenure.gainedAt);
      boolean isKept =
          losses.stream()
              .allMatch(loss ->
                  loss.at < tenure.gainedAt || keptAt(loss) > tenure.gainedAt + RECORD_NANOS);
      wasForgotten |= hasWritten && !isKept;
      // The record of this leader reached the later ones, so the job was not new to them.
      isBeforeRegistration &= !(hasWritten && isKept);
      isBeforeRegistration |=
          own.stream()
              .anyMatch(each ->
                  history.trueTimeOf(tick)
                      <= each.fromAt + setBackNanos + each.process.skewNanos());
      if (isBeforeRegistration && own.stream().noneMatch(each -> each.spans(tenure))) {
        break;
      }
    }
    return apply(
        wasForgotten ? Excuse.FEW_REMEMBER : Excuse.LEADER_LACKS_JOB,
        job,
        tick,
        isBeforeRegistration);
  }

  private Stream<JobTenure> withOtherSchedule(Job job) {
    return history
        .tenures()
        .filter(tenure ->
            history
                .possessions()
                .anyMatch(each ->
                    each.job.name().equals(job.name())
                        && !each.job.equals(job)
                        && each.overlaps(tenure)));
  }

  boolean hadOtherSchedule(Job job) {
    return withOtherSchedule(job).findAny().isPresent();
  }

  private boolean isCoveredByOtherSchedule(Job job, long tick) {
    return withOtherSchedule(job)
        .anyMatch(tenure -> tick <= tenure.process.latestWallOf(tenure.endedAt));
  }
}
