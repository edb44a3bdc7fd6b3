/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionHealth.Condition;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Input;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A test for each row of the table in {@link ElectionHealth}. */
@DisplayName("A member's liveness and readiness")
class ElectionHealthTest {

  private static final Member VOTER = Member.of("a", "place-1");
  private static final Member OBSERVER = Member.of("b", "place-2").asObserver();

  private final InMemoryNetwork network = new InMemoryNetwork();

  @AfterEach
  void end() {
    network.close();
  }

  private ElectionBuilder member(String id) {
    return Clusters.builder(id, Clusters.CALM).transport(network.transport());
  }

  private ElectionBuilder voter() {
    return Clusters.configure(member("a"), Clusters.QUICK).member(VOTER).member(OBSERVER);
  }

  private static void awaitHealth(Election member, Condition expected) {
    Await.until("it is " + expected, () -> member.health().condition() == expected, member::health);
  }

  private static void assertHealth(
      boolean live, boolean ready, String detail, ElectionHealth health) {
    assertEquals(live, health.live(), health::toString);
    assertEquals(ready, health.ready(), health::toString);
    assertTrue(health.detail().contains(detail), health::toString);
  }

  @Test
  @DisplayName("A member that has not been started is live but not ready")
  void notStarted() {
    assertHealth(true, false, "has not been started", ElectionHealth.NOT_STARTED);
  }

  @Test
  @DisplayName("A member that is waiting to join a cluster is live but not ready")
  void joining() {
    try (Election joiner = member("c").volatileVotes().joining("place-3").start()) {
      assertEquals(Condition.JOINING, joiner.health().condition());
      assertHealth(true, false, "is waiting to join a cluster", joiner.health());
    }
  }

  @Test
  @DisplayName("A member without a leader is live but not ready")
  void noLeader() {
    try (Election alone = member("b").volatileVotes().member(VOTER).member(OBSERVER).start()) {
      assertEquals(Condition.NO_LEADER, alone.health().condition());
      assertHealth(true, false, "No leader: ", alone.health());
    }
  }

  @Test
  @DisplayName("A leader and an observer are live and ready, and a closed member is neither")
  void leaderAndObserver() {
    Election observer = member("b").volatileVotes().member(VOTER).member(OBSERVER).start();
    Election leader = voter().volatileVotes().start();
    try (leader;
        observer) {
      awaitHealth(leader, Condition.WELL);
      assertHealth(true, true, "'a' leads term 1", leader.health());
      awaitHealth(observer, Condition.WELL);
      assertEquals(Role.OBSERVER, observer.status().role());
      assertHealth(true, true, "'a' leads term 1", observer.health());
    }
    assertEquals(Condition.CLOSED, observer.health().condition());
    assertHealth(false, false, "closed", observer.health());
  }

  @Test
  @DisplayName("A member that has failed is neither live nor ready")
  void failed() {
    TestStore disk = new TestStore();
    try (Election member =
        Clusters.configure(member("a"), Clusters.QUICK).voteStore(disk).member(VOTER).start()) {
      awaitHealth(member, Condition.WELL);
      disk.fail();
      // Not reset(), which throws if a pending write has already made the member fail.
      ((DefaultElection) member).parts().blocking().submit(new Input.ResetRequested());
      awaitHealth(member, Condition.FAILED);
      assertHealth(false, false, "no space left on the device", member.health());
    }
  }
}
