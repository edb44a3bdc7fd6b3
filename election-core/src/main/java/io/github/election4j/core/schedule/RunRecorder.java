/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.JobRecord.Plan;
import io.github.election4j.core.records.JobRecord.Start;
import io.github.election4j.core.records.JobRecord.Success;
import io.github.election4j.core.records.RecordLeader;
import io.github.election4j.core.records.RecordStore;
import io.github.election4j.core.records.Replication;
import io.github.election4j.core.schedule.StartedRun.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Writes the start and the end of each run to the job's record, and reports the runs that earlier
 * leaders did not finish.
 */
final class RunRecorder {

  /**
   * A tick that has been written to the job's record. The tick's run starts only after a majority
   * of the voters has stored that record.
   */
  record Claim(StartedRun run, Ticks.Due due, long position, JobRecord before) {}

  private final RecordStore store;
  private final Replication replication;
  private final RunLog log;

  /** Finds the job that this process has registered under a name. */
  private final Function<String, Optional<JobState>> jobs;

  /**
   * The postponed record updates for runs that started in {@link #deferredTerm} while the leader
   * was still reading the other members' records.
   */
  private final Map<String, List<Runnable>> deferred = new LinkedHashMap<>();

  private long deferredTerm;

  /**
   * The term in which {@link #onRead} was last called. In each term, writes are postponed until
   * {@code onRead} has been called, because an earlier write could overwrite the record of an
   * unfinished run that has not been reported yet.
   */
  private long readTerm = -1;

  RunRecorder(
      RecordStore store,
      Replication replication,
      RunLog log,
      Function<String, Optional<JobState>> jobs) {
    this.jobs = jobs;
    this.store = store;
    this.replication = replication;
    this.log = log;
  }

  private Optional<RecordLeader> leaderOf(long term) {
    return replication.writer().filter(leader -> leader.term() == term && readTerm == term);
  }

  /**
   * Reports the runs that earlier leaders did not finish. Given a job name, {@code runningHere}
   * returns the job's run that is in progress in this process, if any.
   */
  void onRead(RecordLeader leader, Function<String, Optional<StartedRun>> runningHere, Now now) {
    readTerm = leader.term();
    for (JobRecord record : store.inOrder()) {
      // A leader that reports an unfinished run also rewrites the job's record with the leader's
      // own term. The run is therefore still unreported if the record and the run have the same
      // term.
      Optional<Start> unreported =
          record
              .start()
              .filter(run -> run.term() == record.version().term() && run.term() < leader.term());
      if (unreported.isPresent() && !unreported.get().ended()) {
        // The run in this process may be older than the recorded run. In that case the recorded run
        // is treated as crashed.
        boolean continuesHere =
            runningHere.apply(record.name()).filter(run -> isRunning(record, run)).isPresent();
        // Even a run that continues here is UNKNOWN, so that later leaders wait for it (OldRuns).
        reportUnfinished(leader, record, Outcome.UNKNOWN, !continuesHere, now);
      } else if (unreported.isPresent()
          && record.lastOutcome().equals(Optional.of(Outcome.INTERRUPTED))) {
        reportUnfinished(leader, record, Outcome.INTERRUPTED, false, now);
      }
    }
  }

  /**
   * Records the runs that started during the read. The jobs must be planned first. Otherwise, a run
   * by hand would give a new job a record, and {@code atLeastOnceWithin} would skip its latest
   * tick.
   */
  void onPlanned(RecordLeader leader) {
    List<Runnable> writes = deferred.values().stream().flatMap(List::stream).toList();
    deferred.clear();
    if (deferredTerm == leader.term()) {
      writes.forEach(Runnable::run);
    }
  }

  private void reportUnfinished(
      RecordLeader leader, JobRecord record, Outcome outcome, boolean crashed, Now now) {
    Start run = record.start().orElseThrow();
    Plan plan = record.plan();
    // The crash of a run by hand is no crash of the open tick.
    boolean isOfOpenTick = plan.open().equals(Optional.of(run.scheduledTime()));
    int crashes = plan.crashes() + (crashed && isOfOpenTick ? 1 : 0);
    JobRecord ended =
        record
            .ended(outcome, Optional.empty())
            .with(plan.withOpen(plan.open(), Math.min(crashes, Byte.MAX_VALUE)));
    String detail =
        "has an unfinished run of %s: member %s started it in term %s, and %s. %s."
            .formatted(
                run.scheduledTime(),
                run.memberId(),
                run.term(),
                crashed ? "has not reported its end" : "it was interrupted",
                TickPlanner.describeRepetition(ended, jobs.apply(record.name()), now));
    log.report(new JobEvent(JobEvent.Kind.UNFINISHED, record.name(), run.scheduledTime(), detail));
    leader.write(ended, true);
  }

