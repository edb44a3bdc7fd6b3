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

/** The test's controls, which neither check {@code isValid()} nor use the fence. Do not copy. */
@Component
class UnguardedReports {
  static final String STEPS = "unguarded-steps";
  static final String ATOMIC = "unguarded-atomic";

  private final Lines lines;

  UnguardedReports(Lines lines) {
    this.lines = lines;
  }

  @LeaderScheduled(name = STEPS, cron = NightlyReport.CRON, zone = "UTC", atLeastOnceWithin = "6h")
  void skipExistingParts(ScheduledRun run) {
    LocalDate day = LocalDate.ofInstant(run.scheduledTime(), ZoneOffset.UTC);
    for (int part : lines.parts()) {
      if (!lines.existsByReportAndDayAndPart(STEPS, day, part)) {
        lines.save(new Line(STEPS, day, part));
      }
    }
  }

  @LeaderScheduled(name = ATOMIC, cron = NightlyReport.CRON, zone = "UTC", atLeastOnceWithin = "6h")
  @Transactional(rollbackFor = Exception.class)
  void overwrite(ScheduledRun run) {
    LocalDate day = LocalDate.ofInstant(run.scheduledTime(), ZoneOffset.UTC);
    lines.deleteByReportAndDay(ATOMIC, day);
    for (int part : lines.parts()) {
      lines.save(new Line(ATOMIC, day, part));
    }
  }
}
