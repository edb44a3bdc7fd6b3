/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.transport.inmemory.ManualElection;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

@DisplayName("A member's Micrometer meters")
class ElectionMetersTest {

  private static final String UNAVAILABLE = "election.voters.unavailable";

  @Test
  @DisplayName(
      "After a leader is isolated, its meters report the lost lease, and the new leader's meters"
          + " report one unavailable voter")
  void losses() throws Exception {
    try (InMemoryCluster cluster = InMemoryCluster.of(3)) {
      List<MeterRegistry> all = cluster.members().stream().map(ElectionMetersTest::bind).toList();
      String first = cluster.awaitLeader(Await.TIMEOUT).id();
      MeterRegistry isolated = bind(cluster.member(first));
      Await.until("all voters answer", () -> sum(all, UNAVAILABLE) == 0);

      cluster.network().isolate(first);

      Await.until("it has no leader", () -> value(isolated, "election.leader.absence") > 0);
      Await.until("it has lost its lease", () -> lost(isolated, "lease_ended") > 0);
      cluster.awaitLeaderOtherThan(first, Await.TIMEOUT);
      Await.until("only the new leader counts it", () -> sum(all, UNAVAILABLE) == 1);
      assertEquals(0, value(isolated, UNAVAILABLE));
      assertEquals(0, value(isolated, "election.ready"));
      assertEquals(1, value(isolated, "election.live"));
      assertEquals(0, value(isolated, "election.replica.stalled"));
    }
  }

  @Test
  @DisplayName("A standalone member's Micrometer meters report a failing job")
  void standalone() {
    try (ManualElection election = new ManualElection("standalone").grant()) {
      MeterRegistry meters = bind(election);
      assertEquals(1, value(meters, "election.ready"));
      assertEquals(0, value(meters, "election.leader.absence"));
      assertEquals(0, value(meters, "election.task.failing"));
      assertTrue(Double.isNaN(value(meters, "election.certificate.expiry")));

      assertThrows(
          IOException.class,
          () ->
              election.runJobIfLeader(
                  "report",
                  leadership -> {
                    throw new IOException("planned");
                  }));

      assertEquals(1, value(meters, "election.task.failing"));
      assertEquals(1, value(meters, "election.task.failures"));
    }
  }

  @Test
  @DisplayName(
      "The meter election.task.hanging reports a task that keeps running after its member has"
          + " stopped leading")
  void hanging() {
    Semaphore started = new Semaphore(0);
    Semaphore end = new Semaphore(0);
    try (ManualElection election = new ManualElection("a", Duration.ZERO).grant()) {
      MeterRegistry meters = bind(election);
      election.whileLeader(leadership -> {
        started.release();
        end.acquireUninterruptibly();
      });
      started.acquireUninterruptibly();
      assertEquals(0, value(meters, "election.task.hanging"));

      election.lose();

      Await.until("the task hangs", () -> value(meters, "election.task.hanging") == 1);
    } finally {
      end.release();
    }
  }

  @Test
  @DisplayName("With election.enabled=false, the starter does not register any meters")
  void disabled() {
    MeterRegistry registry = new SimpleMeterRegistry();
    try (ConfigurableApplicationContext application =
        new JobApplication(Object.class).run("--election.enabled=false")) {
      application.getBean("electionMetrics", MeterBinder.class).bindTo(registry);
    }

    assertEquals(List.of(), registry.getMeters());
  }

  private static MeterRegistry bind(Election election) {
    MeterRegistry meters = new SimpleMeterRegistry();
    new ElectionMeters(election).bindTo(meters);
    return meters;
  }

  private static double value(MeterRegistry meters, String name) {
    return meters.get(name).meter().measure().iterator().next().getValue();
  }

  private static double sum(List<MeterRegistry> all, String name) {
    return all.stream().mapToDouble(meters -> value(meters, name)).sum();
  }

  private static double lost(MeterRegistry meters, String cause) {
    return meters.get("election.leaderships.lost").tag("cause", cause).functionCounter().count();
  }
}
