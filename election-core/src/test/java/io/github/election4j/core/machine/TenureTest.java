/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The time at which a leader steps down")
class TenureTest {

  @ParameterizedTest
  @CsvSource({"ELECTED, 1100", "GAINED, 1060", "GIVEN_UP, 1060"})
  @DisplayName(
      "When a short first lease expires, the leader delays stepping down, but only if it has never"
          + " been active")
  void stepDown(Tenure.Stage stage, long expectedNanos) {
    Tenure tenure = new Tenure(new Tenure.Start(1_000, 1_000, 1_000), 1_060, stage);

    assertEquals(expectedNanos, tenure.stepDownAtNanos(100));
  }
}
