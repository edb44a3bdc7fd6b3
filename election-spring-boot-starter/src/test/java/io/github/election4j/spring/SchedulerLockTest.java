/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

@DisplayName("A job that still has ShedLock's annotation")
class SchedulerLockTest {

  @SchedulerLock
  @Retention(RetentionPolicy.RUNTIME)
  @interface Locked {}

  interface Report {
    @SchedulerLock
    void inherited();
  }

  static class LockedJobs implements Report {

    @LeaderScheduled(name = "composed", fixedDelay = 1)
    @Locked
    void composed() {}

    @LeaderScheduled(name = "direct", fixedDelay = 1)
    @SchedulerLock
    void direct() {}

    @LeaderScheduled(name = "inherited", fixedDelay = 1)
    @Override
    public void inherited() {}
  }

  static class OtherMethods {

    @LeaderScheduled(fixedDelay = 1)
    void withoutLock() {}

    @LeaderScheduled(cron = "@daily", atLeastOnceWithin = "1h")
    void repeatedWithoutLock() {}

    @LeaderScheduled(cron = "-", atLeastOnceWithin = "1h")
    @SchedulerLock
    void disabled() {}

    @SchedulerLock
    void notAJob() {}
  }

  static class Repeated {
    @LeaderScheduled(name = "report", cron = "@daily", atLeastOnceWithin = "1h")
    @Locked
    void run() {}
  }

  @Test
  @DisplayName("The start fails if the job has atLeastOnceWithin, and names the method and remedy")
  void repeatedJob() {
    Exception failure = assertThrows(Exception.class, () -> warnedJobs(Repeated.class));

    String message = failure.getCause().getMessage();
    assertTrue(message.contains("Repeated.run"), message);
    assertTrue(message.contains("remove @SchedulerLock"), message);
  }

  @Test
  @DisplayName(
      "Without atLeastOnceWithin, the application starts, and warns once for each job with"
          + " @SchedulerLock")
  void lockedJobs() {
    assertEquals(List.of("composed", "direct", "inherited"), warnedJobs(LockedJobs.class));
  }

  @Test
  @DisplayName("There is no warning if only other methods or disabled jobs have @SchedulerLock")
  void otherMethods() {
    assertEquals(List.of(), warnedJobs(OtherMethods.class));
  }

  @ConfigurationProperties("rebound")
  static class Rebound {
    @LeaderScheduled(cron = "@yearly", atLeastOnceWithin = "${window:}")
    @SchedulerLock
    void run() {}
  }

  @Test
  @DisplayName("A refresh that adds atLeastOnceWithin is ignored, and the job stays scheduled")
  void windowByRefresh() {
    List<String> lines = new ArrayList<>();
    try (ConfigurableApplicationContext context =
        new JobApplication(Rebound.class)
            .withLog(LeaderScheduledProcessor.class.getName(), Level.SEVERE, lines::add)
            .run("--election.eligible=false")) {
      context.stop();
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("new", Map.of("window", "1h")));
      context.start();

      assertEquals(1, lines.size(), lines::toString);
      assertEquals(1, context.getBean(Election.class).jobs().size());
    }
  }

  private static List<String> warnedJobs(Class<?> jobs) {
    List<String> warnings = new ArrayList<>();
    try (ConfigurableApplicationContext context =
        new JobApplication(jobs)
            .withWarnings(LeaderScheduledProcessor.class, warnings::add)
            .run("--election.eligible=false")) {
      // A restart schedules the jobs again, but must not repeat the warnings.
      context.stop();
      context.start();
    }
    return warnings.stream()
        .map(line -> line.replaceFirst("Job '(\\w+)' .* Remove @SchedulerLock\\.", "$1"))
        .sorted()
        .toList();
  }
}
