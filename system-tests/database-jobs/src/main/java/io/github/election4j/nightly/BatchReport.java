/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.LeaderScheduled;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.stereotype.Component;

/** Starts the day's Batch job, or continues it after its last committed chunk. */
@Component
class BatchReport {
  static final String NAME = "batch-report";

  private final JobOperator operator;
  private final JobRepository repository;
  private final Job job;

  BatchReport(JobOperator operator, JobRepository repository, Job job) {
    this.operator = operator;
    this.repository = repository;
    this.job = job;
  }

  @LeaderScheduled(name = NAME, cron = NightlyReport.CRON, zone = "UTC", atLeastOnceWithin = "6h")
  void run(ScheduledRun run) throws Exception {
    JobParameters parameters =
        new JobParametersBuilder()
            .addLocalDate("day", LocalDate.ofInstant(run.scheduledTime(), ZoneOffset.UTC))
            .addLong("term", run.term(), /* identifying= */ false)
            .toJobParameters();
    JobExecution last = repository.getLastJobExecution(job.getName(), parameters);
    // An old leader that is alive stops after its current chunk, so wait for longer than a chunk.
    for (int second = 0; second < 15 && last != null && last.isRunning(); second++) {
      Thread.sleep(1000);
      last = repository.getLastJobExecution(job.getName(), parameters);
    }
    if (!run.isValid()) {
      throw new InterruptedException("The leadership has ended");
    }
    if (last != null && last.getStatus() == BatchStatus.COMPLETED) {
      return;
    }
    if (last != null && last.isRunning()) {
      operator.recover(last);
    }
    BatchStatus status = operator.start(job, parameters).getStatus();
    if (status != BatchStatus.COMPLETED) {
      throw new IllegalStateException("The Batch job has ended as " + status);
    }
  }
}
