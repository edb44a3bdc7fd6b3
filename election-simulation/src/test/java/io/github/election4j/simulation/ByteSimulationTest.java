/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The real driver, connections and group commit, in virtual time,")
class ByteSimulationTest {

  private static final int QUICK_SEEDS = 10;
  private static final int THOROUGH_SEEDS = 120;

  /**
   * {@code -Dsimulation.seed} replays one seed instead, and {@code -Dsimulation.seconds} runs fresh
   * ones.
   */
  @Test
  @DisplayName("keep every invariant under faults")
  void keepInvariants() {
    Long seed = Long.getLong("simulation.seed");
    Long seconds = Long.getLong("simulation.seconds");
    if (seconds != null) {
      requireNoViolation(runner -> runner.runFresh(Duration.ofSeconds(seconds)));
    } else {
      requireNoViolation(
          runner ->
              runner.replay(
                  seed == null ? 1 : seed, seed == null ? QUICK_SEEDS : 1, outcome -> {}));
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("keep them in many more seeds")
  void keepInvariantsInManySeeds() {
    requireNoViolation(runner -> runner.replay(1 + QUICK_SEEDS, THOROUGH_SEEDS, outcome -> {}));
  }

  private static void requireNoViolation(Function<SeedRunner, Optional<Outcome>> seeds) {
    SeedRunner runner = new SeedRunner();
    Optional<Outcome> failed = seeds.apply(runner);
    System.out.println(runner.summary());
    if (failed.isPresent()) {
      throw new AssertionError(failed.get().describe(), failed.get().violation().orElseThrow());
    }
  }
}
