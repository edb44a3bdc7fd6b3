/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.ElectionSettings.Timing;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The renewal of a supervised program's deadline")
class LeaderProgramTest {

  @ParameterizedTest
  @CsvSource({"8, 2", "120, 30", "490, 50", "1636, 50"})
  @DisplayName(
      "The leader renews the supervised program's deadline after a quarter of the remaining"
          + " lease, and at least once per heartbeat interval")
  void renewals(long leftMillis, long waitMillis) {
    assertEquals(
        Duration.ofMillis(waitMillis).toNanos(),
        LeaderProgram.untilRenewalNanos(
            Duration.ofMillis(leftMillis), Timing.LOCAL.heartbeatInterval()));
  }
}
