/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

@DisplayName("Three replicas whose nightly run has failed, and a Prometheus with alerts.yaml")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Prometheus")
@Timeout(600)
class FailedRunAlertTest {

  private static final Path RULES =
      Path.of(System.getProperty("page")).resolveSibling("../examples/prometheus/alerts.yaml");
  private static final String JOB = "invoices";
  private static final String FIRING =
      "ALERTS{alertname='ElectionJobFailed', alertstate='firing', name='" + JOB + "'}";

  private final List<String> electionAddresses =
      Stream.generate(FreePorts::nextAddress).limit(3).toList();
  private final List<Integer> httpPorts = Stream.generate(FreePorts::next).limit(3).toList();
  private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();
  @TempDir private Path folder;
  private Prometheus prometheus;

  @EnableAutoConfiguration
  static class Service {

    /** With this window, the first leader runs last night's tick at any time of the day. */
    @LeaderScheduled(name = JOB, cron = "0 0 2 * * *", atLeastOnceWithin = "2d")
    void invoices() throws IOException {
      throw new IOException("thrown by the test");
    }
  }

  @AfterEach
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
    replicas.parallelStream().forEach(ConfigurableApplicationContext::close);
  }

  @Test
  @DisplayName("The alert names the job, outlasts a rolling deployment, and ends after a success")
  void outlastsDeployment() throws Exception {
    // Only the rules' waiting times are shortened. alerts-test.yaml tests the real ones.
    String rules = Files.readString(RULES).replaceAll("for: \\d+m", "for: 2s");
    prometheus = new Prometheus(folder, rules, "/actuator/prometheus", httpPorts);
    for (int index = 0; index < 3; index++) {
      replicas.add(start(index));
    }
    Await.until("the alert fires", () -> prometheus.value(FIRING).isPresent(), prometheus::log);
    Optional<Double> activeSince = activeSince();
    assertTrue(activeSince.isPresent());

    for (int index = 0; index < 3; index++) {
      replicas.get(index).close();
      replicas.set(index, start(index));
      awaitVoters();
    }

    awaitEvaluation();
    assertTrue(prometheus.value(FIRING).isPresent(), "the deployment has ended the alert");
    assertEquals(activeSince, activeSince(), "the alert has ended and begun again");

    assertTrue(leader().runJobIfLeader(JOB, _ -> {}));
    Await.until("the alert ends", () -> prometheus.value(FIRING).isEmpty(), prometheus::log);
  }

  /** The lease outlasts a stall of the machine, so only the test moves the leadership. */
  private ConfigurableApplicationContext start(int index) {
    return new SpringApplicationBuilder(Service.class)
        .run(
            "--election.replicas=" + String.join(",", electionAddresses),
            "--election.replica-address=" + electionAddresses.get(index),
            "--election.lease=5s",
            "--management.endpoints.web.exposure.include=prometheus",
            "--server.address=127.0.0.1",
            "--server.port=" + httpPorts.get(index),
            "--spring.main.banner-mode=off",
            "--logging.level.root=off");
  }

  private Stream<Election> members() {
    return replicas.stream().map(replica -> replica.getBean(Election.class));
  }

  private Election leader() {
    Await.until("a replica leads", () -> members().anyMatch(Election::isLeader));
    return members().filter(Election::isLeader).findAny().orElseThrow();
  }

  /** Waits as a rollout does, and until Prometheus has scraped the new replica. */
  private void awaitVoters() {
    Await.until("all replicas are ready", () -> members().allMatch(each -> each.health().ready()));
    leader();
    awaitEvaluation();
  }

  /** Waits until Prometheus has scraped all replicas, and has then evaluated the rules. */
  private void awaitEvaluation() {
    double now = prometheus.value("vector(time())").orElseThrow();
    String scraped = "count(timestamp(election_job_failed) > %f) == 3".formatted(now + 2);
    Await.until("all are scraped", () -> prometheus.value(scraped).isPresent(), prometheus::log);
  }

  /** Prometheus sets this time anew whenever the rule's condition begins to hold. */
  private Optional<Double> activeSince() {
    return prometheus.value("ALERTS_FOR_STATE{alertname='ElectionJobFailed'}");
  }
}
