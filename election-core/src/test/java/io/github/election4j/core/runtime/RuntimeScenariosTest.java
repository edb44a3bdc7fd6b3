/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent.RoleChanged;
import io.github.election4j.ElectionException;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.NotLeaderException;
import io.github.election4j.Role;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What programs ask of members. Who is elected when, the scenarios of the machine say. */
@DisplayName("Operations on members connected by a network")
class RuntimeScenariosTest {

  private static final Duration PATIENCE = Await.TIMEOUT;

  @Test
  @DisplayName("On a follower, resign() throws an exception that identifies the leader")
  void resignOnFollower() {
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Leader leader = Clusters.agreed(cluster);
      Election follower = cluster.member(Clusters.other(cluster, leader));
      NotLeaderException refused =
          assertThrows(NotLeaderException.class, () -> follower.resign(PATIENCE));
      assertEquals(leader, refused.leader().orElseThrow());
      assertTrue(
          refused.getMessage().contains("'%s'".formatted(leader.id())), refused.getMessage());
    }
  }

  @Test
  @DisplayName(
      "A leadership transfer to an unresponsive member is refused, and the leader keeps leading")
  void transferToSilentMember() {
    Map<String, Recorder> recorders = new ConcurrentHashMap<>();
    try (InMemoryCluster cluster = Clusters.calm(3, recorders)) {
      Leader leader = Clusters.agreed(cluster);
      String silent = Clusters.other(cluster, leader);
      cluster.network().isolate(silent);
      Await.until(
          "the silent one seeks an election",
          () ->
              recorders.get(silent).events(RoleChanged.class).stream()
                  .anyMatch(change -> change.to() == Role.PRE_CANDIDATE));
      Election election = cluster.member(leader.id());
      Await.until(
          "the leader misses it, too",
          () ->
              election.status().peers().stream()
                  .filter(peer -> peer.member().id().equals(silent))
                  .flatMap(peer -> peer.sinceContact().stream())
                  .anyMatch(since -> since.compareTo(election.timing().maxElectionTimeout()) > 0));
      ElectionException refused =
          assertThrows(ElectionException.class, () -> election.transferTo(silent, PATIENCE));
      assertTrue(refused.getMessage().contains("'%s'".formatted(silent)), refused.getMessage());
      assertTrue(election.isLeader());
      assertEquals(leader, election.leader().orElseThrow());
    }
  }

  @Test
  @DisplayName(
      "A leadership transfer to the current leader succeeds and changes nothing, so a transfer can"
          + " safely be retried")
  void transferToTheLeader() throws Exception {
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Leader leader = Clusters.agreed(cluster);
      Election election = cluster.member(leader.id());
      assertEquals(leader, election.transferTo(leader.id(), PATIENCE));
      assertTrue(election.isLeader());
    }
  }

  @Test
  @DisplayName(
      "updateMembers() refuses a member with an invalid id or an empty or duplicate address, and"
          + " changes nothing")
  void unusableMembers() {
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Election leader = cluster.member(Clusters.agreed(cluster).id());
      List<Member> members = leader.status().members();
      for (Member wrong :
          List.of(Member.of("n 4", "n4"), Member.of("n4", ""), Member.of("n4", "n1"))) {
        List<Member> wanted = new ArrayList<>(members);
        wanted.add(wrong);
        ElectionException refused =
            assertThrows(ElectionException.class, () -> leader.updateMembers(wanted, PATIENCE));
        assertFalse(refused instanceof NotLeaderException, refused::getMessage);
      }
      assertEquals(members, leader.status().members());
      assertTrue(leader.isLeader());
    }
  }

  @Test
  @DisplayName("After reset(), a follower follows the same leader again")
  void reset() {
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Leader leader = Clusters.agreed(cluster);
      cluster.member(Clusters.other(cluster, leader)).reset();
      assertEquals(leader, Clusters.agreed(cluster));
    }
  }
}
