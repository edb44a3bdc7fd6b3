/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.ManualElection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;

/** Spring Boot 3.5 lacks the annotation, so {@code run --boot-3} leaves this class out. */
@DisplayName("The @Retryable of the manual page 'A nightly job'")
@Timeout(120)
class RetryTest {

  private static final Path PAGE =
      Path.of(System.getProperty("page")).resolveSibling("../guide/nightly-job.md");

  private final ConfigurableApplicationContext service =
      new SpringApplicationBuilder(Service.class)
          .web(WebApplicationType.NONE)
          .run("--spring.main.banner-mode=off", "--logging.level.root=off");
  private final ManualElection election = service.getBean(ManualElection.class);
  private final Database database = service.getBean(Database.class);

  @EnableResilientMethods
  @EnableAutoConfiguration
  static class Service {

    @Bean
    ManualElection election() {
      return new ManualElection("test", Instant.parse("2030-01-01T01:59:00Z"));
    }

    @Bean
    Database database() {
      return new Database();
    }

    @Bean
    Report report(Database database) {
      return new Report(database);
    }
  }

  static class Report {

    private final Database database;

    Report(Database database) {
      this.database = database;
    }

    @Retryable(excludes = InterruptedException.class, maxRetries = 20, delay = 10_000)
    @LeaderScheduled(cron = "0 0 2 * * *", zone = "UTC")
    void run() throws Exception {
      database.write();
    }
  }

  /** Each write takes the next of the {@code steps}, and succeeds if there is none. */
  static class Database {

    final AtomicInteger writes = new AtomicInteger();
    final BlockingQueue<Step> steps = new LinkedBlockingQueue<>();

    void write() throws Exception {
      writes.incrementAndGet();
      Step step = steps.poll();
      if (step == Step.FAIL) {
        throw new SQLException("the database is restarting");
      } else if (step == Step.BLOCK) {
        new CountDownLatch(1).await();
      }
    }
  }

  enum Step {
    FAIL,
    BLOCK
  }

  @AfterEach
  void close() {
    service.close();
  }

  @Test
  @DisplayName("The page prints the annotation that this test runs")
  void printed() throws Exception {
    Path source = Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java");
    String annotation =
        Files.readAllLines(source).stream()
            .map(String::strip)
            .filter(line -> line.startsWith("@Retryable"))
            .findFirst()
            .orElseThrow();

    assertTrue(Files.readString(PAGE).contains("`" + annotation + "`"), annotation);
  }

  @Test
  @DisplayName("A run outlasts a failure of the database, and counts as one success")
  void retries() throws InterruptedException {
    startRun(Step.FAIL);

    assertEquals(Outcome.SUCCEEDED, awaitOutcome());
    assertEquals(2, database.writes.get());
    assertEquals(0, election.tasks().failures());
  }

  @Test
  @DisplayName("A former leader does not retry a run that was interrupted in its work")
  void interruptedInWork() throws InterruptedException {
    assertEndsWithLeadership(Step.BLOCK);
  }

  @Test
  @DisplayName("A former leader does not retry a run that was interrupted between two attempts")
  void interruptedInDelay() throws InterruptedException {
    assertEndsWithLeadership(Step.FAIL);
  }

  private void assertEndsWithLeadership(Step first) throws InterruptedException {
    startRun(first);

    election.lose();

    Await.until("the run has ended", () -> election.runsCutShort() == 1);
    assertEquals(1, database.writes.get());
  }

  private void startRun(Step first) throws InterruptedException {
    database.steps.add(first);
    election.grant();
    election.advance(Duration.ofMinutes(1));
    Await.until("the run has begun", () -> database.writes.get() > 0);
  }

  private Outcome awaitOutcome() {
    Await.until("the run has ended", () -> lastOutcome().isPresent());
    return lastOutcome().orElseThrow();
  }

  private Optional<Outcome> lastOutcome() {
    return election.jobs().getFirst().lastOutcome();
  }
}
