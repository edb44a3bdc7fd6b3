/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.LockstepPlatform;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.MembersChange;
import io.github.election4j.simulation.checks.Run;
import io.github.election4j.wire.Configuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * The cluster and the faults of a {@link SimulatedRun}, in which applications call {@code
 * updateMembers}, {@code resign} and {@code transferTo} of the real {@link Election}. With an even
 * seed, every process also calls {@code syncMembers} with a supplier that keeps changing its list.
 * One member after another is cut off for a long time, so that changes have to wait.
 */
public final class CommandsRun implements Run {

  /** The longest timeout of a call during the faults, in maximum election timeouts. */
  private static final int MAX_TIMEOUT = 10;

  /** The longest time for which a member is cut off, in the same unit. */
  private static final int MAX_OUTAGE = 30;

  private record Application(Election election, LockstepPlatform threads) {}

  private final FaultyCluster cluster;
  private final FaultInjector injector;
  private final SplittableRandom random;
  private final boolean synced;
  private final long unit;
  private final Map<NodeProcess, Application> applications = new LinkedHashMap<>();
  private final List<JudgedCall> calls = new ArrayList<>();
  private final Set<String> ends = new TreeSet<>();

  private List<Member> supplied;
  private boolean stopped;
  private int cutOff;

  public CommandsRun(long seed) {
    SplittableRandom root = new SplittableRandom(seed);
    Set<FaultKind> kinds =
        EnumSet.complementOf(EnumSet.of(FaultKind.RECOVERY, FaultKind.WIPED_DISK));
    kinds.removeAll(FaultKind.OF_MEMBERS);
    RunId id = RunId.of(seed).withNodes(3 + root.nextInt(3)).only(kinds);
    cluster = new FaultyCluster(PlanMaker.make(id), root.split());
    injector = new FaultInjector(cluster, root.split());
    random = root.split();
    synced = seed % 2 == 0;
    unit = cluster.plan().cluster().maxElectionNanos();
    supplied = cluster.eligible();
  }

  @Override
  public Timeline timeline() {
    return cluster.timeline();
  }

  /** How the calls have ended, such as {@code Resign TimeoutException}. */
  Set<String> ends() {
    return ends;
  }

  long digest() {
    return cluster.world().trace().digest();
  }

  @Override
  public void run() {
    try {
      cluster.world().trace().observe(any -> calls.forEach(JudgedCall::observe));
      cluster.startAll();
      startApplications();
      injector.start();
      repeat(2, this::callSomething);
      repeat(6, this::changeSuppliedMembers);
      repeat(MAX_OUTAGE, this::cutOffAnother);
      cluster.pass(2 * cluster.plan().faults().chaosNanos());
      stopped = true;
      injector.stop();
      cluster.heal();
      supplyAndTakeBack();
      finish();
    } finally {
      applications.values().forEach(application -> application.threads().close());
    }
  }

  private void finish() {
    // The last outage continues, while the calls end and the leader learns the last list.
    cluster.pass(patienceNanos());
    requireCallsEnded();
    if (synced) {
      watchForRemovals();
    }
    cluster.network().reconnect(cutOff);
    if (synced && !cluster.comesTrue(this::isSuppliedInForce, 3 * patienceNanos())) {
      throw new Violation(
          Invariant.SUPPLIED_MEMBERS_STAY, supplied + " are not in force: " + cluster.inWords());
    }
    // A call whose timeout never passes shows that it is woken when its work is done.
    for (JudgedCall.Command command :
        List.of(new JudgedCall.Resign(), new JudgedCall.Update(supplied))) {
      call(cluster.awaitLeader("before " + command, patienceNanos()), command, Duration.ofDays(1));
      cluster.pass(unit);
      cluster.comesTrue(calls::isEmpty, 3 * patienceNanos());
      requireCallsEnded();
    }
  }

  private long patienceNanos() {
    long slowest =
        Math.max(
            cluster.plan().cluster().settings().ceilingElectionNanos(),
            4 * cluster.plan().hardware().meanWriteNanos());
    return SimulatedRun.LEADER_WITHIN * unit + MAX_TIMEOUT * slowest;
  }

  /** Runs {@code action} after random pauses of up to {@code units}, until the faults stop. */
  private void repeat(int units, Runnable action) {
    timeline()
        .after(
            random.nextLong(units * unit),
            () -> {
              if (!stopped) {
                action.run();
                repeat(units, action);
              }
            });
  }

  /** Gives each new process its application, soon after its start. */
  private void startApplications() {
    calls.removeIf(call -> call.process().hasEnded());
    cluster.nodes().stream().filter(SimulatedNode::isRunning).forEach(this::applicationOf);
    timeline().after(unit / 4, this::startApplications);
  }

