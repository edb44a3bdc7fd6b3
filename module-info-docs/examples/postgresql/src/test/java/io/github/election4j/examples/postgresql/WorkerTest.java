/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.examples.postgresql.Cluster.Kind;
import io.github.election4j.examples.postgresql.Database.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Starts PostgreSQL on loopback and three processes of the example, both as persistent members and
 * as replicas. Triggers hold the leader inside a transaction or inside its commit. The test then
 * kills the leader, freezes it until a successor leads, sends it SIGTERM, or makes it resign. It
 * requires:
 *
 * <ul>
 *   <li>Each period is recorded exactly once, even though the table's primary key is removed. Each
 *       message is sent, and is marked as sent once.
 *   <li>No job commits a write of a lower term after a write of a higher term.
 *   <li>The server ends the session of a frozen leader, and a hand-over lets the running
 *       transaction commit.
 *   <li>In a copy of the example without the fence, the same check finds a repeated period.
 * </ul>
 */
@DisplayName("The PostgreSQL example with three worker processes")
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(
    named = Server.BIN,
    matches = ".+",
    disabledReason = ".ci/postgresql runs it")
class WorkerTest {

  private static final String RESET =
      """
      UPDATE fence SET term = 42 WHERE job = 'report';
      """;

  @TempDir private static Path serverFolder;
  private static Server server;

  @TempDir private Path folder;

  @BeforeAll
  static void startServer() throws IOException {
    server = new Server(serverFolder);
  }

  @AfterAll
  static void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "The PostgreSQL example records each reporting period once, even if leaders are killed, are"
          + " frozen or resign")
  void faults(Kind kind) throws Exception {
    try (Trial trial = new Trial(server, kind, folder)) {
      trial.start();
      trial.kill(Gate.IN_REPORT);
      trial.freezeInTransaction();
      trial.resign();
      trial.kill(Gate.IN_OUTBOX);
      trial.freezeInCommit();
      trial.terminate();
      trial.resign();

      assertEquals(List.of(), trial.database.violations(), trial::describe);
      long terms = trial.database.number("SELECT count(DISTINCT term) FROM writes");
      assertTrue(terms >= 7, "terms that have written: " + terms);
      List<String> sent =
          trial.cluster.output().lines().filter(line -> line.startsWith("sent ")).toList();
      List<String> messages =
          trial.database.column("SELECT 'sent ' || id || ': ' || message FROM outbox");
      assertTrue(sent.containsAll(messages), "each message is sent");
      assertTrue(sent.size() > messages.size(), "the message of the killed leader is sent again");
    }
  }

  @Test
  @DisplayName(
      "The PostgreSQL example keeps sending outbox messages while a long report job holds a row"
          + " lock in the fencing table")
  void longReport() throws Exception {
    try (Trial trial = new Trial(server, Kind.DISKS, folder)) {
      trial.start();

      trial.sendDuringReport();

      assertEquals(List.of(), trial.database.violations(), trial::describe);
    }
  }

  @Test
  @DisplayName(
      "The PostgreSQL example switches to another leader if the database rejects the current"
          + " leader's login")
  void lockedOut() throws Exception {
    try (Trial trial = new Trial(server, Kind.REPLICAS, folder)) {
      trial.start();
      long term = trial.database.highestTerm();

      trial.lockOut();

      assertTrue(trial.database.highestTerm() > term, trial::describe);
      assertEquals(List.of(), trial.database.violations(), trial::describe);
    }
  }

  @Test
  @DisplayName("The PostgreSQL example rolls back a job's transaction if the job is interrupted")
  void interrupted() throws Exception {
    try (Trial trial = new Trial(server, Kind.DISKS, folder)) {
      trial.start();

      trial.interrupt();

      assertEquals(List.of(), trial.database.violations(), trial::describe);
    }
  }

  @Test
  @DisplayName(
      "Without the fencing token check, the PostgreSQL example records a reporting period twice")
  void withoutFence() throws Exception {
    compileWithoutFence();
    try (Trial trial = new Trial(server, Kind.DISKS, folder)) {
      trial.start();
      trial.freezeInCommit();

      List<String> violations = trial.database.violations();
      assertTrue(violations.contains(Database.REPEATED_PERIOD), violations::toString);
    }
  }

  private void compileWithoutFence() throws IOException {
    String source =
        Files.readString(
            Path.of("src/main/java", Fence.class.getName().replace('.', '/') + ".java"));
    String changed = source.replace("raise(connection, job, term);", "");
    assertNotEquals(source, changed);
    Path copy = Files.writeString(folder.resolve("Fence.java"), changed);
    String[] words = {"-proc:none", "-d", folder.resolve("classes").toString(), copy.toString()};
    assertEquals(
        0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, words));
  }

  @Test
  @DisplayName(
      "The PostgreSQL example cannot write while the fencing table holds a higher term, and"
          + " catches up without a restart once the table has the leader's term")
  void createdAgain() throws Exception {
    try (Trial trial = new Trial(server, Kind.DISKS, folder)) {
      trial.database.execute("UPDATE fence SET term = 1099511627776");
      trial.database.addMessages(1);
      trial.cluster.startAll();
      trial.await(
          "the fence has refused two transactions",
          () -> trial.cluster.output().split("SQLException: The fence refuses term").length > 2);
      assertEquals(0, trial.database.number("SELECT count(*) FROM writes"));

      String refused =
          trial.cluster.output().split("The fence refuses term ", 2)[1].split(" ", 2)[0];
      for (String job : List.of("report", "outbox")) {
        trial.database.execute(RESET.replace("42", refused).replace("report", job));
      }
      trial.awaitCaughtUp();

      assertEquals(List.of(), trial.database.violations(), trial::describe);
      assertEquals(
          2,
          trial.database.number(
              "SELECT count(*) FROM fence WHERE term >= " + trial.database.highestTerm()),
          "the fence stores the term");
    }
  }

  @Test
  @DisplayName(
      "A worker process in the PostgreSQL example exits with status 1 when its member fails")
  void failedMember() throws Exception {
    try (Trial trial = new Trial(server, Kind.DISKS, folder)) {
      trial.start();
      trial.await("all three workers vote", trial.cluster::isComplete);

      // The member fails at its next write, which the election after a resignation brings about.
      Files.delete(trial.cluster.state(0).resolve("votes"));
      trial.await(
          "the worker has exited",
          () -> {
            Programs.exitStatus(trial.cluster.command("resign"));
            return !trial.cluster.process(0).isAlive();
          });

      assertEquals(1, trial.cluster.process(0).exitValue(), trial::describe);
    }
  }
}
