/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.postgresql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The test's own session in a database with the example's schema and {@code observe.sql}. */
final class Database implements AutoCloseable {

  static final String REPEATED_PERIOD = "a period is recorded more than once";
  private static final String LOWER_TERM = "a write of a lower term follows a higher one";

  /** A place at which the test can hold a transaction of the example. */
  enum Gate {
    /** The report is inserted, and the schedule is not advanced yet. */
    IN_REPORT(1),
    /** The message is sent, and its mark is not committed yet. */
    IN_OUTBOX(2),
    /** The server has received the commit of a report, so the client cannot take it back. */
    IN_COMMIT(3);

    final int lock;

    Gate(int lock) {
      this.lock = lock;
    }
  }

  private final Connection connection;

  Database(String url) throws IOException, SQLException {
    connection = DriverManager.getConnection(url);
    execute("SET statement_timeout = '60s'");
    execute(Files.readString(Path.of("schema.sql")));
    execute(Files.readString(Path.of("src/test/resources/observe.sql")));
  }

  void execute(String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  /** Returns the first column of each row. */
  List<String> column(String sql) {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  long number(String sql) {
    return Long.parseLong(column(sql).getFirst());
  }

  boolean hasRows(String sql) {
    return !column(sql).isEmpty();
  }

  long highestTerm() {
    return number("SELECT coalesce(max(term), 0) FROM writes");
  }

  void addMessages(int count) {
    execute("INSERT INTO outbox (message) SELECT 'hello' FROM generate_series(1, " + count + ")");
  }

  boolean isOutboxEmpty() {
    return !hasRows("SELECT 1 FROM outbox WHERE sent_in_term IS NULL");
  }

  /** Returns the promises of the example that the committed rows break. */
  List<String> violations() {
    List<String> found = new ArrayList<>();
    if (hasRows("SELECT 1 FROM report GROUP BY period_start HAVING count(*) > 1")) {
      found.add(REPEATED_PERIOD);
    }
    if (hasRows(
        """
        SELECT 1 FROM report FULL JOIN
          (SELECT generate_series(first_period, done_until - period, period) AS due FROM origin, schedule) periods
          ON period_start = due
        WHERE period_start IS NULL OR due IS NULL
        """)) {
      found.add("the reports are not those of the completed periods");
    }
    if (hasRows(
        """
        SELECT 1 FROM (SELECT term, lag(term) OVER (PARTITION BY message IS NULL ORDER BY position) AS previous FROM writes) pairs
        WHERE term < previous
        """)) {
      found.add(LOWER_TERM);
    }
    if (hasRows("SELECT 1 FROM writes WHERE message > 0 GROUP BY message HAVING count(*) > 1")) {
      found.add("a message is marked more than once");
    }
    if (hasRows("SELECT 1 FROM writes WHERE isolation_level <> 'read committed'")) {
      found.add("a transaction has inherited its isolation level");
    }
    return found;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
