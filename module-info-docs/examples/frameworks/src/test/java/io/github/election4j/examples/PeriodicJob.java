/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import java.time.Duration;

/** A job of the leader that is due at once, and a period after each run in this process. */
final class PeriodicJob {

  private final Election election;
  private final String name;
  private final Duration period;
  private final LeadershipTask job;
  private volatile long dueNanos = System.nanoTime();

  PeriodicJob(Election election, String name, Duration period, LeadershipTask job) {
    this.election = election;
    this.name = name;
    this.period = period;
    this.job = job;
  }

  /** Call this each second, so a new leader does not wait for a period. Calls must not overlap. */
  void runIfDue() throws Exception {
    if (System.nanoTime() - dueNanos >= 0) {
      election.runJobIfLeader(name, this::run);
    }
  }

  private void run(Leadership leadership) throws Exception {
    try {
      job.run(leadership);
    } finally {
      dueNanos = System.nanoTime() + period.toNanos();
    }
  }
}
