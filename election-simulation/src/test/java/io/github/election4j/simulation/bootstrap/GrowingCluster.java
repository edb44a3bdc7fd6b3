/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bootstrap;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.messages.Messenger;
import io.github.election4j.simulation.messages.PlayedCluster;
import io.github.election4j.simulation.messages.SimulatedNode;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A cluster whose members an operator changes, with times that may stretch to the default ceiling.
 */
abstract class GrowingCluster extends PlayedCluster {

  static final MachineSettings STRETCHING = SETTINGS.stretchingUpTo(2 * Nanos.SECOND);

  /** The longest election timeout at the ceiling. */
  static final long STRETCHED_UNIT = STRETCHING.stretched(UNIT, STRETCHING.maxPromiseNanos());

  /** The longest time that a message is under way. */
  static final long MAX_DELAY_NANOS = 2 * Nanos.MILLISECOND;

  private static final long MAX_RECOVERY_NANOS = 15 * STRETCHED_UNIT;

  final SplittableRandom random;

  GrowingCluster(List<Member> members, SplittableRandom random) {
    super(alike(members, STRETCHING), MAX_DELAY_NANOS, random, true);
    this.random = random;
  }

  /** A process that is not running refuses at once. */
  @Override
  public final void unanswered(Messenger.OutgoingCall call) {
    network().send(call.peer(), call.caller().node().index(), () -> messenger().fail(call));
  }

  final Optional<SimulatedNode> active() {
    return nodes().stream().filter(this::isActive).findFirst();
  }

  final SimulatedNode awaitActive(String when) {
    if (!comesTrue(() -> active().isPresent(), MAX_RECOVERY_NANOS)) {
      throw new Violation(Invariant.LEADER_IN_TIME, "none %s: %s".formatted(when, inWords()));
    }
    return active().orElseThrow();
  }

  /** Asks each leader for these members, until all that run have them with their identities. */
  final void changeMembersTo(List<SimulatedNode> wanted) {
    long end = timeline().now() + MAX_RECOVERY_NANOS;
    List<Member> members = wanted.stream().map(SimulatedNode::member).toList();
    while (!wanted.stream().filter(SimulatedNode::isRunning).allMatch(node -> has(node, members))) {
      if (timeline().now() > end) {
        throw new Violation(Invariant.MEMBERS_IN_TIME, "not %s: %s".formatted(members, inWords()));
      }
      active().ifPresent(leader -> leader.deliver(new Input.MembersProposed(members)));
      pass(UNIT);
    }
  }

  private static boolean has(SimulatedNode node, List<Member> members) {
    Configuration held = configurationOf(node);
    return Configurations.of(held).size() == members.size()
        && Configurations.of(held).containsAll(members)
        && held.members().stream().allMatch(ConfigurationMember::isIdentified);
  }

  static Configuration configurationOf(SimulatedNode node) {
    return node.view().cluster().configuration();
  }

  /** Gives all running members the times that a long pause would cause, in two of three runs. */
  final void maybeStretch() {
    if (random.nextInt(3) > 0) {
      Input longest = new Input.PromiseWanted(STRETCHING.maxPromiseNanos());
      nodes().forEach(node -> node.deliver(longest));
      pass(2 * UNIT);
    }
  }

  /** So many of these nodes, drawn at random. */
  final List<SimulatedNode> draw(int count, List<SimulatedNode> among) {
    List<SimulatedNode> shuffled = new ArrayList<>(among);
    Collections.shuffle(shuffled, random);
    return List.copyOf(shuffled.subList(0, count));
  }

  final SimulatedNode drawOne(List<SimulatedNode> among) {
    return among.get(random.nextInt(among.size()));
  }

  static List<SimulatedNode> without(List<SimulatedNode> all, List<SimulatedNode> left) {
    return all.stream().filter(node -> !left.contains(node)).toList();
  }

  final void cut(SimulatedNode one, SimulatedNode other) {
    network().link(one.index(), other.index()).cut();
    network().link(other.index(), one.index()).cut();
  }
}
