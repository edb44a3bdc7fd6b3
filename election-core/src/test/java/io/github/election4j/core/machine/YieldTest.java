/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Leadership returns to the preferred member: design, section 6 rule 9. */
@DisplayName("The hand-over to a member with a higher priority")
class YieldTest {

  private static final long STEADY = 2_000;

  /** The leader a, which the others have just elected. */
  private static MachineDriver leader(long steadyMillis, String... words) {
    MachineDriver a =
        MachineDriver.of(
            MachineDriver.membersOf(words),
            MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1, steadyMillis),
            Optional.empty());
    return a.elect(a.others().toArray(String[]::new));
  }

  private static void answered(MachineDriver a, long millis, String... peers) {
    for (long passed = 0; passed < millis && a.isActive(); passed += MachineDriver.HEARTBEAT) {
      a.pass(MachineDriver.HEARTBEAT);
      if (a.isActive()) {
        List.of(peers).forEach(a::acknowledge);
      }
    }
  }

  @Test
  @DisplayName(
      "A leader hands over to the highest-priority member once that member has been responsive for"
          + " the yieldAfter period")
  void handsOver() {
    MachineDriver a = leader(STEADY, "a:1", "b:2", "c:3");

    answered(a, STEADY - MachineDriver.HEARTBEAT, "b", "c");
    assertTrue(a.isActive());
    answered(a, 2 * MachineDriver.HEARTBEAT, "b", "c");
    a.step(new Input.TasksEnded(1));

    assertEquals(List.of("c"), a.asked(TimeoutNow.class));
  }

  @Test
  @DisplayName(
      "With yieldAfter, the transport may postpone the leader's timer only if no other member"
          + " has a higher priority")
  void looksAtAnswers() {
    MachineDriver preferred = leader(STEADY, "a:3", "b:2", "c:1");
    MachineDriver other = leader(STEADY, "a:1", "b:2", "c:3");

    answered(preferred, STEADY / 2, "b", "c");
    answered(other, STEADY / 2, "b", "c");

    assertTrue(preferred.machine().repetition().timerSlides(preferred.nowNanos()));
    assertFalse(other.machine().repetition().timerSlides(other.nowNanos()));
  }

  @Test
  @DisplayName(
      "With yieldAfter, a leader does not hand over to a higher-priority member that replies"
          + " only intermittently")
  void flapping() {
    MachineDriver a = leader(STEADY, "a:2", "b:1", "c:3");

    for (int times = 0; times < 20; times++) {
      answered(a, STEADY - MachineDriver.MAX_ELECTION, "b", "c");
      answered(a, MachineDriver.MAX_ELECTION, "b");
    }

    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "A leader keeps leading if no other member has a higher priority, or if yieldAfter is"
          + " disabled")
  void leadsOn() {
    MachineDriver highest = leader(STEADY, "a:3", "b:3", "c:2");
    MachineDriver usual = leader(0, "a:1", "b:2", "c:3");

    answered(highest, 10 * STEADY, "b", "c");
    answered(usual, 10 * STEADY, "b", "c");

    assertTrue(highest.isActive() && usual.isActive());
  }
}
