/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.report;

import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.LeaderScheduled;
import org.springframework.stereotype.Component;

@Component
class LeaderJobs {

  private final Store store;

  LeaderJobs(Store store) {
    this.store = store;
  }

  @LeaderScheduled(fixedRateString = "${report.period:2s}")
  void report(ScheduledRun run) {
    store.writeReport(run.term(), run.scheduledTime());
  }

  @LeaderScheduled(cron = "0 0 2 * * *", zone = "UTC")
  void cleanUp() {
    store.deleteExpiredSessions();
  }

  @LeaderScheduled(fixedDelay = 200)
  void poll() {
    store.sendOutbox();
  }
}
