/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.core.testkit.TestSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The promise lengths that a member stores, and those that it asks for after a refusal. */
class PromiseLengthsTest {

  private static final long MILLISECOND = MachineDriver.MILLISECOND;
  private static final MachineSettings FIXED = TestSettings.machine(TestSettings.LOCAL);
  private static final MachineSettings SETTINGS = FIXED.stretchingUpTo(2_000 * MILLISECOND);

  @ParameterizedTest(name = "After a peer refuses a promise of {0} ms, a member requests {1} ms")
  @CsvSource({"2000,1200", "1200,600", "601,600", "300,150", "151,150"})
  void stepsDownOneLength(long refused, long next) {
    assertEquals(next * MILLISECOND, SETTINGS.shorterThan(refused * MILLISECOND));
  }

  @ParameterizedTest(
      name =
          "With the default settings, a member requests a promise of {1} ms after a peer refuses"
              + " {0} ms")
  @CsvSource({"2000,1000", "1100,1000", "1000,500"})
  void stepsBelowTheDefault(long refused, long next) {
    MachineSettings defaults = TestSettings.machine(Election.builder().settings());

    assertEquals(next * MILLISECOND, defaults.shorterThan(refused * MILLISECOND));
    assertEquals(500 * MILLISECOND, defaults.minPromiseNanos());
    assertEquals(FIXED.promiseNanos(), FIXED.minPromiseNanos());
  }

  @ParameterizedTest(
      name = "For a promise of {0} ms, a member stores a length of {1} ms in its vote record")
  @CsvSource({"100,100", "150,150", "151,300", "350,600", "600,600", "1250,2000", "3000,3000"})
  void storesADoubledLength(long promise, long stored) {
    assertEquals(stored * MILLISECOND, SETTINGS.storedNanos(promise * MILLISECOND));
    assertEquals(promise * MILLISECOND, FIXED.storedNanos(promise * MILLISECOND));
  }
}
