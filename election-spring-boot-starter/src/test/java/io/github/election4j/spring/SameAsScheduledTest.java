/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.internal.log.Loggers;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.search.RequiredSearch;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.OverridingClassLoader;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TaskExecutionOutcome;

/**
 * {@code system-tests/spring-service/run} tests refreshes, the endpoint of Actuator and the exit
 * status.
 */
@DisplayName("@LeaderScheduled compared with Spring's @Scheduled")
class SameAsScheduledTest {
  private static final ThreadLocal<String> USER = new ThreadLocal<>();

  static class Poller {
    final List<String> users = new CopyOnWriteArrayList<>();
    final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    @LeaderScheduled(fixedDelay = 1)
    void poll() throws IOException {
      threads.add(Thread.currentThread());
      users.add(String.valueOf(USER.get()));
      if (users.size() == 1) {
        throw new IOException("expected by the test");
      }
    }
  }

  private static Poller awaitPolls(ConfigurableApplicationContext application, int count) {
    Poller poller = application.getBean(Poller.class);
    Await.until("it has polled", () -> poller.users.size() >= count);
    return poller;
  }

  private static TaskDecorator setting(String user) {
    return task ->
        () -> {
          USER.set(Objects.requireNonNullElse(USER.get(), "") + user);
          try {
            task.run();
          } finally {
            USER.remove();
          }
        };
  }

  @EnableScheduling
  static class SpringPoller {
    final CompletableFuture<String> user = new CompletableFuture<>();

    @Scheduled(fixedDelay = 3_600_000)
    void poll() {
      user.complete(String.valueOf(USER.get()));
    }
  }

  @EnableScheduling
  static class Twins {
    @Scheduled(cron = "0 0 2 29 2 *")
    void everywhere() {}

    @LeaderScheduled(cron = "0 0 2 29 2 *")
    void onLeader() {}
  }

  @Test
  @DisplayName(
      "A cron job uses the default zone that a later bean sets, as a @Scheduled method does")
  void zoneOfLaterBean() {
    TimeZone original = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    InitializingBean setsZone = () -> TimeZone.setDefault(TimeZone.getTimeZone("Asia/Seoul"));
    try (ConfigurableApplicationContext application =
        new JobApplication(Twins.class)
            .withSchedulingOfBoot()
            .with(context -> context.registerBean(InitializingBean.class, () -> setsZone))
            .run()) {
      Instant ours = application.getBean(Election.class).jobs().getFirst().nextTick().orElseThrow();
      Instant springs =
          application
              .getBean(ScheduledAnnotationBeanPostProcessor.class)
              .getScheduledTasks()
              .iterator()
              .next()
              .nextExecution();

      assertEquals(2, ours.atZone(ZoneId.of("Asia/Seoul")).getHour());
      // Spring computes its time from a delay, so that time is not exact.
      assertEquals(0, Duration.between(ours, springs).toMinutes());
    } finally {
      TimeZone.setDefault(original);
    }
  }

  private static ThreadPoolTaskScheduler schedulerWith(String user) {
    ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    if (!user.isEmpty()) {
      scheduler.setTaskDecorator(setting(user));
    }
    return scheduler;
  }

  private static void addScheduling(String kind, GenericApplicationContext context) {
    switch (kind) {
      case "two decorators" ->
          context.registerBean("second", TaskDecorator.class, () -> setting("second"));
      case "plain scheduler" ->
          context.registerBean("own", ThreadPoolTaskScheduler.class, () -> schedulerWith(""));
      case "two schedulers" -> {
        context.registerBean("other", ThreadPoolTaskScheduler.class, () -> schedulerWith("other"));
        context.registerBean(
            "taskScheduler", ThreadPoolTaskScheduler.class, () -> schedulerWith("named"));
      }
      case "configurer" ->
          context.registerBean(
              SchedulingConfigurer.class,
              () -> tasks -> tasks.setScheduler(new SimpleAsyncTaskScheduler()));
      default -> assertEquals("one decorator", kind);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "one decorator",
        "two decorators",
        "plain scheduler",
        "two schedulers",
        "configurer"
      })
  @DisplayName(
      "A @LeaderScheduled job runs inside the same TaskDecorators as a @Scheduled method of the"
          + " same application")
  void sameDecorators(String kind) {
    try (ConfigurableApplicationContext application =
        new JobApplication(Poller.class)
            .withSchedulingOfBoot()
            .with(context -> context.registerBean(SpringPoller.class))
            .with(context ->
                context.registerBean("first", TaskDecorator.class, () -> setting("first")))
            .with(context -> addScheduling(kind, context))
            .run()) {
      assertEquals(
          application.getBean(SpringPoller.class).user.join(),
          awaitPolls(application, 1).users.getFirst());
    }
  }

