/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import io.github.election4j.simulation.faults.Mutant.Ground;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Finds a seed that exposes a planted fault, and records it in the table. Thread-safe. */
final class FaultHunt {

  private static final boolean UPDATE = Boolean.getBoolean("golden.update");

  private static final Set<Ground> UNSEEDED =
      Set.of(Ground.EXPLORATION, Ground.SCENARIO, Ground.THREADS);

  private final MutantTable table;

  FaultHunt() throws IOException {
    table = new MutantTable();
  }

  /** The faults that random runs look for. */
  static List<Mutant> seeded() throws IOException {
    return Mutant.all().stream().filter(mutant -> !UNSEEDED.contains(mutant.ground())).toList();
  }

  /** The seeded faults of some grounds that {@code -Dmutants.only} selects. */
  static Stream<Named<Mutant>> selected(Predicate<Ground> grounds) throws IOException {
    return seeded().stream()
        .filter(mutant -> grounds.test(mutant.ground()) && mutant.isSelected())
        .map(mutant -> Named.of(mutant.fault(), mutant));
  }

  static int maxSeed(Mutant mutant) {
    int usual =
        switch (mutant.ground()) {
          case BYTES -> 5_000;
          // CI runs only these seeds, so a later seed would not notice the fault in a real change.
          case JOBS, COMMANDS, PAUSED_REPLICAS, MACHINES -> 200;
          case JOB_PAUSES -> 20;
          default -> 1_500;
        };
    return Integer.getInteger("simulation.search", usual);
  }

  /** The faults whose recorded seed a new hunt would not reach. */
  List<String> withSeedBeyondLimit() throws IOException {
    return seeded().stream()
        .filter(mutant -> table.knownSeed(mutant).orElse(0) > maxSeed(mutant))
        .map(Mutant::fault)
        .toList();
  }

  /** Tries the recorded seed first, because a hunt may take a minute. */
  boolean finds(Mutant mutant, Path directory) throws IOException, ReflectiveOperationException {
    MutantSearch search =
        new MutantLoader(directory, mutant).newInstance(SeededRuns.class, MutantSearch.class);
    OptionalLong known = table.knownSeed(mutant);
    if (known.isPresent() && isFoundBy(known.getAsLong(), mutant, search)) {
      return true;
    }
    System.out.println(
        "hunted again, which takes long; -Dgolden.update renews the seed: " + mutant.fault());
    return LongStream.rangeClosed(1, maxSeed(mutant))
        .anyMatch(seed -> isFoundBy(seed, mutant, search));
  }

  private boolean isFoundBy(long seed, Mutant mutant, MutantSearch search) {
    MutantSearch.Result result = search.run(mutant.ground(), seed);
    if (result.broken().isEmpty() || failsWithoutFault(mutant.ground(), seed)) {
      return false;
    }
    table.put(mutant, seed, result.events(), result.broken().orElseThrow());
    return true;
  }

  /** A seed that also fails with the correct code would seem to expose every planted fault. */
  private static boolean failsWithoutFault(Ground ground, long seed) {
    return new SeededRuns().run(ground, seed).broken().isPresent();
  }

  /** Writes the table if {@code -Dgolden.update} asks for it. */
  void recordSeeds() throws IOException {
    if (UPDATE) {
      table.write(seeded());
    }
  }
}
