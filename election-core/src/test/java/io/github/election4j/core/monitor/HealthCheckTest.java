/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionHealth.Condition;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.ManualPlatform;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.Configuration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The conditions that a running member leaves before a test could see them. */
@DisplayName("A member's health status")
class HealthCheckTest {

  private static final Configuration BOOTSTRAPPED =
      Configurations.bootstrap(
          List.of(Member.of("a", "place-1"), Member.of("b", "place-2").asObserver()));

  private static NodeView view(Role role, Lease lease, Configuration configuration) {
    return new NodeView(
        role,
        1,
        Optional.of(new Leader("a", "place-1", 1)),
        lease,
        new NodeView.Cluster(configuration, Optional.empty()));
  }

  @Test
  @DisplayName(
      "A member is not ready if other members report a leader but the member is not receiving that"
          + " leader's heartbeats")
  void leaderUnheard() {
    NodeView view = view(Role.FOLLOWER, Lease.NONE, BOOTSTRAPPED);
    assertEquals(Condition.LEADER_UNHEARD, HealthCheck.condition(view, true, 10));
    assertEquals(Condition.WELL, HealthCheck.condition(view, false, 10));
    assertLiveAndNotReady(new ElectionHealth(Condition.LEADER_UNHEARD, ""));
  }

  @Test
  @DisplayName("A leader is not ready before it becomes active or after its lease has expired")
  void leaderNotActive() {
    NodeView view = view(Role.LEADER, new Lease(true, 20, 30), BOOTSTRAPPED);
    assertEquals(Condition.LEADER_NOT_ACTIVE, HealthCheck.condition(view, false, 10));
    assertEquals(Condition.WELL, HealthCheck.condition(view, false, 20));
    assertEquals(Condition.LEADER_NOT_ACTIVE, HealthCheck.condition(view, false, 30));
    assertLiveAndNotReady(new ElectionHealth(Condition.LEADER_NOT_ACTIVE, ""));
  }

  @Test
  @DisplayName(
      "A member is not ready until the discovered initial members have agreed on the member list")
  void gathering() {
    Configuration gathered = new Configuration(BOOTSTRAPPED.id(), -1, BOOTSTRAPPED.members());
    NodeView view = view(Role.FOLLOWER, Lease.NONE, gathered);
    assertEquals(Condition.JOINING, HealthCheck.condition(view, false, 10));
  }

  @Test
  @DisplayName("An active leader reports no problem while it is still completing the bootstrap")
  void activeDuringBootstrap() {
    ManualPlatform clock = new ManualPlatform();
    long now = clock.nanoTime();
    HealthCheck check = checkOf("a", clock);
    Configuration gathered = new Configuration(BOOTSTRAPPED.id(), -1, BOOTSTRAPPED.members());

    assertTrue(check.trouble(view(Role.LEADER, Lease.NONE, gathered)).isPresent());
    assertEquals(
        Optional.empty(),
        check.trouble(view(Role.LEADER, new Lease(true, now, now + 10), gathered)));
  }

  @Test
  @DisplayName(
      "A persistent member is not ready if its leader's configuration does not list it, and names"
          + " the command that adds it")
  void outsideConfiguration() {
    NodeView view = view(Role.OBSERVER, Lease.NONE, BOOTSTRAPPED);
    HealthCheck outside = checkOf("w", new ManualPlatform());

    assertEquals(Condition.JOINING, outside.health(view).condition());
    assertTrue(outside.trouble(view).orElse("").contains("election members add w=place-w"));
    assertEquals(Condition.WELL, checkOf("b", new ManualPlatform()).health(view).condition());
    outside.replica = true;
    assertEquals(Condition.WELL, outside.health(view).condition());
  }

  private static HealthCheck checkOf(String id, ManualPlatform clock) {
    return new HealthCheck(
        () -> Member.of(id, "place-" + id),
        1,
        new AdvisedCommands("default"),
        TestSettings.machine(TestSettings.LOCAL),
        clock,
        new PeerStatsTable(),
        new LeaderSilence(1, () -> 100, clock.nanoTime()));
  }

  private static void assertLiveAndNotReady(ElectionHealth health) {
    assertTrue(health.live() && !health.ready(), health::toString);
  }
}
