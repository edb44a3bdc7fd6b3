/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.testkit.FreePorts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The advice to set election.standalone")
class StandaloneAdviceTest {
  private static final String WAITING = "Waiting for 2 of 3 replicas to start: b, c.";

  private static Election start(String replicas, String address) {
    return Election.builder().replicas(replicas).replicaAddress(address).start();
  }

  private static boolean isAdvised(String replicas, Election election) {
    StandaloneAdvice advice = new StandaloneAdvice(replicas);
    advice.follow(election);
    return advice.addTo(WAITING).contains("standalone");
  }

  @Test
  @DisplayName(
      "It needs a list of this machine's addresses, and ends for good when another replica has"
          + " answered")
  void onlyAloneOnOneMachine() throws Exception {
    String first = FreePorts.nextAddress();
    String second = FreePorts.nextAddress();

    String list = first + "," + second;
    try (Election election = start(list, first)) {
      assertTrue(isAdvised(list, election));
      assertTrue(isAdvised("localhost:1, [::1]:2", election));
      for (String other : List.of("", list + ",192.0.2.1:7400", "report-peers:7400")) {
        assertFalse(isAdvised(other, election), other);
      }

      try (Election other = start(list, second)) {
        other.awaitLeader(Duration.ofSeconds(30));
      }

      assertFalse(isAdvised(list, election));
    }
  }
}
