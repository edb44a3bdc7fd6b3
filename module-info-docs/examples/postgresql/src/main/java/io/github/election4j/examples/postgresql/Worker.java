/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.postgresql;

import io.github.election4j.Election;
import io.github.election4j.Leadership;
import io.github.election4j.OnFailure;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Objects;

/** Runs a periodic job and an outbox poller on the leader. Start three or more copies. */
public final class Worker {

  private static final Logger LOG = System.getLogger(Worker.class.getName());

  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** A job that fails this long after its last success makes the leader resign. */
  private static final Duration RETRY_LIMIT = Duration.ofSeconds(5);

  /**
   * Longer than the driver's connect timeout, so two members without a route to the database do not
   * hand over to each other for ever. It does not grow, so work resumes soon after an outage.
   */
  private static final Duration INELIGIBLE = Duration.ofSeconds(15);

  /** Longer than the statement timeout, so it ends only calls to a server that is unreachable. */
  private static final int NETWORK_TIMEOUT_MILLIS = 60_000;

  private final Election election;
  private final String url;

  private Worker(Election election, String url) {
    this.election = election;
    this.url = url;
  }

  public static void main(String[] args) throws InterruptedException {
    String url = Objects.requireNonNull(System.getenv("JDBC_URL"), "JDBC_URL is not set");
    Election election =
        Election.builderFrom(System.getProperties(), "election").handOverOnShutdown(true).start();
    Worker worker = new Worker(election, url);
    OnFailure resign = OnFailure.resign(INELIGIBLE, INELIGIBLE);
    election.whileLeader(
        leadership -> worker.poll(leadership, "report", Report::writeNext), resign);
    election.whileLeader(leadership -> worker.poll(leadership, "outbox", Outbox::sendNext), resign);
    // A failed member makes this call throw, so the process exits with status 1.
    election.awaitStop();
  }

  /** An exception closes the connection, which rolls back. The retry opens a new one. */
  private void poll(Leadership leadership, String name, Fence.Step step) throws Exception {
    long lastSuccess = System.nanoTime();
    while (leadership.isValid()) {
      try (Connection connection = DriverManager.getConnection(url)) {
        connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
        // At a higher level, a job would fail whenever it has waited for the lock of the fence.
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        connection.setAutoCommit(false);
        while (leadership.isValid()) {
          election.runJobIfLeader(name, job -> catchUp(job, connection, step));
          lastSuccess = System.nanoTime();
          Thread.sleep(PAUSE);
        }
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        if (!leadership.isValid() || System.nanoTime() - lastSuccess > RETRY_LIMIT.toNanos()) {
          throw e;
        }
        LOG.log(Level.WARNING, "The job {0} has failed, and will be retried: {1}", name, e);
        Thread.sleep(RETRY_DELAY);
      }
    }
  }

  /** A hand-over waits for the current transaction only. The next leader does the rest. */
  private static void catchUp(Leadership job, Connection connection, Fence.Step step)
      throws Exception {
    boolean more = true;
    while (more && !job.isHandingOver() && job.isValid()) {
      more = Fence.transact(connection, job.term(), step);
    }
  }
}
