/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.Run;
import io.github.election4j.wire.VoteRecord;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Members that are alike, in a cluster where only what a run does goes wrong. */
public abstract class PlayedCluster extends Cluster implements Run, Watch {

  public static final long HEARTBEAT = 50 * Nanos.MILLISECOND;
  public static final MachineSettings SETTINGS = withElectionAfter(3 * HEARTBEAT, 6 * HEARTBEAT);

  /** The longest election timeout, which other times are counted in. */
  public static final long UNIT = SETTINGS.timing().maxElectionNanos();

  /** What the failure of one that others say is started twice begins with. */
  public static final String SECOND_PROCESS = "another process uses the member id";

  private static final long CALL_TIMEOUT = 3 * HEARTBEAT;

  private final int[] losses;
  private final int[] warnings;

  /** Members whose disks take about as long as their messages. */
  public PlayedCluster(
      ClusterPlan plan, long latestNanos, SplittableRandom random, boolean exclusive) {
    super(
        SimulationPlan.calm(
            random.nextLong(),
            plan,
            new SimulationPlan.Delay(latestNanos / 20, latestNanos - latestNanos / 20),
            latestNanos / 2),
        random.split(),
        exclusive,
        new Timeline());
    losses = new int[plan.size()];
    warnings = new int[plan.size()];
  }

  public static MachineSettings withElectionAfter(long min, long max) {
    return TestSettings.fixed(
        new MachineSettings.Timing(HEARTBEAT, min, max, 60 * HEARTBEAT, 0),
        3 * HEARTBEAT,
        0.1,
        1,
        Activation.WHEN_EXCLUSIVE);
  }

  public static ClusterPlan alike(List<Member> members) {
    return alike(members, SETTINGS);
  }

  public static ClusterPlan alike(List<Member> members, MachineSettings ofAll) {
    SettingsPlan settings = SettingsPlan.alike(members.size(), ofAll);
    return new ClusterPlan(members, members.size(), settings, CALL_TIMEOUT);
  }

  public static List<Member> members(int count) {
    return IntStream.range(0, count).mapToObj(PlayedCluster::member).toList();
  }

  public static Member member(int index) {
    String id = String.valueOf((char) ('a' + index));
    return Member.of(id, id + ":7400");
  }

  @Override
  public final Watch watch() {
    return this;
  }

  @Override
  public void publishes(
      int node, NodeView before, NodeView view, long stepNanos, NodeProcess.Instant instant) {
    if (view.role() == Role.FAILED) {
      failed(nodes().get(node), view.cluster().failure().orElse("no reason"));
    }
  }

  /** A node has failed, which is wrong unless a run has made it fail. */
  public void failed(SimulatedNode node, String reason) {
    throw new Violation(
        Invariant.NODE_FAILS_FOR_A_REASON, "%s failed, %s: %s".formatted(node.id(), this, reason));
  }

  @Override
  public void announces(
      int node, ElectionEvent event, NodeView view, long stepNanos, Optional<VoteRecord> durable) {
    losses[node] += event instanceof ElectionEvent.LeadershipLost ? 1 : 0;
    warnings[node] += event instanceof ElectionEvent.Warning ? 1 : 0;
  }

  /** How often a node has lost its leadership. */
  public int losses(SimulatedNode node) {
    return losses[node.index()];
  }

  public int warnings(SimulatedNode node) {
    return warnings[node.index()];
  }

  public SimulatedNode awaitLeader(String when) {
    return awaitLeader(when, SimulatedRun.LEADER_WITHIN * UNIT);
  }

  public static boolean hasFailed(SimulatedNode node) {
    return node.view().role() == Role.FAILED;
  }
}
