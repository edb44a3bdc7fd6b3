/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.messages.SimulatedRun;
import io.github.election4j.simulation.replicas.ReplicaPlan;
import io.github.election4j.simulation.replicas.ReplicaRun;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** {@code -Dsimulation.runs} and {@code -Dreplicas.runs} ask for more seeds. */
@DisplayName("Service addresses under random faults")
class ServicesTest {

  private static final long MEMBER_RUNS = Math.max(20, Long.getLong("simulation.runs", 0) / 10);
  private static final long REPLICA_RUNS = Math.max(10, Long.getLong("replicas.runs", 0) / 10);

  private static void assertHolds(Run run, long seed) {
    assertEquals(Optional.empty(), run.violation().map(Violation::getMessage), "seed " + seed);
  }

  /** Runs the seeds, and returns the sum of a count that shows what the runs have covered. */
  private static long runReplicas(LongFunction<ReplicaRun> runs, ToLongFunction<Services> count) {
    long sum = 0;
    for (long seed = 1; seed <= REPLICA_RUNS; seed++) {
      ReplicaRun run = runs.apply(seed);
      Services services = run.addServices();
      assertHolds(run, seed);
      sum += count.applyAsLong(services);
    }
    return sum;
  }

  @Test
  @LongSearch
  @DisplayName("Voters and observers return only the address of their leader, and all learn it")
  void persistentMembers() {
    long observers = 0;
    for (long seed = 1; seed <= MEMBER_RUNS; seed++) {
      SimulatedRun run = SimulatedRun.withServices(seed);
      assertHolds(run, seed);
      observers += run.services().informedNonVoters();
    }
    assertTrue(observers > 0);
  }

  @Test
  @LongSearch
  @DisplayName("The same holds for replicas without a vote")
  void nonVotingReplicas() {
    assertTrue(runReplicas(ReplicaRun::ofPods, Services::informedNonVoters) > 0);
  }

  @Test
  @LongSearch
  @DisplayName("The same holds for replicas that join a new cluster")
  void newCluster() {
    assertTrue(runReplicas(ReplicaRun::new, Services::informedInSeveralClusters) > 0);
  }

  @Test
  @LongSearch
  @DisplayName("The same holds for replicas that have moved to another address")
  void movedReplicas() {
    LongFunction<ReplicaRun> moving = seed -> new ReplicaRun(ReplicaPlan.moving(), seed);
    assertTrue(runReplicas(moving, Services::informedAfterMove) > 0);
  }
}
