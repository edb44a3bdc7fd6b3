/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.Role;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The minimum quorum: design, section 5. */
class MinimumQuorumTest {

  private static MachineDriver withMinimum(int minimumQuorum, String... ids) {
    return MachineDriver.of(
        MachineDriver.membersOf(ids),
        MachineDriver.settings(Activation.WHEN_EXCLUSIVE, minimumQuorum),
        Optional.empty());
  }

  @Test
  @DisplayName(
      "Design, section 5: no election starts if the cluster has fewer voters than the"
          + " minimum quorum")
  void tooFewVoters() {
    MachineDriver a = withMinimum(3, "a", "b", "o:observer");

    a.pass(10 * MachineDriver.MAX_ELECTION);

    assertEquals(Role.FOLLOWER, a.role());
    assertEquals(0, a.term());
  }

  @Test
  @DisplayName("Design, section 5: a sole voter does not lead if the minimum quorum is two")
  void notAlone() {
    MachineDriver a = withMinimum(2, "a");

    a.pass(10 * MachineDriver.MAX_ELECTION);

    assertEquals(Role.FOLLOWER, a.role());
    assertFalse(a.isActive());
  }

  @Test
  @DisplayName(
      "Design, section 5: if the minimum quorum exceeds the majority, a candidate needs"
          + " pre-votes and votes from the minimum quorum")
  void votesNeeded() {
    MachineDriver a = withMinimum(4, "a", "b", "c", "d", "e").untilPreCandidate();

    a.grantPreVote("b");
    a.grantPreVote("c");
    assertEquals(Role.PRE_CANDIDATE, a.role());
    a.grantPreVote("d");
    a.grantVote("b", 0);
    a.grantVote("c", 0);
    assertEquals(Role.CANDIDATE, a.role());
    a.grantVote("e", 0);

    assertEquals(Role.LEADER, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 5: if the minimum quorum exceeds the majority, a leader needs replies"
          + " from the minimum quorum to renew its lease")
  void answersNeeded() {
    MachineDriver a = withMinimum(3, "a", "b", "c").elect("b", "c");
    a.grantVote("c", 0);
    assertTrue(a.isActive());

    a.pass(MachineDriver.HEARTBEAT);
    a.acknowledge("b");
    a.pass(MachineDriver.HEARTBEAT);
    a.acknowledge("b");
    a.pass(MachineDriver.HEARTBEAT);

    assertFalse(a.isActive());
    assertEquals(Role.FOLLOWER, a.role());
  }
}
