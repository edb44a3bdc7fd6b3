/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.postgresql;

import io.github.election4j.Election;
import io.github.election4j.OnFailure;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledRun;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Objects;

/**
 * Runs a periodic job and an outbox poller on the leader. Build the example in the root of the
 * checkout, and create the tables in an empty database:
 *
 * <pre>{@code
 * mvn -q -Pthorough -DskipTests -Dformat.skip -Dimage.skip -Dcache.skip \
 *   -pl module-info-docs/examples/postgresql -am package
 * cd module-info-docs/examples/postgresql
 * psql -d app -f schema.sql
 * }</pre>
 *
 * <p>Then run this in three terminals:
 *
 * <pre>{@code
 * export JDBC_URL='jdbc:postgresql://127.0.0.1/app?user=app&password=secret'
 * java -Delection.replicas=127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403 \
 *   -cp 'target/classes:target/dependency/*' io.github.election4j.examples.postgresql.Worker
 * }</pre>
 */
public final class Worker {

  /** The leader resigns when a job has been failing for this long. */
  private static final int FAILING_SECONDS = 5;

  /**
   * Longer than the driver's connect timeout, so two members without a route to the database do not
   * hand over to each other for ever. It does not grow, so work continues soon after an outage.
   */
  private static final Duration INELIGIBLE = Duration.ofSeconds(15);

  /** Longer than the statement timeout, so it ends only calls to a server that is unreachable. */
  private static final int NETWORK_TIMEOUT_MILLIS = 60_000;

  private Worker() {}

  public static void main(String[] args) throws InterruptedException {
    String url = Objects.requireNonNull(System.getenv("JDBC_URL"), "JDBC_URL is not set");
    Election election = Election.builderFrom(System.getProperties(), "election").start();
    Schedule often = Schedule.fixedDelay(Duration.ofMillis(500));
    election.schedule("report", often, run -> catchUp("report", run, url, Report::writeNext));
    election.schedule("outbox", often, run -> catchUp("outbox", run, url, Outbox::sendNext));
    election.whileLeader(
        leadership -> watchJobs(election), OnFailure.resign(INELIGIBLE, INELIGIBLE));
    // A failed member makes this call throw, so the process exits with status 1.
    election.awaitStop();
  }

  /** An exception closes the connection, which rolls back. The next run tries again. */
  private static void catchUp(String job, ScheduledRun run, String url, Fence.Step step)
      throws Exception {
    try (Connection connection = DriverManager.getConnection(url)) {
      connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
      // At a higher level, a job would fail whenever it has waited for the lock of the fence.
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      boolean more;
      do {
        more = Fence.transact(connection, job, run.term(), step);
      } while (more && run.isValid() && !run.isHandingOver());
    }
  }

  /**
   * Throws when a job keeps failing, so that the leader resigns, because another member may be able
   * to reach the database. If the database is down, or one job fails on all members, the members
   * resign in turn. At times none leads then, and the other job pauses too.
   */
  private static void watchJobs(Election election) throws InterruptedException {
    int seconds = 0;
    while (seconds < FAILING_SECONDS) {
      Thread.sleep(Duration.ofSeconds(1));
      seconds = election.tasks().failing() ? seconds + 1 : 0;
    }
    throw new IllegalStateException("A job has been failing for " + FAILING_SECONDS + " s");
  }
}
