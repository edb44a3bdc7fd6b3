/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.NotLeaderException;
import io.github.election4j.PeerStatus;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Clusters in memory, as the tests of the runtime need them. */
final class Clusters {

  /**
   * So slow that a machine that is busy with other tests does not cost a leader its lease: what is
   * tested here is who leads, not how fast. Tests that wait for an election run side by side.
   */
  static final ElectionSettings CALM = settings(50, 2_000, 2_400, 2_000);

  /** For what a member does after ten of the longest election timeouts and more. */
  static final ElectionSettings QUICK = settings(30, 150, 200, 150);

  private Clusters() {}

  /** Times in milliseconds. A lease is as long as the shortest election timeout. */
  static ElectionSettings settings(
      long heartbeat, long shortestElection, long longestElection, long rpc) {
    Duration shortest = Duration.ofMillis(shortestElection);
    return ElectionSettings.DEFAULTS
        .withTiming(
            new ElectionSettings.Timing(
                Duration.ofMillis(heartbeat),
                shortest,
                Duration.ofMillis(longestElection),
                Duration.ofMillis(rpc)))
        .withLease(
            new ElectionSettings.Lease(
                shortest, 0.1, ElectionSettings.DEFAULTS.lease().activation()));
  }

  static InMemoryCluster calm(int size) {
    return calm(size, new ConcurrentHashMap<>());
  }

  /** Members that tell these recorders what happens. */
  static InMemoryCluster calm(int size, Map<String, Recorder> recorders) {
    return InMemoryCluster.builder()
        .members(size)
        .each(
            (id, builder) ->
                builder
                    .settings(CALM)
                    .listener(recorders.computeIfAbsent(id, key -> new Recorder())))
        .start();
  }

  /** Waits for an active leader that all members follow and have answered. */
  static Leader agreed(InMemoryCluster cluster) {
    AtomicReference<Optional<Leader>> found = new AtomicReference<>(Optional.empty());
    Await.until(
        "all follow one that is active",
        () -> found.updateAndGet(last -> leader(cluster)).isPresent(),
        () -> cluster.members().stream().map(Election::status).toList());
    return found.get().orElseThrow();
  }

  private static Optional<Leader> leader(InMemoryCluster cluster) {
    List<Optional<Leader>> known =
        cluster.members().stream().map(Election::leader).distinct().toList();
    return known.getFirst().filter(leader -> known.size() == 1 && isReady(cluster, leader.id()));
  }

  private static boolean isReady(InMemoryCluster cluster, String id) {
    Map<String, Election> running =
        cluster.members().stream()
            .collect(Collectors.toMap(member -> member.status().memberId(), member -> member));
    return running.containsKey(id)
        && running.get(id).isLeader()
        && running.get(id).status().peers().stream()
            .filter(peer -> running.containsKey(peer.member().id()))
            .allMatch(PeerStatus::isOfUse);
  }

  /** Hands over to a member as soon as it holds the leader's configuration, and can take over. */
  static Leader transfer(Election leader, String successor) throws Exception {
    while (true) {
      try {
        return leader.transferTo(successor, Await.TIMEOUT);
      } catch (NotLeaderException lost) {
        throw lost;
      } catch (ElectionException notYet) {
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  /** The id of a member that does not lead. */
  static String other(InMemoryCluster cluster, Leader leader) {
    return cluster.members().stream()
        .map(member -> member.status().memberId())
        .filter(id -> !id.equals(leader.id()))
        .findFirst()
        .orElseThrow();
  }
}
