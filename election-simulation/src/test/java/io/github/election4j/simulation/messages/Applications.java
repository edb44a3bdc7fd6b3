/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.Registration;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.LockstepPlatform;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.MembersChange;
import io.github.election4j.wire.Configuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The applications of a {@link CommandsRun}. Each process has one, with the real {@link Election}
 * and the threads that call it.
 */
final class Applications implements AutoCloseable {

  /** How the applications use {@code syncMembers}. */
  enum Sync {
    NONE,
    ONE_GROUP,

    /** Each process has a sibling group and supplies no priorities, so the library ranks. */
    SEVERAL_GROUPS
  }

  /** A thread that makes one call. */
  final class Caller {

    private final LockstepPlatform threads;
    private final Thread thread;
    private boolean interrupted;
    private boolean returned;

    private Caller(SimulatedNode node, JudgedCall.Command command, Duration timeout) {
      NodeProcess process = node.process();
      Application application = applicationOf(node);
      Runnable body =
          () -> {
            JudgedCall call =
                new JudgedCall(cluster.checker(), process, command, timeout, () -> interrupted);
            calls.add(call);
            String end = call.run(application.election());
            calls.remove(call);
            ends.add(command.getClass().getSimpleName() + " " + end);
            returned = end.equals(JudgedCall.RESULT);
          };
      threads = application.threads();
      thread = threads.newVirtualThread("caller", body);
    }

    void interrupt() {
      interrupted = true;
      thread.interrupt();
      threads.unpark(thread);
    }

    /** Whether the call has ended without an exception. */
    boolean hasReturned() {
      return returned;
    }
  }

  private record Application(
      Election election, LockstepPlatform threads, Optional<Registration> sibling) {
    void close() {
      threads.close();
      sibling.ifPresent(Registration::close);
    }
  }

  private final FaultyCluster cluster;
  private final Sync sync;
  private final long pollNanos;
  private final Map<NodeProcess, Application> running = new LinkedHashMap<>();
  private final List<JudgedCall> calls = new ArrayList<>();
  private final Set<String> ends = new TreeSet<>();
  private List<Member> supplied;

  Applications(FaultyCluster cluster, Sync sync) {
    this.cluster = cluster;
    this.sync = sync;
    pollNanos = cluster.plan().cluster().maxElectionNanos() / 4;
    supplied = cluster.eligible();
  }

  Sync sync() {
    return sync;
  }

  /** From now on, gives each process its application soon after the process has started. */
  void start() {
    followProcesses();
  }

  private void followProcesses() {
    calls.removeIf(call -> call.process().hasEnded());
    // The permits of SiblingGroups outlive a simulated process, so its threads must release them.
    for (NodeProcess ended : running.keySet().stream().filter(NodeProcess::hasEnded).toList()) {
      running.remove(ended).close();
    }
    cluster.nodes().stream().filter(SimulatedNode::isRunning).forEach(this::applicationOf);
    cluster.timeline().after(pollNanos, this::followProcesses);
  }

  private Application applicationOf(SimulatedNode node) {
    return running.computeIfAbsent(
        node.process(),
        process -> {
          LockstepPlatform threads = new LockstepPlatform(process.platform(), cluster.timeline());
          Election election = process.newElection(threads);
          if (sync != Sync.NONE && !process.view().isEnded()) {
            election.syncMembers(() -> listFor(process), Duration.ofNanos(pollNanos));
          }
          Optional<Registration> sibling =
              sync == Sync.SEVERAL_GROUPS
                  ? Optional.of(process.addSibling(threads))
                  : Optional.empty();
          return new Application(election, threads, sibling);
        });
  }

  @Override
  public void close() {
    running.values().forEach(Application::close);
  }

  // ---- the supplier

  List<Member> supplied() {
    return supplied;
  }

  void supply(List<Member> members) {
    supplied = members;
  }

  /**
   * What the supplier of {@code process} returns. A list without a preference keeps the witnesses,
   * and is refused if it has no other voter. The supplier then promotes them with priority 2.
   */
  private List<Member> listFor(NodeProcess process) {
    List<Member> members = withoutRanks(supplied);
    Configuration stored = process.view().cluster().configuration();
    boolean canLead =
        members.stream()
            .filter(member -> member.voter() && member.priority() > 0)
            .anyMatch(
                member -> stored.member(member.id()).map(own -> own.priority() > 0).orElse(true));
    return canLead || hasPreference(members)
        ? members
        : members.stream().map(member -> member.withPriority(2 * member.priority())).toList();
  }

  /** Whether all members follow a leader that has {@code members}. */
  boolean areInForce(List<Member> members) {
    return cluster
        .agreedLeader()
        .filter(leader -> MembersChange.areSame(leader.members(), expected(members, leader)))
        .isPresent();
  }

  /** A supplier without a preference decides only the priorities that it sets to 0. */
  private List<Member> expected(List<Member> members, SimulatedNode leader) {
    List<Member> stated = withoutRanks(members);
    if (sync == Sync.NONE || hasPreference(stated)) {
      return stated;
    }
    Configuration stored = leader.view().cluster().configuration();
    return stated.stream()
        .map(member ->
            stored
                .member(member.id())
                .filter(any -> member.priority() > 0)
                .map(own -> member.withPriority(own.priority()))
                .orElse(member))
        .toList();
  }

  private static boolean hasPreference(List<Member> members) {
    return members.stream().anyMatch(member -> member.priority() > Member.DEFAULT_PRIORITY);
  }

  /** The library ranks only a list without priorities, and would keep a supplied 0 for ever. */
  private List<Member> withoutRanks(List<Member> members) {
    return sync == Sync.SEVERAL_GROUPS
        ? members.stream().map(member -> member.withPriority(Member.DEFAULT_PRIORITY)).toList()
        : members;
  }

  // ---- calls

  /** Begins a call, which runs when time passes. */
  Caller call(SimulatedNode node, JudgedCall.Command command, Duration timeout) {
    Caller caller = new Caller(node, command, timeout);
    caller.thread.start();
    return caller;
  }

  /** Must be called whenever something happens. */
  void observe() {
    calls.forEach(JudgedCall::observe);
  }

  boolean areCallsEnded() {
    return calls.isEmpty();
  }

  void requireCallsEnded() {
    if (!calls.isEmpty()) {
      throw new Violation(Invariant.CALL_ENDS_TRULY, calls + " do not end: " + cluster.inWords());
    }
  }

  /** How the calls have ended, such as {@code Resign TimeoutException}. */
  Set<String> ends() {
    return ends;
  }
}
