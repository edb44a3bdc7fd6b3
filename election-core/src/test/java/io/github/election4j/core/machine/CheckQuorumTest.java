/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Check-quorum: thesis 6.2; design, section 3 rule 7. */
class CheckQuorumTest {

  @Test
  @DisplayName(
      "Thesis 6.2: a leader steps down when its lease expires without replies from a quorum")
  void stepsDown() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");

    a.pass(MachineDriver.LEASE + 1);

    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(1, a.term());
    assertEquals(Optional.empty(), a.view().leader());
    assertEquals(
        "its lease expired without replies from a quorum (missing: b, c)",
        a.events(ElectionEvent.LeadershipLost.class).getFirst().reason());
  }

  @Test
  @DisplayName("Thesis 6.2: a leader stays active while a minority of followers is silent")
  void minorityMayBeSilent() {
    MachineDriver a = MachineDriver.leading("a", "b", "c", "d", "e");

    for (int round = 0; round < 40; round++) {
      a.pass(MachineDriver.HEARTBEAT);
      a.acknowledge("c");
      a.acknowledge("e");
      assertTrue(a.isActive());
    }

    assertEquals(Role.LEADER, a.role());
  }

  @Test
  @DisplayName("Thesis 6.2: a leader stays active if every second round of heartbeats is lost")
  void oneLostRound() {
    MachineDriver a = MachineDriver.leading("a", "b", "c");

    for (int round = 0; round < 40; round++) {
      a.pass(MachineDriver.HEARTBEAT);
      if (round % 2 == 1) {
        a.acknowledge("b");
      }
    }

    assertEquals(Role.LEADER, a.role());
    assertTrue(a.isActive());
  }
}
