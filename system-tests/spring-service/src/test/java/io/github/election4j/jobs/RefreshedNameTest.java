/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spring.LeaderScheduled;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

@DisplayName("Two methods with one job name, of which the properties enable one")
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
class RefreshedNameTest {

  private static final String ERROR = "A refreshed";

  private final Map<String, Object> delays = new ConcurrentHashMap<>();
  private ConfigurableApplicationContext service;
  private Reports reports;

  @EnableAutoConfiguration
  static class Service {}

  @ConfigurationProperties("reports")
  public static class Reports {
    final BlockingQueue<String> runs = new LinkedBlockingQueue<>();
    final Semaphore finish = new Semaphore(0);

    @LeaderScheduled(name = "report", fixedDelayString = "${first:-}")
    public void first() throws InterruptedException {
      runs.add("first");
      finish.acquire();
    }

    @LeaderScheduled(name = "report", fixedDelayString = "${second:-}")
    public void second() throws InterruptedException {
      runs.add("second");
      finish.acquire();
    }
  }

  private void start(Map<String, String> initial) {
    delays.putAll(initial);
    service =
        new SpringApplicationBuilder(Service.class, Reports.class)
            .web(WebApplicationType.NONE)
            .initializers(context ->
                context
                    .getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("delays", delays)))
            .run(
                "--election.standalone=true",
                "--spring.main.banner-mode=off",
                "--logging.level.root=error");
    reports = service.getBean(Reports.class);
  }

  private void refresh(Map<String, String> changes) {
    delays.putAll(changes);
    service.publishEvent(new EnvironmentChangeEvent(service, changes.keySet()));
  }

  @AfterEach
  void close() {
    reports.finish.release(100);
    service.close();
  }

  @ParameterizedTest
  @CsvSource({"first, second", "second, first"})
  @DisplayName("A refresh during a run moves the name when that run has ended")
  void movesAfterRun(String from, String to, CapturedOutput log) throws InterruptedException {
    start(Map.of(from, "1h"));
    assertEquals(from, reports.runs.take());

    refresh(Map.of(from, "-", to, "1h"));
    reports.finish.release();

    assertEquals(to, reports.runs.take());
    assertFalse(log.getAll().contains(ERROR), log::getAll);
  }

  @ParameterizedTest
  @CsvSource({"first, second", "second, first"})
  @DisplayName(
      "A job that a refresh could not schedule is logged, and starts when its name is free")
  void takenName(String holder, String other, CapturedOutput log) throws InterruptedException {
    start(Map.of(holder, "1h"));
    assertEquals(holder, reports.runs.take());
    reports.finish.release();

    refresh(Map.of(other, "1h"));
    assertTrue(log.getAll().contains(ERROR + " job is missing"), log::getAll);
    refresh(Map.of(holder, "-"));

    assertEquals(other, reports.runs.take());
  }

  @Test
  @DisplayName("A refresh of a stopped context takes effect when the context starts")
  void whileStopped() throws InterruptedException {
    start(Map.of());

    service.stop();
    refresh(Map.of("first", "1h"));
    service.start();

    assertEquals("first", reports.runs.take());
  }

  @Test
  @DisplayName("A name that a refresh of a stopped context uses twice does not fail the start")
  void twiceWhileStopped(CapturedOutput log) throws InterruptedException {
    start(Map.of());

    service.stop();
    refresh(Map.of("first", "1h", "second", "1h"));
    service.start();

    assertTrue(Set.of("first", "second").contains(reports.runs.take()));
    assertTrue(log.getAll().contains(ERROR + " job is missing"), log::getAll);
  }
}
