/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import java.util.stream.Stream;

/**
 * Prints what a search has covered, if an option has chosen its size. The default build is quiet.
 */
public final class Summary {

  private static final boolean WANTED =
      Stream.of(
              "simulation.seconds",
              "simulation.seed",
              "simulation.runs",
              "replicas.runs",
              "jobs.runs",
              "pauses.runs",
              "machines.runs",
              "commands.runs",
              "exploration.states")
          .anyMatch(option -> System.getProperty(option) != null);

  private Summary() {}

  public static void print(Object summary) {
    if (WANTED) {
      System.out.println(summary);
    }
  }
}
