/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.machine.Effect.MembersOutcome;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Design, section 4 rule 14: a task may have read the endless lease just before the change. */
@DisplayName("Adding voters to a cluster with a single voter")
class SoleVoterGrowthTest {

  private final MachineDriver a = MachineDriver.leading("a");

  /** Proposes members, which reply at once until nothing more happens without time passing. */
  private void growTo(String... ids) {
    a.step(new Input.MembersProposed(MachineDriver.membersOf(ids)));
    for (int round = 0; round < 10; round++) {
      List.of(ids).subList(1, ids.length).forEach(a::acknowledge);
    }
  }

  private void passWithReplies(long millis) {
    for (long passed = 0; passed < millis; passed++) {
      a.pass(1);
      a.acknowledge("b");
      a.acknowledge("c");
    }
  }

  private MembersOutcome outcome() {
    return a.effects(Effect.MembersProgress.class).getLast().outcome();
  }

  @Test
  @DisplayName(
      "A cluster that grows from one voter adds the third voter only after the leader has held"
          + " a time-limited lease for its full length")
  void thirdVoterWaits() {
    growTo("a", "b", "c");
    passWithReplies(MachineDriver.LEASE);
    assertEquals(2, a.configuration().voterCount());

    passWithReplies(MachineDriver.HEARTBEAT);

    assertEquals(3, a.configuration().voterCount());
    assertEquals(MembersOutcome.DONE, outcome());
  }

  @Test
  @DisplayName(
      "A cluster that grows from one voter does not add the third voter if the leader pauses"
          + " just after adding the second")
  void pause() {
    growTo("a", "b", "c");

    a.standStill(MachineDriver.MAX_ELECTION).acknowledge("b");

    assertFalse(a.isActive());
    assertEquals(2, a.configuration().voterCount());
  }

  @Test
  @DisplayName("A sole voter adds a second voter without waiting")
  void secondVoter() {
    growTo("a", "b");

    assertTrue(a.configuration().isVoter("b"));
    assertEquals(MembersOutcome.DONE, outcome());
  }
}
