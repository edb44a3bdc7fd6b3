/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.simulation.faults.Mutant.Edit;
import io.github.election4j.simulation.faults.Mutant.Ground;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A simulation that finds nothing may be blind: faults are put into the machine and the driver, and
 * each must be found. {@code -Dgolden.update} writes the table of them again.
 */
@DisplayName("A planted fault")
class MutantsTest {

  private static final boolean UPDATE = Boolean.getBoolean("golden.update");

  private static final int MAX_SEEDS = Integer.getInteger("simulation.search", 1_500);
  private static final int FEWEST_FAULTS = 140;

  private static MutantTable table;

  @BeforeAll
  static void readTable() throws IOException {
    table = new MutantTable();
  }

  @AfterAll
  static void writeTable() throws IOException {
    if (UPDATE) {
      table.write(seeded());
    }
  }

  private static List<Mutant> seeded() throws IOException {
    return Mutant.all().stream()
        .filter(
            mutant -> mutant.ground() != Ground.EXPLORATION && mutant.ground() != Ground.SCENARIO)
        .toList();
  }

  static Stream<Named<Mutant>> selected() throws IOException {
    return seeded().stream().filter(Mutant::isSelected).map(each -> Named.of(each.fault(), each));
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("selected")
  @Tag("thorough")
  @Tag("planted")
  @DisplayName("is found by the simulation")
  void isFound(Mutant mutant, @TempDir Path directory) throws Exception {
    assertTrue(
        find(mutant, new MutantLoader(directory, mutant)),
        "'%s' was not found in %d seeds; if it is that rare, give it a script in ScenarioFaultsTest"
            .formatted(mutant.fault(), MAX_SEEDS));
  }

  @Test
  @DisplayName("has no recorded seed beyond the limit of the search")
  void hasSeedWithinLimit() throws IOException {
    List<Mutant> mutants = seeded();
    assertEquals(
        List.of(),
        table.withSeedBeyond(MAX_SEEDS, mutants),
        "a new search would miss these faults; give each a script in ScenarioFaultsTest");
    assertTrue(mutants.size() >= FEWEST_FAULTS, "only %d faults".formatted(mutants.size()));
  }

  /** By the seed that found it before, if it still does, since a hunt may take a minute. */
  private static boolean find(Mutant mutant, MutantLoader loader)
      throws ReflectiveOperationException {
    MutantSearch search = loader.newInstance(SeededRuns.class, MutantSearch.class);
    OptionalLong known = table.knownSeed(mutant);
    if (known.isPresent() && isFoundBy(known.getAsLong(), mutant, search)) {
      return true;
    }
    System.out.println(
        "hunted again, which takes long; -Dgolden.update renews the seed: " + mutant.fault());
    return LongStream.rangeClosed(1, MAX_SEEDS).anyMatch(seed -> isFoundBy(seed, mutant, search));
  }

  private static boolean isFoundBy(long seed, Mutant mutant, MutantSearch search) {
    MutantSearch.Result result = search.run(mutant.ground(), seed);
    result.broken().ifPresent(broken -> table.put(mutant, seed, result.events(), broken));
    return result.broken().isPresent();
  }

  @Test
  @DisplayName("is a change of what the source says now")
  void isUpToDate() throws Exception {
    for (Mutant mutant : Mutant.all()) {
      assertFalse(MutantLoader.changedSources(mutant).isEmpty(), mutant::fault);
    }
  }

  @Test
  @DisplayName("is matched whatever the white space, and refused if what it changes is not there")
  void isMatchedInAnyFormat() {
    Edit edit = new Edit("X", "if (a) { b", "if ($) { c");

    assertEquals("x if ($) { c;", edit.apply("x if (a)\n   {\tb;"));
    assertThrows(IllegalStateException.class, () -> edit.apply("if (b) { b"));
    assertEquals("x ;", new Edit("X", "fail(\"...\")", "").apply("x fail(\"in any words\");"));
  }
}
