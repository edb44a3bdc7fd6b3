/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.Member;
import io.github.election4j.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Renewal of a published lease between steps: design, section 4 rule 16. */
class LeaseRenewalTest {

  /** Close to the overflow of the clock, which the renewed leases cross. */
  private static final long NOW = Long.MAX_VALUE - 10;

  private static final Lease ENDS_SOON = new Lease(true, NOW - 1_000, NOW + 1);
  private static final long LENGTH = settings(1).leaseNanos();

  private static MachineSettings settings(int minimumQuorum) {
    return MachineDriver.settings(Activation.WHEN_EXCLUSIVE, minimumQuorum);
  }

  /** The members are voters, except for one with the id "observer". */
  private static NodeView view(Lease lease, String... ids) {
    List<Member> members =
        Stream.of(ids)
            .map(id -> id.equals("observer") ? Member.of(id, id).asObserver() : Member.of(id, id))
            .toList();
    NodeView.Cluster cluster =
        new NodeView.Cluster(Configurations.bootstrap(members), Optional.empty());
    return new NodeView(Role.LEADER, 7, Optional.empty(), lease, cluster);
  }

  private static NodeView renew(NodeView view, int minimumQuorum, Map<String, Long> sentNanos) {
    Confirmations leaseEnds =
        (peer, never) -> sentNanos.containsKey(peer) ? sentNanos.get(peer) + LENGTH : never;
    return new LeaseRenewal(() -> "a", settings(minimumQuorum)).renew(view, leaseEnds, NOW);
  }

  @Test
  @DisplayName(
      "Lease.isExpired() returns true at and after the lease's end time, unless the leader has"
          + " given up the lease")
  void expires() {
    assertFalse(ENDS_SOON.isExpired(NOW));
    assertTrue(ENDS_SOON.isExpired(NOW + 1));
    assertTrue(ENDS_SOON.isExpired(NOW + LENGTH));
    assertFalse(new Lease(false, NOW - 1_000, NOW).isExpired(NOW + 1));
  }

  @Test
  @DisplayName(
      "A lease is renewed from the send time of the latest heartbeat that a quorum has confirmed")
  void countsFromTheQuorum() {
    NodeView view = view(ENDS_SOON, "a", "b", "c", "d", "e");

    NodeView renewed = renew(view, 1, Map.of("b", NOW - 1, "c", NOW - 5, "d", NOW - 9));

    Lease longer = new Lease(true, ENDS_SOON.fromNanos(), NOW - 5 + LENGTH);
    assertEquals(view(longer, "a", "b", "c", "d", "e"), renewed);
  }

  @Test
  @DisplayName(
      "A lease is not renewed by silent voters, by observers, or by peers outside the"
          + " published configuration")
  void needsVotersOfTheView() {
    NodeView view = view(ENDS_SOON, "a", "b", "c", "observer");

    assertSame(view, renew(view, 1, Map.of()));
    assertSame(view, renew(view, 1, Map.of("observer", NOW, "stranger", NOW)));
  }

  @Test
  @DisplayName("A lease is not renewed by a majority that is smaller than the minimum quorum")
  void needsTheMinimumQuorum() {
    NodeView view = view(ENDS_SOON, "a", "b", "c");

    assertSame(view, renew(view, 3, Map.of("b", NOW)));
    assertEquals(NOW + LENGTH, renew(view, 3, Map.of("b", NOW, "c", NOW)).lease().untilNanos());
  }

  @Test
  @DisplayName(
      "A renewal never revives a lease that has expired or was given up, and never shortens a"
          + " lease")
  void onlyExtendsValidLeases() {
    for (Lease lease :
        List.of(
            new Lease(true, NOW - 1_000, NOW),
            new Lease(false, NOW - 1_000, NOW + 1),
            new Lease(true, NOW - 1_000, NOW + LENGTH),
            new Lease(true, NOW - 1_000, NOW + LENGTH + 1))) {
      NodeView view = view(lease, "a", "b", "c");
      assertSame(view, renew(view, 1, Map.of("b", NOW, "c", NOW)), lease::toString);
    }
  }
}
