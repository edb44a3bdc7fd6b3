/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import io.github.election4j.core.store.SimulatedVotes;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Several elections among the same processes, under faults. Those of one process keep their votes
 * in one file, and end together when the process does.
 */
final class SharedDiskRun implements Run {

  private static final int GROUPS = 3;

  private static final Set<FaultKind> OF_ONE_DISK =
      EnumSet.of(FaultKind.WIPED_DISK, FaultKind.RECOVERY, FaultKind.DISK_FAILURE);

  private final SimulationPlan plan;
  private final Timeline timeline = new Timeline();
  private final SplittableRandom random;
  private final List<FaultyCluster> groups = new ArrayList<>();
  private final List<FaultInjector> injectors = new ArrayList<>();
  private final List<SimulatedVotes> files = new ArrayList<>();

  SharedDiskRun(long seed) {
    plan = plan(seed);
    random = new SplittableRandom(seed);
    for (int process = 0; process < plan.cluster().size(); process++) {
      files.add(new SimulatedVotes(random.split()));
    }
    for (int group = 0; group < GROUPS; group++) {
      FaultyCluster cluster = new FaultyCluster(plan, random.split(), timeline);
      for (SimulatedNode node : cluster.nodes()) {
        node.store().keepIn(files.get(node.index()), "group-" + group);
      }
      groups.add(cluster);
      injectors.add(new FaultInjector(cluster, random.split()));
    }
  }

  private static SimulationPlan plan(long seed) {
    SimulationPlan usual = PlanMaker.make(RunId.of(seed));
    Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
    faults.putAll(usual.faults().meanIntervals());
    faults.keySet().removeAll(OF_ONE_DISK);
    return new SimulationPlan(
        usual.id(),
        usual.cluster(),
        usual.hardware(),
        new SimulationPlan.Faults(faults, usual.faults().chaosNanos()));
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  @Override
  public void run() {
    long unit = plan.cluster().maxElectionNanos();
    groups.forEach(Cluster::startAll);
    injectors.forEach(FaultInjector::start);
    long end = timeline.now() + plan.faults().chaosNanos();
    while (timeline.now() < end) {
      timeline.runUntil(Math.min(end, timeline.now() + random.nextLong(10 * unit)));
      endProcess(random.nextInt(files.size()));
    }
    injectors.forEach(FaultInjector::stop);
    groups.forEach(FaultyCluster::heal);
    long patience =
        SimulatedRun.LEADER_WITHIN * Math.max(unit, 4 * plan.hardware().meanWriteNanos());
    groups.forEach(group -> group.awaitLeader("when faults had stopped", patience));
  }

  private void endProcess(int process) {
    List<SimulatedNode> elections =
        groups.stream().map(group -> group.nodes().get(process)).toList();
    elections.forEach(SimulatedNode::crash);
    try {
      files.get(process).losePower();
    } catch (UncheckedIOException damaged) {
      throw new Violation(Invariant.RECORD_OUTLIVES_PROCESS, damaged.getMessage(), damaged);
    }
    elections.forEach(election -> election.store().reload());
  }
}
