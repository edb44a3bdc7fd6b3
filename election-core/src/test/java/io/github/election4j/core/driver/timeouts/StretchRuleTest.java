/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.TestSettings;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which promise fits a delay: design, section 7 rule 2. */
class StretchRuleTest {

  private static final long MILLISECOND = Duration.ofMillis(1).toNanos();
  private static final MachineSettings FIXED = TestSettings.machine(TestSettings.LOCAL);
  private static final MachineSettings SETTINGS = FIXED.stretchingUpTo(2_000 * MILLISECOND);
  private static final StretchRule RULE = new StretchRule(SETTINGS);

  @ParameterizedTest(name = "For a delay of {0} ms, the stretch rule chooses a promise of {1} ms")
  @CsvSource({
    "0,150",
    "36,150",
    "37,250",
    "50,350",
    "100,450",
    "250,650",
    "900,1600",
    "1156,2000",
    "60000,2000"
  })
  void choosesTheShortestPromiseWithAMargin(long delay, long promise) {
    assertEquals(promise * MILLISECOND, RULE.promiseFor(delay * MILLISECOND));
    assertEquals(FIXED.promiseNanos(), new StretchRule(FIXED).promiseFor(delay * MILLISECOND));
  }

  @ParameterizedTest(
      name =
          "With the default settings and a delay of {0} ms, the stretch rule chooses a promise of"
              + " {1} ms")
  @CsvSource({"0,1000", "340,1000", "350,1100", "600,1400", "900,1800", "60000,2000"})
  void stretchesTheDefaultInShortSteps(long delay, long promise) {
    StretchRule rule =
        new StretchRule(
            TestSettings.machine(Election.builder().settings())
                .stretchingUpTo(2_000 * MILLISECOND));

    assertEquals(promise * MILLISECOND, rule.promiseFor(delay * MILLISECOND));
  }
}