  @Test
  @DisplayName(
      "Without @EnableScheduling, a @LeaderScheduled job still uses the TaskDecorator bean, and"
          + " the job's exception is recorded")
  void decorators() {
    try (ConfigurableApplicationContext application =
        new JobApplication(Poller.class)
            .withSchedulingOfBoot()
            .with(context -> context.registerBean(TaskDecorator.class, () -> setting("user")))
            .run()) {
      assertEquals(
          List.of("user", "user"), List.copyOf(awaitPolls(application, 2).users).subList(0, 2));
      assertInstanceOf(
          IOException.class,
          application.getBean(Election.class).tasks().lastFailure().orElseThrow());
    }
  }

  @Test
  @DisplayName(
      "Each run of a @LeaderScheduled job is recorded as the Spring observation"
          + " tasks.scheduled.execution")
  void observation() {
    MeterRegistry meters = new SimpleMeterRegistry();
    ObservationRegistry observations = ObservationRegistry.create();
    observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
    try (ConfigurableApplicationContext application =
        new JobApplication(Poller.class)
            .with(context -> context.registerBean(ObservationRegistry.class, () -> observations))
            .run()) {
      awaitPolls(application, 3);
      RequiredSearch polls =
          meters
              .get("tasks.scheduled.execution")
              .tags("code.function", "poll", "code.namespace", Poller.class.getCanonicalName());
      assertEquals(
          Set.of("ERROR IOException", "SUCCESS none"),
          polls.timers().stream()
              .map(timer ->
                  timer.getId().getTag("outcome") + " " + timer.getId().getTag("exception"))
              .collect(Collectors.toSet()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--none=, false",
    "--spring.threads.virtual.enabled=true, true",
    "--election.platform-threads=false, true",
    "--spring.threads.virtual.enabled=true;--election.platform-threads=true, false"
  })
  @DisplayName(
      "A @LeaderScheduled job follows Spring's choice of virtual or platform threads, and reuses a"
          + " platform thread until shutdown")
  void threads(String arguments, boolean virtual, @TempDir Path folder) throws Exception {
    for (String member :
        List.of(
            "--election.group=standalone",
            "--election.members=a=%s;--election.id=a;--election.state=%s;%s"
                .formatted(
                    FreePorts.nextAddress(),
                    folder,
                    String.join(";", JobApplication.SOLE_VOTER)))) {
      Poller poller;
      try (ConfigurableApplicationContext application =
          new JobApplication(Poller.class).run((arguments + ";" + member).split(";"))) {
        poller = awaitPolls(application, 20);
      }
      assertEquals(
          Set.of(virtual),
          poller.threads.stream().map(Thread::isVirtual).collect(Collectors.toSet()));
      assertEquals(virtual, poller.threads.size() > 1);
      assertTrue(poller.threads.iterator().next().join(Await.TIMEOUT));
    }
  }

  static class Twice {
    final AtomicInteger open = new AtomicInteger();
    final AtomicInteger overlaps = new AtomicInteger();
    final AtomicInteger runs = new AtomicInteger();

    @LeaderScheduled(fixedDelay = 0)
    @LeaderScheduled(fixedRate = 1)
    void work() {
      overlaps.addAndGet(open.getAndIncrement());
      LockSupport.parkNanos(1_000_000);
      open.decrementAndGet();
      runs.incrementAndGet();
    }
  }

  @Test
  @DisplayName("The runs of a method with two @LeaderScheduled annotations do not overlap")
  void twoAnnotations() {
    try (ConfigurableApplicationContext application = new JobApplication(Twice.class).run()) {
      Twice twice = application.getBean(Twice.class);
      Election election = application.getBean(Election.class);
      Await.until(
          "both have run often",
          () ->
              twice.runs.get() > 100
                  && election.jobs().stream().allMatch(job -> job.lastSuccess().isPresent()));
      assertEquals(0, twice.overlaps.get());
    }
  }

  @Test
  @DisplayName("A @LeaderScheduled job is removed when its bean is destroyed")
  void destroyed() {
    try (ConfigurableApplicationContext application = new JobApplication(Poller.class).run()) {
      Poller poller = awaitPolls(application, 2);

      application.getBeanFactory().destroyBean("jobs", poller);

      Await.until("it is gone", () -> application.getBean(Election.class).jobs().isEmpty());
    }
  }

  @Test
  @DisplayName("A @LeaderScheduled job runs even if its bean bypasses the bean post-processors")
  void unprocessed() {
    Poller given = new Poller();
    try (ConfigurableApplicationContext application =
        new JobApplication(Twice.class, bean -> ((AbstractBeanDefinition) bean).setSynthetic(true))
            .with(context -> context.getBeanFactory().registerSingleton("given", given))
            .run()) {
      awaitPolls(application, 1);
      Await.until("the synthetic bean runs", () -> application.getBean(Twice.class).runs.get() > 0);
    }
  }

  static class Optionally {
    @LeaderScheduled(fixedDelay = 1)
    void work() {}

    void use(Twice absent) {}
  }

  @Test
  @DisplayName(
      "The application fails to start if a class with a @LeaderScheduled method cannot be"
          + " inspected")
  void missingClass() throws Exception {
    ClassLoader lacking =
        new OverridingClassLoader(getClass().getClassLoader()) {
          @Override
          protected boolean isEligibleForOverriding(String name) {
            return name.equals(Optionally.class.getName());
          }

          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals(Twice.class.getName())) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    Class<?> type = lacking.loadClass(Optionally.class.getName());

    String message =
        assertThrows(IllegalStateException.class, () -> JobMethod.allOf(type)).getMessage();

    assertTrue(
        message.contains("Optionally cannot be found") && message.contains("Twice"), message);
  }

  static class Listed {
    @LeaderScheduled(cron = "0 0 2 1 1 *", zone = "UTC")
    void yearly() {}

    @LeaderScheduled(fixedDelay = 3_600_000)
    void hourly() {}
  }

  @Test
  @DisplayName(
      "Actuator lists each @LeaderScheduled job with its next and last run, and the jobs are"
          + " logged at startup")
  void listed() {
    List<String> lines = new CopyOnWriteArrayList<>();
    try (ConfigurableApplicationContext application =
        new JobApplication(Listed.class)
            .withLog(LeaderScheduledProcessor.class.getName(), Level.INFO, lines::add)
            .run("--election.task-grace=7s")) {
      ScheduledTasksEndpoint endpoint =
          new ScheduledTasksEndpoint(List.of(application.getBean(ScheduledTaskHolder.class)));
      Election election = application.getBean(Election.class);
      Await.until("it has run", () -> election.jobs().getFirst().lastSuccess().isPresent());
      Instant next = election.jobs().getLast().nextTick().orElseThrow();

      ScheduledTasksEndpoint.TaskDescriptor yearly = endpoint.scheduledTasks().getCron().getFirst();
      assertEquals(Listed.class.getName() + ".yearly", yearly.getRunnable().getTarget());
      assertEquals(
          0, Duration.between(next, yearly.getNextExecution().getTime()).abs().toMinutes());
      assertEquals(
          TaskExecutionOutcome.Status.SUCCESS,
          endpoint.scheduledTasks().getFixedDelay().getFirst().getLastExecution().getStatus());
      assertEquals(
          List.of(
              "Jobs that run on the leader: jobs.hourly (next run when a leadership begins, with a delay of PT1H), jobs.yearly (next run at %s, by '0 0 2 1 1 *' in UTC). A shutdown may need 7 s."
                  .formatted(next)),
          lines);
    }
  }

  @Test
  @DisplayName(
      "The starter suggests election.standalone if a replica is waiting for other replicas, but"
          + " not if the replica's port is in use")
  void standalone() {
    String[] arguments = firstOfTwoReplicas();
    try (ConfigurableApplicationContext application =
        new JobApplication(Listed.class).run(arguments)) {
      Election election = application.getBean(Election.class);
      Await.until("it says so", () -> advises(election.health().detail()), election::health);
      assertTrue(election.health().live());
      Exception failure =
          assertThrows(
              Exception.class, () -> new JobApplication(Listed.class).run(arguments).close());

      // A port is also busy in a rolling restart, where that advice would be dangerous.
      assertFalse(failure.getMessage().contains("election.standalone"), failure::getMessage);
    }
  }

  /**
   * This test depends on real time: the line is logged once, after a second, and lacks the advice
   * if the member's start has not returned by then.
   */
  @Test
  @Tag("real-time")
  @DisplayName("The log of a replica that waits for other replicas suggests election.standalone")
  void standaloneInLog() {
    List<String> lines = new CopyOnWriteArrayList<>();
    try (ConfigurableApplicationContext application =
        new JobApplication(Listed.class)
            .withLog(Loggers.CORE, Level.INFO, lines::add)
            .run(firstOfTwoReplicas())) {
      Await.until(
          "it says so", () -> lines.stream().anyMatch(SameAsScheduledTest::advises), () -> lines);
      assertTrue(application.getBean(Election.class).health().live());
    }
  }

  private static String[] firstOfTwoReplicas() {
    String own = FreePorts.nextAddress();
    return new String[] {
      "--election.replicas=" + own + "," + FreePorts.nextAddress(),
      "--election.replica-address=" + own
    };
  }

  private static boolean advises(String text) {
    return text.contains("replicas to start") && text.contains("election.standalone");
  }
}
