/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bootstrap;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.messages.SimulatedNode;
import io.github.election4j.wire.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The members change while some are down, and then only a quorum of the new members runs, with
 * witnesses and ineligible members among them. While none of them is eligible they must forget
 * their leader, and once one is, it must lead (design, section 6 rule 10, Eligibility).
 */
public final class SurvivorsRun extends GrowingCluster {

  private static final int SIZE = 5;
  private static final int FOUNDERS = 3;

  public SurvivorsRun(long seed) {
    this(new SplittableRandom(seed));
  }

  private SurvivorsRun(SplittableRandom random) {
    super(withWitnesses(random), random);
  }

  private static List<Member> withWitnesses(SplittableRandom random) {
    List<Member> all = new ArrayList<>(members(SIZE));
    for (int index = FOUNDERS; index < SIZE; index++) {
      all.set(index, all.get(index).withPriority(random.nextInt(2)));
    }
    return all;
  }

  @Override
  public Configuration firstConfiguration(SimulatedNode node) {
    return node.index() < FOUNDERS
        ? Configurations.bootstrap(members(FOUNDERS))
        : Configuration.NONE;
  }

  @Override
  public void run() {
    startAll();
    List<SimulatedNode> founders = nodes().subList(0, FOUNDERS);
    changeMembersTo(founders);
    SimulatedNode leader = awaitActive("after the first start");
    SimulatedNode absent = drawOne(without(founders, List.of(leader)));
    absent.crash();
    List<SimulatedNode> members = new ArrayList<>(List.of(leader, absent));
    members.addAll(draw(1 + random.nextInt(3), without(nodes(), members)));
    changeMembersTo(members);
    maybeStretch();

    leader = awaitActive("after the change");
    List<SimulatedNode> others = without(members, List.of(leader));
    List<SimulatedNode> survivors = draw(members.size() / 2 + 1, others);
    nodes().forEach(node -> node.setEligible(isActive(node)));
    without(nodes(), survivors).forEach(SimulatedNode::crash);
    requireForgotten(leader, without(survivors, List.of(absent)));

    survivors.forEach(SimulatedNode::start);
    List<SimulatedNode> candidates =
        survivors.stream().filter(node -> node.member().priority() > 0).toList();
    if (!candidates.isEmpty()) {
      drawOne(candidates).setEligible(true);
      awaitActive("in a connected quorum");
    }
  }

  /**
   * Each survivor notices the loss at its timeout, and no other may tell it of the leader again.
   */
  private void requireForgotten(SimulatedNode leader, List<SimulatedNode> survivors) {
    if (random.nextBoolean()) {
      survivors.forEach(node -> node.deliver(new Input.PeerSuspected(leader.id())));
    }
    long promiseNanos =
        survivors.stream().mapToLong(node -> node.process().promiseInForceNanos()).max().orElse(0);
    // A hint from a member that has heard a later heartbeat lasts until the next poll.
    pass(STRETCHING.stretched(UNIT + 3 * HEARTBEAT + HEARTBEAT, promiseNanos) + HEARTBEAT);
    for (SimulatedNode node : survivors) {
      if (node.view().leader().isPresent()) {
        throw new Violation(
            Invariant.LEADER_IN_TIME,
            "%s names a leader that is gone: %s".formatted(node.id(), inWords()));
      }
    }
  }
}
