/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** The table of faults, with the seed that found each. */
public final class MutantTable {

  private static final Path FILE =
      Path.of("src/test/resources/io/github/election4j/core/simulation/mutants.md");
  private static final String HEAD = "| Fault ";

  private final Path file;
  private final Map<String, String> written = new HashMap<>();
  private final List<String> lines = new ArrayList<>();

  public MutantTable() throws IOException {
    this(FILE);
  }

  public MutantTable(Path file) throws IOException {
    this.file = file;
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith("| ") && !line.startsWith(HEAD)) {
        written.put(line.substring(2, line.indexOf(" | ")), line);
      } else {
        lines.add(line);
      }
    }
  }

  public OptionalLong knownSeed(Mutant mutant) {
    return Optional.ofNullable(written.get(mutant.fault())).stream()
        .mapToLong(row -> Long.parseLong(row.split(" \\| ")[1]))
        .findFirst();
  }

  public static Set<Invariant> broken() throws IOException {
    String table = Files.readString(FILE);
    return Arrays.stream(Invariant.values())
        .filter(each -> table.contains("| %s |".formatted(each.sentence())))
        .collect(Collectors.toSet());
  }

  /** The seed that is known still finds the fault. */
  public void keep(Mutant mutant) {
    Optional.ofNullable(written.get(mutant.fault())).ifPresent(lines::add);
  }

  public void add(Mutant mutant, long seed, long events, Violation broken) {
    lines.add(
        "| %s | %d | %d | %s |"
            .formatted(mutant.fault(), seed, events, broken.invariant().sentence()));
  }

  public void write() throws IOException {
    Files.writeString(file, String.join("\n", lines) + "\n");
  }
}
