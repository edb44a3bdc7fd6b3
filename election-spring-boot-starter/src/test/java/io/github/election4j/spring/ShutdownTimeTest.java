/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings.HandOver;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;

@DisplayName("Spring's shutdown settings, and the member's")
class ShutdownTimeTest {

  private static final String PHASE = "--spring.lifecycle.timeout-per-shutdown-phase=";
  private static final String AWAIT = "--spring.task.scheduling.shutdown.await-termination=";
  private static final String PERIOD =
      "--spring.task.scheduling.shutdown.await-termination-period=";

  @TempDir private Path folder;

  static class Yearly {
    @LeaderScheduled(cron = "@yearly")
    void run() {}
  }

  /** The shutdown time is 1.5 times the grace period of scheduled jobs. */
  @ParameterizedTest
  @CsvSource({
    PHASE + "2m, 180000",
    PHASE + "31s, 46500",
    PHASE + "40000, 60000",
    "--spring.lifecycle.timeoutPerShutdownPhase=${wait} --wait=PT2M, 180000",
    AWAIT + "true " + PERIOD + "2m, 180000",
    AWAIT + "true " + PERIOD + "2m " + PHASE + "1m, 180000",
    AWAIT + "true " + PERIOD + "1m " + PHASE + "2m, 180000",
    PHASE + "1d, 5400000",
    PHASE + "2m --election.task-grace= --election.close-timeout=${absent:}, 180000"
  })
  @DisplayName("The longer of Spring's times above 30 s acts as task-grace, up to one hour")
  void longTime(String arguments, long shutdownMillis) {
    assertEquals(shutdownMillis, shutdownMillis(arguments));
  }

  @ParameterizedTest
  @CsvSource({
    "--other=true, 27",
    PHASE + ", 27",
    PHASE + "30s, 27",
    PHASE + "28s, 27",
    PHASE + "20s, 20",
    PHASE + "14s, 15",
    PHASE + "0s, 15",
    AWAIT + "true, 27",
    AWAIT + "true " + PERIOD + "30s " + PHASE + "1s, 27",
    AWAIT + "true " + PERIOD + "24s " + PHASE + "20s, 24",
    PERIOD + "2m, 27",
    AWAIT + "false " + PERIOD + "2m " + PHASE + "20s, 20"
  })
  @DisplayName("A time of up to 30 s is the grace period of scheduled jobs, within 15 to 27 s")
  void usualTime(String arguments, long graceSeconds) {
    assertEquals(graceSeconds * 1_500, shutdownMillis(arguments));
  }

  @ParameterizedTest
  @CsvSource({"--other=true, 1", PHASE + "20s, 1", PHASE + "30s, 1", PHASE + "31s, 31"})
  @DisplayName("Only a time above 30 s changes the grace period of tasks")
  void tasks(String argument, long graceSeconds) {
    assertEquals(Duration.ofSeconds(graceSeconds), handOverSettings(argument).taskGrace());
  }

  @ParameterizedTest
  @CsvSource({"task-grace=20s", "grace=20s", "close-timeout=30s"})
  @DisplayName("Spring's time is ignored if task-grace or close-timeout is set")
  void ownSetting(String property) {
    assertEquals(30_000, shutdownMillis(PHASE + "2m --election." + property));
  }

  static class Endless {
    final CountDownLatch started = new CountDownLatch(1);

    @LeaderScheduled(fixedDelay = 1)
    void run() throws InterruptedException {
      started.countDown();
      new CountDownLatch(1).await();
    }
  }

  @Test
  @DisplayName("A standalone member ignores Spring's times, so a running job does not delay a test")
  void standalone() throws InterruptedException {
    ConfigurableApplicationContext application =
        new JobApplication(Endless.class).run(PHASE + "1h", AWAIT + "true", PERIOD + "1h");
    application.getBean(Endless.class).started.await();

    Thread closing = Thread.ofPlatform().daemon().start(application::close);

    Await.until("the context is closed", () -> !closing.isAlive());
    assertFalse(application.isActive());
  }

  @ParameterizedTest
  @CsvSource({
    "--other=true, false",
    "--election.hand-over-on-shutdown=, false",
    "--election.hand-over-on-shutdown=false, false",
    "--election.hand-over-on-shutdown=true, true",
    "--election.handoverOnShutdown=true, true"
  })
  @DisplayName("The member has no shutdown hook, unless election.hand-over-on-shutdown is true")
  void hook(String argument, boolean hasHook) {
    assertEquals(hasHook, handOverSettings(argument).onShutdown());
  }

  private HandOver handOverSettings(String argument) {
    try (ConfigurableApplicationContext application = start(argument)) {
      return new ElectionEnvironment(application.getEnvironment()).builder().settings().handOver();
    }
  }

  private long shutdownMillis(String arguments) {
    try (ConfigurableApplicationContext application = start(arguments)) {
      return application.getBean(Election.class).namedCounters().byName().get("shutdown-millis");
    }
  }

  private ConfigurableApplicationContext start(String arguments) {
    List<String> all = new ArrayList<>(JobApplication.SOLE_VOTER);
    all.add("--election.id=a");
    all.add("--election.members=a=" + FreePorts.nextAddress());
    all.add("--election.state=" + folder.resolve("state"));
    all.addAll(List.of(arguments.split(" ")));
    return new JobApplication(Yearly.class).run(all.toArray(String[]::new));
  }
}
