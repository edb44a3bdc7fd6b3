/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code -Dsimulation.first} and {@code -Dreplicas.runs} choose other seeds. {@code
 * -Dsimulation.seconds} goes on for so long, from a seed that no earlier run has used.
 */
@DisplayName("Replicas on a simulated platform")
@Tag("proof")
class ReplicaSimulationTest {

  /** CI asks for more. */
  private static final int DEFAULT_RUNS = 20;

  @Test
  @DisplayName("never overlap, have rising terms, and have a leader after the faults")
  void keepInvariants() {
    runSeeds("replicas", ReplicaRun::new);
  }

  @Test
  @DisplayName("keep them with a list of pods whose statuses are late")
  void keepInvariantsAsPods() {
    runSeeds("replicas in pods", ReplicaRun::ofPods);
  }

  private static void runSeeds(String subject, LongFunction<ReplicaRun> runOfSeed) {
    long seconds = Long.getLong("simulation.seconds", 0);
    long end = System.nanoTime() + seconds * Nanos.SECOND;
    long first =
        seconds > 0 ? System.currentTimeMillis() * 1_000 : Long.getLong("simulation.first", 1);
    long runs = 0;
    long leaderships = 0;
    while (seconds > 0
        ? System.nanoTime() - end < 0
        : runs < Long.getLong("replicas.runs", DEFAULT_RUNS)) {
      long seed = first + runs++;
      ReplicaRun run = runOfSeed.apply(seed);
      Optional<String> found = run.violation().map(Violation::getMessage);
      assertEquals(Optional.empty(), found, () -> "seed %d: %s%n".formatted(seed, run.report()));
      leaderships += run.leaderships();
    }
    Summary.print("%d seeds of %s, %d leaderships".formatted(runs, subject, leaderships));
    assertTrue(leaderships >= runs, "a run had no leader");
  }

  @Test
  @DisplayName("are admitted at once in a rolling update, however stale their lists are")
  void rollQuickly() {
    ReplicaPlan plan =
        ReplicaPlan.of(
            ReplicaPlan.Source.NAME, 70 * Nanos.SECOND, Set.of(), ReplicaPlan.Fault.ROLL);
    for (long seed = 1; seed <= 3; seed++) {
      ReplicaRun run = new ReplicaRun(plan, seed);
      run.play(
          application -> {
            application.pods.scale(3);
            run.timeline().runUntil(160 * Nanos.SECOND);
            assertTrue(application.areMembersRight(), run::report);
            application.watchGaps();
            application.pods.roll(1);
            // Each pod takes up to half a second to start, and as long to close.
            run.timeline().runUntil(run.timeline().now() + 4 * Nanos.SECOND);
            assertTrue(application.areMembersRight(), run::report);
          });
    }
  }

  @Test
  @DisplayName("keep the invariants if each process first has to move to its listed address")
  void move() {
    for (long seed = 1; seed <= Long.getLong("replicas.runs", DEFAULT_RUNS) / 5; seed++) {
      ReplicaRun run = new ReplicaRun(ReplicaPlan.moving(), seed);
      assertEquals(Optional.empty(), run.violation().map(Violation::getMessage), run::report);
    }
  }

  @Test
  @DisplayName("have two leaders if the list hides the other side of a partition")
  void overlapIfListLies() {
    assertTrue(
        LongStream.rangeClosed(1, 10)
            .mapToObj(seed -> new ReplicaRun(ReplicaPlan.lying(), seed).violation())
            .anyMatch(
                found ->
                    found
                        .map(Violation::invariant)
                        .equals(Optional.of(Invariant.ONE_ACTIVE_LEADER))));
  }
}
