/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import io.github.election4j.examples.postgresql.Server;
import java.sql.SQLException;
import java.util.List;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** The test's own session in a new database with the tables of {@code reports.sql}. */
final class ReportDatabase implements AutoCloseable {
  static final boolean HAS_BATCH = !Boolean.getBoolean("without.batch");

  final String url;
  final JdbcTemplate jdbc;
  private final SingleConnectionDataSource session;

  ReportDatabase(Server server) throws SQLException {
    url = server.url(server.createDatabase(0));
    session = new SingleConnectionDataSource(url, /* suppressClose= */ true);
    jdbc = new JdbcTemplate(session);
    runScript("reports.sql");
    if (HAS_BATCH) {
      runScript("org/springframework/batch/core/schema-postgresql.sql");
    }
  }

  private void runScript(String resource) {
    new ResourceDatabasePopulator(new ClassPathResource(resource)).execute(session);
  }

  /** Makes the replica's jobs block inside a transaction, in a call that ignores interrupts. */
  void block(int replica) {
    jdbc.execute("SELECT pg_advisory_lock(" + replica + ")");
  }

  void unblock(int replica) {
    jdbc.execute("SELECT pg_advisory_unlock(" + replica + ")");
  }

  /** Returns the replica's number for each session that waits because of {@link #block}. */
  List<Integer> blockedSessions() {
    return jdbc.queryForList(
        """
        SELECT application_name::int FROM pg_stat_activity
        WHERE datname = current_database() AND wait_event = 'advisory'
        """,
        Integer.class);
  }

  /** Returns the committed parts of a report in ascending order, with any duplicates. */
  List<Integer> parts(String report) {
    return jdbc.queryForList(
        "SELECT part FROM line WHERE report = ? ORDER BY part", Integer.class, report);
  }

  @Override
  public void close() {
    session.destroy();
  }
}
