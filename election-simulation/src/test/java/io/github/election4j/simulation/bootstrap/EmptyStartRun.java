/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bootstrap;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.messages.NodeProcess;
import io.github.election4j.simulation.messages.SimulatedNode;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.VoteRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A cluster grows beyond its founders. Then members lose their disks and start with their old
 * options, and further processes start beside it. No second cluster may form, as long as each empty
 * process can reach, or be reached by, what design section 5 rule 12 requires.
 */
public final class EmptyStartRun extends GrowingCluster {

  private static final int SIZE = 7;
  private static final int EPISODES = 3;
  private static final long LOOKUP_INTERVAL = 900 * Nanos.MILLISECOND;

  /** The simulated transport reconnects within 400 ms. */
  private static final long MAX_RECONNECT_NANOS = 500 * Nanos.MILLISECOND;

  private final boolean discovered;

  /** The last nodes, so that all later ones come first in a lookup. */
  private final List<SimulatedNode> founders;

  /** The nodes that were ever started, in the order of their ids. */
  private final List<SimulatedNode> listed = new ArrayList<>();

  /** The processes that were added last. The lookups of the first of them omit all others. */
  private List<SimulatedNode> latest = List.of();

  private List<SimulatedNode> members;
  private long lastActiveTerm;

  public EmptyStartRun(long seed) {
    super(members(SIZE), new SplittableRandom(seed));
    discovered = random.nextInt(3) == 0;
    int count = discovered ? 2 + random.nextInt(2) : random.nextBoolean() ? 1 : 3;
    founders = nodes().subList(SIZE - count, SIZE);
    members = founders;
  }

  @Override
  public Configuration firstConfiguration(SimulatedNode node) {
    return discovered || !founders.contains(node)
        ? Configuration.NONE
        : Configurations.bootstrap(founders.stream().map(SimulatedNode::member).toList());
  }

  @Override
  public void run() {
    founders.forEach(this::start);
    awaitActive("after the first start");
    changeMembersTo(founders);
    for (int episode = 0; episode < EPISODES; episode++) {
      scaleUp();
      loseDisks();
    }
    awaitActive("at the end");
  }

  private void start(SimulatedNode node) {
    if (!listed.contains(node)) {
      listed.add((int) listed.stream().filter(each -> each.index() < node.index()).count(), node);
    }
    node.start();
    if (discovered) {
      NodeProcess process = node.process();
      timeline().after(random.nextLong(LOOKUP_INTERVAL), () -> lookUp(node, process));
    }
  }

  private void lookUp(SimulatedNode node, NodeProcess process) {
    if (process.hasEnded() || !Configurations.allowsDiscovery(configurationOf(node))) {
      return;
    }
    int count = founders.size();
    boolean partial = latest.size() >= count && node.equals(latest.getFirst());
    List<Member> found =
        listed.stream()
            .filter(each -> !partial || latest.contains(each))
            .map(SimulatedNode::member)
            .toList();
    node.deliver(
        new Input.FoundersDiscovered(found.subList(0, count), found.subList(count, found.size())));
    timeline().after(LOOKUP_INTERVAL, () -> lookUp(node, process));
  }

  /** New processes start, perhaps cut off from the cluster. Then some become members. */
  private void scaleUp() {
    List<SimulatedNode> unborn = without(nodes(), listed);
    List<SimulatedNode> added = draw(random.nextInt(unborn.size() + 1), unborn);
    if (random.nextBoolean()) {
      added.forEach(node -> listed.forEach(old -> cut(node, old)));
    }
    latest = added;
    added.forEach(this::start);
    pass(added.isEmpty() ? 0 : 3 * LOOKUP_INTERVAL);
    network().heal();
    List<SimulatedNode> outside = without(listed, members);
    List<SimulatedNode> wanted = new ArrayList<>(members);
    wanted.addAll(draw(Math.max(0, outside.size() - random.nextInt(2)), outside));
    members = List.copyOf(wanted);
    changeMembersTo(members);
    awaitActive("after scaling up").deliver(new Input.ResignRequested(Optional.empty()));
    pass(UNIT);
    awaitActive("after a hand-over");
  }

