/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.bytes.ByteSimulation;
import io.github.election4j.simulation.bytes.SeedOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("A fault planted in the real code")
@Isolated("LoggedBugs watches the logs of the whole JVM")
class PlantedFaultsTest {

  private static final Path TABLES =
      Path.of("src/test/resources/io/github/election4j/simulation/faults");
  private static final Path FAULTS = TABLES.resolve("byte-faults.txt");
  private static final Path SEEDS = TABLES.resolve("byte-mutants.md");
  private static final Path HARMLESS = TABLES.resolve("harmless.txt");
  private static final List<Path> SOURCES =
      List.of(
          Path.of("../election-core/src/main/java"), Path.of("../transport-socket/src/main/java"));

  private static final boolean UPDATE = Boolean.getBoolean("golden.update");
  private static final int MAX_SEEDS = Integer.getInteger("simulation.search", 5_000);
  private static final int HARMLESS_SEEDS = 100;

  @Test
  @DisplayName("is a change of what the source says now")
  void isUpToDate() throws IOException {
    for (Path table : List.of(FAULTS, HARMLESS)) {
      for (Mutant mutant : Mutant.all(table)) {
        assertFalse(MutantLoader.changedSources(mutant, SOURCES).isEmpty(), mutant::fault);
      }
    }
  }

  @Test
  @DisplayName("has no recorded seed beyond the limit of the search")
  void hasSeedWithinLimit() throws IOException {
    assertEquals(
        List.of(),
        new MutantTable(SEEDS).withSeedBeyond(MAX_SEEDS, Mutant.all(FAULTS)),
        "a new search would miss these faults; make the runs reach them more often");
  }

  @Test
  @Tag("thorough")
  @Tag("planted")
  @DisplayName("is found by the simulation, each of them")
  void isFound(@TempDir Path directory) throws Exception {
    MutantTable table = new MutantTable(SEEDS);
    List<String> missed = new ArrayList<>();
    for (Mutant mutant : Mutant.all(FAULTS)) {
      if (mutant.isSelected() && !find(mutant, plant(mutant, directory), table)) {
        missed.add(mutant.fault());
      }
    }
    if (UPDATE) {
      table.write(Mutant.all(FAULTS));
    }
    assertEquals(List.of(), missed, "these faults were not found in %d seeds".formatted(MAX_SEEDS));
  }

  /** Design, section 4 rule 16, Repetition: an end that is never announced costs no promise. */
  @Test
  @Tag("thorough")
  @Tag("planted")
  @DisplayName("makes no two members active if it only keeps the ends of repetitions off the wire")
  void silenceIsNoConsent(@TempDir Path directory) throws Exception {
    for (Mutant mutant : Mutant.all(HARMLESS)) {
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

  private static boolean find(Mutant mutant, LongFunction<SeedOutcome> changed, MutantTable table) {
    OptionalLong known = table.knownSeed(mutant);
    if (known.isPresent() && isCausedByFault(changed.apply(known.getAsLong()))) {
      return true;
    }
    System.out.println("searching again; -Dgolden.update records the seed: " + mutant.fault());
    long events = 0;
    for (long seed = 1; seed <= MAX_SEEDS; seed++) {
      SeedOutcome outcome = changed.apply(seed);
      events += outcome.events();
      if (isCausedByFault(outcome)) {
        table.put(mutant, seed, events, outcome.violation().orElseThrow());
        return true;
      }
    }
    return false;
  }

  /** A seed that also fails without the fault proves nothing about it. */
  private static boolean isCausedByFault(SeedOutcome outcome) {
    return outcome.violation().isPresent()
        && new ByteSimulation().apply(outcome.seed()).violation().isEmpty();
  }

  @SuppressWarnings("unchecked") // The copy of ByteSimulation shares SeedOutcome with this class.
  static LongFunction<SeedOutcome> plant(Mutant mutant, Path directory)
      throws IOException, ReflectiveOperationException {
    Path folder = Files.createTempDirectory(directory, "fault");
    return new MutantLoader(folder, mutant, SOURCES, PlantedFaultsTest::isRedefined)
        .newInstance(ByteSimulation.class, LongFunction.class);
  }

  /** All of the core, the transport and the simulations, except for what a result consists of. */
  private static boolean isRedefined(String name) {
    return Stream.of("core.", "transport.socket.", "simulation.")
            .anyMatch(part -> name.startsWith("io.github.election4j." + part))
        && Stream.of(SeedOutcome.class, Violation.class, Invariant.class)
            .noneMatch(shared -> shared.getName().equals(name));
  }
}
