/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.Configuration;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The state snapshot that a node publishes to other threads")
class PublishedViewTest {

  private final PublishedView views =
      new PublishedView(
          view(Role.FOLLOWER, 1), SystemPlatform.INSTANCE, (before, after, now) -> {});

  private static NodeView view(Role role, long term) {
    long now = System.nanoTime();
    Lease lease =
        role == Role.LEADER
            ? new Lease(true, now, now + Duration.ofHours(1).toNanos())
            : Lease.NONE;
    return new NodeView(
        role,
        term,
        Optional.empty(),
        lease,
        new NodeView.Cluster(Configuration.NONE, Optional.empty()));
  }

  @Test
  @DisplayName(
      "Once a node has published the CLOSED state, a state machine step that finishes later cannot"
          + " overwrite that state")
  void endIsForGood() {
    assertTrue(views.publish(view(Role.CLOSED, 1)));
    assertFalse(views.publish(view(Role.LEADER, 2)));
    assertFalse(views.publish(view(Role.FAILED, 3)));
    assertEquals(Role.CLOSED, views.current().role());
    assertFalse(views.current().isActive(System.nanoTime()));
  }

  private static NodeView leading(long untilNanos) {
    return new NodeView(
        Role.LEADER,
        1,
        Optional.empty(),
        new Lease(true, 0, untilNanos),
        new NodeView.Cluster(Configuration.NONE, Optional.empty()));
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 18: the longest renewal is remembered after shorter leases have"
          + " replaced it")
  void remembersLongestRenewal() {
    views.publish(leading(100));
    views.renew(current -> leading(300), 0);
    views.publish(leading(100));
    views.renew(current -> leading(200), 0);
    views.publish(view(Role.FOLLOWER, 1));

    assertEquals(Optional.of(leading(300)), views.endRenewals());
  }

  @Test
  @DisplayName(
      "Design, section 4 rule 18: a renewal that is paused until the repetitions have ended is not"
          + " published")
  void cancelsPausedRenewal() {
    views.publish(leading(100));

    views.renew(
        current -> {
          assertEquals(Optional.empty(), views.endRenewals());
          return leading(300);
        },
        0);

    assertEquals(leading(100), views.current());
  }

  @ParameterizedTest
  @EnumSource(names = {"CLOSED", "FAILED"})
  @DisplayName(
      "Design, section 4 rule 18: a member that has ended keeps its port for a renewal that a"
          + " shorter lease has replaced")
  void leaseLeftCoversRenewal(Role last) {
    MachineSettings settings =
        TestSettings.fixed(
                new MachineSettings.Timing(10, 100, 200, 1_000, 0),
                100,
                0,
                1,
                Activation.WHEN_EXCLUSIVE)
            .stretchingUpTo(1_000);
    views.publish(leading(200));
    views.renew(current -> leading(900), 0);
    views.publish(leading(200));
    views.publish(view(last, 1));

    assertEquals(900, views.leaseLeftNanos(settings, 0));
  }
}
