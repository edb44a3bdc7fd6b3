/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * What an episode works with, and the steps that episodes share. Times are in election timeouts:
 * the longest in force when a step begins, so that a fault outlasts a stretched lease as it does a
 * short one.
 */
record EpisodeContext(
    Topology topology,
    Cluster cluster,
    Network network,
    Faults faults,
    History history,
    RandomGenerator random) {

  /**
   * A group must recover within this time after the last fault, the last stall and its last
   * election. An overloaded machine makes groups elect leaders and lose them again, which is no
   * finding. With stretched times, {@link #RECOVERY_TIMEOUTS} applies if it is longer.
   */
  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);

  private static final int RECOVERY_TIMEOUTS = 30;

  /**
   * After this many times the time to recover, the round is abandoned without a verdict on
   * liveness.
   */
  private static final int ABANDON_FACTOR = 3;

  /** The part of a promise that a lease counts, with the default clock drift. */
  private static final double LEASE_SHARE = (1 - 0.1) / (1 + 0.1);

  /** Ends a round early: there is a violation, or the cluster did not recover. */
  static final class RoundEnded extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  Duration timeouts(double count) {
    return times(cluster.timeout(), count);
  }

  Duration timeouts(double min, double max) {
    return timeouts(random.nextDouble(min, max));
  }

  Duration configuredTimeouts(double min, double max) {
    return topology.timeouts(random.nextDouble(min, max));
  }

  /**
   * A time in units of the promise that the lease of {@code leader} rests on, for a fault that must
   * fall within that lease. The promise is shorter than the timeout in force if followers refuse.
   */
  Duration promises(int leader, double min, double max) {
    Duration lease = cluster.jvm(leader).map(MemberJvm::lease).orElse(Duration.ZERO);
    long promise =
        Math.clamp(
            (long) (lease.toNanos() / LEASE_SHARE),
            topology.timeouts(1).toNanos(),
            cluster.timeout().toNanos());
    return times(Duration.ofNanos(promise), random.nextDouble(min, max));
  }

  private static Duration times(Duration unit, double count) {
    return Duration.ofNanos((long) (count * unit.toNanos()));
  }

  /**
   * Restarts the members with stretched times. A process keeps them for longer than a round lasts,
   * so later episodes would otherwise see neither short leases nor the stretching itself.
   */
  void restartStretchedMembers() throws IOException {
    List<Integer> stretched = cluster.stretchedHosts();
    for (int host : stretched) {
      faults.kill(host);
    }
    if (!stretched.isEmpty()) {
      recover();
    }
  }

  void pass(double min, double max) {
    Time.pass(timeouts(min, max));
  }

  <T> T pick(T[] choices) {
    return choices[random.nextInt(choices.length)];
  }

  boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  /** The voters' hosts that match {@code filter}, in seeded order. */
  List<Integer> voters(IntPredicate filter) {
    List<Integer> hosts =
        new ArrayList<>(IntStream.range(0, topology.voters()).filter(filter).boxed().toList());
    Collections.shuffle(hosts, random);
    return hosts;
  }

  /** Picks a host that matches {@code filter}, and tries to make it lead some groups or all. */
  int chooseLeader(IntPredicate filter) {
    int leader = voters(host -> filter.test(host) && !cluster.isWitness(host)).getFirst();
    int wanted = random.nextBoolean() ? topology.elections() : 1;
    for (int attempt = 0; attempt < 3 && groupsLedBy(leader) < wanted; attempt++) {
      faults.transferTo(leader);
      Time.await(timeouts(3), () -> groupsLedBy(leader) >= wanted);
    }
    // The heartbeats of a new leader are repeated only after its configuration is confirmed.
    Time.pass(configuredTimeouts(0.8, 1.2));
    return leader;
  }

  private int groupsLedBy(int host) {
    long recently = System.nanoTime() - topology.timeouts(2).toNanos();
    return Collections.frequency(history.leadersActiveAfter(recently).values(), cluster.id(host));
  }

  /**
   * Cuts {@code leader} off from so many voters that it has a quorum only with {@code pivot}. The
   * voters that are cut off have a quorum with {@code pivot} too, so safety depends on that member.
   */
  void partitionAround(int leader, int pivot) {
    List<Integer> others = voters(host -> host != leader && host != pivot);
    others.subList(0, topology.voters() / 2).forEach(host -> cut(leader, host));
  }

  /** Cuts two hosts off from each other, by a seeded kind of fault. */
  void cut(int one, int other) {
    if (random.nextBoolean()) {
      faults.drop(one, other);
    } else {
      faults.stall(one, other);
      faults.stall(other, one);
    }
  }

  /** Waits a limited time for the wanted members; the episode goes on without them. */
  void awaitMembers() {
    Time.await(timeouts(8), () -> cluster.unconfirmedGroups().isEmpty());
  }

  /**
   * Heals all faults, and waits until each group has an active leader and the wanted members.
   *
   * @throws RoundEnded if the round has a violation, or the cluster does not recover
   */
  void recover() throws IOException {
    faults.heal();
    cluster.publishMembers();
    long healed = System.nanoTime();
    while (!Time.await(Duration.ofSeconds(1), () -> pendingGroups(healed).isEmpty())) {
      long now = System.nanoTime();
      long allowed = Math.max(RECOVERY_TIMEOUT.toNanos(), timeouts(RECOVERY_TIMEOUTS).toNanos());
      long since = now - allowed;
      List<String> stuck =
          pendingGroups(healed).stream()
              .filter(group -> history.isQuietSince(group, since))
              .toList();
      if (since > healed && !stuck.isEmpty()) {
        history.add(
            new Violation(
                Violation.Kind.NO_PROGRESS,
                "%s: no active leader or no confirmed members %d s after the faults"
                    .formatted(stuck, (now - healed) / 1_000_000_000)));
      }
      if (!history.violations().isEmpty() || now - healed > ABANDON_FACTOR * allowed) {
        throw new RoundEnded();
      }
    }
    if (!history.violations().isEmpty()) {
      throw new RoundEnded();
    }
  }

  private List<String> pendingGroups(long healedNanos) {
    Set<String> led = history.leadersActiveAfter(healedNanos).keySet();
    List<String> unconfirmed = cluster.unconfirmedGroups();
    return topology.groups().stream()
        .filter(group -> !led.contains(group) || unconfirmed.contains(group))
        .toList();
  }
}
