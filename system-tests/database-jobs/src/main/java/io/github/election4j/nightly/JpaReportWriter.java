/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import java.time.LocalDate;
import java.util.List;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The writer of {@link NightlyReport}, with one transaction for each part. */
@Component
@Primary
class JpaReportWriter extends ReportWriter {
  private final JobFence fence;
  private final Lines lines;

  JpaReportWriter(JobFence fence, Lines lines) {
    this.fence = fence;
    this.lines = lines;
  }

  @Override
  List<Integer> parts() {
    return lines.parts();
  }

  @Override
  @Transactional(rollbackFor = Exception.class)
  void write(LocalDate day, int part, long term) throws InterruptedException {
    fence.acquire(NightlyReport.NAME, term);
    if (!lines.existsByReportAndDayAndPart(NightlyReport.NAME, day, part)) {
      lines.save(new Line(NightlyReport.NAME, day, part));
    }
  }
}
