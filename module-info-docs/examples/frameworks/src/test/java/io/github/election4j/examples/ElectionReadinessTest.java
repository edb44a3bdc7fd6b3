/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The readiness check of a replica")
class ElectionReadinessTest {

  @Test
  @DisplayName(
      "A replica's readiness check is DOWN until the first leader is elected, and then stays UP"
          + " even without a leader")
  void staysUp() throws IOException {
    Map<String, String> settings = Map.of("replicas", FreePorts.nextAddress());
    try (Election election = Election.builderFrom(settings, "").eligible(false).start()) {
      ElectionReadiness readiness = new ElectionReadiness(election);
      assertFalse(readiness.isUp());

      election.eligible(true);
      Await.until("the replica leads", election::isLeader);
      assertTrue(readiness.isUp());

      election.eligible(false);
      Await.until("there is no leader", () -> !election.health().ready());
      assertTrue(readiness.isUp());
    }
  }
}
