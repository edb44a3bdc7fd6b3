/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Path;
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

  /** The shutdown time is 1.5 times the grace period of scheduled jobs, by default 22.5 s. */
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
    PHASE + "30s",
    PHASE + "1s",
    PHASE,
    AWAIT + "true",
    AWAIT + "true " + PERIOD + "30s",
    PERIOD + "2m",
    AWAIT + "false " + PERIOD + "2m"
  })
  @DisplayName("A time of at most 30 s, or a period that Spring does not await, changes nothing")
  void otherTime(String arguments) {
    assertEquals(22_500, shutdownMillis(arguments));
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
    try (ConfigurableApplicationContext application = start(argument)) {
      ElectionEnvironment environment = new ElectionEnvironment(application.getEnvironment());

      assertEquals(hasHook, environment.builder().settings().handOver().onShutdown());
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
