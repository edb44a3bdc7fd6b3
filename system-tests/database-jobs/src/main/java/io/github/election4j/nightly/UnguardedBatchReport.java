/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.LeaderScheduled;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.infrastructure.item.ItemWriter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** The test's control, which starts a Batch job without looking for an earlier run. Do not copy. */
@Component
class UnguardedBatchReport {
  private static final String NAME = "unguarded-batch";

  private final JobOperator operator;
  private final BatchConfiguration batch;
  private final JdbcTemplate jdbc;

  UnguardedBatchReport(JobOperator operator, BatchConfiguration batch, JdbcTemplate jdbc) {
    this.operator = operator;
    this.batch = batch;
    this.jdbc = jdbc;
  }

  @LeaderScheduled(name = NAME, cron = NightlyReport.CRON, zone = "UTC", atLeastOnceWithin = "6h")
  void run(ScheduledRun run) throws Exception {
    LocalDate day = LocalDate.ofInstant(run.scheduledTime(), ZoneOffset.UTC);
    ItemWriter<Integer> writer =
        chunk -> chunk.forEach(part -> jdbc.update(BatchConfiguration.INSERT, NAME, day, part));
    operator.start(
        batch.newJob(NAME, writer),
        new JobParametersBuilder().addLocalDate("day", day).toJobParameters());
  }
}
