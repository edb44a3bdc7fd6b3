/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("thorough")
@EnabledOnOs(OS.LINUX)
@DisplayName("Real processes under random faults")
class SafetyJudgeProcessTest {

  @Test
  @DisplayName(
      "Real processes that each run one Election instance do not violate any safety rule under"
          + " random faults")
  void oneElection() throws Exception {
    judge(1);
  }

  @Test
  @DisplayName(
      "Real processes that each run 50 Election instances do not violate any safety rule under"
          + " random faults")
  void fiftyElections() throws Exception {
    judge(50);
  }

  /** One round has every kind of episode, and takes one to three minutes. */
  private static void judge(int elections) throws Exception {
    long seed = Long.getLong("judge.seed", SafetyJudge.freshSeed());
    Options options = Options.fromSystemProperties().withElections(elections);
    Summary summary = SafetyJudge.run(Duration.ofSeconds(15), seed, options);
    assertTrue(summary.findings().isEmpty(), () -> String.join("\n", summary.findings()));
    assertFalse(summary.isVacuous(), () -> "nothing was judged from seed " + seed + ": " + summary);
  }
}
