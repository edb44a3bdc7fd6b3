/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.internal.adapter.HostedMember;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The advice to set election.standalone")
class StandaloneAdviceTest {

  private static Election start(String replicas, String address) {
    return Election.builder().replicas(replicas).replicaAddress(address).start();
  }

  /** Returns whether the starter gives the advice to a member with this list. */
  private static boolean isGiven(String replicas) {
    List<Object> calls = new ArrayList<>();
    Object member =
        Proxy.newProxyInstance(
            Election.class.getClassLoader(),
            new Class<?>[] {Election.class, HostedMember.class},
            (proxy, method, arguments) -> calls.add(method));
    StandaloneAdvice.addTo((Election) member, replicas);
    return !calls.isEmpty();
  }

  private static void awaitHealth(Election election, String text, boolean isAdvised) {
    Await.until(
        "the health says: " + text,
        () -> {
          String detail = election.health().detail();
          return detail.contains(text) && detail.contains("election.standalone") == isAdvised;
        },
        election::health);
  }

  @Test
  @DisplayName("It needs a list of this machine's addresses")
  void onlyOnOneMachine() {
    assertTrue(isGiven("localhost:1, [::1]:2"));
    for (String other : List.of("", "127.0.0.1:1,192.0.2.1:7400", "report-peers:7400")) {
      assertFalse(isGiven(other), other);
    }
  }

  @Test
  @DisplayName("It ends for good when another replica has answered")
  void onlyAlone() {
    String first = FreePorts.nextAddress();
    String second = FreePorts.nextAddress();
    String list = String.join(",", first, second, FreePorts.nextAddress());
    try (Election election = StandaloneAdvice.addTo(start(list, first), list)) {
      awaitHealth(election, "Waiting for 2 of 3 replicas to start", true);

      try (Election other = start(list, second)) {
        awaitHealth(election, "Waiting for 1 of 3 replicas to start", false);
        awaitHealth(other, "Waiting for 1 of 3 replicas to start", false);
      }
      awaitHealth(election, "Waiting for 2 of 3 replicas to start", false);
    }
  }
}
