/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.report;

import io.github.election4j.Election;
import io.github.election4j.Leadership;
import java.time.Duration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
@EnableScheduling
class ReportJob {

  private static final Duration PERIOD = Duration.ofHours(1);

  private final Election election;
  private final Reports reports;
  private long dueNanos = System.nanoTime();

  ReportJob(Election election, Reports reports) {
    this.election = election;
    this.reports = reports;
  }

  // The tick is much shorter than the period, so a new leader does not wait for a whole period.
  @Scheduled(fixedDelay = 1000)
  void runIfDue() throws Exception {
    if (System.nanoTime() - dueNanos >= 0) {
      election.runJobIfLeader("report", this::run);
    }
  }

  private void run(Leadership leadership) throws Exception {
    try {
      reports.write(leadership.term());
    } finally {
      dueNanos = System.nanoTime() + PERIOD.toNanos();
    }
  }
}
