/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.simulation.bytes.ByteSimulation;
import io.github.election4j.simulation.bytes.SeedOutcome;
import io.github.election4j.simulation.faults.Mutant.Ground;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Injected bugs in the byte-level simulation")
@Tag("thorough")
@Tag("planted")
@Isolated("LoggedBugs watches the logs of the whole JVM")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class PlantedByteFaultsTest {

  private static final int HARMLESS_SEEDS = 100;

  private static FaultHunt hunt;

  @BeforeAll
  static void readTable() throws IOException {
    hunt = new FaultHunt();
  }

  @AfterAll
  static void writeTable() throws IOException {
    hunt.recordSeeds();
  }

  static Stream<Named<Mutant>> selected() throws IOException {
    return FaultHunt.selected(ground -> ground == Ground.BYTES);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("selected")
  @DisplayName("The byte-level simulation finds each bug that is injected into the production code")
  void isFound(Mutant mutant, @TempDir Path directory) throws Exception {
    assertTrue(
        hunt.finds(mutant, directory),
        "'%s' was not found in %d seeds".formatted(mutant.fault(), FaultHunt.maxSeed(mutant)));
  }

  /** Design, section 4 rule 16, Repetition: an end that is never announced costs no promise. */
  @Test
  @DisplayName(
      "Dropping the frames that tell the transport to stop resending heartbeats never causes two"
          + " active leaders")
  void silenceIsNoConsent(@TempDir Path directory) throws Exception {
    for (Mutant mutant : Mutant.harmless()) {
      LongFunction<SeedOutcome> changed = plant(mutant, directory);
      for (long seed = 1; seed <= HARMLESS_SEEDS; seed++) {
        SeedOutcome outcome = changed.apply(seed);
        assertEquals(Optional.empty(), outcome.violation(), outcome::describe);
      }
      assertNotEquals(
          new ByteSimulation().apply(1).digest(),
          changed.apply(1).digest(),
          "the change has no effect");
    }
  }

  @SuppressWarnings("unchecked") // The copy of ByteSimulation shares SeedOutcome with this class.
  private static LongFunction<SeedOutcome> plant(Mutant mutant, Path directory)
      throws IOException, ReflectiveOperationException {
    return new MutantLoader(Files.createTempDirectory(directory, "fault"), mutant)
        .newInstance(ByteSimulation.class, LongFunction.class);
  }
}
