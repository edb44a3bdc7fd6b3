/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.testkit.SimulatedPlatform;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.jobs.JobPlan.Job;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The runs of scheduled jobs in all processes of a story, and their common wall clock. It decides
 * when a tick may be lost or repeated. Names that end in {@code At} are true times.
 */
public final class JobHistory {

  /** Longer than any message of these stories is under way. */
  private static final long LATENCY_NANOS = 5 * MILLISECOND;

  /** A leader notices within this time that its clock was set. */
  private static final long POLL_NANOS = SECOND;

  /** After a jump forwards of up to this length, the ticks that it has skipped count as done. */
  private static final long SLEW_NANOS = 60 * SECOND;

  private static final long CHECK_NANOS = 23 * MILLISECOND;
  private static final int REPORTED_LINES = Integer.getInteger("simulation.lines", 60);

  private record Tick(String job, long wallNanos) {}

  private record Interval(long from, long until) {

    boolean contains(long time) {
      return time >= from && time <= until;
    }
  }

  /** A process that wakes up sends or reads heartbeats, which then look like a sign of life. */
  private record Freeze(JobProcess process, boolean ofLeader, Interval ticks, long wokeAt) {

    boolean hides(long tickAt, JobProcess successor) {
      return (ofLeader || process.equals(successor))
          && ticks.contains(tickAt)
          && wokeAt <= successor.tenures.getLast().gainedAt;
    }
  }

  private record Line(long at, String process, String text) {}

  final JobPlan plan;
  final Timeline timeline;

  private final SplittableRandom random;
  private final List<JobProcess> processes = new ArrayList<>();
  private final Map<Tick, JobTenure> ranIn = new HashMap<>();
  private final Set<Tick> leftPending = new HashSet<>();
  private final List<Freeze> freezes = new ArrayList<>();
  private final List<Line> lines = new ArrayList<>();

  /** The wall times that the clocks showed before they were set. */
  private final List<Interval> shownBefore = new ArrayList<>();

  /** The wall time minus the true time, without skew. */
  private long offsetNanos;

  private long clockSetAt = -POLL_NANOS;
  private long inactiveLeaderAt = -SECOND;
  private long digest;

  JobHistory(JobPlan plan, Timeline timeline, SplittableRandom random) {
    this.plan = plan;
    this.timeline = timeline;
    this.random = random;
    offsetNanos = plan.day().startNanos;
    timeline.after(CHECK_NANOS, this::checkProcesses);
  }

  private void checkProcesses() {
    processes.stream().filter(JobProcess::isAlive).forEach(JobProcess::check);
    timeline.after(CHECK_NANOS, this::checkProcesses);
  }

  /** Sets the wall clock of a new process, which must not have read it yet. */
  public JobProcess newProcess(String id, SimulatedPlatform platform) {
    long skewNanos = random.nextBoolean() ? 0 : plan.skewNanos();
    platform.jumpWallClock(wallNanos() + skewNanos - JobPlan.nanosOf(platform.wallTime()));
    JobProcess process = new JobProcess(id, this, platform, random.split());
    processes.add(process);
    return process;
  }

  List<JobProcess> processes() {
    return processes;
  }

  long wallNanos() {
    return timeline.now() + offsetNanos;
  }

  /** The number of different ticks that have run. */
  int ticks() {
    return ranIn.size();
  }

  // ---- what happens

  void setClocks(long jumpNanos) {
    long skippedNanos = jumpNanos > 0 && jumpNanos <= SLEW_NANOS ? jumpNanos : 0;
    shownBefore.add(
        new Interval(clockSetAt + offsetNanos, wallNanos() + skippedNanos + plan.skewNanos()));
    offsetNanos += jumpNanos;
    clockSetAt = timeline.now();
    processes.forEach(process -> process.platform.jumpWallClock(jumpNanos));
    note("all", "set their clocks by %d ms".formatted(jumpNanos / MILLISECOND));
  }

  /** A jump forwards ends the lease in the leader's next step, which may be a lease away. */
  boolean wasClockJustSet() {
    return timeline.now() - clockSetAt <= 2 * SECOND;
  }

  void onFrozen(JobProcess process, long nanos) {
    long now = timeline.now();
    Interval ticks = new Interval(now - plan.skewNanos(), now + nanos + uncertaintyNanos());
    freezes.add(new Freeze(process, process.leads(), ticks, now + nanos));
  }

  /** Its followers cannot know that this leader has run no tick. */
  void onInactiveLeaderEnded() {
    inactiveLeaderAt = timeline.now();
  }

  /** A leader ends without having been able to start a tick, which its successor takes as done. */
  void onLeftPending(Job job, long tick) {
    leftPending.add(new Tick(job.name(), tick));
  }

  /** Returns false if the tick has run before, and nothing excuses the repetition. */
  boolean onTickStarted(Job job, long tick, JobTenure tenure) {
    JobTenure earlier = ranIn.put(new Tick(job.name(), tick), tenure);
    return earlier == null
        || wasShownBefore(tick)
        || earlier.mayRepeat(job, tick - offsetNanos, plan.skewNanos());
  }

  // ---- what the checks ask

  /** How much later than a leader's last message its successor may place that message. */
  long uncertaintyNanos() {
    return plan.skewNanos() + LATENCY_NANOS;
  }

  boolean wasShownBefore(long tick) {
    return shownBefore.stream().anyMatch(shown -> shown.contains(tick));
  }

  /** Whether a leader need not run a tick, because it has run or a setting of the clock hid it. */
  boolean isSettled(Job job, long tick) {
    return ranIn.containsKey(new Tick(job.name(), tick))
        || wasShownBefore(tick)
        || tick - offsetNanos <= clockSetAt + POLL_NANOS + plan.skewNanos();
  }

  /** Whether {@code successor} may take a tick from before its leadership as done. */
  boolean mayLose(Job job, long tick, JobProcess successor) {
    long tickAt = tick - offsetNanos;
    return leftPending.contains(new Tick(job.name(), tick))
        || tickAt <= inactiveLeaderAt + uncertaintyNanos()
        || freezes.stream().anyMatch(freeze -> freeze.hides(tickAt, successor))
        || processes.stream()
            .flatMap(process -> process.tenures.stream())
            .anyMatch(tenure -> tenure.mayLose(job, tickAt, uncertaintyNanos()));
  }

  // ---- the report

  void note(String process, String text) {
    lines.add(new Line(timeline.now(), process, text));
    long event = (long) process.hashCode() << 32 ^ text.hashCode();
    digest = (Long.rotateLeft(digest, 23) ^ timeline.now() ^ event) * 0x9E3779B97F4A7C15L;
  }

  /** Covers the time of each start, interrupt and end of a run or a leadership. */
  long digest() {
    return digest;
  }

  /** A tick as the report shows times. */
  String describe(Job job, long tick) {
    return job.name() + " of " + (tick - offsetNanos) / MILLISECOND + " ms";
  }

  /** The plan and the last events. */
  String report() {
    StringBuilder report = new StringBuilder(plan.toString());
    for (Line line : lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size())) {
      report.append(
          "%n%10.1f ms  %s %s"
              .formatted(line.at() / (double) MILLISECOND, line.process(), line.text()));
    }
    return report.toString();
  }
}
