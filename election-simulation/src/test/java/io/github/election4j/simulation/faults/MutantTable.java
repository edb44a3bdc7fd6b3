/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The table of faults, with the seed that found each. Thread-safe. */
public final class MutantTable {

  private static final Path FILE =
      Path.of("src/test/resources/io/github/election4j/simulation/faults/mutants.md");
  private static final String HEAD = "| Fault ";

  private final Map<String, String> rows = new ConcurrentHashMap<>();
  private final List<String> heading = new ArrayList<>();

  MutantTable() throws IOException {
    for (String line : Files.readAllLines(FILE)) {
      if (line.startsWith("| ") && !line.startsWith(HEAD)) {
        rows.put(line.substring(2, line.indexOf(" | ")), line);
      } else {
        heading.add(line);
      }
    }
  }

  OptionalLong knownSeed(Mutant mutant) {
    return Optional.ofNullable(rows.get(mutant.fault())).stream()
        .mapToLong(row -> Long.parseLong(row.split(" \\| ")[1]))
        .findFirst();
  }

  /** The invariants that planted faults break first, outside the byte-level simulation. */
  public static Set<Invariant> broken() throws IOException {
    Map<String, String> rows = new MutantTable().rows;
    String table =
        Mutant.all().stream()
            .filter(mutant -> mutant.ground() != Mutant.Ground.BYTES)
            .map(mutant -> rows.getOrDefault(mutant.fault(), ""))
            .collect(Collectors.joining("\n"));
    return Arrays.stream(Invariant.values())
        .filter(each -> table.contains("| %s |".formatted(each.sentence())))
        .collect(Collectors.toSet());
  }

  void put(Mutant mutant, long seed, long events, Violation broken) {
    rows.put(
        mutant.fault(),
        "| %s | %d | %d | %s |"
            .formatted(mutant.fault(), seed, events, broken.invariant().sentence()));
  }

  /** Writes the rows of these faults, in their order. */
  void write(List<Mutant> mutants) throws IOException {
    List<String> lines = new ArrayList<>(heading);
    mutants.stream()
        .map(Mutant::fault)
        .filter(rows::containsKey)
        .map(rows::get)
        .forEach(lines::add);
    Files.writeString(FILE, String.join("\n", lines) + "\n");
  }
}
