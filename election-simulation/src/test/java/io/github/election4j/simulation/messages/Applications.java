/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.Registration;
import io.github.election4j.core.runtime.SimulatedElections;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.LockstepPlatform;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.MembersChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private record Application(Election election, LockstepPlatform threads) {}

  private final FaultyCluster cluster;
  private final Sync sync;
  private final long pollNanos;
  private final Map<NodeProcess, Application> running = new LinkedHashMap<>();
  private final List<Registration> siblings = new ArrayList<>();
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
    if (sync == Sync.SEVERAL_GROUPS) {
      cluster.nodes().forEach(node -> siblings.add(SimulatedElections.addSibling(node.member())));
    }
    followProcesses();
  }

  private void followProcesses() {
    calls.removeIf(call -> call.process().hasEnded());
    // The permits of SiblingGroups outlive a simulated process, so its threads must release them.
    for (NodeProcess ended : running.keySet().stream().filter(NodeProcess::hasEnded).toList()) {
      running.remove(ended).threads().close();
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
            election.syncMembers(() -> withoutRanks(supplied), Duration.ofNanos(pollNanos));
          }
          return new Application(election, threads);
        });
  }

  @Override
  public void close() {
    running.values().forEach(application -> application.threads().close());
    siblings.forEach(Registration::close);
  }

  // ---- the supplier

  List<Member> supplied() {
    return supplied;
  }

  void supply(List<Member> members) {
    supplied = members;
  }

  /** Whether all members follow a leader that has {@code members}, apart from their ranks. */
  boolean areInForce(List<Member> members) {
    return cluster
        .agreedLeader()
        .filter(
            leader -> MembersChange.areSame(withoutRanks(leader.members()), withoutRanks(members)))
        .isPresent();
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
