/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.spring.LeaderScheduled;
import java.io.IOException;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Blocks like the reports, and then catches the exception of a method that has joined its
 * transaction. That exception rolls nothing back, so the run must succeed even after a resumption.
 */
@Component
@ConditionalOnProperty("catching-job")
@Import(CatchingJob.Lookup.class)
class CatchingJob {
  static final String NAME = "catching-job";

  private final JdbcTemplate jdbc;
  private final Lookup lookup;

  static class Lookup {
    @Transactional
    void find() throws IOException {
      throw new IOException("not found");
    }
  }

  CatchingJob(JdbcTemplate jdbc, Lookup lookup) {
    this.jdbc = jdbc;
    this.lookup = lookup;
  }

  @LeaderScheduled(name = NAME, cron = NightlyReport.CRON, zone = "UTC", atLeastOnceWithin = "6h")
  @Transactional
  void run() {
    jdbc.update("INSERT INTO line (report, part) SELECT ?, id FROM part", NAME);
    assertThrows(IOException.class, lookup::find);
  }
}
