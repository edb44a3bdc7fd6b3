/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.github.election4j.examples.postgresql.Database.Gate;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A database, a cluster of the example, and faults that each hit a leader inside a transaction. */
final class Trial implements AutoCloseable {

  /**
   * On a loaded machine a leader can lose its lease before a fault hits it, so the fault is
   * repeated.
   */
  private static final int ATTEMPTS = 4;

  /** A transaction that waits at a gate. */
  private record Held(int worker, int backend) {}

  final Database database;
  final Cluster cluster;
  private final Server server;
  private final String databaseName;

  Trial(Server server, Cluster.Kind kind, Path folder) throws IOException, SQLException {
    this.server = server;
    databaseName = server.createDatabase(Cluster.SIZE);
    database = new Database(server.url(databaseName));
    cluster =
        new Cluster(
            kind, folder, worker -> server.url(databaseName, Server.role(databaseName, worker)));
  }

  void start() {
    database.addMessages(10);
    cluster.startAll();
    awaitCaughtUp();
  }

  /** Sends SIGKILL to the leader, and starts it again. */
  void kill(Gate gate) throws IOException {
    Held held = hold(gate);
    Programs.signal(cluster.process(held.worker()), "KILL");
    Programs.exitStatus(cluster.process(held.worker()));
    open(gate);
    cluster.start(held.worker());
    awaitCaughtUp();
  }

  /** Holds a report inside its transaction, until the same leader has sent further messages. */
  void sendDuringReport() {
    Held held = hold(Gate.IN_REPORT);
    database.addMessages(10);
    await("the outbox is sent", database::isOutboxEmpty);
    assertTrue(
        database.hasRows(
            "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'advisory' AND pid = "
                + held.backend()),
        this::describe);
    open(Gate.IN_REPORT);
    awaitCaughtUp();
  }

