/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.resumption;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.checks.Resumptions;
import io.github.election4j.simulation.checks.Run;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Six bare state machines on a lossy network, whose leaders keep pausing. */
public final class MachinesRun implements Run {

  private static final int HOSTS = 6;
  private static final int MAX_VOTERS = 5;
  private static final long FIRST_FAULT_NANOS = 5 * SECOND;

  final SplittableRandom random;
  final boolean hasVolatileVotes;
  final Resumptions resumptions = new Resumptions();
  final List<MachineHost> hosts;

  /** How often a leader has found on waking that another member had led. */
  long overtakenLeaders;

  private final Timeline timeline = new Timeline();
  private final long[][] cutUntil = new long[HOSTS][HOSTS];

  public MachinesRun(long seed) {
    random = new SplittableRandom(seed);
    hasVolatileVotes = seed % 3 == 0;
    List<Member> founders = members().subList(0, random.nextInt(2, MAX_VOTERS + 1));
    hosts = members().stream().map(member -> new MachineHost(this, member, founders)).toList();
  }

  private static List<Member> members() {
    return IntStream.range(0, HOSTS)
        .mapToObj(index -> Member.of("n" + index, index + ":7400"))
        .toList();
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  /** Members with volatile votes cannot recover from many restarts, so their run is shorter. */
  @Override
  public void run() {
    hosts.forEach(MachineHost::start);
    timeline.after(FIRST_FAULT_NANOS, this::injectFault);
    timeline.runUntil((hasVolatileVotes ? 25 : 60) * SECOND);
  }

  MachineHost hostOf(String id) {
    return hosts.stream().filter(host -> host.id().equals(id)).findFirst().orElseThrow();
  }

  /** Runs {@code arrival} when a message has crossed the network, if it does. */
  void carry(MachineHost from, MachineHost to, Runnable arrival) {
    boolean isCut = timeline.now() < cutUntil[hosts.indexOf(from)][hosts.indexOf(to)];
    if (!isCut && random.nextInt(50) > 0) {
      long maxNanos = (random.nextInt(25) == 0 ? 1_500 : 4) * MILLISECOND;
      timeline.after(random.nextLong(maxNanos), arrival);
    }
  }

  private void injectFault() {
    MachineHost any = anyHost();
    MachineHost leader = hosts.stream().filter(MachineHost::isActive).findFirst().orElse(any);
    switch (random.nextInt(10)) {
      case 0, 1, 2 -> pause(leader);
      case 3, 4 -> {
        changeMembers(leader);
        pauseWithin((random.nextBoolean() ? 20 : 300) * MILLISECOND, leader);
      }
      case 5 -> changeMembers(leader);
      case 6 -> {
        if (!hasVolatileVotes) {
          any.start();
        }
      }
      case 7 -> any.deliver(new Input.PeerSuspected(leader.id()));
      case 8 -> leader.deliver(new Input.PromiseWanted(random.nextLong(SECOND, 2 * SECOND)));
      default -> {
        leader.deliver(new Input.ResignRequested(Optional.empty()));
        pauseWithin(50 * MILLISECOND, leader);
      }
    }
    timeline.after(random.nextLong(3 * SECOND), this::injectFault);
  }

  private MachineHost anyHost() {
    return hosts.get(random.nextInt(HOSTS));
  }

  private List<MachineHost> othersThan(MachineHost host) {
    return hosts.stream().filter(other -> !other.equals(host)).toList();
  }

  /** Members with volatile votes would forget a change, and could then elect two leaders. */
  private void changeMembers(MachineHost leader) {
    if (!hasVolatileVotes) {
      List<Member> members = new ArrayList<>(members());
      Collections.shuffle(members, random);
      int count = random.nextInt(1, MAX_VOTERS + 1);
      leader.deliver(new Input.MembersProposed(members.subList(0, count)));
    }
  }

  private void pauseWithin(long nanos, MachineHost leader) {
    timeline.after(random.nextLong(nanos), () -> pause(leader));
  }

  private void pause(MachineHost leader) {
    long nanos =
        random.nextLong(600 * MILLISECOND, (random.nextBoolean() ? 1_500 : 6_000) * MILLISECOND);
    leader.pauseFor(nanos);
    switch (random.nextInt(3)) {
      case 0 -> hideSuccessor(leader, nanos);
      case 1 -> disturbWaking(leader, nanos);
      default -> {}
    }
  }

  /** The others elect a leader. Most then restart, and hear only the leader that wakes up. */
  private void hideSuccessor(MachineHost leader, long pauseNanos) {
    for (MachineHost host : othersThan(leader)) {
      cut(leader, host, pauseNanos + SECOND);
      if (random.nextInt(3) > 0) {
        timeline.after(
            pauseNanos - 100 * MILLISECOND,
            () -> {
              othersThan(host)
                  .forEach(other -> cut(host, other, other.equals(leader) ? 0 : SECOND));
              host.start();
            });
      }
    }
  }

  /** The leader that wakes up reaches only some members, and those may just have restarted. */
  private void disturbWaking(MachineHost leader, long pauseNanos) {
    for (int count = 0; count < 3; count++) {
      MachineHost host = anyHost();
      if (!host.equals(leader) && random.nextBoolean()) {
        timeline.after(pauseNanos - random.nextLong(100 * MILLISECOND), host::start);
      }
      if (random.nextBoolean()) {
        timeline.after(
            pauseNanos - 200 * MILLISECOND,
            () -> othersThan(leader).forEach(other -> cutOneWay(other, host, SECOND)));
      } else {
        cut(leader, host, pauseNanos + SECOND);
      }
    }
  }

  private void cut(MachineHost one, MachineHost other, long nanos) {
    cutOneWay(one, other, nanos);
    cutOneWay(other, one, nanos);
  }

  /** Replaces an earlier cut, so 0 heals the link. */
  private void cutOneWay(MachineHost from, MachineHost to, long nanos) {
    cutUntil[hosts.indexOf(from)][hosts.indexOf(to)] = timeline.now() + nanos;
  }
}
