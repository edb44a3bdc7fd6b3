/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.MachineDriver.MILLISECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The times that follow from the default settings: design, section 7. */
class MachineSettingsTest {

  private final MachineSettings settings =
      MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1).stretchingUpTo(2_000 * MILLISECOND);

  @Test
  @DisplayName(
      "isDistant() returns true if four round trips to a peer take longer than the lease"
          + " minus one heartbeat interval")
  void distance() {
    long tolerated = settings.leastToleratedNanos();
    assertEquals(MachineDriver.LEASE - MachineDriver.HEARTBEAT, tolerated / MILLISECOND);
    assertFalse(settings.isDistant(tolerated / 4, settings.promiseNanos()));
    assertTrue(settings.isDistant(tolerated / 4 + 1, settings.promiseNanos()));
  }

  @Test
  @DisplayName(
      "With a maximum lease duration of 2 s, the election timeout is at most 4 s, the hand-over"
          + " timeout at most 5 s, and a failover at most 10 s")
  void atTheCeiling() {
    assertEquals(4_000 * MILLISECOND, settings.ceiling().maxElectionNanos());
    assertEquals(5_000 * MILLISECOND, settings.ceiling().handOverNanos());
    assertEquals(10_000 * MILLISECOND, settings.longestFailoverNanos());
  }
}
