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
import org.springframework.transaction.annotation.Transactional;

/** Overwrites the day's report in one transaction. */
@Component
class AtomicReport {
  static final String NAME = "atomic-report";

  private final JobFence fence;
  private final Lines lines;

  AtomicReport(JobFence fence, Lines lines) {
    this.fence = fence;
    this.lines = lines;
  }

  @LeaderScheduled(name = NAME, cron = NightlyReport.CRON, zone = "UTC", atLeastOnceWithin = "6h")
  @Transactional(rollbackFor = Exception.class)
  void run(ScheduledRun run) throws InterruptedException {
    fence.acquire(NAME, run.term());
    LocalDate day = LocalDate.ofInstant(run.scheduledTime(), ZoneOffset.UTC);
    lines.deleteByReportAndDay(NAME, day);
    lines.flush(); // or Hibernate inserts before it deletes
    for (int part : lines.parts()) {
      if (!run.isValid()) {
        throw new InterruptedException("The leadership has ended");
      }
      lines.save(new Line(NAME, day, part));
    }
  }
}
