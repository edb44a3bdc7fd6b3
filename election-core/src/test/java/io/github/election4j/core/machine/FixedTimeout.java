/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Returns the election timeouts that a script sets, so the script decides who campaigns first. */
final class FixedTimeout implements RandomGenerator {

  private final LongSupplier timeoutMillis;

  FixedTimeout(LongSupplier timeoutMillis) {
    this.timeoutMillis = timeoutMillis;
  }

  @Override
  public long nextLong() {
    throw new UnsupportedOperationException("expected a bound: only timeouts are drawn");
  }

  @Override
  public long nextLong(long bound) {
    long aboveMinimum =
        (timeoutMillis.getAsLong() - MachineDriver.MIN_ELECTION) * MachineDriver.MILLISECOND;
    return Math.clamp(aboveMinimum, 0, bound - 1);
  }
}
