/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.stretching;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.simulation.bytes.Dice;
import io.github.election4j.simulation.bytes.GroupRecord;
import io.github.election4j.simulation.bytes.Host;
import io.github.election4j.simulation.bytes.HostCluster;
import io.github.election4j.simulation.bytes.Plan;
import io.github.election4j.simulation.bytes.RunContext;
import io.github.election4j.simulation.bytes.SimulatedMember;
import io.github.election4j.simulation.bytes.network.Link;
import io.github.election4j.simulation.bytes.network.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Three hosts that suffer the delays of a {@link DelayTrace} and no others: their clocks are exact,
 * and their links are those of one machine.
 */
final class TraceReplay {

  private static final int HOSTS = 3;
  private static final long NEVER_NANOS = 86_400 * SECOND;
  private static final long POLL_NANOS = 2 * MILLISECOND;
  private static final long PATIENCE_NANOS = 60 * SECOND;

  /** How a leader's process fails. */
  enum Failure {
    /** Its connections close. */
    CRASH,
    /** Its connections stay open. */
    FREEZE
  }

  private final DelayTrace trace;
  private final RunContext run;
  private final List<GroupRecord> groups;
  private final List<Host> hosts;
  private final List<Long> lossNanos = new ArrayList<>();
  private int latestLeader;
  private boolean failed;

  TraceReplay(DelayTrace trace, Plan plan, long seed) {
    this.trace = trace;
    run = RunContext.of(plan, new Dice(seed));
    HostCluster cluster = new HostCluster(run, () -> new NodeClock(0, NodeClock.TRUE_RATE));
    groups = cluster.groups();
    hosts = cluster.hosts();
    Network network = cluster.network();
    network.useRealWindows();
    List<Member> founders = hosts.stream().map(host -> host.self().withPriority(1)).toList();
    for (Host host : hosts) {
      network.linksOf(host.number()).forEach(Link::makeLocal);
      host.prepare(founders, (group, event) -> onEvent(host, group, event));
    }
    trace.steps().forEach(step -> run.timeline().at(step.atNanos(), () -> apply(step)));
  }

  private void onEvent(Host host, String group, ElectionEvent event) {
    if (event instanceof ElectionEvent.LeadershipGained && group.equals(groups.getFirst().name())) {
      latestLeader = host.number();
    } else if (event instanceof ElectionEvent.LeadershipLost && host.member(group).isPresent()) {
      lossNanos.add(run.now());
    }
  }

  private void apply(DelayTrace.Step step) {
    // After the injected failure no process starts or ends, so that the other two are the quorum.
    if (failed
        && step.action() != DelayTrace.Action.STALL
        && step.action() != DelayTrace.Action.FSYNC) {
      return;
    }
    for (Host host : hostsOf(step.subject())) {
      switch (step.action()) {
        case START -> {
          host.crash(false, NEVER_NANOS);
          host.startProcess();
        }
        case KILL -> host.crash(false, NEVER_NANOS);
        case CLOSE -> groups.forEach(group -> host.closeMember(group, NEVER_NANOS));
        case STALL -> host.running().ifPresent(parts -> parts.process().pauseFor(step.nanos()));
        case FSYNC -> host.disk().slowDownForGood(step.nanos());
      }
    }
  }

  private List<Host> hostsOf(String subject) {
    if (subject.equals("all")) {
      return hosts;
    }
    int number = subject.charAt(subject.length() - 1) - '0';
    return List.of(
        hosts.get(subject.startsWith("leader") ? (latestLeader + number) % HOSTS : number));
  }

  /** Replays the whole trace, and returns when leaders that were not closing lost a leadership. */
  List<Long> losses() {
    run.timeline().runUntil(trace.untilNanos());
    return scoredLosses();
  }

  /** Whether {@link #losses} has any. Ends the replay soon after the first. */
  boolean losesAny() {
    while (run.now() < trace.untilNanos() && scoredLosses().isEmpty()) {
      run.timeline().runUntil(Math.min(run.now() + SECOND, trace.untilNanos()));
    }
    return !scoredLosses().isEmpty();
  }

  private List<Long> scoredLosses() {
    return lossNanos.stream().filter(nanos -> nanos >= trace.fromNanos()).toList();
  }

  /**
   * Lets the leader of the first election fail, at {@code atNanos} or as soon after it as all three
   * members follow one. Returns the time until all elections have an active leader again.
   */
  long timeWithoutLeader(Failure failure, long atNanos) {
    run.timeline().runUntil(atNanos);
    await(() -> groups.stream().allMatch(group -> isComplete(group) && isLed(group, hosts)));
    Host victim = hosts.get(latestLeader);
    failed = true;
    switch (failure) {
      case CRASH -> victim.crash(false, NEVER_NANOS);
      case FREEZE -> victim.running().orElseThrow().process().pauseFor(NEVER_NANOS);
    }
    List<Host> others = hosts.stream().filter(host -> !host.equals(victim)).toList();
    return await(() -> groups.stream().allMatch(group -> isLed(group, others)));
  }

  private boolean isComplete(GroupRecord group) {
    return hosts.stream()
        .allMatch(
            host -> host.member(group.name()).flatMap(each -> each.view().leader()).isPresent());
  }

  private static boolean isLed(GroupRecord group, List<Host> among) {
    return among.stream()
        .flatMap(host -> host.member(group.name()).stream())
        .anyMatch(SimulatedMember::isActive);
  }

  private long await(BooleanSupplier condition) {
    long since = run.now();
    while (!condition.getAsBoolean()) {
      if (run.now() - since > PATIENCE_NANOS) {
        throw new AssertionError("no leader in " + trace.name() + "\n" + run.trace().lastLines(40));
      }
      run.timeline().runUntil(run.now() + POLL_NANOS);
    }
    return run.now() - since;
  }
}
