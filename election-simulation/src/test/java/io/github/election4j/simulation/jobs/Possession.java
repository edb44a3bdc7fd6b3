/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.simulation.jobs.JobTenure.NEVER;

import io.github.election4j.simulation.jobs.JobPlan.Job;

/** One registration of a job in one process. Names that end in {@code At} are true times. */
final class Possession {
  final JobProcess process;
  final Job job;
  final long fromAt;
  long untilAt = NEVER;

  Possession(JobProcess process, Job job) {
    this.process = process;
    this.job = job;
    fromAt = process.now();
  }

  /** Whether the process has had the job from the beginning to the end of a leadership. */
  boolean spans(JobTenure tenure) {
    return process.equals(tenure.process) && fromAt <= tenure.gainedAt && untilAt >= tenure.endedAt;
  }

  boolean overlaps(JobTenure tenure) {
    return process.equals(tenure.process) && fromAt <= tenure.endedAt && untilAt >= tenure.gainedAt;
  }

  /** Whether the process may have had the job at a tick, under some setting of its clock. */
  boolean mayInclude(long tick) {
    return process.earliestWallOf(fromAt) < tick
        && tick
            <= process.latestWallOf(Math.min(untilAt, process.now()))
                + process.history.plan.skewNanos();
  }
}
