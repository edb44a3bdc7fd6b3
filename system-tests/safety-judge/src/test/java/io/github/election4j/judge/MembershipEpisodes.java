/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Episodes that change the members, and then make the leader's lease depend on the change. */
final class MembershipEpisodes {

  private MembershipEpisodes() {}

  /** A follower loses its disk and returns under a new id at its old address. */
  static void replace(EpisodeContext context) throws IOException {
    int leader = context.chooseLeader(host -> true);
    int replaced = context.voters(host -> host != leader).getFirst();
    replaceMember(context, replaced);
    context.awaitMembers();
    context.pass(1, 5);
    context.partitionAround(leader, replaced);
    context.pass(3, 5);
  }

  /** Replaces the member on {@code host}, in one change or by a removal and an addition. */
  static void replaceMember(EpisodeContext context, int host) throws IOException {
    Cluster cluster = context.cluster();
    // Host 0 has a slow disk for certain, so promote needs it as a leader.
    boolean witness = context.oneIn(3) && host != 0 && context.voters(cluster::isWitness).isEmpty();
    List<String> removed = List.of(cluster.uninstall(host));
    Member successor = cluster.install(host).withPriority(witness ? 0 : Member.DEFAULT_PRIORITY);
    context.faults().restart(host);
    cluster.jvm(host).orElseThrow().awaitReady();
    if (context.oneIn(3)) {
      context.faults().changeMembers("remove", removed, List.of());
      context.awaitMembers();
    }
    context.faults().changeMembers("replace", removed, List.of(successor));
  }

  /** An observer is added whose address leads to a follower. */
  static void alias(EpisodeContext context) {
    int leader = context.chooseLeader(host -> true);
    int target = context.voters(host -> host != leader).getFirst();
    String address = context.network().alias(target);
    Member alias = Member.of("x" + context.random().nextInt(1_000_000), address).asObserver();
    context.faults().changeMembers("alias", List.of(), List.of(alias));
    context.pass(1, 4);
    context.partitionAround(leader, target);
    context.pass(3, 5);
    context.faults().changeMembers("remove", List.of(alias.id()), List.of());
  }

  /**
   * An observer is promoted while the leader's disk is slow. During the write the leader is cut off
   * from a quorum of the old voters, but not from the observer.
   */
  static void promote(EpisodeContext context) throws IOException, InterruptedException {
    Cluster cluster = context.cluster();
    Faults faults = context.faults();
    int spare = context.topology().voters();
    Member promoted = cluster.install(spare);
    faults.changeMembers("add-observer", List.of(), List.of(promoted.asObserver()));
    context.recover();
    int leader = context.chooseLeader(cluster::hasSlowDisk);

    // The promotion of an absent observer waits, and is written when its first reply comes.
    if (!context.oneIn(5)) {
      faults.drop(leader, spare);
      faults.reset(leader, spare);
      context.pass(2, 3);
    }
    long slowWrites = context.history().slowWrites();
    // The write must outlast the isolation, also if the times stretch meanwhile.
    faults.slowDisk(leader, Stretching.CEILING.multipliedBy(12));
    faults.changeMembers("promote", List.of(), List.of(promoted));
    context.pass(0.3, 0.8);
    faults.restore(leader, spare);
    Time.await(context.timeouts(8), () -> context.history().slowWrites() > slowWrites);
    context.pass(0.3, 1);

    isolateWithLateTimer(context, leader);
    context.recover();
    faults.changeMembers("remove", List.of(cluster.uninstall(spare)), List.of());
  }

  /**
   * Cuts {@code leader} off from a quorum of the voters, and delays the timer that would make it
   * step down, by a held thread or by a pause of its process.
   */
  private static void isolateWithLateTimer(EpisodeContext context, int leader)
      throws IOException, InterruptedException {
    Faults faults = context.faults();
    List<Integer> followers =
        context.voters(host -> host != leader).subList(0, context.topology().voters() / 2 + 1);
    if (context.oneIn(5)) {
      Duration beforePause = context.promises(leader, 0.4, 0.7);
      Duration pause = context.promises(leader, 0.4, 0.8);
      followers.forEach(host -> context.cut(leader, host));
      Time.pass(beforePause);
      faults.pause(leader);
      Time.pass(pause);
      faults.resume(leader);
    } else {
      // After the resets the leader's timer sends plain heartbeats, and so reaches the hold point.
      Runnable trigger =
          () -> {
            followers.forEach(host -> faults.drop(leader, host));
            followers.forEach(host -> faults.reset(leader, host));
          };
      faults.hold(leader, HoldPoint.SEND, 1, trigger, context.timeouts(1));
    }
    context.pass(2.5, 3.5);
  }
}
