/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.hostile;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.messages.ClusterPlan;
import io.github.election4j.simulation.messages.Messenger.OutgoingCall;
import io.github.election4j.simulation.messages.PlayedCluster;
import io.github.election4j.simulation.messages.SettingsPlan;
import io.github.election4j.simulation.messages.SimulatedNode;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Correct members, and a second process with the id of one of them: on a state directory of its
 * own, or on a copy of that of the other, and reached by those who call the id, or not, or in turns
 * (design, section 5 rule 14). It deposes nobody and is never active beside another; of two copies
 * one ends.
 */
final class TwinRun extends PlayedCluster {

  private static final int CONFIRMED_AFTER = 10;
  private static final int BOTH_FOR = 60;

  /** Of members that hear one for longer than another takes to end and start again. */
  private static final MachineSettings PATIENT = withElectionAfter(20 * HEARTBEAT, 40 * HEARTBEAT);

  /** Who is reached by those who call the id. */
  private enum Reached {
    THE_FIRST,
    THE_SECOND,
    IN_TURNS
  }

  /**
   * One way in which there can be two.
   *
   * @param elected whether another leader is elected while there are two
   * @param refused whether the end of the leader is proved then: nobody is asked before votes are
   * @param startedAgain whether the member had been started more than once before there were two
   * @param stopped whether the directory is copied while the member is stopped, so that both
   *     processes start from the same record
   */
  private record Way(
      int founders,
      int twin,
      boolean patient,
      boolean copied,
      boolean proved,
      Reached reached,
      boolean elected,
      boolean refused,
      boolean startedAgain,
      boolean stopped) {

    static Way draw(SplittableRandom random) {
      int founders = 3 + random.nextInt(3);
      Reached reached = List.of(Reached.values()).get(random.nextInt(Reached.values().length));
      return new Way(
          founders,
          random.nextInt(founders),
          random.nextBoolean(),
          random.nextBoolean(),
          random.nextBoolean(),
          reached,
          // Two that answer at one address in turns could vote twice, which only time ends.
          random.nextBoolean() && reached != Reached.IN_TURNS,
          random.nextBoolean(),
          random.nextBoolean(),
          random.nextBoolean());
    }

    ClusterPlan plan() {
      List<Member> members = new ArrayList<>(members(founders));
      Member first = members.get(twin);
      members.add(Member.of(first.id(), first.id() + ":7401"));
      List<MachineSettings> settings =
          members.stream()
              .map(each -> patient && !each.id().equals(first.id()) ? PATIENT : SETTINGS)
              .toList();
      return new ClusterPlan(
          members, founders, new SettingsPlan(settings, settings), 2 * HEARTBEAT);
    }
  }

  private final SplittableRandom random;
  private final Way way;
  private final SimulatedNode first;
  private final SimulatedNode second;
  private boolean both;
  private boolean supervised;
  private boolean turn;

  TwinRun(long seed) {
    this(new SplittableRandom(seed));
  }

  private TwinRun(SplittableRandom random) {
    this(Way.draw(random), random);
  }

  private TwinRun(Way way, SplittableRandom random) {
    super(way.plan(), Attack.LATEST, random, true);
    this.random = random;
    this.way = way;
    first = nodes().get(way.twin());
    second = nodes().getLast();
  }

  @Override
  public Configuration firstConfiguration(SimulatedNode node) {
    return plan().cluster().firstConfiguration(0);
  }

  @Override
  public boolean linesProveWhoSpeaks() {
    return way.proved();
  }

  @Override
  public void run() {
    nodes().stream().filter(node -> node != second).forEach(SimulatedNode::start);
    SimulatedNode leader = awaitLeader("before there were two");
    pass(CONFIRMED_AFTER * UNIT);
    if (way.startedAgain()) {
      leader = restartFirst();
    }
    if (way.copied()) {
      second.store().commit(first.store().load().orElseThrow());
    }
    if (way.stopped()) {
      leader = restartFirst();
    }
    both = true;
    second.start();
    if (way.elected()) {
      SimulatedNode ending = leader;
      timeline().after(random.nextLong(10 * UNIT), () -> end(ending));
      timeline().after(20 * UNIT, ending::start);
    }
    pass(BOTH_FOR * UNIT);
    if (!way.elected()) {
      requireNobodyDeposed(leader);
    }
    supervised = true;
    long incarnationOfCopy = second.sender().incarnation();
    second.crash();
    if (hasFailed(first)) {
      restartFirstAbove(incarnationOfCopy);
    }
    SimulatedNode last = awaitLeader("when there was one again, " + this);
    last.crash();
    awaitLeader("when '%s' had gone, %s".formatted(last.id(), this));
  }

  /**
   * The peers must refuse a lower incarnation than the copy's, because that process may have
   * forgotten a vote. One restart raises the incarnation by a random step, which can be too small.
   */
  private void restartFirstAbove(long incarnation) {
    first.crash();
    first.start();
    while (first.sender().incarnation() <= incarnation) {
      pass(UNIT);
      first.crash();
      first.start();
    }
  }

  /** Returns the leader after the restart. */
  private SimulatedNode restartFirst() {
    first.crash();
    first.start();
    pass(CONFIRMED_AFTER * UNIT);
    return awaitLeader("when '%s' had been started again".formatted(first.id()));
  }

  private void end(SimulatedNode leader) {
    long start = leader.store().load().orElseThrow().incarnation();
    leader.crash();
    if (way.refused()) {
      Input proof = new Input.ProcessDead(leader.id(), start);
      nodes().stream()
          .filter(node -> !node.id().equals(leader.id()))
          .forEach(node -> timeline().after(network().usualDelay(), () -> node.deliver(proof)));
    }
  }

  private void requireNobodyDeposed(SimulatedNode leader) {
    if (losses(leader) > 0) {
      throw new Violation(Invariant.LEADER_UNDISTURBED, this + ": " + inWords());
    }
    // A copy that receives the heartbeats sends no request, so nobody can tell it that it is older.
    boolean onlyIgnored =
        way.reached() == Reached.THE_SECOND
            && second.sender().incarnation() < first.sender().incarnation();
    boolean told = (way.reached() != Reached.IN_TURNS || first == leader) && !onlyIgnored;
    if (way.copied() && told && !hasFailed(first) && !hasFailed(second)) {
      throw new Violation(Invariant.COPY_ENDS, this + ": " + inWords());
    }
  }

  @Override
  public SimulatedNode reached(OutgoingCall call) {
    SimulatedNode one = super.reached(call);
    if (one != first || !second.isRunning()) {
      return one;
    }
    turn = !turn;
    return switch (way.reached()) {
      case THE_FIRST -> first;
      case THE_SECOND -> second;
      case IN_TURNS -> turn ? first : second;
    };
  }

  @Override
  public void failed(SimulatedNode node, String reason) {
    boolean one = both && (node == first || node == second);
    if (!one || !way.copied() || !reason.startsWith(SECOND_PROCESS)) {
      super.failed(node, reason);
    }
  }

  @Override
  public void ended(SimulatedNode node, Sender process) {
    if (supervised && node == first && hasFailed(first)) {
      first.start();
    }
  }

  @Override
  public String toString() {
    return way.toString();
  }
}
