/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.core.driver.VirtualCluster;
import io.github.election4j.core.driver.VirtualCluster.Link;
import io.github.election4j.core.driver.VirtualMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tries all 64 network graphs of three nodes, in which each direction of each link is open or cut.
 * If any node is connected to a quorum in both directions, a leader is elected and keeps leading.
 */
class ConnectivityTest {

  private static final List<String> IDS = List.of("a", "b", "c");
  private static final List<Link> LINKS =
      List.of(
          new Link("a", "b"),
          new Link("b", "a"),
          new Link("a", "c"),
          new Link("c", "a"),
          new Link("b", "c"),
          new Link("c", "b"));
  private static final int GRAPHS = 1 << 6;
  private static final int SEEDS = Integer.getInteger("connectivity.seeds", 1);
  private static final int SEEDS_OF_EACH_LEADER = (SEEDS + 2) / 3;
  private static final long BOUND = 3 * MachineDriver.MAX_ELECTION;

  /** Long enough for every follower that gets no heartbeats to time out. */
  private static final long STAYS = 3 * MachineDriver.MAX_ELECTION;

  @Test
  @Tag("thorough")
  @DisplayName(
      "For every combination of broken links, three new nodes elect a leader in time if and only if"
          + " a quorum is connected")
  void fromTheStart() {
    int graphsWithLeader = 0;
    for (int graph = 0; graph < GRAPHS; graph++) {
      for (int seed = 0; seed < SEEDS; seed++) {
        VirtualCluster cluster = cluster(seed);
        connect(cluster, graph);
        cluster.bootstrap(MachineDriver.membersOf("a", "b", "c"));
        checkLeader(cluster, graph, "graph %s, seed %d".formatted(words(graph), seed));
      }
      graphsWithLeader += hasConnectedPair(graph) ? 1 : 0;
    }
    assertEquals(37, graphsWithLeader);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "For every combination of broken links, a leader that reaches a quorum keeps leading, and"
          + " otherwise a connected quorum elects a new leader")
  void fromALeader() {
    for (int graph = 0; graph < GRAPHS; graph++) {
      for (String leader : IDS) {
        for (int seed = 0; seed < SEEDS_OF_EACH_LEADER; seed++) {
          VirtualCluster cluster = ledBy(leader, seed);
          long term = cluster.member(leader).view().term();
          String where = "graph %s, led by %s, seed %d".formatted(words(graph), leader, seed);
          connect(cluster, graph);
          checkLeader(cluster, graph, where);
          if (isConnected(graph, leader)) {
            assertEquals(List.of(leader), active(cluster), where);
            assertEquals(term, cluster.member(leader).view().term(), where);
          }
        }
      }
    }
  }

  // ---- checks

  private static void checkLeader(VirtualCluster cluster, int graph, String where) {
    cluster.pass(Duration.ofMillis(BOUND));
    List<String> active = active(cluster);
    if (!hasConnectedPair(graph)) {
      assertEquals(List.of(), active, where);
      return;
    }
    assertEquals(1, active.size(), where + ": active " + active);
    String leader = active.getFirst();
    assertTrue(isConnected(graph, leader), where + ": " + leader + " is not connected");
    long term = cluster.member(leader).view().term();
    for (long passed = 0; passed < STAYS; passed += MachineDriver.HEARTBEAT) {
      cluster.pass(Duration.ofMillis(MachineDriver.HEARTBEAT));
      assertEquals(List.of(leader), active(cluster), where);
    }
    assertEquals(term, cluster.member(leader).view().term(), where);
  }

  private static List<String> active(VirtualCluster cluster) {
    return cluster.active().stream().map(VirtualMember::id).toList();
  }

  // ---- graphs

  private static boolean isOpen(int graph, String from, String to) {
    return (graph >> LINKS.indexOf(new Link(from, to)) & 1) == 1;
  }

  private static boolean isConnected(int graph, String id) {
    return IDS.stream()
        .anyMatch(
            other -> !other.equals(id) && isOpen(graph, id, other) && isOpen(graph, other, id));
  }

  private static boolean hasConnectedPair(int graph) {
    return IDS.stream().anyMatch(id -> isConnected(graph, id));
  }

  private static void connect(VirtualCluster cluster, int graph) {
    for (Link link : LINKS) {
      if (isOpen(graph, link.from(), link.to())) {
        cluster.heal(link.from(), link.to());
      } else {
        cluster.cut(link.from(), link.to());
      }
    }
  }

  private static Set<String> words(int graph) {
    return LINKS.stream()
        .filter(link -> isOpen(graph, link.from(), link.to()))
        .map(link -> link.from() + "->" + link.to())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  // ---- clusters

  private static VirtualCluster cluster(long seed) {
    return new VirtualCluster(
        MachineDriver.setup(
            MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1),
            id -> new SplittableRandom(31 * seed + id.charAt(0))),
        VirtualCluster.Observer.NONE);
  }

  private static VirtualCluster ledBy(String leader, long seed) {
    VirtualCluster cluster = cluster(seed);
    List<String> others = new ArrayList<>(IDS);
    others.remove(leader);
    // Until the wanted leader leads, it is the only node that is connected to both others.
    cluster.cut(others.getFirst(), others.getLast());
    cluster.cut(others.getLast(), others.getFirst());
    cluster.bootstrap(MachineDriver.membersOf("a", "b", "c"));
    cluster.pass(Duration.ofMillis(BOUND));
    if (!active(cluster).contains(leader)) {
      String led = active(cluster).getFirst();
      cluster.member(led).submit(new Input.ResignRequested(Optional.of(leader)));
      cluster.pass(Duration.ofMillis(BOUND));
    }
    connect(cluster, GRAPHS - 1);
    cluster.pass(Duration.ofMillis(BOUND));
    assertEquals(List.of(leader), active(cluster));
    return cluster;
  }
}
