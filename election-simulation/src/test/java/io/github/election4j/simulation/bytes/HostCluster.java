/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.Member;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.bytes.network.NameService;
import io.github.election4j.simulation.bytes.network.Network;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hosts of one run, from their first start until every group has a leader after the faults. */
public final class HostCluster {

  /** The longest fault lasts 1.5 s, and a process may then need some fsyncs of 0.7 s to start. */
  private static final long SETTLE_NANOS = 3 * SECOND;

  private static final long MAX_RECOVERY_NANOS = 10 * SECOND;

  /** The recovery may take this many election timeouts at the ceiling longer. */
  private static final int STRETCHED_ELECTIONS = 4;

  private static final long POLL_NANOS = 100 * MILLISECOND;

  private final RunContext run;
  private final List<GroupRecord> groups;
  private final List<Host> hosts;
  private final Network network;
  private final NameService names;

  public HostCluster(RunContext run) {
    this(run, () -> newClock(run));
  }

  public HostCluster(RunContext run, Supplier<NodeClock> newClock) {
    this.run = run;
    int size = run.plan().hosts();
    List<NodeClock> clocks = Stream.generate(newClock).limit(size).toList();
    // One more host, for the impostor.
    network = new Network(run, size + 1);
    names = new NameService(run);
    groups =
        run.plan().elections().stream()
            .map(settings -> GroupRecord.of(run, settings, clocks))
            .toList();
    hosts =
        IntStream.range(0, size)
            .mapToObj(i -> new Host(run, network, names, i, clocks.get(i), groups))
            .toList();
  }

  /** Most clocks are at the bound of their drift, and some overflow during the run. */
  private static NodeClock newClock(RunContext run) {
    Dice dice = run.dice();
    long start =
        dice.oneIn(4) ? Long.MAX_VALUE - dice.between(0, Plan.FAULTS_END_NANOS) : dice.anyLong();
    return new NodeClock(
        start, NodeClock.rateOff(dice.oneOf(List.of(-1.0, 1.0, 0.1)) * run.plan().maxClockDrift()));
  }

  public int leaderships() {
    return groups.stream().mapToInt(group -> group.ballots().leaderships()).sum();
  }

  public List<Host> hosts() {
    return hosts;
  }

  public List<GroupRecord> groups() {
    return groups;
  }

  public Network network() {
    return network;
  }

  /** Starts all hosts as founders, without an operator and without faults. */
  public void boot() {
    hosts.forEach(host -> host.boot(founders()));
  }

  /** Throws the first {@link Violation}. */
  void run() {
    List<Member> founders = founders();
    List<Member> wanted = new ArrayList<>(founders);
    hosts
        .subList(run.plan().founders(), run.plan().members())
        .forEach(host -> wanted.add(host.self()));
    Operator operator = new Operator(run, hosts, wanted);
    if (run.plan().discovered()) {
      new Lookups(run, hosts, operator).start();
    } else {
      hosts.forEach(
          host -> host.boot(host.number() < run.plan().founders() ? founders : List.of()));
    }
    operator.sync();
    new HostFaultInjector(run, network, names, hosts, groups, operator).start();
    // In one call, because a preemption advances the time from within, and must not pass its end.
    run.timeline().runUntil(Plan.FAULTS_END_NANOS + SETTLE_NANOS);
    awaitNone(
        () -> unhealthyGroups(operator),
        MAX_RECOVERY_NANOS + STRETCHED_ELECTIONS * run.plan().longestStretchNanos(),
        Invariant.LEADER_IN_TIME,
        "not all wanted members follow one active leader in ");
    // Two periods on a slow clock, and the second after which an idle driver notices.
    awaitNone(
        this::stretchedGroups,
        3 * run.plan().delayPeriod().toNanos() + 2 * SECOND,
        Invariant.TIMES_SHRINK,
        "members have stretched times in ");
    if (run.plan().faults().contains(HostFault.INELIGIBLE)) {
      leaveOneEligible(run.dice().oneOf(groups).name());
    }
  }

  /** The leader is told last, so it must pass the others by although their replies are repeated. */
  private void leaveOneEligible(String group) {
    Map<String, SimulatedMember> members = new LinkedHashMap<>();
    hosts.forEach(
        host -> host.member(group).ifPresent(member -> members.put(host.self().id(), member)));
    NodeView newest =
        members.values().stream()
            .map(SimulatedMember::view)
            .max(Comparator.comparing(view -> view.cluster().configuration().id()))
            .orElseThrow();
    List<String> voters =
        members.keySet().stream().filter(newest.cluster().configuration()::isVoter).toList();
    SimulatedMember sole = members.remove(run.dice().oneOf(voters));
    List<SimulatedMember> followers =
        members.values().stream().filter(member -> !member.isActive()).toList();
    followers.forEach(member -> member.setEligible(false));
    run.timeline().runUntil(run.now() + SECOND);
    followers.forEach(SimulatedMember::setKnownAsIneligible);
    members.values().forEach(member -> member.setEligible(false));
    awaitNone(
        () -> sole.isActive() ? List.of() : List.of(group),
        MAX_RECOVERY_NANOS,
        Invariant.ELIGIBLE_LEADS,
        "the only eligible member does not lead in ");
  }

  private void awaitNone(
      Supplier<List<String>> failing, long patienceNanos, Invariant invariant, String found) {
    long deadline = run.now() + patienceNanos;
    while (!failing.get().isEmpty()) {
      if (run.now() >= deadline) {
        throw new Violation(invariant, found + failing.get());
      }
      run.timeline().runUntil(run.now() + POLL_NANOS);
    }
  }

  private List<String> stretchedGroups() {
    return groups.stream()
        .map(GroupRecord::name)
        .filter(group ->
            hosts.stream()
                .flatMap(host -> host.member(group).stream())
                .anyMatch(member -> !member.hasConfiguredTimes()))
        .toList();
  }

  private List<Member> founders() {
    List<Member> founders = new ArrayList<>();
    hosts.stream().limit(run.plan().founders()).forEach(host -> founders.add(host.self()));
    if (run.plan().strayObserver()) {
      founders.add(Member.of("stray", NameService.spareAliasOf(founders.size() - 1)).asObserver());
    }
    return List.copyOf(founders);
  }

  private List<String> unhealthyGroups(Operator operator) {
    return groups.stream()
        .map(GroupRecord::name)
        .filter(group -> !operator.isHealthy(group))
        .toList();
  }
}
