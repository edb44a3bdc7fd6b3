/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.core.testkit.NodeClock;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Everything about a run that is settled before it begins.
 *
 * @param id what the plan was made from
 * @param cluster who takes part
 * @param hardware what the nodes run on
 * @param faults what goes wrong
 */
public record SimulationPlan(RunId id, ClusterPlan cluster, Hardware hardware, Faults faults) {

  boolean changesMembers() {
    return faults.meanIntervals().keySet().stream().anyMatch(FaultKind.OF_MEMBERS::contains);
  }

  /** Members without faults: clocks that keep time, and disks that take so long. */
  public static SimulationPlan calm(
      long seed, ClusterPlan cluster, Delay delay, long meanWriteNanos) {
    List<Long> starts = new SplittableRandom(seed).longs(cluster.size()).boxed().toList();
    List<Long> rates = Collections.nCopies(cluster.size(), NodeClock.TRUE_RATE);
    return new SimulationPlan(
        RunId.of(seed),
        cluster,
        new Hardware(starts, rates, true, meanWriteNanos, delay),
        new Faults(Map.of(), 0));
  }

  /**
   * Clocks, disks and network, before anything goes wrong.
   *
   * @param clockStarts what each node's clock reads at the beginning
   * @param clockRates how fast each clock is, in units of {@link NodeClock#TRUE_RATE}
   * @param clocksWithinDrift whether all rates stay within the configured drift
   * @param meanWriteNanos how long a disk write takes on average; 0 for no time at all
   * @param delay how long a message is under way on a good link
   */
  record Hardware(
      List<Long> clockStarts,
      List<Long> clockRates,
      boolean clocksWithinDrift,
      long meanWriteNanos,
      Delay delay) {}

  public record Delay(long leastNanos, long spreadNanos) {

    /** A small part of a heartbeat interval. */
    static Delay usual(long heartbeatNanos) {
      return new Delay(heartbeatNanos / 500, heartbeatNanos / 50);
    }
  }

  /**
   * What goes wrong, and how often.
   *
   * @param meanIntervals how much time passes, on average, between two faults of a kind; in
   *     nanoseconds
   * @param chaosNanos for how long faults go on
   */
  record Faults(Map<FaultKind, Long> meanIntervals, long chaosNanos) {

    /** Copies the map, in the order of the kinds. */
    Faults {
      Map<FaultKind, Long> copy = new EnumMap<>(FaultKind.class);
      copy.putAll(meanIntervals);
      meanIntervals = copy;
    }
  }
}
