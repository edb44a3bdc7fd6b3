/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.spring.ElectionAutoConfiguration;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.FileSystemUtils;

@DisplayName("A service without a web server")
@Timeout(120)
class FailedMemberTest {

  /** Makes its member fail, by a vote that it cannot store. */
  @ImportAutoConfiguration(ElectionAutoConfiguration.class)
  @EnableScheduling
  static class Worker {
    @Scheduled(fixedDelay = 1_000)
    void keepsTheJvmRunning() {}

    @LeaderScheduled(cron = "${cron}")
    void report() {}

    public static void main(String[] arguments) throws Exception {
      ConfigurableApplicationContext context =
          new SpringApplicationBuilder(Worker.class).web(WebApplicationType.NONE).run(arguments);
      Election election = context.getBean(Election.class);
      election.awaitLeader(Duration.ofMinutes(1));
      FileSystemUtils.deleteRecursively(
          Path.of(context.getEnvironment().getRequiredProperty("election.state")));
      election.reset();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"@daily", "-"})
  @DisplayName(
      "A service without a web server exits with status 1 when its member fails, with or without a"
          + " job")
  void exits(String cron, @TempDir Path folder) throws Exception {
    int port = FreePorts.next();
    Process worker =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Worker.class.getName(),
                "--cron=" + cron,
                "--election.id=a",
                "--election.members=a=127.0.0.1:" + port,
                "--election.state=" + folder.resolve("state"),
                "--spring.main.keep-alive=true")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    try {
      assertEquals(1, worker.waitFor());
      String log = Files.readString(folder.resolve("log"));
      assertTrue(log.contains("The application exits, because its member"), log);
    } finally {
      worker.destroyForcibly();
    }
  }
}
