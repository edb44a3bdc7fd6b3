/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.core.testkit.Nanos;
import java.util.stream.LongStream;

/** Chooses the seeds of a search. */
public final class Seeds {

  private Seeds() {}

  /**
   * Returns {@code count} seeds from {@code -Dsimulation.first}, or from 1. With {@code
   * -Dsimulation.seconds}, returns seeds that no earlier run has used, until that time has passed.
   */
  public static Iterable<Long> of(long count) {
    long seconds = Long.getLong("simulation.seconds", 0);
    if (seconds == 0) {
      long first = Long.getLong("simulation.first", 1);
      return () -> LongStream.range(first, first + count).iterator();
    }
    long first = System.currentTimeMillis() * 1_000;
    long end = System.nanoTime() + seconds * Nanos.SECOND;
    return () ->
        LongStream.iterate(first, _ -> System.nanoTime() - end < 0, seed -> seed + 1).iterator();
  }
}