  Claim claim(RecordLeader leader, StartedRun run, Ticks.Due due) {
    JobRecord before = recordOf(run.job, run.started());
    Optional<Instant> tick = Optional.of(due.tick());
    int crashes = before.plan().open().equals(tick) ? before.plan().crashes() : 0;
    JobRecord claimed =
        before
            .with(new Plan(due.tick(), due.following(), tick, crashes))
            .started(startOf(run, leader));
    return new Claim(run, due, leader.write(claimed, true), before);
  }

  /**
   * Restores the job's record to the state before the claim, so that the next leader can run the
   * tick. Called if the claimed run has not started and never will.
   */
  void retract(Claim claim) {
    write(claim.before(), claim.run().term(), true);
  }

  /**
   * Records the start of a run that was caused by a fixed delay or by {@code runJobIfLeader}. Such
   * a run starts without waiting for its record to be replicated.
   */
  void onStarted(JobState job, StartedRun run) {
    Optional<RecordLeader> leader = leaderOf(run.term());
    if (leader.isEmpty()) {
      if (run.term() != deferredTerm) {
        deferred.clear();
        deferredTerm = run.term();
      }
      List<Runnable> writes = deferred.computeIfAbsent(job.name, name -> new ArrayList<>());
      // Keep only the start and the end of the previous run, so that the list stays short no matter
      // how long the leader takes to read the records.
      writes.subList(0, Math.max(0, writes.size() - 2)).clear();
      writes.add(() -> onStarted(job, run));
      return;
    }
    JobRecord record = recordOf(job, run.started());
    Plan plan =
        job.hasTicks()
            ? record.plan()
            : record.plan().covering(run.scheduledTime(), Optional.empty());
    leader
        .get()
        .write(
            record.with(job.description, plan).started(startOf(run, leader.get())),
            run.cause() != Cause.DELAY);
  }

  /**
   * Records the end of a run. {@code delay} is the job's fixed delay, or empty if the job has no
   * fixed delay or is no longer scheduled.
   */
  void onEnded(StartedRun run, Outcome outcome, Optional<Duration> delay, Now now) {
    if (deferred.containsKey(run.name()) && run.term() == deferredTerm) {
      deferred.get(run.name()).add(() -> onEnded(run, outcome, delay, now));
      return;
    }
    Optional<JobRecord> record = store.find(run.name()).filter(known -> isRunning(known, run));
    if (record.isPresent()) {
      Plan plan = record.get().plan();
      // A run started by runJobIfLeader has no tick, so its end must not clear the open tick, which
      // may still have to be repeated.
      boolean staysOpen = outcome == Outcome.INTERRUPTED || run.cause() == Cause.CALL;
      plan = staysOpen ? plan : plan.withOpen(Optional.empty(), 0);
      plan = delay.isEmpty() ? plan : plan.covering(now.wall(), delay.map(now.wall()::plus));
      Optional<Success> success =
          outcome == Outcome.SUCCEEDED
              ? Optional.of(
                  new Success(now.wall(), Duration.ofNanos(now.nanos() - run.started().nanos())))
              : Optional.empty();
      write(
          record.get().ended(outcome, success).with(plan), run.term(), run.cause() != Cause.DELAY);
    }
  }

  /**
   * Records that the job's registration was closed on the leader. A later registration with the
   * same name is treated as a new job.
   */
  void onRemoved(String name, long term) {
    leaderOf(term)
        .ifPresent(leader ->
            store
                .find(name)
                .ifPresent(record ->
                    leader.write(
                        record.with(
                            record.plan().covering(record.plan().covered(), Optional.empty())),
                        true)));
  }

  private static boolean isRunning(JobRecord record, StartedRun run) {
    return record
        .running()
        .filter(
            start -> start.term() == run.term() && start.startTime().equals(run.started().wall()))
        .isPresent();
  }

  private JobRecord recordOf(JobState job, Now now) {
    return store
        .find(job.name)
        .orElseGet(() -> JobRecord.of(job.name, job.description, job.added(now), Optional.empty()));
  }

  private static Start startOf(StartedRun run, RecordLeader leader) {
    return new Start(run.scheduledTime(), run.started().wall(), leader.self(), run.term(), false);
  }

  private void write(JobRecord record, long term, boolean urgent) {
    leaderOf(term)
        .ifPresentOrElse(
            leader -> leader.write(record, urgent), () -> replication.writeLate(record, term));
  }
}