  /** A minority loses its disks, mostly founders. The operator then adds them again. */
  private void loseDisks() {
    List<SimulatedNode> lost = drawLost();
    if (lost.isEmpty()) {
      return;
    }
    boolean evidence = random.nextBoolean();
    List<SimulatedNode> intact = without(members, lost);
    maybeStretch();
    lost.forEach(SimulatedNode::wipeDisk);
    if (evidence) {
      // A connection ends after its last message. A later message would withdraw the suspicion, and
      // the simulated transport would never reconnect.
      pass(MAX_DELAY_NANOS);
      intact.forEach(
          peer -> lost.forEach(node -> peer.deliver(new Input.PeerSuspected(node.id()))));
    }
    awaitActive("after the loss of disks");
    pass(random.nextLong(2 * STRETCHED_UNIT));
    if (random.nextBoolean()) {
      keepOneContact(lost, intact, evidence);
    }
    lost.forEach(this::start);
    if (!evidence && !discovered && random.nextBoolean()) {
      listenLate(lost);
    }
    if (evidence && !discovered) {
      pass(MAX_RECONNECT_NANOS);
      lost.forEach(this::requireInformed);
    }
    pass(STRETCHING.contactWaitNanos() + 4 * UNIT);
    network().heal();
    changeMembersTo(intact);
    changeMembersTo(members);
  }

  /**
   * The nodes' servers start after the contact wait would have ended. Until then, their own calls
   * are lost too.
   */
  private void listenLate(List<SimulatedNode> hosted) {
    for (SimulatedNode node : hosted) {
      network().isolate(node.index());
      node.deliver(new Input.ReachabilityChanged(false));
    }
    pass(2 * STRETCHING.contactWaitNanos());
    for (SimulatedNode node : hosted) {
      network().reconnect(node.index());
      node.deliver(new Input.ReachabilityChanged(true));
    }
  }

  /** Never all of several listed founders: they would agree at once, and need ask nobody else. */
  private List<SimulatedNode> drawLost() {
    int minority = (members.size() - 1) / 2;
    if (founders.size() == 1 || discovered || random.nextBoolean()) {
      int most = discovered || founders.size() == 1 ? founders.size() : founders.size() - 1;
      return draw(Math.min(minority, most), founders);
    }
    return draw(Math.min(minority, 2), members);
  }

  /**
   * Cuts the empty processes off from all members but one. That is a founder, which they ask, or a
   * member that calls them: the leader, or any whose transport reconnects. Discovered founders need
   * no contact, because they wait for all answers.
   */
  private void keepOneContact(
      List<SimulatedNode> lost, List<SimulatedNode> intact, boolean evidence) {
    List<SimulatedNode> contacts =
        intact.stream()
            .filter(node -> evidence || discovered || founders.contains(node) || isActive(node))
            .toList();
    if (!contacts.isEmpty()) {
      without(intact, List.of(drawOne(contacts)))
          .forEach(peer -> lost.forEach(node -> cut(node, peer)));
    }
  }

  private void requireInformed(SimulatedNode node) {
    if (configurationOf(node).id().equals(ConfigurationId.FIRST)) {
      throw new Violation(
          Invariant.MEMBERS_IN_TIME,
          "%s has not heard of its cluster after a reconnect: %s".formatted(node.id(), inWords()));
    }
  }

  @Override
  public void announces(
      int node, ElectionEvent event, NodeView view, long stepNanos, Optional<VoteRecord> durable) {
    if (event instanceof ElectionEvent.LeadershipGained) {
      if (event.term() <= lastActiveTerm) {
        throw new Violation(
            Invariant.ONE_LEADER_A_TERM,
            "term %d follows %d: %s".formatted(event.term(), lastActiveTerm, inWords()));
      }
      lastActiveTerm = event.term();
    }
  }
}
