/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.core.testkit.Timeline;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that all begin to wait at the same moment, with the default timing. */
@DisplayName("Split votes in a cluster's first election")
@Tag("thorough")
class SplitVotesTest {

  private static final MachineSettings SETTINGS = TestSettings.machine(TestSettings.LOCAL);

  /** By the number of nodes, with whose square the cost of a start grows. */
  private static final Map<Integer, Integer> STARTS = Map.of(3, 288, 5, 84, 9, 24, 25, 3);

  /** An election among nodes that have never heard of a leader, with disks that take no time. */
  private static final class ColdStart extends Cluster implements Watch {
    private final boolean alike;
    private long firstLedTerm;

    /** The first election timeouts may all be the same: the worst case. */
    ColdStart(int nodes, long roundTripNanos, boolean alike, SplittableRandom random) {
      super(plan(nodes, roundTripNanos / 2), random, false, new Timeline());
      this.alike = alike;
    }

    @Override
    RandomGenerator timeouts(SplittableRandom random) {
      AtomicBoolean first = new AtomicBoolean(alike);
      return () -> first.getAndSet(false) ? 0 : random.nextLong();
    }

    private static SimulationPlan plan(int nodes, long oneWayNanos) {
      List<Member> members =
          IntStream.range(0, nodes)
              .mapToObj("n%03d"::formatted)
              .map(id -> Member.of(id, id + ":7400"))
              .toList();
      SettingsPlan alike = SettingsPlan.alike(nodes, SETTINGS);
      return SimulationPlan.calm(
          1,
          new ClusterPlan(members, nodes, alike, Nanos.SECOND),
          new SimulationPlan.Delay(oneWayNanos - oneWayNanos / 10, oneWayNanos / 5),
          0);
    }

    @Override
    public Watch watch() {
      return this;
    }

    @Override
    public void publishes(
        int node, NodeView before, NodeView view, long stepNanos, NodeProcess.Instant instant) {
      if (view.role() == Role.LEADER && firstLedTerm == 0) {
        firstLedTerm = view.term();
      }
    }

    boolean splitsTheVote() {
      // What the nodes send at their start is lost, so they meet when a timeout ends.
      network().links().forEach(SimulatedNetwork.Link::cut);
      startAll();
      pass(0);
      network().heal();
      while (firstLedTerm == 0) {
        timeline().runUntil(timeline().nextTime());
      }
      return firstLedTerm > 1;
    }
  }

  @Test
  @DisplayName(
      "When all nodes start their election timers together, at most 1 in 1,000 new clusters has a"
          + " split vote in its first election")
  void rarelySplitsVotes() {
    int starts = 0;
    int split = 0;
    for (int nodes : STARTS.keySet()) {
      for (int number = 0; number < 4 * STARTS.get(nodes); number++) {
        long roundTrip = (number % 2 == 0 ? 1 : 30) * Nanos.MILLISECOND;
        SplittableRandom random = new SplittableRandom(number / 4);
        starts++;
        split += new ColdStart(nodes, roundTrip, number % 4 < 2, random).splitsTheVote() ? 1 : 0;
      }
    }
    assertTrue(split * 1_000 <= starts, split + " of " + starts + " starts split the vote");
  }
}
