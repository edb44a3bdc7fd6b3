/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionHealth;
import io.github.election4j.JobStatus;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.NamedCounters;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import io.github.election4j.TaskStatus;
import io.github.election4j.internal.records.LegacyMembers;
import io.github.election4j.internal.work.RunRegistry.Group;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PlainText;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The tasks and jobs of one member. The methods with the names of {@code Election}'s implement
 * those. For any thread, except for the last section.
 */
public final class LeaderWork {

  /** A step may ask for {@link #awaitedByHandOver}, and must not visit 10,000 runs. */
  private static final int MAX_LISTED_RUNS = 64;

  private final RunRegistry registry;
  private final Outcomes outcomes;
  private final TaskTrigger tasks;
  private final CallTrigger calls;
  private final TimetableTrigger jobs;
  private final RecordKeeper records;

  /**
   * {@code jobGrace} is the grace period of scheduled runs, and {@code taskGrace} of all others.
   */
  public LeaderWork(WorkHost host, TaskLauncher launcher, Duration taskGrace, Duration jobGrace) {
    registry = new RunRegistry(host, launcher, taskGrace, jobGrace);
    outcomes = new Outcomes(host);
    tasks = new TaskTrigger(host, registry, launcher, outcomes);

    jobs = new TimetableTrigger(host, registry, launcher, outcomes);
    records = jobs.records;
    calls = new CallTrigger(host, registry, launcher, outcomes, jobs);
  }

  public Registration whileLeader(LeadershipTask task) {
    return tasks.add(requireNonNull(task, "task"), false, Optional.empty());
  }

  public Registration whileLeader(LeadershipTask task, OnFailure onFailure) {
    requireNonNull(task, "task");
    return tasks.add(task, false, Optional.of(requireNonNull(onFailure, "onFailure")));
  }

  public Registration whileLeaderOnce(LeadershipTask task) {
    return tasks.add(requireNonNull(task, "task"), true, Optional.empty());
  }

  public Registration schedule(String name, Schedule schedule, ScheduledJob job) {
    requireNonNull(name, "name");
    return jobs.add(name, requireNonNull(schedule, "schedule"), requireNonNull(job, "job"));
  }

  public List<JobStatus> jobs() {
    return jobs.list();
  }

  /** Answers an envelope. The host must have verified that it comes from its stated sender. */
  public CompletableFuture<Envelope> answer(Envelope request) {
    return records.answer(request);
  }

  public CallTrigger calls() {
    return calls;
  }

  public long runsCutShort() {
    return outcomes.runsCutShort();
  }

  public TaskStatus status() {
    return outcomes.status(
        tasks.anyFailure().isPresent(), registry.groups().anyMatch(Group::isHanging));
  }

  /** The member's counters together with those of its tasks. */
  public NamedCounters addTo(ElectionCounters counters) {
    return NamedCounters.of(counters, status(), runsCutShort())
        .with("task-working", isWorking() && (hasScheduledJobs() || isAnyRunning()) ? 1 : 0)
        .with("jobs-stuck", outcomes.stuckRuns() + (jobs.obstacle().isPresent() ? 1 : 0))
        .with("job-runs-unfinished", outcomes.runsUnfinished());
  }

  /** Adds failures, and stuck and hanging runs, to the detail, and keeps the condition. */
  public ElectionHealth addTo(ElectionHealth health) {
    Set<String> troubles = new LinkedHashSet<>(outcomes.troubles());
    tasks
        .anyFailure()
        .ifPresent(failure -> troubles.add("a task" + Outcomes.describe(failure.getClass())));
    jobs.obstacle().or(jobs::limitation).ifPresent(troubles::add);
    if (status().hanging()) {
      troubles.add("a task of an earlier leadership hangs");
    }
    return troubles.isEmpty()
        ? health
        : new ElectionHealth(
            health.condition(),
            health.detail().replaceFirst("\\.$", "")
                + PlainText.line("; " + String.join("; ", troubles)));
  }

  public boolean hasScheduledJobs() {
    return !jobs.isEmpty();
  }

  public boolean isAnyRunning() {
    return registry.groups().anyMatch(Group::hasRuns);
  }

  /** Whether a task or job runs, or a scheduled job may start. A run that hangs does not count. */
  public boolean isWorking() {
    return registry.groups().anyMatch(Group::isWorking);
  }

  public boolean isCurrentThreadInRun() {
    return registry.currentRuns().findAny().isPresent();
  }

  /** The first runs that a hand-over is waiting for: the name of each job, or empty for a task. */
  public List<Optional<String>> awaitedByHandOver() {
    return registry
        .groups()
        .filter(group -> group.leadership.isHandingOver())
        .flatMap(group -> group.runs().limit(MAX_LISTED_RUNS))
        .map(Run::job)
        .toList();
  }

  /** Blocks until the runs of a term have noticed their interrupts. For threads of listeners. */
  public void awaitInterrupts(long term) {
    registry
        .groups()
        .filter(group -> group.leadership.term() == term)
        .flatMap(Group::runs)
        .filter(run -> !run.mayFinish())
        .forEach(Run::awaitInterrupt);
  }

  // ---- in the executor

  public void onLeadershipGained(Leadership leadership) {
    tasks.onLeadershipGained(leadership);
    jobs.onLeadershipGained(leadership);
  }

  /** Must follow each change of the lease other than a renewal, once readers can see it. */
  public void onLeaseChanged() {
    registry.onLeaseChanged();
  }

  /** Must follow each change of {@link WorkHost#members}. */
  public void onMembersChanged() {
    records.onMembersChanged();
  }

  /** Another process than before has replied under this id. */
  public void onPeerRestarted(String id) {
    records.onPeerRestarted(id);
  }

  /** Takes the signs of life of other leaders. */
  public LegacyMembers legacy() {
    return records.legacy;
  }

  /** Interrupts the runs of a hand-over now, and starts no more. Returns whether there were any. */
  public boolean endGrace() {
    return registry.interruptEnding();
  }

  /** Asks for {@link WorkHost#onWorkEnded}, after the lease of this term was given up. */
  public void reportEndOf(long term) {
    registry.reportEndOf(term);
  }

  /** Interrupts all runs. The member must have ended. */
  public void close() {
    tasks.close();
    registry.close();
  }
}
