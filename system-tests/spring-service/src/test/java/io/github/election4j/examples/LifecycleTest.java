/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static io.github.election4j.examples.Backend.Kind.JOB;
import static io.github.election4j.examples.Backend.Kind.REQUEST;
import static io.github.election4j.examples.Backend.Kind.STARTUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.examples.Backend.Call;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The tests share one cluster, because starting it takes longer than most of them. */
@DisplayName("Three processes with the Spring Boot starter")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
class LifecycleTest {

  private static final List<String> IDS = List.of("a", "b", "c");

  /** This member has {@link GuardedJob} on virtual threads. The others have {@link ReportJob}. */
  private static final String WITH_SPRING_SCHEDULER = "b";

  private static final String VOTE = "/actuator/health/readiness/electionVote";
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration PERIOD = Duration.ofMillis(200);
  private static final Duration RUN_TIME = Duration.ofSeconds(5);
  private static final Duration REQUEST_TIME = Duration.ofSeconds(15);

  /** Longer than the lease and the longest election timeout of the timing {@code wide}. */
  private static final Duration ELECTION_TIME = Duration.ofSeconds(5);

  /** A stall of the machine spoils one measurement of the gap; a wrong life cycle spoils all. */
  private static final int MEASUREMENTS = 3;

  private final Map<String, ServiceProcess> services = new HashMap<>();
  private final Map<String, Integer> electionPorts = new HashMap<>();
  private final Map<String, Integer> httpPorts = new HashMap<>();
  private Backend backend;
  private Path folder;

  @BeforeAll
  void startCluster(@TempDir Path folder) throws IOException {
    this.folder = folder;
    backend = new Backend();
    Files.write(folder.resolve("application.properties"), Page.properties());
    for (String id : IDS) {
      electionPorts.put(id, FreePorts.next());
      httpPorts.put(id, FreePorts.next());
    }
    for (String id : IDS) {
      start(id);
    }
  }

  @AfterAll
  void stopCluster() throws Exception {
    for (ServiceProcess service : services.values()) {
      service.process().destroyForcibly().waitFor();
    }
    backend.close();
  }

  @Test
  @Order(1)
  @DisplayName("A member cannot become the leader until its Spring application is ready")
  void leadsWhenReady() throws Exception {
    List<Call> starting = List.of(next(STARTUP), next(STARTUP), next(STARTUP));
    try {
      // The jobs are already scheduled, so a leader would start the job.
      assertNoRunFor(ELECTION_TIME);
      for (ServiceProcess service : services.values()) {
        assertEquals(503, service.send("GET", VOTE).get().statusCode());
      }

      starting.getLast().succeed();
      Call run = next(JOB);
      run.succeed();
      assertEquals(starting.getLast().member(), run.member());
    } finally {
      for (Call call : starting) {
        if (!call.socket().isClosed()) {
          call.succeed();
        }
      }
    }
  }

  @Test
  @Order(2)
  @DisplayName("If a job throws, the failure is logged and counted, and the job runs again")
  void jobThrows() throws Exception {
    Call failed = next(JOB);
    failed.fail();
    Call again = next(JOB);
    again.succeed();

    assertEquals(failed.term(), again.term());
    ServiceProcess leader = services.get(failed.member());
    Await.until(
        "the failure is logged",
        () -> leader.log().contains("IOException: " + Backend.FAILURE),
        leader::log);
    assertEquals(1, meter(leader, "election.task.failures"));
  }

  @Test
  @Order(3)
  @DisplayName(
      "Each Spring service passes its liveness check, and its health endpoint and meters identify"
          + " the leader")
  void healthAndMetrics() throws Exception {
    Call run = next(JOB);
    run.succeed();
    for (String id : IDS) {
      ServiceProcess service = services.get(id);
      String live = get(service, "/actuator/health/liveness/election");
      assertTrue(live.contains("\"UP\""), live);
      assertTrue(
          live.contains(
              "\"leader\":\"%s\",\"term\":%d,\"reason\":".formatted(run.member(), run.term())),
          live);
      assertTrue(get(service, VOTE).contains("\"UP\""));
      assertEquals(1, meter(service, "election.ready"));
      assertEquals(id.equals(run.member()) ? 1 : 0, meter(service, "election.active"));
    }
  }

