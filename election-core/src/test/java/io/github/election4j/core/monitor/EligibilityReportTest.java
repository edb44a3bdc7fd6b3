/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.driver.context.Eligibility.Reason;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.ManualPlatform;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.ConfigurationId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Health reports of a member that is not eligible to lead")
class EligibilityReportTest {

  private static final Member A = Member.of("a", "place-1");
  private static final Member B = Member.of("b", "place-2");

  private final ManualPlatform clock = new ManualPlatform();
  private final HealthCheck health =
      new HealthCheck(
          () -> A,
          77,
          new AdvisedCommands("default"),
          TestSettings.machine(TestSettings.LOCAL),
          clock,
          new PeerStatsTable(),
          new LeaderSilence(1, () -> 100, clock.nanoTime()));

  private static NodeView view(Optional<Leader> leader, Member... members) {
    return new NodeView(
        Role.FOLLOWER,
        1,
        leader,
        Lease.NONE,
        new NodeView.Cluster(
            Configurations.bootstrap(List.of(members))
                .mapMembers(each -> each.withIdentity(77))
                .withId(new ConfigurationId(1, 1)),
            Optional.empty()));
  }

  @Test
  @DisplayName(
      "If there is no leader although enough voters are reachable, an ineligible member reports"
          + " its ineligibility as the reason")
  void noLeader() {
    health.setIneligible(Set.of(Reason.TASK_FAILED, Reason.APPLICATION));
    assertEquals(
        "No leader: 1 of 1 voters reachable, 1 needed. This member is not eligible to lead, because"
            + " its application is starting or stopping, or has called eligible(false), and a task"
            + " has failed.",
        health.describe(view(Optional.empty(), A)));
  }

  @Test
  @DisplayName(
      "An ineligible member without a leader also reports how many voters are reachable and how"
          + " many are needed")
  void noQuorum() {
    health.setIneligible(Set.of(Reason.TASK_HANGS));
    String said = health.describe(view(Optional.empty(), A, B));
    assertTrue(
        said.contains("1 of 2 voters reachable, 2 needed. This member is not eligible"), said);
  }

  @Test
  @DisplayName(
      "An ineligible member that follows a leader is ready, and its health detail explains why the"
          + " member is not eligible")
  void withLeader() {
    NodeView led = view(Optional.of(new Leader("b", "place-2", 1)), A, B);
    health.setIneligible(Set.of(Reason.APPLICATION));
    assertTrue(health.health(led).ready());
    assertEquals(
        "'b' leads term 1. This member is not eligible to lead, because its application is starting"
            + " or stopping, or has called eligible(false).",
        health.health(led).detail());
    health.setIneligible(Set.of());
    assertEquals("'b' leads term 1", health.health(led).detail());
  }
}
