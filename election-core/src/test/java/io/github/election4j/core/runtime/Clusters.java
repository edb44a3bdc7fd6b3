/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.NotLeaderException;
import io.github.election4j.PeerStatus;
import io.github.election4j.core.driver.GroupDriver;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.spi.ElectionEngine;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Settings and clusters for tests with real members. A test must survive a stall of the whole
 * process for 2 s at any moment, so it uses {@link #CALM} or {@link #QUICK} and not the defaults.
 */
public final class Clusters {

  /**
   * For tests that rely on the leader staying the same: no stall reaches the lease or a timeout.
   * The first election and a hand-over still take only milliseconds, because founders that have all
   * answered campaign at once. A failover takes more than 6 s, and a sole voter's start takes 13 s.
   */
  public static final ElectionSettings CALM = settings(50, 6_000, 6_400, 6_000);

  /**
   * For tests that allow the leader to change at any moment, and for a sole voter. The lease of a
   * sole voter never expires, but its first election waits for two election timeouts. Start all
   * founders of a larger cluster, because stalls prolong the contact wait for a missing founder. A
   * test of that wait uses simulated time, or has the tag {@code real-time}.
   */
  public static final ElectionSettings QUICK = settings(30, 150, 200, 150);

  private Clusters() {}

  /**
   * Times in milliseconds. A lease is as long as the shortest election timeout. The task grace and
   * the close timeout are long, because a stall would exceed the defaults: the hand-over would then
   * fail, and {@code close()} would return while the store and the address are still in use.
   */
  static ElectionSettings settings(
      long heartbeat, long shortestElection, long longestElection, long rpc) {
    Duration shortest = Duration.ofMillis(shortestElection);
    return TestPlan.local()
        .timing(
            new ElectionSettings.Timing(
                Duration.ofMillis(heartbeat),
                shortest,
                Duration.ofMillis(longestElection),
                Duration.ofMillis(rpc)))
        .lease(new ElectionSettings.Lease(shortest, 0.1, TestSettings.LOCAL.lease().activation()))
        .handOver(
            new ElectionSettings.HandOver(
                Duration.ofSeconds(20),
                Duration.ofSeconds(30),
                false,
                ElectionSettings.AllowAdmin.LOOPBACK))
        .settings();
  }

  public static ElectionBuilder builder(String id, ElectionSettings settings) {
    return configure(Election.builder(id), settings);
  }

  /** Calls the builder's setter for each value of {@code settings}, except for the group. */
  static ElectionBuilder configure(ElectionBuilder builder, ElectionSettings settings) {
    ElectionSettings.Lease lease = settings.lease();
    if (!lease.promise().equals(settings.timing().minElectionTimeout())) {
      builder.lease(lease.promise());
    }
    return builder
        .timing(settings.timing())
        .maxClockDrift(lease.maxClockDrift())
        .activation(lease.activation())
        .refusedMeansDead(lease.refusedMeansDead())
        .minimumQuorum(settings.minimumQuorum())
        .taskGrace(settings.handOver().taskGrace())
        .closeTimeout(settings.handOver().closeTimeout())
        .handOverOnShutdown(settings.handOver().onShutdown())
        .allowAdmin(settings.handOver().allowAdmin());
  }

  public static InMemoryCluster quick(int size) {
    return InMemoryCluster.builder()
        .members(size)
        .each((id, builder) -> configure(builder, QUICK))
        .start();
  }

  public static InMemoryCluster calm(int size) {
    return calm(size, new ConcurrentHashMap<>());
  }

  /** Members that tell these recorders what happens. */
  public static InMemoryCluster calm(int size, Map<String, Recorder> recorders) {
    return InMemoryCluster.builder()
        .members(size)
        .each((id, builder) ->
            configure(builder, CALM).listener(recorders.computeIfAbsent(id, key -> new Recorder())))
        .start();
  }

  /**
   * Waits for an active leader that all members follow and have answered, and until all members
   * {@linkplain #haveSettled have its configuration}.
   */
  public static Leader agreed(InMemoryCluster cluster) {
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
            .allMatch(PeerStatus::isOfUse)
        && haveSettled(cluster.members());
  }

  /**
   * Whether all members have the same configuration, with the identities of all. The first leader
   * writes a configuration for each identity that it learns. A hand-over waits only one heartbeat
   * interval for its successor to receive a configuration, so a stall could make it fail.
   */
  static boolean haveSettled(Collection<Election> members) {
    List<Configuration> known =
        members.stream()
            .map(member ->
                ((DefaultElection) member).parts().view().current().cluster().configuration())
            .distinct()
            .toList();
    return known.size() == 1
        && known.getFirst().members().stream().allMatch(ConfigurationMember::isIdentified);
  }

  /** Hands over to a member as soon as it holds the leader's configuration, and can take over. */
  public static Leader transfer(Election leader, String successor) throws Exception {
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

  /** Returns an engine whose members share threads on {@code platform}, as in one process. */
  public static ElectionEngine processOn(Platform platform) {
    return new CoreElectionEngine(new HostRegistry(platform));
  }

  public static GroupDriver driverOf(Election member) {
    return ((DefaultElection) member).parts().driver();
  }

  /** The id of a member that does not lead. */
  public static String other(InMemoryCluster cluster, Leader leader) {
    return cluster.members().stream()
        .map(member -> member.status().memberId())
        .filter(id -> !id.equals(leader.id()))
        .findFirst()
        .orElseThrow();
  }
}
