/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.JobStatus;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

@DisplayName("The time zone of a cron job")
class SchedulerZoneTest {

  /** Its offset of 5:45 is unlikely to be that of the JVM. */
  private static final ZoneId OF_CLOCK = ZoneId.of("Asia/Kathmandu");

  static class Jobs {
    @LeaderScheduled(name = "plain", cron = "0 0 2 1 1 *")
    @LeaderScheduled(name = "zoned", cron = "0 0 2 1 1 *", zone = "Asia/Tokyo")
    void run() {}
  }

  @EnableScheduling
  static class Enabled {}

  @Test
  @DisplayName("A job without a zone takes the zone of the scheduler bean's clock")
  void ownBean() {
    assertZone(
        OF_CLOCK,
        new JobApplication(Jobs.class)
            .with(context ->
                context.registerBean(TaskScheduler.class, SchedulerZoneTest::withClock)));
  }

  @Test
  @DisplayName("A customizer of Boot's scheduler sets the zone, with or without @EnableScheduling")
  void customizer() {
    assertZone(OF_CLOCK, customized());
    assertZone(OF_CLOCK, customized().with(context -> context.registerBean(Enabled.class)));
  }

  @Test
  @DisplayName("Without a scheduler, a job takes the JVM's zone")
  void noScheduler() {
    assertZone(ZoneId.systemDefault(), new JobApplication(Jobs.class));
  }

  @Test
  @DisplayName("With a mocked scheduler that has no clock, a job takes the JVM's zone")
  void mockedScheduler() {
    Object mock =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {TaskScheduler.class},
            (proxy, method, arguments) -> null);
    assertZone(
        ZoneId.systemDefault(),
        new JobApplication(Jobs.class)
            .with(context -> context.getBeanFactory().registerSingleton("taskScheduler", mock)));
  }

  @Test
  @DisplayName("The scheduler of a SchedulingConfigurer does not set the zone, as the manual says")
  void configurer() {
    SchedulingConfigurer configurer = registrar -> registrar.setScheduler(withClock());
    assertZone(
        ZoneId.systemDefault(),
        new JobApplication(Jobs.class)
            .with(context -> context.registerBean(Enabled.class))
            .with(context -> context.registerBean(SchedulingConfigurer.class, () -> configurer)));
  }

  private static TaskScheduler withClock() {
    SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
    scheduler.setClock(Clock.system(OF_CLOCK));
    return scheduler;
  }

  private static JobApplication customized() {
    ThreadPoolTaskSchedulerCustomizer clock =
        scheduler -> scheduler.setClock(Clock.system(OF_CLOCK));
    return new JobApplication(Jobs.class)
        .withSchedulingOfBoot()
        .with(
            context -> context.registerBean(ThreadPoolTaskSchedulerCustomizer.class, () -> clock));
  }

  /** Also checks that the attribute {@code zone} overrides the scheduler's zone. */
  private static void assertZone(ZoneId expected, JobApplication application) {
    try (ConfigurableApplicationContext context = application.run()) {
      Map<String, Instant> ticks =
          context.getBean(Election.class).jobs().stream()
              .collect(Collectors.toMap(JobStatus::name, job -> job.nextTick().orElseThrow()));

      assertEquals(LocalTime.of(2, 0), LocalTime.ofInstant(ticks.get("plain"), expected));
      assertEquals(
          LocalTime.of(2, 0), LocalTime.ofInstant(ticks.get("zoned"), ZoneId.of("Asia/Tokyo")));
    }
  }
}