  @Test
  @Order(4)
  @DisplayName(
      "A resigning leader waits for its running job, and the next run does not start until the"
          + " running job has finished")
  void resignation() throws Exception {
    Call run = next(JOB);
    ServiceProcess leader = services.get(run.member());
    Future<HttpResponse<String>> resigned = leader.send("POST", "/resign");
    try {
      while (meter(leader, "election.active") == 1) {
        assertNoRunFor(PERIOD);
      }
      assertNoRunFor(ELECTION_TIME);
      assertFalse(resigned.isDone());
    } finally {
      run.succeed();
    }

    Call following = next(JOB);
    following.succeed();
    assertNotEquals(run.member(), following.member());
    assertEquals(following.member(), resigned.get().body());
    assertTrue(following.term() > run.term());
    assertEquals(0, meter(leader, "election.runs.cut.short"));
  }

  @Test
  @Order(5)
  @DisplayName(
      "By default, a Spring service that receives SIGTERM finishes a 5 s job run before the next"
          + " run starts")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void shutdownDuringARun() throws Exception {
    nextRunOn("a").succeed();
    Call run = nextRunOn("a");
    assertFalse(run.virtualThread());
    ServiceProcess leader = services.get("a");
    assertTrue(get(leader, "/actuator/health/election").contains("\"jobs\":[\"reportJob.run\"]"));
    assertTrue(meter(leader, "election.job.runs?tag=name:reportJob.run&tag=outcome:success") > 0);
    assertFinishesAfterSigterm(run);
  }

  @Test
  @Order(6)
  @DisplayName(
      "A Spring service finishes a 5 s job run after SIGTERM, even if Spring's scheduler uses"
          + " virtual threads")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void shutdownDuringARunOnAVirtualThread() throws Exception {
    restartStopped();
    Call run = nextRunOn(WITH_SPRING_SCHEDULER);
    assertTrue(run.virtualThread());
    assertFinishesAfterSigterm(run);
  }

  /**
   * Returns when every member could take over at once. A restarted member assumes that it has just
   * promised a lease, so a hand-over to it waits until that lease is over.
   */
  private void restartStopped() throws Exception {
    for (String id : IDS) {
      if (!services.get(id).process().isAlive()) {
        start(id);
        Call startup = next(STARTUP);
        startup.succeed();
        Call run;
        do {
          run = next(JOB);
          run.succeed();
        } while (run.nanos() - startup.nanos() < ELECTION_TIME.toNanos());
      }
    }
  }

  /** Transfers the leadership to a member, and returns its first run, which is still open. */
  private Call nextRunOn(String id) throws Exception {
    Call run = next(JOB);
    if (!run.member().equals(id)) {
      services.get(run.member()).send("POST", "/transfer/" + id);
    }
    while (!run.member().equals(id)) {
      run.succeed();
      run = next(JOB);
    }
    return run;
  }

  private void assertFinishesAfterSigterm(Call run) throws Exception {
    ServiceProcess leader = services.get(run.member());
    int loggedBefore = leader.log().length();
    leader.terminate();
    try {
      assertNoRunFor(RUN_TIME);
      assertTrue(leader.log().contains("Graceful shutdown complete"), leader.log());
    } finally {
      run.succeed();
    }

    Call following = next(JOB);
    following.succeed();
    assertNotEquals(run.member(), following.member());
    assertTrue(following.term() > run.term());
    leader.process().waitFor();
    assertFalse(leader.log().contains("was interrupted in term"), leader.log());
    // The JDK removes Spring's bridge from java.util.logging as soon as the signal arrives.
    String shutdown = leader.log().substring(loggedBefore);
    String handOver =
        ".* INFO .* term=%d This member is ending its leadership.*".formatted(run.term());
    assertEquals(1, shutdown.lines().filter(line -> line.matches(handOver)).count(), shutdown);
  }

  @Test
  @Order(7)
  @DisplayName(
      "If the leader receives SIGTERM during a 15 s HTTP request, the next job run is delayed by"
          + " less than a second")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void shutdown() throws Exception {
    Duration limit = PERIOD.plusSeconds(1);
    List<Duration> gaps = new ArrayList<>(List.of(longestGapOfAShutdown()));
    while (gaps.getLast().compareTo(limit) >= 0 && gaps.size() < MEASUREMENTS) {
      gaps.add(longestGapOfAShutdown());
    }
    System.out.println("Longest gap between two runs, with a period of " + PERIOD + ": " + gaps);
    assertTrue(gaps.getLast().compareTo(limit) < 0, gaps::toString);
  }

