/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.messages.Applications.Caller;
import io.github.election4j.simulation.messages.Applications.Sync;
import io.github.election4j.simulation.messages.JudgedCall.Command;
import io.github.election4j.simulation.messages.JudgedCall.Resign;
import io.github.election4j.simulation.messages.JudgedCall.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** What an operator does at the end of a {@link CommandsRun}, while nothing goes wrong. */
record CalmCommands(
    FaultyCluster cluster, Applications applications, SplittableRandom random, long patienceNanos) {

  /** A call whose timeout never passes shows that it is woken when its work is done. */
  private static final Duration NO_TIMEOUT = Duration.ofDays(1);

  /** A poll must fall into the change, so one change would rarely show a fault. */
  private static final int PRIORITY_CHANGES = 10;

  /** For how many maximum election timeouts a replacement does not run. */
  private static final int ABSENCE = 10;

  void run() {
    if (applications.sync() != Sync.NONE) {
      changePriorities();
    }
    complete(new Resign());
    complete(new Update(applications.supplied()));
    resignInterrupted();
    replaceFollower();
    moveAll();
  }

  /** The simulated network delivers by id, so each member is reached at its new address too. */
  private void moveAll() {
    bringIntoForce(
        applications.supplied().stream()
            .map(old -> new Member(old.id(), "new-" + old.address(), old.priority(), old.voter()))
            .toList());
  }

  /** With several groups, the library keeps only the priorities that cannot be ranks. */
  private void changePriorities() {
    bringIntoForce(withDefaultPriorities(applications.supplied()));
    int lowest = applications.sync() == Sync.SEVERAL_GROUPS ? cluster.nodes().size() + 1 : 1;
    for (int change = 0; change < PRIORITY_CHANGES; change++) {
      changePriority(lowest + change);
    }
  }

  private static List<Member> withDefaultPriorities(List<Member> members) {
    return members.stream().map(member -> member.withPriority(Member.DEFAULT_PRIORITY)).toList();
  }

  /**
   * Beside the supplier, gives a member {@code priority} or makes it a witness. If the leader
   * becomes a witness, its successor completes the change. The supplier's list mostly stays the
   * same, but sometimes the supplier and the operator both move that member.
   */
  private void changePriority(int priority) {
    cluster.pass(random.nextLong(unit()));
    SimulatedNode leader = awaitLeader("before a change of priorities");
    List<Member> wanted = new ArrayList<>(leader.members());
    Member old = wanted.remove(random.nextInt(wanted.size()));
    boolean witness = random.nextInt(3) == 0 && wanted.stream().anyMatch(CalmCommands::mayLead);
    boolean moves = random.nextInt(4) == 0;
    String address = moves ? "moved-" + old.address() : old.address();
    Member changed = new Member(old.id(), address, witness ? 0 : priority, old.voter());
    wanted.add(changed);
    if (moves) {
      applications.supply(withDefaultPriorities(wanted));
    }

    Caller caller = complete(new Update(wanted));
    cluster.pass(2 * unit());

    List<Member> now = awaitLeader("after " + wanted).members();
    if (caller.hasReturned()
        && now.stream()
            .noneMatch(one -> one.id().equals(old.id()) && one.priority() == changed.priority())) {
      throw new Violation(
          Invariant.DONE_STAYS_DONE,
          "%s were confirmed, but %s are in force".formatted(wanted, now));
    }
  }

  private void resignInterrupted() {
    SimulatedNode leader = awaitLeader("before an interrupted resignation");
    long term = leader.view().term();
    applications.call(leader, new Resign(), NO_TIMEOUT).interrupt();
    awaitCalls();
    if (!cluster.comesTrue(() -> leader.view().term() > term, patienceNanos)) {
      throw new Violation(
          Invariant.CALL_ENDS_TRULY,
          "an interrupt has cancelled a resignation: " + cluster.inWords());
    }
  }

  /**
   * Replaces a healthy follower with a member that does not run yet. The last node is the
   * replacement, because the first node may always lead.
   */
  private void replaceFollower() {
    SimulatedNode absent = cluster.nodes().getLast();
    Member replacement = Member.of(absent.id(), absent.member().address());
    List<Member> before =
        cluster.eligible().stream()
            .filter(member -> !member.id().equals(absent.id()))
            .map(member -> new Member(member.id(), member.address(), member.priority(), true))
            .toList();
    if (before.size() < cluster.plan().cluster().settings().largestMinimumQuorum()) {
      return;
    }
    bringIntoForce(before);
    absent.lose(0);
    cluster.pass(ABSENCE * unit());

    SimulatedNode leader = awaitLeader("before a replacement");
    List<Member> followers = before.stream().filter(one -> !one.id().equals(leader.id())).toList();
    Member follower = followers.get(random.nextInt(followers.size()));
    List<Member> after =
        Stream.concat(before.stream().filter(one -> !one.equals(follower)), Stream.of(replacement))
            .toList();
    requireVoteKept(leader, follower, after);

    absent.find();
    bringIntoForce(after);
  }

  /** In every second run, the leader hands over meanwhile, and its successors are judged too. */
  private void requireVoteKept(SimulatedNode leader, Member follower, List<Member> wanted) {
    applications.supply(wanted);
    if (applications.sync() == Sync.NONE) {
      Caller caller = applications.call(leader, new Update(wanted), NO_TIMEOUT);
      // The leader continues the change after the interrupt.
      cluster.timeline().after(random.nextLong(ABSENCE * unit()), caller::interrupt);
    }
    if (random.nextBoolean()) {
      cluster
          .timeline()
          .after(
              random.nextLong(ABSENCE / 2 * unit()),
              () -> applications.call(leader, new Resign(), NO_TIMEOUT));
    }
    boolean removed =
        cluster.comesTrue(
            () -> cluster.nodes().stream().anyMatch(node -> leadsWithout(follower, node)),
            ABSENCE * unit());
    if (removed) {
      throw new Violation(
          Invariant.VOTER_STAYS_UNTIL_REPLACED,
          "%s has lost its vote: %s".formatted(follower.id(), cluster.inWords()));
    }
    awaitCalls();
  }

  private static boolean leadsWithout(Member voter, SimulatedNode node) {
    return node.isRunning()
        && node.view().role() == Role.LEADER
        && !node.view().cluster().configuration().isVoter(voter.id());
  }

  /** Asks through the supplier, or else with as many calls as changes of the leader require. */
  private void bringIntoForce(List<Member> members) {
    applications.supply(members);
    long endNanos = cluster.timeline().now() + 3 * patienceNanos;
    while (!applications.areInForce(members)) {
      if (cluster.timeline().now() > endNanos) {
        throw new Violation(
            Invariant.MEMBERS_IN_TIME, members + " are not in force: " + cluster.inWords());
      }
      if (applications.sync() == Sync.NONE) {
        complete(new Update(members));
      }
      cluster.pass(unit());
    }
  }

  private Caller complete(Command command) {
    Caller caller = applications.call(awaitLeader("before " + command), command, NO_TIMEOUT);
    awaitCalls();
    return caller;
  }

  private void awaitCalls() {
    cluster.pass(unit());
    cluster.comesTrue(applications::areCallsEnded, 3 * patienceNanos);
    applications.requireCallsEnded();
  }

  private SimulatedNode awaitLeader(String when) {
    return cluster.awaitLeader(when, patienceNanos);
  }

  private long unit() {
    return cluster.plan().cluster().maxElectionNanos();
  }

  private static boolean mayLead(Member member) {
    return member.voter() && member.priority() > 0;
  }
}
