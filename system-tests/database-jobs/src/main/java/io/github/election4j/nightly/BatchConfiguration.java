/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static java.util.Objects.requireNonNull;

import java.time.LocalDate;
import java.util.Map;
import org.springframework.batch.core.configuration.annotation.StepScope;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.item.ItemWriter;
import org.springframework.batch.infrastructure.item.database.JdbcPagingItemReader;
import org.springframework.batch.infrastructure.item.database.Order;
import org.springframework.batch.infrastructure.item.database.builder.JdbcPagingItemReaderBuilder;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

/** The Batch job that {@link BatchReport} starts. */
@Configuration
class BatchConfiguration {
  static final String INSERT = "INSERT INTO line (report, day, part) VALUES (?, ?, ?)";

  private final JobRepository repository;
  private final PlatformTransactionManager transactions;
  private final JdbcTemplate jdbc;
  private final JobFence fence;

  BatchConfiguration(
      JobRepository repository,
      PlatformTransactionManager transactions,
      JdbcTemplate jdbc,
      JobFence fence) {
    this.repository = repository;
    this.transactions = transactions;
    this.jdbc = jdbc;
    this.fence = fence;
  }

  @Bean
  Job reportJob(ItemWriter<Integer> lineWriter) throws Exception {
    return newJob(BatchReport.NAME, lineWriter);
  }

  @Bean
  @StepScope
  ItemWriter<Integer> lineWriter(
      @Value("#{jobParameters['day']}") LocalDate day,
      @Value("#{jobParameters['term']}") long term) {
    return chunk -> {
      fence.acquire(BatchReport.NAME, term);
      // The session of a paused leader must last until the next leader has recovered the execution.
      jdbc.execute("SET LOCAL idle_in_transaction_session_timeout = '50s'");
      chunk.forEach(part -> jdbc.update(INSERT, BatchReport.NAME, day, part));
    };
  }

  Job newJob(String name, ItemWriter<Integer> writer) throws Exception {
    JdbcPagingItemReader<Integer> reader =
        new JdbcPagingItemReaderBuilder<Integer>()
            .name("parts")
            .dataSource(requireNonNull(jdbc.getDataSource()))
            .selectClause("id")
            .fromClause("part")
            .sortKeys(Map.of("id", Order.ASCENDING))
            .pageSize(5)
            .rowMapper((row, number) -> row.getInt(1))
            .build();
    reader.afterPropertiesSet();
    Step step =
        new StepBuilder(name, repository)
            .<Integer, Integer>chunk(5)
            .transactionManager(transactions)
            .reader(reader)
            .writer(writer)
            .build();
    return new JobBuilder(name, repository).start(step).build();
  }
}