  /** Terminates the leader during a request, and watches the job until that request ends. */
  private Duration longestGapOfAShutdown() throws Exception {
    restartStopped();
    Call run = next(JOB);
    String terminated = run.member();
    ServiceProcess leader = services.get(terminated);
    Future<HttpResponse<String>> response = leader.send("POST", "/slow");
    Call request = next(REQUEST);
    // The test has delayed this run, so the measurement begins with the next.
    run.succeed();
    run = next(JOB);
    run.succeed();

    leader.terminate();
    long longest = 0;
    while (run.nanos() - request.nanos() < REQUEST_TIME.toNanos()) {
      Call previous = run;
      run = next(JOB);
      run.succeed();
      longest = Math.max(longest, run.nanos() - previous.nanos());
    }

    assertNotEquals(terminated, run.member());
    assertFalse(response.isDone(), "the shutdown has not waited for the request");
    request.succeed();
    assertEquals(200, response.get().statusCode());
    leader.process().waitFor();
    return Duration.ofNanos(longest);
  }

  private void start(String id) throws IOException {
    String members =
        IDS.stream()
            .map(member -> member + "=127.0.0.1:" + electionPorts.get(member))
            .collect(Collectors.joining(","));
    Map<String, String> environment = new HashMap<>();
    environment.put("SPRING_CONFIG_LOCATION", folder.resolve("application.properties").toString());
    environment.put("ELECTION_ID", id);
    environment.put("ELECTION_MEMBERS", members);
    environment.put("ELECTION_STATE", folder.resolve(id).toString());
    // A busy machine does not cost this lease, and only a hand-over is faster than its 2 s.
    environment.put("ELECTION_TIMING", "wide");
    environment.put("REPORT_PERIOD", PERIOD.toString());
    environment.put("BACKEND_PORT", Integer.toString(backend.port()));
    environment.put("SPRING_MAIN_LAZYINITIALIZATION", "true");
    environment.put("SPRING_THREADS_VIRTUAL_ENABLED", "" + !id.equals("a"));
    environment.put("ELECTION_PLATFORM_THREADS", "" + id.equals("a"));
    if (id.equals(WITH_SPRING_SCHEDULER)) {
      environment.put("SPRING_PROFILES_ACTIVE", "guarded");
      environment.put("ELECTION_TASK_GRACE", "10s");
    }
    environment.put("MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE", "health,metrics");
    environment.put("MANAGEMENT_ENDPOINT_HEALTH_SHOWDETAILS", "always");
    Path log = Path.of("target", id + ".log");
    services.put(id, ServiceProcess.start(environment, httpPorts.get(id), log));
  }

  private void assertNoRunFor(Duration time) throws Exception {
    Optional<Call> run = backend.poll(JOB, time);
    if (run.isPresent()) {
      // A call that stays open would block that member's scheduler for the remaining tests.
      run.get().succeed();
    }
    assertEquals(Optional.empty(), run);
  }

  private Call next(Backend.Kind kind) throws Exception {
    Optional<Call> call = backend.poll(kind, PATIENCE);
    if (call.isPresent()) {
      return call.get();
    }
    StringBuilder message = new StringBuilder("no call of kind " + kind + " within " + PATIENCE);
    for (String id : IDS) {
      message.append("\nLog of ").append(id).append(":\n").append(services.get(id).log());
    }
    throw new AssertionError(message);
  }

  private static double meter(ServiceProcess service, String name) throws Exception {
    String body = get(service, "/actuator/metrics/" + name);
    Matcher value = Pattern.compile("\"value\":([\\d.]+)").matcher(body);
    assertTrue(value.find(), body);
    return Double.parseDouble(value.group(1));
  }

  private static String get(ServiceProcess service, String path) throws Exception {
    HttpResponse<String> response = service.send("GET", path).get();
    assertEquals(200, response.statusCode(), path + ": " + response.body());
    return response.body();
  }
}
