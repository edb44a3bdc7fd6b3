/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.Member;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.replicas.ReplicaPolicy;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.internal.engine.ReplicaList;
import io.github.election4j.simulation.bytes.network.NameService;
import io.github.election4j.simulation.bytes.network.Network;
import io.github.election4j.simulation.bytes.network.TransportPlatform;
import io.github.election4j.simulation.replicas.Orchestrator;
import io.github.election4j.simulation.replicas.ReplicaHosts;
import io.github.election4j.simulation.replicas.ReplicaPlan;
import io.github.election4j.wire.Configuration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The hosts of a run of replicas, with the real connections, under an {@link Orchestrator}. */
final class ReplicaCluster implements ReplicaHosts {

  private final RunContext run;
  private final List<NodeClock> clocks;
  private final Network network;
  private final NameService names;

  /** One for each application. */
  private final List<GroupRecord> groups;

  private final Orchestrator orchestrator;

  ReplicaCluster(RunContext run, ReplicaPlan plan) {
    this.run = run;
    RandomGenerator random = run.dice().split();
    clocks = Stream.generate(() -> ReplicaPlan.newClock(random)).limit(plan.hosts()).toList();
    network = new Network(run, plan.hosts());
    names = new NameService(run);
    Set<GroupRecord.Exchange> exchanges = new HashSet<>();
    PromiseLedger promises = new PromiseLedger();
    groups =
        Stream.generate(() ->
                GroupRecord.of(
                    run, plan.settings(), clocks, plan.demandsExclusivity(), promises, exchanges))
            .limit(plan.applications())
            .toList();
    orchestrator = new Orchestrator(plan, run.timeline(), random, this);
  }

  /** Throws the first violation. */
  void run() {
    orchestrator.run();
  }

  Network network() {
    return network;
  }

  int leaderships() {
    return orchestrator.leaderships();
  }

  @Override
  public Member memberAt(int host) {
    return ReplicaList.memberAt(NameService.aliasesOf(host).getFirst());
  }

  @Override
  public Replica start(Launch launch) {
    int host = launch.host();
    GroupRecord group = groups.get(launch.application());
    Member self = launch.settings().self();
    SimulatedProcess process = new SimulatedProcess(run, clocks.get(host));
    TransportPlatform sockets = new TransportPlatform(run, network, names, process, host);
    ProcessParts parts =
        ProcessParts.start(
            run, host, process, new SimulatedDisk(run, group.name(), self.id()), sockets);
    parts.core().moveWallClock(launch.wallOffsetNanos());
    NodeIdentity identity =
        NodeIdentity.ofReplica(
            self, parts.core().wallTime().toEpochMilli(), parts.core().nextSecret());
    ElectionMachine machine =
        new ElectionMachine(
            identity,
            launch.settings().machine(),
            Optional.empty(),
            Configuration.NONE,
            parts.core().newRandom());
    group.ballots().onDiskLost(self.id());
    try {
      SimulatedMember member = new SimulatedMember(run, parts, group, machine, launch.events());
      member.steer(new ReplicaPolicy(launch.settings()), launch.lookup());
      member.start();
      return new RunningReplica(parts, group, member);
    } catch (IOException notBound) {
      throw new UncheckedIOException(notBound);
    }
  }

  @Override
  public void cut(int one, int other, long nanos) {
    network.link(one, other).stallFor(nanos);
    network.link(other, one).stallFor(nanos);
  }

  @Override
  public void trace(String subject, Object event) {
    run.trace().add(subject, event);
  }

  private final class RunningReplica implements Replica {
    private final ProcessParts parts;
    private final GroupRecord group;
    private final SimulatedMember member;

    RunningReplica(ProcessParts parts, GroupRecord group, SimulatedMember member) {
      this.group = group;
      this.parts = parts;
      this.member = member;
    }

    @Override
    public NodeView view() {
      return member.view();
    }

    @Override
    public boolean isActive() {
      return member.isActive();
    }

    @Override
    public boolean isStalled() {
      return member.isStalled();
    }

    @Override
    public String describe() {
      return member.describe();
    }

    @Override
    public void setEligible(boolean eligible) {
      member.setEligible(eligible);
    }

    @Override
    public void pauseFor(long nanos) {
      parts.process().pauseFor(nanos);
    }

    @Override
    public void close(Runnable onClosed) {
      member.close(onClosed);
    }

    @Override
    public void kill(boolean powerLoss) {
      parts.process().kill();
      group.onCrash(parts.host());
      network.closeSockets(parts.host(), !powerLoss);
    }
  }
}
