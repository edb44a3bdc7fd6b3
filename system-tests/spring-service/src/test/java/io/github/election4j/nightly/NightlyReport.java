/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.LeaderScheduled;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.springframework.stereotype.Component;

@Component
class NightlyReport {
  static final String NAME = "nightly-report";
  static final String CRON = "${report.cron:0 0 2 * * *}";

  private final ReportWriter writer;

  NightlyReport(ReportWriter writer) {
    this.writer = writer;
  }

  @LeaderScheduled(name = NAME, cron = CRON, zone = "UTC", atLeastOnceWithin = "6h")
  void run(ScheduledRun run) throws InterruptedException {
    LocalDate day = LocalDate.ofInstant(run.scheduledTime(), ZoneOffset.UTC);
    for (int part : writer.parts()) {
      if (!run.isValid()) {
        throw new InterruptedException("The leadership has ended");
      }
      writer.write(day, part, run.term());
    }
  }
}
