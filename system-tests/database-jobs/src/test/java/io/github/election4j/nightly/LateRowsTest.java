/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import io.github.election4j.ScheduledRun;
import io.github.election4j.examples.postgresql.Server;
import io.github.election4j.spring.ElectionAutoConfiguration;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

/** A row is late if the old run writes it after the first row of the next run. */
@DisplayName("A JDBC job without isValid() or a fence, in three processes with default settings")
class LateRowsTest {
  private static final int REPLICAS = 3;
  private static final int PARTS = 100;

  /** Outlasts the followers' wait, but not the next leader's wait for the old run. */
  private static final Duration PAUSE = Duration.ofSeconds(12);

  /** How long the old run lasts after the pause, so that it must be reported as running. */
  private static final Duration REST_OF_RUN = Duration.ofSeconds(2);

  private final List<Replica> replicas = new ArrayList<>();
  @AutoClose private Server server;
  @AutoClose private ReportDatabase database;

  @AfterEach
  void killReplicas() {
    replicas.forEach(Replica::kill);
  }

  @Test
  @DisplayName("The old run writes no late row after its leader has paused for 12 s")
  void pause(@TempDir Path folder) throws Exception {
    server = new Server(folder);
    database = new ReportDatabase(server);
    Replica old = startAndBlockLeader();

    old.signal("STOP");
    Await.holdsFor(PAUSE, "the leader is paused", old.process()::isAlive, old::log);
    Await.until(
        "another replica has taken over",
        () -> count("true") > PARTS || replicas.stream().anyMatch(Replica::hasWaitedForOldRun));
    old.signal("CONT");
    Await.holdsFor(REST_OF_RUN, "the old leader lives", old.process()::isAlive, old::log);
    database.unblock(old.number());

    // Both runs write all rows, because JDBC ignores the interrupt.
    Await.until("both runs have ended", () -> count("true") >= 2 * PARTS, old::log);
    String isOld = "report = (SELECT report FROM line ORDER BY id LIMIT 1)";
    String isLate = isOld + " AND id > (SELECT min(id) FROM line WHERE NOT " + isOld + ")";
    assertEquals(PARTS, count(isOld));
    assertEquals(0, count(isLate), "late rows");
  }

  /** Returns the first leader, when its job is blocked in the middle of the report. */
  private Replica startAndBlockLeader() throws IOException {
    Path logs = Files.createDirectories(Path.of("target/logs/lateRows"));
    List<String> addresses = Stream.generate(FreePorts::nextAddress).limit(REPLICAS).toList();
    // The daily tick has passed, so a new cluster runs it at once.
    int pastHour = LocalTime.now(ZoneOffset.UTC).minusHours(1).getHour();
    List<String> options =
        List.of(
            "-Delection.replicas=" + String.join(",", addresses),
            "-Dreport.cron=0 0 " + pastHour + " * * *");
    for (int number = 0; number < REPLICAS; number++) {
      database.block(number);
      replicas.add(Replica.start(Service.class, number, database.url, options, logs));
    }
    replicas.forEach(replica -> replica.awaitLog("Started LateRowsTest"));
    Await.until("the job is blocked", () -> !database.blockedSessions().isEmpty(), () -> logs);
    Replica leader = replicas.get(database.blockedSessions().getFirst());
    replicas.stream()
        .filter(replica -> !replica.equals(leader))
        .forEach(follower -> database.unblock(follower.number()));
    return leader;
  }

  private int count(String condition) {
    return database.jdbc.queryForObject(
        "SELECT count(*) FROM line WHERE " + condition, Integer.class);
  }

  /** Not a component, because {@link DatabaseService} scans this package. */
  @ImportAutoConfiguration(ElectionAutoConfiguration.class)
  static class Service {
    private final JdbcTemplate jdbc;

    Service() {
      HikariDataSource pool = new HikariDataSource();
      pool.setJdbcUrl(System.getProperty("spring.datasource.url"));
      jdbc = new JdbcTemplate(pool);
    }

    public static void main(String[] args) throws IOException {
      SpringApplication.run(Service.class, args);
      // Standard input ends when the test's JVM dies, so an aborted test leaves no replica running.
      System.in.transferTo(OutputStream.nullOutputStream());
      Runtime.getRuntime().halt(1);
    }

    /** Names the report after the term, so that the rows of the two runs differ. */
    @LeaderScheduled(cron = NightlyReport.CRON, zone = "UTC", atLeastOnceWithin = "6h")
    void write(ScheduledRun run) {
      for (int part = 1; part <= PARTS; part++) {
        jdbc.update("INSERT INTO line (report, part) VALUES (?, ?)", "term " + run.term(), part);
      }
    }
  }
}
