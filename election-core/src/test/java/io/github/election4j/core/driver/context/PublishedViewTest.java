/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Role;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.wire.Configuration;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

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
}
