/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.internal.engine.ReplicaList;
import io.github.election4j.simulation.bytes.network.NameService;
import io.github.election4j.simulation.replicas.ReplicaHosts;
import io.github.election4j.simulation.replicas.ReplicaHosts.Replica;
import io.github.election4j.simulation.replicas.ReplicaPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Grows a cluster with long addresses beyond what the smallest message limit carries, over the
 * adapter for bytes. The healthy majority must keep its leader, survive that leader's crash, and
 * still be able to change its members.
 */
public final class GrowthRun {

  /** More members than fit into a message, even with the shortest addresses of a run. */
  private static final int HOSTS = 24;

  private static final long POLL_NANOS = 20 * MILLISECOND;
  private static final long RECOVERY_NANOS = 15 * SECOND;

  private final RunContext run;
  private final List<Member> members;

  private GrowthRun(RunContext run) {
    this.run = run;
    int labels = run.dice().oneOf(List.of(2, 5, 12));
    members =
        IntStream.range(0, HOSTS)
            .mapToObj(host -> NameService.longAliasOf(host, 1 + run.dice().below(labels)))
            .map(ReplicaList::memberAt)
            .toList();
  }

  /** Runs replicas for an even seed, and persistent members for an odd seed. */
  public static SeedOutcome of(long seed) {
    Plan calm = Plan.calm(1);
    ReplicaPlan replicas =
        new ReplicaPlan(
            HOSTS,
            1,
            ReplicaPlan.Source.FIXED,
            0,
            Set.of(),
            List.of(),
            0,
            calm.elections().getFirst(),
            Duration.ofSeconds(2));
    boolean isOfReplicas = seed % 2 == 0;
    RunContext run = RunContext.of(isOfReplicas ? Plan.of(replicas) : calm, new Dice(seed));
    GrowthRun growth = new GrowthRun(run);
    Runnable story = isOfReplicas ? () -> growth.scaleOut(replicas) : growth::addObservers;
    return ByteSimulation.outcomeOf(seed, run, growth.members.toString(), story, () -> 0);
  }

  private void scaleOut(ReplicaPlan plan) {
    ReplicaCluster cluster = new ReplicaCluster(run, plan);
    cluster.network().useDatagrams();
    Map<Member, Replica> running = new LinkedHashMap<>();
    Supplier<Optional<NodeView>> leader =
        () -> running.values().stream().filter(Replica::isActive).map(Replica::view).findFirst();
    IntStream.range(0, 3).forEach(host -> start(cluster, plan, host, running));
    run.timeline().runUntil(Plan.FAULTS_END_NANOS + 2 * SECOND);
    for (int host = 3; host < HOSTS && running.size() < sizeOf(leader) + 3; host++) {
      start(cluster, plan, host, running);
      requireSteady(leader, run.dice().millis(0, 2_000));
    }
    requireSteady(leader, 5 * SECOND);

    Replica crashed = running.values().stream().filter(Replica::isActive).findFirst().orElseThrow();
    crashed.kill(run.dice().oneIn(2));
    running.values().remove(crashed);
    requireSteady(leader, 5 * SECOND);

    // The oldest replicas stop, so those that have waited must get their places.
    while (running.size() > 3) {
      Member oldest = running.keySet().iterator().next();
      running.get(oldest).close(() -> running.remove(oldest).kill(false));
      await(() -> !running.containsKey(oldest), Invariant.MEMBERS_IN_TIME);
      requireSteady(leader, SECOND);
    }
    await(() -> sizeOf(leader) == 3, Invariant.MEMBERS_IN_TIME);
  }

  private void start(
      ReplicaCluster cluster, ReplicaPlan plan, int host, Map<Member, Replica> running) {
    MachineSettings machine =
        TestSettings.withLimit(
            plan.machineSettings(), cluster.network().messageLimit(plan.settings().group()));
    ReplicaSettings settings =
        new ReplicaSettings(
            members.get(host),
            false,
            ReplicaSettings.Source.SUPPLIER,
            "the list",
            0,
            Optional.empty(),
            Optional.empty(),
            machine);
    Supplier<CompletableFuture<Listing>> lookup =
        () ->
            CompletableFuture.completedFuture(
                new Listing(List.copyOf(running.keySet()), List.of()));
    running.put(
        members.get(host),
        cluster.start(new ReplicaHosts.Launch(host, 0, settings, 0, lookup, event -> {})));
  }

  /** The observers never start, because only their entries in the list matter. */
  private void addObservers() {
    HostCluster cluster = new HostCluster(run);
    cluster.network().useDatagrams();
    cluster.boot();
    String group = cluster.groups().getFirst().name();
    Supplier<Optional<Host>> host =
        () ->
            cluster.hosts().stream()
                .filter(each -> each.member(group).filter(SimulatedMember::isActive).isPresent())
                .findFirst();
    Supplier<Optional<SimulatedMember>> active =
        () -> host.get().flatMap(each -> each.member(group));
    Supplier<Optional<NodeView>> leader = () -> active.get().map(SimulatedMember::view);
    List<Member> voters = cluster.hosts().stream().map(Host::self).toList();
    List<Member> wanted = new ArrayList<>(voters);
    run.timeline().runUntil(Plan.FAULTS_END_NANOS + 2 * SECOND);
    for (Member added : members.subList(voters.size(), HOSTS)) {
      requireSteady(leader, run.dice().millis(0, 500));
      wanted.add(added.asObserver());
      active.get().orElseThrow().command(new Input.MembersProposed(wanted));
    }
    requireSteady(leader, 5 * SECOND);
    await(
        () -> sizeOf(leader) > voters.size() && sizeOf(leader) < HOSTS, Invariant.MEMBERS_IN_TIME);

    host.get().orElseThrow().crash(false, 2 * SECOND);
    requireSteady(leader, 5 * SECOND);
    active.get().orElseThrow().command(new Input.MembersProposed(voters));
    await(() -> sizeOf(leader) == voters.size(), Invariant.MEMBERS_IN_TIME);
  }

  private static int sizeOf(Supplier<Optional<NodeView>> leader) {
    return leader.get().map(view -> view.cluster().configuration().members().size()).orElse(0);
  }

  /** Waits for an active leader, which must then stay active in its term. */
  private void requireSteady(Supplier<Optional<NodeView>> leader, long nanos) {
    await(() -> leader.get().isPresent(), Invariant.LEADER_IN_TIME);
    Optional<Long> term = leader.get().map(NodeView::term);
    run.timeline().runUntil(run.now() + nanos);
    if (!leader.get().map(NodeView::term).equals(term)) {
      throw new Violation(Invariant.LEADER_IN_TIME, "a healthy majority has lost its leader");
    }
  }

  private void await(BooleanSupplier condition, Invariant invariant) {
    long deadline = run.now() + RECOVERY_NANOS;
    while (!condition.getAsBoolean()) {
      if (run.now() > deadline) {
        throw new Violation(invariant, "the cluster at its size limit makes no progress");
      }
      run.timeline().runUntil(run.now() + POLL_NANOS);
    }
  }
}
