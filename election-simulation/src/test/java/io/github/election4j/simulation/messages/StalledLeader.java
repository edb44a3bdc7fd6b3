/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.core.machine.Input;
import io.github.election4j.simulation.messages.NodeFaults.Hazard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Cuts some followers off from the leader, and then stalls the leader's thread in a step that stops
 * its beats. The other followers keep renewing the published lease. The links heal when the stall
 * ends, so members that owe no promise can ask for the former leader's vote at once.
 */
final class StalledLeader {

  private final FaultyCluster cluster;
  private final SplittableRandom random;
  private final List<SimulatedNetwork.Link> cut = new ArrayList<>();
  private boolean stopped;

  StalledLeader(FaultyCluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Returns what ends the fault. */
  Runnable strike() {
    cluster.agreedLeader().ifPresent(this::cutOffFollowers);
    return this::stop;
  }

  private void cutOffFollowers(SimulatedNode leader) {
    cluster.world().trace().add(leader.index(), Trace.Verb.SUFFERS, FaultKind.STALLED_LEADER);
    int size = cluster.nodes().size();
    int first = random.nextInt(size);
    for (int i = 0; i < size && cut.size() / 2 < (size - 1) / 2; i++) {
      int follower = (first + i) % size;
      if (follower != leader.index()) {
        cut.add(cluster.network().link(leader.index(), follower));
        cut.add(cluster.network().link(follower, leader.index()));
      }
    }
    cut.forEach(SimulatedNetwork.Link::cut);
    long untilStallNanos = random.nextLong(2 * cluster.plan().cluster().maxElectionNanos());
    cluster.timeline().after(untilStallNanos, () -> provokeStep(leader));
  }

  private void provokeStep(SimulatedNode leader) {
    if (stopped || !leader.isRunning()) {
      return;
    }
    long stallNanos = 1 + random.nextLong(2 * leader.process().promiseInForceNanos());
    leader.expect(Hazard.atStopOfBeats(() -> stall(leader, stallNanos)));
    switch (random.nextInt(6)) {
      case 0, 1 -> leader.deliver(new Input.ResetRequested());
      case 2 -> leader.deliver(new Input.ClockJumped(stallNanos));
      case 3 -> leader.deliver(new Input.ResignRequested(Optional.empty()));
      // Leaves the step to another fault, such as a change of members, a close or a failed write.
      default -> {}
    }
  }

  private void stall(SimulatedNode leader, long nanos) {
    if (!stopped) {
      leader.stallInStep(nanos);
      stop();
    }
  }

  private void stop() {
    stopped = true;
    cut.forEach(SimulatedNetwork.Link::restore);
    cut.clear();
  }
}
