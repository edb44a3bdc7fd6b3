/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.Election;
import io.github.election4j.OnFailure;
import io.github.election4j.ScheduledRun;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** {@code system-tests/spring-service/run} tests the pause of Spring Boot 4, and signals. */
@DisplayName("The Election bean in the life cycle of a Spring context")
class ElectionLifecycleTest {

  @TempDir private Path folder;

  /** Each run lasts until the hand-over, and then until the test lets it end. */
  static class Slow {

    final List<String> steps = new CopyOnWriteArrayList<>();
    final CountDownLatch mayEnd = new CountDownLatch(1);

    @LeaderScheduled(initialDelay = 0)
    void work(ScheduledRun run) throws InterruptedException {
      steps.add("began");
      Await.until("the hand-over has begun", run::isHandingOver);
      steps.add("handing over");
      mayEnd.await();
      steps.add("ended");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"standalone", "own bean", "replica", "disk"})
  @DisplayName(
      "Stopping a Spring context waits for the running job, and the member leads again after the"
          + " context is restarted")
  void stopAndStart(String kind) throws Exception {
    JobApplication jobs = new JobApplication(Slow.class);
    if (kind.equals("own bean")) {
      jobs.withElection(new ManualElection("own", Duration.ofMinutes(1)).grant());
    }
    try (ConfigurableApplicationContext application = jobs.run(arguments(kind))) {
      Slow slow = application.getBean(Slow.class);
      Await.until("the run has begun", () -> slow.steps.contains("began"));
      CompletableFuture<?> stopped =
          CompletableFuture.runAsync(application::stop, Thread::startVirtualThread)
              .thenRun(() -> slow.steps.add("stopped"));
      Await.until("the hand-over has begun", () -> slow.steps.contains("handing over"));
      slow.mayEnd.countDown();
      stopped.get();
      assertEquals(List.of("began", "handing over", "ended", "stopped"), slow.steps);
      Election election = application.getBean(Election.class);
      assertFalse(election.isEligible());
      assertTrue(election.health().live());

      application.start();
      Await.until("a second run has begun", () -> slow.steps.lastIndexOf("began") > 0);
    }
  }

  private String[] arguments(String kind) throws IOException {
    List<String> all = new ArrayList<>(List.of("--election.task-grace=1m"));
    all.addAll(JobApplication.SOLE_VOTER);
    String address = FreePorts.nextAddress();
    if (kind.equals("replica")) {
      all.add("--election.replicas=" + address);
    } else if (kind.equals("disk")) {
      all.addAll(
          List.of(
              "--election.members=a=" + address, "--election.id=a", "--election.state=" + folder));
    }
    return all.toArray(String[]::new);
  }

  @Test
  @DisplayName(
      "Restarting a Spring context preserves an explicit eligible(false), but not the"
          + " ineligibility caused by a failed task")
  void restoresEligibility() throws IOException {
    try (ConfigurableApplicationContext application =
        new JobApplication(Object.class).run(arguments("replica"))) {
      Election election = application.getBean(Election.class);
      election.eligible(false);
      application.stop();
      application.start();
      assertFalse(election.isEligible());

      election.eligible(true);
      var failing =
          election.whileLeader(
              leadership -> {
                throw new IOException("expected by the test");
              },
              OnFailure.resign());
      Await.until("the task has failed", () -> !election.isEligible());
      application.stop();
      application.start();
      failing.close();
      Await.until("the member is eligible", election::isEligible);
    }
  }

  /** The line of the manual. */
  record FollowsReadiness(Election election) {

    @EventListener
    void onReadiness(AvailabilityChangeEvent<ReadinessState> event) {
      election.eligible(event.getState() == ReadinessState.ACCEPTING_TRAFFIC);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Object.class, FollowsReadiness.class})
  @DisplayName(
      "A leader keeps leading when Spring's readiness state is REFUSING_TRAFFIC, unless a listener"
          + " ties eligibility to readiness")
  void readiness(Class<?> bean) {
    try (ConfigurableApplicationContext application = new JobApplication(bean).run()) {
      Election election = application.getBean(Election.class);
      AvailabilityChangeEvent.publish(application, ReadinessState.REFUSING_TRAFFIC);
      assertEquals(bean.equals(Object.class), election.isLeader());
      AvailabilityChangeEvent.publish(application, ReadinessState.ACCEPTING_TRAFFIC);
      assertTrue(election.isLeader());
    }
  }

  record Ready(Election election, CompletableFuture<String> role)
      implements ApplicationListener<ApplicationReadyEvent> {

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
      role.complete(election.isLeader() ? "leader" : "not leader");
    }
  }

  @Test
  @DisplayName("The member becomes eligible before any ApplicationReadyEvent listener is called")
  void readyListener() {
    CompletableFuture<String> role = new CompletableFuture<>();
    new JobApplication(Ready.class)
        .with(context -> context.registerBean(CompletableFuture.class, () -> role))
        .run()
        .close();

    assertEquals(
        "leader", role.getNow("not called"), "a blocking listener would keep it from leading");
  }

  record Migration(Election election, CompletableFuture<String> warning)
      implements CommandLineRunner {

    @Override
    public void run(String... arguments) throws Exception {
      warning.get(1, TimeUnit.MINUTES);
      assertFalse(election.isEligible());
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A CommandLineRunner that does not return keeps the member ineligible, and a warning"
          + " identifies the runner")
  void slowRunner() {
    CompletableFuture<String> warning = new CompletableFuture<>();
    try (ConfigurableApplicationContext application =
        new JobApplication(Migration.class)
            .with(context -> context.registerBean(CompletableFuture.class, () -> warning))
            .withWarnings(SlowStartWarning.class, warning::complete)
            .run()) {
      assertTrue(
          warning.join().matches(".*Migration\\.run\\(.*\\[jobs].*@LeaderScheduled.*"),
          warning.join());
      assertTrue(application.getBean(Election.class).isLeader());
    }
  }

  /** Spring reads the properties of training runs and checkpoints once for each JVM. */
  static class Main {

    Main(Election election) {
      System.out.println("member: " + election.status().memberId());
    }

    public static void main(String[] arguments) {
      SpringApplication.run(new Class<?>[] {JobApplication.Small.class, Main.class}, arguments);
    }
  }

  private static String outputOf(int status, String... options) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(options));
    command.add(Main.class.getName());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(status, process.waitFor(), output);
    return output;
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A Spring training run (spring.context.exit=onRefresh) does not need election settings and"
          + " does not start a member")
  void trainingRun() throws Exception {
    String output =
        outputOf(0, "-Dspring.context.exit=onRefresh", "-Delection.group=${POD_NAMESPACE}");
    assertTrue(output.contains("member: disabled"), output);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "election.standalone=true is rejected in combination with"
          + " spring.context.checkpoint=onRefresh")
  void checkpointOnRefresh() throws Exception {
    String output =
        outputOf(1, "-Dspring.context.checkpoint=onRefresh", "-Delection.standalone=true");
    assertTrue(output.contains("true at a checkpoint"), output);
  }

  /** A JDK without CRaC calls no resource, so the test does. */
  @Test
  @DisplayName(
      "An on-demand CRaC checkpoint is rejected until the standalone member has been closed")
  void checkpointOnDemand() {
    Election election = new ManualElection("standalone");
    CheckpointGuard guard = CheckpointGuard.protect(election);
    assertThrows(ConfigurationException.class, () -> guard.beforeCheckpoint(null));
    election.close();
    guard.beforeCheckpoint(null);
  }
}