  /** Ends the leader's sessions and refuses its logins, until a successor has caught up. */
  void lockOut() {
    String role = Server.role(databaseName, hold(Gate.IN_REPORT).worker());
    database.execute("ALTER ROLE " + role + " NOLOGIN");
    database.execute(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '" + role + "'");
    open(Gate.IN_REPORT);
    awaitCaughtUp();
  }

  /** Freezes the leader while it has the lock of the fence, until a successor has caught up. */
  void freezeInTransaction() throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Held held = hold(Gate.IN_REPORT);
      Programs.signal(cluster.process(held.worker()), "STOP");
      open(Gate.IN_REPORT);
      awaitCaughtUp();
      Programs.signal(cluster.process(held.worker()), "CONT");
      if (server.hasEndedIdleTransaction(held.backend())) {
        return;
      }
    }
    fail("the server never ended the session of a frozen leader: " + server.log());
  }

  /**
   * Freezes the leader, and delays the commit of its report until a successor has sent the outbox
   * and waits for a lock. With the fence, that is the report's row. Without it, the successor has
   * inserted the same period again, and waits for the schedule.
   */
  void freezeInCommit() throws IOException {
    awaitCaughtUp();
    Held held = hold(Gate.IN_COMMIT);
    Programs.signal(cluster.process(held.worker()), "STOP");
    database.addMessages(1);
    String waiting =
        """
        SELECT 1 FROM pg_stat_activity
        WHERE datname = current_database() AND application_name <> '%d' AND wait_event_type = 'Lock'
        """
            .formatted(held.worker());
    await(
        "the jobs of a successor can go no further",
        () -> database.isOutboxEmpty() && database.hasRows(waiting));
    open(Gate.IN_COMMIT);
    Programs.signal(cluster.process(held.worker()), "CONT");
    awaitCaughtUp();
  }

  /** Freezes the followers, so that the leader's lease ends. Its transaction must roll back. */
  void interrupt() throws IOException {
    Held held = hold(Gate.IN_REPORT);
    signalFollowers(held, "STOP");
    await("the leader has lost its lease", () -> !cluster.isActive(held.worker()));
    long position = database.number("SELECT max(position) FROM writes");
    open(Gate.IN_REPORT);
    await(
        "the interrupted session has ended",
        () -> !database.hasRows("SELECT 1 FROM pg_stat_activity WHERE pid = " + held.backend()));
    assertFalse(hasCommitted(held, position), this::describe);
    signalFollowers(held, "CONT");
    awaitCaughtUp();
  }

  private void signalFollowers(Held held, String signal) throws IOException {
    for (int worker = 0; worker < Cluster.SIZE; worker++) {
      if (worker != held.worker()) {
        Programs.signal(cluster.process(worker), signal);
      }
    }
  }

  /** Sends SIGTERM to the leader, whose transaction must commit, and starts it again. */
  void terminate() throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Held held = hold(Gate.IN_REPORT);
      Programs.signal(cluster.process(held.worker()), "TERM");
      long position = openInHandOver(held, cluster.process(held.worker()));
      assertEquals(128 + 15, Programs.exitStatus(cluster.process(held.worker())));
      cluster.start(held.worker());
      awaitCaughtUp();
      if (hasCommitted(held, position)) {
        return;
      }
    }
    fail("SIGTERM never let the transaction finish: " + describe());
  }

  /** Makes the leader resign. Its transaction must commit. */
  void resign() {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Held held = hold(Gate.IN_REPORT);
      Process command = cluster.command("resign");
      long position = openInHandOver(held, command);
      int status = Programs.exitStatus(command);
      awaitCaughtUp();
      if (status == 0 && hasCommitted(held, position)) {
        return;
      }
    }
    fail("a resignation never let the transaction finish: " + describe());
  }

  /**
   * Opens the gate when the hand-over has begun, or the process that causes it has exited. Returns
   * the position of the last write before that.
   */
  private long openInHandOver(Held held, Process cause) {
    await("the leader hands over", () -> !cause.isAlive() || !cluster.isActive(held.worker()));
    long position = database.number("SELECT max(position) FROM writes");
    open(Gate.IN_REPORT);
    return position;
  }

  private boolean hasCommitted(Held held, long afterPosition) {
    return database.hasRows(
        "SELECT 1 FROM writes WHERE backend = %d AND position > %d"
            .formatted(held.backend(), afterPosition));
  }

  /** Closes a gate of a complete cluster, and returns when a transaction waits at it. */
  private Held hold(Gate gate) {
    await("all three workers vote", cluster::isComplete);
    database.execute("SELECT pg_advisory_lock(" + gate.lock + ")");
    if (gate != Gate.IN_COMMIT) {
      database.addMessages(10);
    }
    List<String> waiting = new ArrayList<>();
    await(
        "a transaction waits " + gate,
        () ->
            waiting.addAll(
                database.column(
                    """
                    SELECT application_name || ' ' || pid FROM pg_stat_activity
                    WHERE datname = current_database() AND wait_event = 'advisory'
                    """)));
    String[] words = waiting.getFirst().split(" ");
    return new Held(Integer.parseInt(words[0]), Integer.parseInt(words[1]));
  }

  private void open(Gate gate) {
    database.execute("SELECT pg_advisory_unlock(" + gate.lock + ")");
  }

  /** Waits until the outbox is empty, and the schedule has passed the time of this call. */
  void awaitCaughtUp() {
    String now = database.column("SELECT now()").getFirst();
    await(
        "the jobs have caught up",
        () ->
            database.hasRows("SELECT 1 FROM schedule WHERE done_until > '" + now + "'")
                && database.isOutboxEmpty());
  }

  void await(String what, BooleanSupplier condition) {
    Await.until(what, condition, this::describe);
  }

  String describe() {
    return database.column(
            "SELECT concat_ws(' ', application_name, state, wait_event, query) FROM"
                + " pg_stat_activity WHERE datname = current_database()")
        + cluster.output().replaceAll("(?m)^(sent \\d+:|\\tat ).*\\n", "");
  }

  @Override
  public void close() throws SQLException {
    cluster.close();
    database.close();
  }
}
