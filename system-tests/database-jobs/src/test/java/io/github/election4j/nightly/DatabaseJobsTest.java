/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.election4j.examples.postgresql.Programs;
import io.github.election4j.examples.postgresql.Server;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each test blocks all jobs of the leader inside a transaction, pauses or replaces that leader, and
 * checks the rows. Controls without the guards run in the same processes. Their wrong rows show
 * that the event is harmful.
 */
@DisplayName("The manual's Spring jobs, in three processes on PostgreSQL")
class DatabaseJobsTest {
  private static final int REPLICAS = 3;
  private static final List<Integer> ALL_PARTS = IntStream.rangeClosed(1, 100).boxed().toList();

  private static final String UNGUARDED_BATCH = "unguarded-batch";
  private static final List<String> RECIPES =
      jobs(NightlyReport.NAME, AtomicReport.NAME, "batch-report");
  private static final List<String> CONTROLS =
      jobs(UnguardedReports.STEPS, UnguardedReports.ATOMIC, UNGUARDED_BATCH);

  @AutoClose private static Server server;

  /** The hour of the daily tick. That tick has passed, so a new cluster runs it at once. */
  private final int pastHour = LocalTime.now(ZoneOffset.UTC).minusHours(1).getHour();

  private final List<Replica> replicas = new ArrayList<>();
  @AutoClose private ReportDatabase database;
  private Path logs;

  /** Omits the Batch jobs if the service is built without them. */
  private static List<String> jobs(String... names) {
    return Stream.of(names)
        .filter(name -> ReportDatabase.HAS_BATCH || !name.contains("batch"))
        .toList();
  }

  @BeforeAll
  static void startServer(@TempDir Path folder) throws IOException {
    server = new Server(folder);
  }

  @BeforeEach
  void createDatabase(TestInfo test) throws Exception {
    database = new ReportDatabase(server);
    logs =
        Files.createDirectories(
            Path.of("target/logs", test.getTestMethod().orElseThrow().getName()));
  }

  @AfterEach
  void killReplicas() {
    replicas.forEach(Replica::kill);
  }

  @Test
  @DisplayName(
      "The rows are right if the leader is replaced in a pause, and wakes during the repetition")
  void pause() throws IOException {
    Replica old = startAndBlockLeader();
    old.signal("STOP");
    Replica next = awaitSuccessor(old);
    database.unblock(old.number());
    wakeAndAssertRows(old, next);
  }

  @Test
  @DisplayName(
      "The runs finish in their first term after a pause of 6 s inside a transaction, even if they"
          + " then catch a joined method's exception, and a fenced poller continues")
  void resumedLease() throws IOException {
    database.jdbc.execute("CREATE TABLE poll (term bigint)");
    database.jdbc.update("INSERT INTO fence (job, term) VALUES (?, 0)", FencedPoller.NAME);
    Replica leader =
        startAndBlockLeader(/* furtherJobs= */ 1, "-Dpoller=true", "-Dcatching-job=true");

    leader.signal("STOP");
    database.unblock(leader.number());
    Await.holdsFor(
        Duration.ofSeconds(6), "the leader is paused", leader.process()::isAlive, leader::log);
    int pollsBefore = count("count(*)");
    leader.signal("CONT");

    assertRows(leader, List.of());
    leader.awaitLog("It has resumed its lease");
    assertEquals("SUCCEEDED", leader.awaitEnd(CatchingJob.NAME), leader::log);
    assertEquals(ALL_PARTS, database.parts(CatchingJob.NAME));
    Await.until("the poller continues", () -> count("count(*)") > pollsBefore + 1, leader::log);
    assertEquals(1, count("count(DISTINCT term)"), leader::log);
  }

  private int count(String polls) {
    return database.jdbc.queryForObject("SELECT " + polls + " FROM poll", Integer.class);
  }

  /** The pauses end before and after Batch's recovery, but both before its session's timeout. */
  @ParameterizedTest
  @ValueSource(ints = {38, 46})
  @DisplayName("The rows are right if the leader pauses between two statements of a transaction")
  void idlePause(int seconds) throws IOException {
    Replica old = startAndBlockLeader();
    old.signal("STOP");
    database.unblock(old.number());
    Await.holdsFor(
        Duration.ofSeconds(seconds), "the leader is paused", old.process()::isAlive, old::log);
    wakeAndAssertRows(old, awaitSuccessor(old));
  }

  @Test
  @DisplayName("The rows are right if the leader wakes only after the repetition has ended")
  void longPause() throws IOException {
    Replica old = startAndBlockLeader();
    old.signal("STOP");
    database.unblock(old.number());
    Replica next = awaitSuccessor(old);
    RECIPES.forEach(next::awaitEnd);
    wakeAndAssertRows(old, next);
  }

