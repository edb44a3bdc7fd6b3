/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A deliberate fault: the runs that look for it, what it is, and the changes that make it. */
public record Mutant(Ground ground, String fault, List<Edit> edits) {

  private static final Path TABLE =
      Path.of("src/test/resources/io/github/election4j/simulation/faults/faults.txt");

  /** Stands for any string literal, so that rewording a message leaves a fault as it is. */
  static final String ANY_STRING = "\"...\"";

  public enum Ground {
    CLUSTER,
    COMMANDS,
    SERVICES,
    FOUNDERS,
    ALL_FOUNDERS,
    GATHERING,
    EMPTY_START,
    SURVIVORS,
    REPLICAS,
    MOVING_REPLICAS,
    POD_REPLICAS,
    JOBS,
    JOB_PAUSES,
    PAUSED_REPLICAS,
    MACHINES,
    RECORDS,
    ATTACK,
    SCENARIO,
    THREADS,
    EXPLORATION,
    GROWTH,
    BYTES
  }

  public record Edit(String file, String original, String mutated) {

    String apply(String source) {
      String pattern =
          Arrays.stream(original.split("\\s+"))
              .map(Edit::patternOf)
              .collect(Collectors.joining("\\s+"));
      Matcher matcher = Pattern.compile(pattern).matcher(source);
      List<String> found = matcher.results().map(MatchResult::group).toList();
      if (found.size() != 1) {
        throw new IllegalStateException(
            "%s.java has '%s' %d times; expected once: the mutant is stale, change it as the code was changed"
                .formatted(file, original, found.size()));
      }
      return matcher.replaceFirst(Matcher.quoteReplacement(mutated));
    }

    private static String patternOf(String word) {
      return Pattern.quote(word).replace(ANY_STRING, "\\E\"[^\"]*\"\\Q");
    }
  }

  /** Reads the table, which says how it is written. */
  public static List<Mutant> all() throws IOException {
    return read(TABLE);
  }

  /** The changes that may cost leaderships, and must not cost safety. */
  static List<Mutant> harmless() throws IOException {
    return read(TABLE.resolveSibling("harmless.txt"));
  }

  private static List<Mutant> read(Path table) throws IOException {
    List<Mutant> all = new ArrayList<>();
    Ground ground = Ground.CLUSTER;
    String[] original = {};
    for (String line : Files.readAllLines(table)) {
      String text = line.strip();
      if (text.isEmpty() || text.startsWith("//")) {
        continue;
      }
      if (text.startsWith("# ")) {
        ground = Ground.valueOf(text.substring(2));
      } else if (text.startsWith("=>")) {
        all.getLast().edits.add(new Edit(original[0], original[1], text.substring(2).strip()));
      } else if (line.startsWith(" ")) {
        if (text.replace(ANY_STRING, "").contains("\"")) {
          throw new IllegalStateException(
              "'%s' quotes a message; expected %s in its place".formatted(text, ANY_STRING));
        }
        original = text.split(": ", 2);
      } else {
        all.add(new Mutant(ground, text, new ArrayList<>()));
      }
    }
    return all;
  }

  /** Whether a test is to plant this fault. {@code -Dmutants.only=REGEX} selects some by name. */
  public boolean isSelected() {
    return Pattern.compile(System.getProperty("mutants.only", "")).matcher(fault).find();
  }

  public static Mutant called(String fault) throws IOException {
    return all().stream().filter(each -> each.fault.equals(fault)).findFirst().orElseThrow();
  }
}
