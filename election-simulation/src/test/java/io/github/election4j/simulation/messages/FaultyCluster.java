/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.messages.Messenger.OutgoingCall;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.VoteRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A cluster under the faults of its plan, watched by the checker of all invariants. */
final class FaultyCluster extends Cluster {

  private final InvariantChecker checker;
  private final SplittableRandom random;

  FaultyCluster(SimulationPlan plan, SplittableRandom root) {
    super(plan, root, plan.hardware().clocksWithinDrift(), new Timeline());
    checker = new InvariantChecker(world().roster(), plan.cluster());
    random = root.split();
  }

  InvariantChecker checker() {
    return checker;
  }

  @Override
  public Watch watch() {
    return checker;
  }

  @Override
  public void unanswered(OutgoingCall call) {
    messenger().refuse(call);
  }

  /** All members, as the leader knows them; a wiped or lost one is none any more. */
  @Override
  boolean isExpected(SimulatedNode node, NodeView leader) {
    return leader.cluster().configuration().names(node.id()) && !node.isGone();
  }

  /** The others may get evidence, or proof, and somebody starts the node again after a while. */
  @Override
  public void ended(SimulatedNode ended, Sender process) {
    for (SimulatedNode other : nodes()) {
      if (other != ended
          && random.nextBoolean()
          && !network().link(ended.index(), other.index()).isCut()) {
        timeline()
            .after(
                network().usualDelay(), () -> other.deliver(new Input.PeerSuspected(ended.id())));
      }
    }
    prove(ended, process);
    long unit = plan().cluster().maxElectionNanos();
    long down = random.nextBoolean() ? random.nextLong(unit / 4) : random.nextLong(unit * 4);
    timeline().after(down, ended::start);
  }

  /**
   * In one run of three some of the others get proof; it may come late, when the node has long been
   * started again, and leads. In the other runs promises last: who knows of a death waits for less.
   * Drawn apart, so that a run is otherwise what it would be without.
   */
  private void prove(SimulatedNode ended, Sender process) {
    if (Math.floorMod(plan().id().seed(), 3) != 1) {
      return;
    }
    SplittableRandom proofs = new SplittableRandom(timeline().now() ^ ended.index());
    Input proof = new Input.ProcessDead(process.id(), process.incarnation());
    for (SimulatedNode other : nodes()) {
      if (other != ended && proofs.nextInt(3) > 0) {
        long soon = proofs.nextLong(plan().cluster().heartbeatNanos());
        long late = proofs.nextLong(6 * plan().cluster().maxElectionNanos());
        timeline().after(proofs.nextInt(3) > 0 ? soon : late, () -> other.deliver(proof));
      }
    }
  }

  /** Ends all faults at once; what is on its way still arrives. */
  void heal() {
    network().heal();
    for (SimulatedNode node : nodes()) {
      node.heal();
      if (!plan().hardware().clocksWithinDrift()) {
        node.changeClockRate(NodeClock.TRUE_RATE);
      }
      if (isPromoted(node)) {
        node.restartWithoutPriorityZero();
      }
      node.start();
    }
  }

  /** Whether the node is a witness to which any stored configuration gives a higher priority. */
  private boolean isPromoted(SimulatedNode node) {
    return node.member().priority() == 0
        && nodes().stream()
            .flatMap(other -> store(other).stream())
            .flatMap(record -> record.configuration().member(node.id()).stream())
            .anyMatch(stored -> stored.priority() > 0);
  }

  /** Those whose disk was wiped, and those that are lost, as a bit set. */
  long gone() {
    long gone = 0;
    for (SimulatedNode node : nodes()) {
      gone |= node.isGone() ? 1L << node.index() : 0;
    }
    return gone;
  }

  Member member(SimulatedNode node) {
    return plan().cluster().members().get(node.index());
  }

  /**
   * Lets the owner ask again for the wiped nodes whose removal is confirmed. After a recovery a
   * node would have to start as a joining one, and simulated nodes keep their founders.
   */
  void readmitRemoved() {
    if (nodes().stream().anyMatch(SimulatedNode::isLost)) {
      return;
    }
    for (SimulatedNode node : nodes()) {
      if (!checker.awaitsRemoval(node.index())) {
        node.store().onRemoved();
      }
    }
  }

  /** The members that may be asked for: all but those whose disk was wiped, and the lost ones. */
  List<Member> eligible() {
    List<Member> eligible = new ArrayList<>();
    for (SimulatedNode node : nodes()) {
      if (!node.isGone()) {
        eligible.add(member(node));
      }
    }
    return eligible;
  }

  /**
   * Whether a node may lose its disk at any time: there are quorums of the founders without it for
   * ever, whose configuration it starts with again. Else they could bootstrap anew while they hear
   * nobody.
   */
  boolean canAlwaysDoWithoutDiskOf(SimulatedNode node) {
    return isQuorumWithout(node, plan().cluster().firstConfiguration(0))
        && canDoWithoutDiskOf(node);
  }

  /**
   * Whether a node may lose its disk while it hears the leader: all others know it by that disk
   * already, or its votes could count twice, which nobody can prevent; and there are quorums
   * without it of every configuration.
   */
  boolean canDoWithoutDiskOf(SimulatedNode node) {
    if (store(node).isEmpty()) {
      return false;
    }
    long identity = store(node).get().identity();
    for (SimulatedNode other : nodes()) {
      Optional<Configuration> held = store(other).map(VoteRecord::configuration);
      Optional<ConfigurationMember> known = held.flatMap(each -> each.member(node.id()));
      if (other.isLost()) {
        continue;
      }
      if (known.isEmpty()
          || known.get().identity() != identity
          || !isQuorumWithout(node, held.get())) {
        return false;
      }
    }
    return true;
  }

  /** Where members change, even when one voter more has left meanwhile. */
  private boolean isQuorumWithout(SimulatedNode lost, Configuration configuration) {
    int spare = plan().changesMembers() ? 1 : 0;
    int voters = configuration.voters().size();
    int left = 0;
    for (SimulatedNode node : nodes()) {
      boolean stays = node != lost && !node.isGone();
      boolean mayLead = member(node).priority() > 0;
      left += stays && mayLead && configuration.isVoter(node.id()) ? 1 : 0;
    }
    int quorum =
        Math.max((voters - spare) / 2 + 1, plan().cluster().settings().largestMinimumQuorum());
    return 2 * left > voters && left - spare >= quorum;
  }

  private static Optional<VoteRecord> store(SimulatedNode node) {
    return node.store().load();
  }
}