  @Test
  @DisplayName(
      "Even without guards, the rows are right if the runs exceed the grace period after SIGTERM")
  void exceededGrace() throws IOException {
    // The close timeout keeps the old process alive until its runs end, even on a slow machine.
    Replica old = startAndBlockLeader("-Delection.task-grace=2s", "-Delection.close-timeout=50s");
    old.signal("TERM");
    Await.until(
        "the next leader waits for the old runs",
        () -> othersThan(old).stream().anyMatch(Replica::hasWaitedForOldRun),
        () -> logs);
    database.unblock(old.number());
    Programs.exitStatus(old.process());
    Replica next = awaitSuccessor(old);
    assertRows(next, List.of());
    for (String job : List.of(UnguardedReports.STEPS, UnguardedReports.ATOMIC)) {
      assertEquals(ALL_PARTS, readAndPrintParts(job), job);
    }
  }

  @Test
  @DisplayName("The rows are right if the leader is killed")
  void kill() throws IOException {
    Replica old = startAndBlockLeader();
    old.kill();
    database.unblock(old.number());
    assertRows(awaitSuccessor(old), jobs(UNGUARDED_BATCH));
  }

  @Test
  @DisplayName("The rows are right if the leader never wakes, and its connections stay open")
  void deadMachine() throws IOException {
    Replica old = startAndBlockLeader();
    old.signal("STOP");
    database.unblock(old.number());
    assertRows(awaitSuccessor(old), jobs(UNGUARDED_BATCH));
  }

  @Test
  @DisplayName(
      "The rows stay right if a restart of all replicas repeats the finished runs, even with a"
          + " unique key")
  void finishedRuns() throws IOException {
    database.jdbc.execute(
        "CREATE UNIQUE INDEX ON line (day, part) WHERE report = '" + AtomicReport.NAME + "'");
    for (int start = 0; start < 2; start++) {
      killReplicas();
      replicas.clear();
      startReplicas();
      assertRows(awaitLeader(replicas), List.of());
    }
  }

  private void startReplicas(String... properties) throws IOException {
    List<String> addresses = Stream.generate(FreePorts::nextAddress).limit(REPLICAS).toList();
    List<String> options = new ArrayList<>(List.of(properties));
    options.add("-Delection.replicas=" + String.join(",", addresses));
    options.add("-Dreport.cron=0 0 " + pastHour + " * * *");
    for (int number = 0; number < REPLICAS; number++) {
      replicas.add(Replica.start(number, database.url, options, logs));
    }
    // Each stage has its own timeout, because the whole start can take a minute on a busy machine.
    for (String stage : List.of("HikariPool", "Initialized JPA", "Started DatabaseService")) {
      replicas.forEach(replica -> replica.awaitLog(stage));
    }
  }

  private Replica startAndBlockLeader(String... properties) throws IOException {
    return startAndBlockLeader(/* furtherJobs= */ 0, properties);
  }

  /** Returns the first leader, when each of its jobs is blocked in the middle of its report. */
  private Replica startAndBlockLeader(int furtherJobs, String... properties) throws IOException {
    IntStream.range(0, REPLICAS).forEach(database::block);
    startReplicas(properties);
    Replica leader = awaitLeader(replicas);
    List<Integer> expected =
        Collections.nCopies(RECIPES.size() + CONTROLS.size() + furtherJobs, leader.number());
    Await.until(
        "all jobs are blocked", () -> database.blockedSessions().equals(expected), leader::log);
    othersThan(leader).forEach(follower -> database.unblock(follower.number()));
    return leader;
  }

  /**
   * Returns the next leader, when it has repeated the controls, which wait for no fence. It first
   * waits 15 s for an old leader that is silent.
   */
  private Replica awaitSuccessor(Replica old) {
    Replica next = awaitLeader(othersThan(old));
    CONTROLS.forEach(next::awaitEnd);
    return next;
  }

  private List<Replica> othersThan(Replica leader) {
    return replicas.stream().filter(replica -> !replica.equals(leader)).toList();
  }

  private Replica awaitLeader(List<Replica> candidates) {
    Predicate<Replica> hasStartedRun = replica -> replica.log().contains("has started its run");
    Await.until(
        "a leader starts the jobs", () -> candidates.stream().anyMatch(hasStartedRun), () -> logs);
    return candidates.stream().filter(hasStartedRun).findFirst().orElseThrow();
  }

  private void wakeAndAssertRows(Replica old, Replica next) throws IOException {
    old.signal("CONT");
    Stream.concat(RECIPES.stream(), CONTROLS.stream())
        .forEach(job -> assertEquals("INTERRUPTED", old.awaitEnd(job), old::log));
    // Omits the Batch control, which can finish between the end of the pause and its interrupt.
    assertRows(next, List.of(UnguardedReports.STEPS, UnguardedReports.ATOMIC));
  }

  private void assertRows(Replica leader, List<String> harmedControls) {
    for (String job : RECIPES) {
      String outcome = leader.awaitEnd(job);
      assertEquals(ALL_PARTS, readAndPrintParts(job), () -> job + "\n" + leader.log());
      assertEquals("SUCCEEDED", outcome, leader::log);
    }
    for (String job : harmedControls) {
      assertNotEquals(ALL_PARTS, readAndPrintParts(job), job);
    }
  }

  private List<Integer> readAndPrintParts(String job) {
    List<Integer> parts = database.parts(job);
    System.out.printf("%s: %s has %d rows%n", logs.getFileName(), job, parts.size());
    return parts;
  }
}
