/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.driver.GroupDriver;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.simulation.bytes.network.NameService;
import io.github.election4j.simulation.bytes.network.Network;
import io.github.election4j.simulation.bytes.network.TransportPlatform;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** One machine with its clock and its disk. It starts its process again whenever that has ended. */
public final class Host {

  private final RunContext run;
  private final Network network;
  private final NameService names;
  private final int number;
  private final NodeClock clock;
  private final List<GroupRecord> groups;

  /** The members of the running process, by group. */
  private final Map<String, SimulatedMember> members = new LinkedHashMap<>();

  private Member self;
  private List<Member> founders = List.of();
  private SimulatedDisk disk;
  private Optional<ProcessParts> running = Optional.empty();
  private int replacements;
  private boolean wasWiped;
  private BiConsumer<String, ElectionEvent> listener = (group, event) -> {};

  Host(
      RunContext run,
      Network network,
      NameService names,
      int number,
      NodeClock clock,
      List<GroupRecord> groups) {
    this.run = run;
    this.network = network;
    this.names = names;
    this.number = number;
    this.clock = clock;
    this.groups = groups;
    self = newMember("");
    disk = newDisk();
  }

  private Member newMember(String suffix) {
    String address = run.dice().oneOf(NameService.aliasesOf(number));
    return Member.of(Network.nameOf(number) + suffix, address)
        .withPriority(1 + run.dice().below(2));
  }

  private SimulatedDisk newDisk() {
    return new SimulatedDisk(run, groups.getFirst().name(), self.id());
  }

  public int number() {
    return number;
  }

  public Member self() {
    return self;
  }

  /** Whether its processes start with a list of founders. */
  boolean isFounder() {
    return !founders.isEmpty();
  }

  /** Its next processes start as joining members. */
  void forgetFounders() {
    founders = List.of();
  }

  public SimulatedDisk disk() {
    return disk;
  }

  public Optional<ProcessParts> running() {
    return running;
  }

  /** The member of a group, if the application could call it. */
  public Optional<SimulatedMember> member(String group) {
    return Optional.ofNullable(members.get(group)).filter(SimulatedMember::isOpen);
  }

  void checkViews() {
    members.values().forEach(SimulatedMember::check);
  }

  /** Starts the first process. Without founders its members wait to be added. */
  void boot(List<Member> givenFounders) {
    founders = givenFounders;
    run.timeline().after(run.dice().millis(0, 200), this::startProcess);
  }

  /** Makes this host one of these founders, and leaves {@link #startProcess} to the caller. */
  public void prepare(List<Member> givenFounders, BiConsumer<String, ElectionEvent> givenListener) {
    founders = givenFounders;
    self = givenFounders.get(number);
    listener = givenListener;
  }

  public void startProcess() {
    run.trace().add(self.id(), "starts");
    SimulatedProcess process = new SimulatedProcess(run, clock);
    TransportPlatform sockets = new TransportPlatform(run, network, names, process, number);
    ProcessParts parts = ProcessParts.start(run, number, process, disk, sockets);
    running = Optional.of(parts);
    groups.forEach(
        group -> startLater(parts, group, run.dice().millis(0, run.dice().oneIn(8) ? 400 : 5)));
  }

  private void startLater(ProcessParts parts, GroupRecord group, long nanos) {
    parts
        .main()
        .executeAt(
            run.now() + nanos,
            () -> parts.storage().load(group.name(), loaded -> start(parts, group, loaded)));
  }

  private void start(ProcessParts parts, GroupRecord group, Optional<VoteRecord> loaded) {
    group
        .ballots()
        .onLoaded(self.id(), loaded.map(VoteRecord::ballot).orElse(VoteRecord.Ballot.NONE));
    long identity =
        run.plan().hasVolatileVotes()
            ? ConfigurationMember.VOLATILE_IDENTITY
            : NodeIdentity.identityOf(parts.core().nextSecret());
    ElectionMachine machine =
        new ElectionMachine(
            new NodeIdentity(self, 1, identity),
            GroupDriver.machineSettings(drawPlan(group), network.messageLimit(group.name())),
            loaded,
            Configurations.bootstrap(founders),
            parts.core().newRandom());
    try {
      SimulatedMember member =
          new SimulatedMember(
              run, parts, group, machine, event -> listener.accept(group.name(), event));
      members.put(group.name(), member);
      member.start();
    } catch (IOException notBound) {
      throw new UncheckedIOException(notBound);
    }
  }

  private ElectionPlan drawPlan(GroupRecord group) {
    Duration timeout = group.settings().timing().minElectionTimeout();
    // An empty founder waits for a leader whose times stretch no further than its own.
    List<Integer> ceilings = run.plan().ceilings();
    int ceiling = wasWiped ? Collections.max(ceilings) : run.dice().oneOf(ceilings);
    return TestPlan.of(group.settings())
        .yieldAfter(run.plan().yieldAfter())
        .stretchUpTo(timeout.multipliedBy(ceiling))
        .minimumFounders(run.plan().minimumFounders())
        .build();
  }

  /** Closes the member of a group, and starts it again in the same process after a time. */
  public void closeMember(GroupRecord group, long downNanos) {
    member(group.name())
        .ifPresent(member -> {
          ProcessParts parts = running.orElseThrow();
          member.close(() -> startLater(parts, group, downNanos));
        });
  }

  /** Ends the process, if one runs, and starts another after a time. */
  public void crash(boolean powerLoss, long downNanos) {
    if (running.isEmpty()) {
      return;
    }
    running.get().process().kill();
    running = Optional.empty();
    members.clear();
    groups.forEach(group -> group.onCrash(number));
    network.closeSockets(number, !powerLoss);
    if (powerLoss) {
      disk.losePower();
      network.linksOf(number).forEach(link -> link.stallFor(downNanos));
    } else {
      disk.onProcessEnded();
    }
    run.timeline().after(downNanos, this::startProcess);
  }

  /** Loses the disk. The next process has the old address, and with the old id the old founders. */
  void replace(boolean keepsId, long downNanos) {
    crash(run.dice().oneIn(3), downNanos);
    if (keepsId) {
      groups.forEach(group -> group.ballots().onDiskLost(self.id()));
    } else {
      replacements++;
      self = newMember(Integer.toString(replacements + 1));
      founders = List.of();
    }
    wasWiped = true;
    disk = newDisk();
  }
}