  private Application applicationOf(SimulatedNode node) {
    return applications.computeIfAbsent(
        node.process(),
        process -> {
          LockstepPlatform threads = new LockstepPlatform(process.platform(), timeline());
          Election election = process.newElection(threads);
          if (synced && !process.view().isEnded()) {
            election.syncMembers(() -> supplied, Duration.ofNanos(unit / 4));
          }
          return new Application(election, threads);
        });
  }

  // ---- calls

  private void callSomething() {
    List<SimulatedNode> running =
        cluster.nodes().stream().filter(SimulatedNode::isRunning).toList();
    List<SimulatedNode> leaders =
        running.stream().filter(node -> node.view().role() == Role.LEADER).toList();
    if (running.isEmpty() || (synced && random.nextInt(4) != 0)) {
      return;
    }
    SimulatedNode node = anyOf(leaders.isEmpty() || random.nextInt(8) == 0 ? running : leaders);
    for (int concurrent = 1 + random.nextInt(2); concurrent > 0; concurrent--) {
      JudgedCall.Command command =
          switch (random.nextInt(8)) {
            case 0, 1 -> new JudgedCall.Resign();
            case 2, 3 -> new JudgedCall.Transfer(anyOf(cluster.nodes()).id());
            case 4 -> new JudgedCall.Update(List.of(node.member().withPriority(0)));
            default -> new JudgedCall.Update(someMembers());
          };
      call(node, command, Duration.ofNanos(random.nextLong(MAX_TIMEOUT * unit)));
    }
  }

  private void call(SimulatedNode node, JudgedCall.Command command, Duration timeout) {
    NodeProcess process = node.process();
    Application application = applicationOf(node);
    Runnable body =
        () -> {
          JudgedCall call = new JudgedCall(cluster.checker(), process, command, timeout);
          calls.add(call);
          ends.add(call.run(application.election()));
          calls.remove(call);
        };
    application.threads().newVirtualThread("caller", body).start();
  }

  private void requireCallsEnded() {
    if (!calls.isEmpty()) {
      throw new Violation(Invariant.CALL_ENDS_TRULY, calls + " do not end: " + cluster.inWords());
    }
  }

  // ---- members

  /** A valid list, which mostly lacks one member. */
  private List<Member> someMembers() {
    List<Member> members = new ArrayList<>();
    for (Member member : cluster.eligible()) {
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> {}
        case 3 -> members.add(member.asObserver());
        case 4 -> members.add(member.withPriority(random.nextInt(3)));
        default -> members.add(member);
      }
    }
    List<Member> voters = members.stream().filter(Member::voter).toList();
    boolean valid =
        voters.size() >= cluster.plan().cluster().settings().largestMinimumQuorum()
            && voters.stream().anyMatch(voter -> voter.priority() > 0);
    return valid ? members : cluster.eligible();
  }

  /** Every second change takes the change before it back. */
  private void changeSuppliedMembers() {
    supplied = supplied.equals(cluster.eligible()) ? someMembers() : cluster.eligible();
  }

  /** The supplier's last change, which no crash of the leader hides. */
  private void supplyAndTakeBack() {
    List<Member> before = supplied;
    cluster.pass(MAX_TIMEOUT * unit);
    supplied = someMembers();
    cluster.pass(random.nextLong(MAX_TIMEOUT * unit));
    supplied = before;
  }

  private void cutOffAnother() {
    cluster.network().reconnect(cutOff);
    cutOff = anyOf(cluster.nodes()).index();
    cluster.network().isolate(cutOff);
  }

  private void watchForRemovals() {
    Map<Long, Configuration> latestOfTerm = new HashMap<>();
    Runnable compare =
        () -> {
          for (SimulatedNode node : cluster.nodes()) {
            if (node.isRunning() && node.view().role() == Role.LEADER) {
              Configuration now = node.view().cluster().configuration();
              Configuration before = latestOfTerm.put(node.view().term(), now);
              if (before != null && !before.equals(now)) {
                requireNoRemoval(new MembersChange(before, now));
              }
            }
          }
          calls.forEach(JudgedCall::observe);
        };
    cluster.world().trace().observe(any -> compare.run());
  }

  private void requireNoRemoval(MembersChange change) {
    if (change.removesAnyOf(supplied)) {
      throw new Violation(
          Invariant.SUPPLIED_MEMBERS_STAY, "%s, but %s are supplied".formatted(change, supplied));
    }
  }

  private boolean isSuppliedInForce() {
    return cluster
        .agreedLeader()
        .map(leader -> Configurations.of(leader.view().cluster().configuration()))
        .filter(members -> MembersChange.areSame(members, supplied))
        .isPresent();
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
