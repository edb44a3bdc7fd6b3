/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.LongSearch;
import io.github.election4j.simulation.checks.Resumptions;
import io.github.election4j.simulation.checks.Stretches;
import io.github.election4j.simulation.checks.Summary;
import io.github.election4j.simulation.replicas.ReplicaPlan;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("The byte-level simulation of the real driver, connections and group commit")
@Isolated("LoggedBugs watches the logs of the whole JVM")
class ByteSimulationTest {

  private static final int QUICK_SEEDS = 4;
  private static final int THOROUGH_SEEDS = 126;
  private static final int REPLICA_SEEDS = 20;

  /**
   * {@code -Dsimulation.seed} replays one seed instead, and {@code -Dsimulation.seconds} runs fresh
   * ones.
   */
  @Test
  @LongSearch
  @DisplayName("The byte-level simulation violates no invariant under random faults")
  void keepInvariants() {
    Long seed = Long.getLong("simulation.seed");
    Long seconds = Long.getLong("simulation.seconds");
    if (seconds != null) {
      requireNoViolation(runner -> runner.runFresh(Duration.ofSeconds(seconds), false));
    } else {
      requireNoViolation(runner ->
          runner.replay(seed == null ? 1 : seed, seed == null ? QUICK_SEEDS : 1, outcome -> {}));
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The byte-level simulation violates no invariant in an extended run with 126 additional"
          + " seeds")
  void keepInvariantsInManySeeds() {
    requireNoViolation(runner -> runner.replay(1 + QUICK_SEEDS, THOROUGH_SEEDS, outcome -> {}));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The byte-level simulation covers timeouts that grow and shrink repeatedly, fixed timeouts,"
          + " and refused lease requests")
  void reachStretchedStates() {
    Set<Stretches.Kind> rare = EnumSet.allOf(Stretches.Kind.class);
    boolean anyFixed = false;
    for (long seed = 1; seed <= THOROUGH_SEEDS && !(rare.isEmpty() && anyFixed); seed++) {
      RunContext run = RunContext.of(seed);
      new HostCluster(run).run();
      int members = run.plan().hosts() * run.plan().elections().size();
      // A sender learns from one refusal, so those are not required to repeat.
      Set<Stretches.Kind> repeated = EnumSet.of(Stretches.Kind.STRETCHED, Stretches.Kind.SHRUNK);
      rare.removeIf(kind -> run.stretches().count(kind) > (repeated.contains(kind) ? members : 0));
      anyFixed |= run.plan().longestStretchNanos() == 0;
    }
    assertEquals(Set.of(), rare, "no run had enough of these");
    assertTrue(anyFixed, "no run had fixed times only");
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The byte-level simulation resumes leases, also during a change of members and with volatile"
          + " votes")
  void reachResumptions() {
    Resumptions resumptions = new Resumptions();
    for (long seed = 1; seed <= THOROUGH_SEEDS && !resumptions.rarerThan(2).isEmpty(); seed++) {
      RunContext run = RunContext.of(seed);
      if (run.plan().hasLongRuns()) {
        new HostCluster(run).run();
        resumptions.addAll(run.resumptions());
      }
    }
    assertEquals(List.of(), resumptions.rarerThan(2), resumptions::toString);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A lease may resume after late replies have moved its end without renewing it")
  void resumeAfterLateReplies() {
    requireNoViolation(runner -> runner.replay(1277, 1, outcome -> {}));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The byte-level simulation violates no invariant when the members are replicas on a"
          + " simulated platform")
  void keepInvariantsAsReplicas() {
    requireNoViolation(runner -> runner.replay(-REPLICA_SEEDS, REPLICA_SEEDS, outcome -> {}));
  }

  @Test
  @DisplayName(
      "The byte-level simulation violates no invariant over a ByteTransport whose network mixes"
          + " up replies")
  void keepInvariantsOverAdapter() {
    for (long index = 0; index < Long.getLong("adapter.runs", 2); index++) {
      long seed = ByteSimulation.FIRST_DATAGRAM_SEED + 4 * index;
      SeedOutcome outcome = new ByteSimulation().apply(seed);
      assertEquals(Optional.empty(), outcome.violation(), outcome::describe);
    }
  }

  @Test
  @DisplayName(
      "The byte-level simulation detects two active leaders if the replica list omits replicas on"
          + " the other side of a partition")
  void overlapIfListLies() {
    assertTrue(
        LongStream.rangeClosed(1, 10)
            .mapToObj(seed -> ByteSimulation.runReplicas(seed, ReplicaPlan.lying()).violation())
            .anyMatch(found ->
                found.map(Violation::invariant).equals(Optional.of(Invariant.ONE_ACTIVE_LEADER))));
  }

  @Test
  @DisplayName("A cluster that outgrows the message limit of its ByteTransport keeps its leader")
  void keepLeaderAtMessageLimit() {
    for (long seed = 1; seed <= Long.getLong("adapter.runs", 2); seed++) {
      SeedOutcome outcome = GrowthRun.of(seed);
      assertEquals(Optional.empty(), outcome.violation(), outcome::describe);
    }
  }

  private static void requireNoViolation(Function<SeedRunner, Optional<SeedOutcome>> seeds) {
    SeedRunner runner = new SeedRunner();
    Optional<SeedOutcome> failed = seeds.apply(runner);
    Summary.print(runner.summary());
    if (failed.isPresent()) {
      throw new AssertionError(failed.get().describe(), failed.get().violation().orElseThrow());
    }
  }
}
