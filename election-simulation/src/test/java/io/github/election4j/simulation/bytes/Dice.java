/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The only source of chance in a run, so that its seed decides everything. */
public final class Dice {

  private final SplittableRandom random;

  public Dice(long seed) {
    random = new SplittableRandom(seed);
  }

  public int below(int bound) {
    return random.nextInt(bound);
  }

  /** From {@code least} up to, but not including, {@code bound}. */
  public long between(long least, long bound) {
    return random.nextLong(least, bound);
  }

  /** A time in nanoseconds, from bounds in milliseconds. */
  public long millis(long least, long bound) {
    return between(least * MILLISECOND, bound * MILLISECOND);
  }

  public boolean oneIn(int cases) {
    return below(cases) == 0;
  }

  public <T> T oneOf(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  long anyLong() {
    return random.nextLong();
  }

  RandomGenerator split() {
    return random.split();
  }
}
