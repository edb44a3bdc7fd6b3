/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.examples.postgresql.Server;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.repository.support.ResourcelessJobRepository;
import org.springframework.batch.infrastructure.item.ExecutionContext;
import org.springframework.batch.infrastructure.support.transaction.ResourcelessTransactionManager;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@DisplayName("The manual's Batch step")
class BatchStepTest {

  @Test
  @DisplayName("With Batch's default transaction manager, the fence refuses the first chunk")
  void defaultTransactionManager(@TempDir Path folder) throws Exception {
    try (Server server = new Server(folder);
        ReportDatabase database = new ReportDatabase(server)) {
      JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(database.url));
      JobRepository repository = new ResourcelessJobRepository();
      BatchConfiguration batch =
          new BatchConfiguration(
              repository, new ResourcelessTransactionManager(), jdbc, new JobFence(jdbc));
      Job job = batch.reportJob(batch.lineWriter(LocalDate.of(2030, 1, 1), 7));
      JobParameters none = new JobParameters();
      JobExecution execution =
          repository.createJobExecution(
              repository.createJobInstance(job.getName(), none), none, new ExecutionContext());

      job.execute(execution);

      assertEquals(List.of(), database.parts(BatchReport.NAME));
      Throwable failure = execution.getAllFailureExceptions().getFirst();
      String cause = NestedExceptionUtils.getMostSpecificCause(failure).toString();
      assertTrue(cause.contains("The fence needs a transaction"), cause);
    }
  }
}
