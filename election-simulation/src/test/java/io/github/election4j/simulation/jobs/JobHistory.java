/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;
import static io.github.election4j.simulation.jobs.JobTenure.NEVER;

import io.github.election4j.core.testkit.SimulatedPlatform;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.jobs.JobPlan.Job;
import io.github.election4j.simulation.jobs.JobProcess.JobThread;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The runs and warnings of all processes of a story, and their common wall clock. Names that end in
 * {@code At} are true times, and ticks are wall times.
 */
public final class JobHistory {

  /** After a fault, a lost envelope takes a second to fail, and another until it is repeated. */
  private static final long RECOVERY_NANOS = 3 * SECOND;

  private static final long CHECK_NANOS = 23 * MILLISECOND;
  private static final int REPORTED_LINES = Integer.getInteger("simulation.lines", 60);
  private static final Pattern JOB_AND_TICK =
      Pattern.compile("Job '(\\w+)' .*?(\\d{4}-[\\d:.T-]+Z)");

  private record Line(long at, String process, String text) {}

  /** A warning that names a job and a tick. */
  record Warning(String job, long tick, long wallNanos, String text) {}

  final JobPlan plan;
  final Timeline timeline;
  final Excuses excuses;
  final List<Warning> warnings = new ArrayList<>();
  private final SplittableRandom random;
  private final List<JobProcess> processes = new ArrayList<>();
  private final Map<Job, List<JobThread>> runs = new HashMap<>();
  private final List<Line> lines = new ArrayList<>();

  /** The wall time minus the true time, without skew. */
  private long offsetNanos;

  /** From this time on, no fault delays a tick. */
  private long calmAt;

  /** From the beginning of each fault to the end of the recovery. */
  private final List<long[]> disturbances = new ArrayList<>();

  private long faultBeganWall;
  private long digest;

  JobHistory(JobPlan plan, Timeline timeline, SplittableRandom random) {
    this.plan = plan;
    this.timeline = timeline;
    this.random = random;
    offsetNanos = plan.day().startNanos;
    excuses = new Excuses(this, offsetNanos);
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

  Stream<JobTenure> tenures() {
    return processes.stream().flatMap(process -> process.tenures.stream());
  }

  /** The runs of a job in all processes, from the first. */
  List<JobThread> runsOf(Job job) {
    return runs.computeIfAbsent(job, absent -> new ArrayList<>());
  }

  long wallNanos() {
    return timeline.now() + offsetNanos;
  }

  long trueTimeOf(long tick) {
    return tick - offsetNanos;
  }

  /** The number of runs that had a tick. */
  long ticks() {
    return plan.jobs().stream().filter(Job::hasTicks).mapToLong(job -> runsOf(job).size()).sum();
  }

  // ---- what happens

  void setClocks(long jumpNanos) {
    excuses.onClocksSet(jumpNanos);
    offsetNanos += jumpNanos;
    processes.forEach(process -> process.setClock(jumpNanos));
    note("all", "set their clocks by %d ms".formatted(jumpNanos / MILLISECOND));
  }

  void beginFault(String what) {
    note("fault:", what);
    disturbances.add(new long[] {timeline.now(), NEVER});
    calmAt = NEVER;
    faultBeganWall = wallNanos();
  }

  void endFault() {
    note("fault", "ends");
    calmAt = timeline.now() + RECOVERY_NANOS;
    disturbances.getLast()[1] = calmAt;
    excuses.onFault(faultBeganWall, wallNanos());
  }

  void onWarning(String process, long wallNanos, String text) {
    note(process, "warns: " + text);
    Matcher found = JOB_AND_TICK.matcher(text);
    if (found.find()) {
      warnings.add(
          new Warning(
              found.group(1), JobPlan.nanosOf(Instant.parse(found.group(2))), wallNanos, text));
    }
  }

  // ---- what the checks ask

  boolean isInFault() {
    return calmAt == NEVER;
  }

  boolean hadFault() {
    return !disturbances.isEmpty();
  }

  long calmAt() {
    return calmAt;
  }

  boolean isCalm() {
    return timeline.now() >= calmAt;
  }

  boolean wasCalmBetween(long fromAt, long untilAt) {
    return disturbances.stream().noneMatch(times -> times[0] <= untilAt && times[1] >= fromAt);
  }

  /** Whether a warning names a tick of the job in a range, which includes both ends. */
  boolean wasWarnedOf(Job job, long fromTick, long toTick) {
    return warnings.stream()
        .anyMatch(
            warning ->
                warning.job().equals(job.name())
                    && warning.tick() >= fromTick
                    && warning.tick() <= toTick);
  }

  /** How many warnings say {@code effect} of a period that contains this tick. */
  long countDoubts(Job job, long tick, String effect) {
    return warnings.stream()
        .filter(warning -> warning.job().equals(job.name()) && warning.text().contains(effect))
        .filter(warning -> warning.tick() <= tick && tick <= warning.wallNanos())
        .count();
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
    return job.name() + " of " + trueTimeOf(tick) / MILLISECOND + " ms";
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
