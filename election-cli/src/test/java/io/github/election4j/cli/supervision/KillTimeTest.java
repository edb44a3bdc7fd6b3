/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The time at which a program is killed")
class KillTimeTest {

  @ParameterizedTest
  @CsvSource({"60, 0, 5", "2, 0, 2", "60, 3, 8", "60, 2000000000, 60", "60, -30, 1"})
  @DisplayName(
      "SIGKILL follows SIGTERM after the grace period, or 5 s after the lease if that is earlier,"
          + " but a late SIGTERM still leaves the program 1 s")
  void afterTheSignal(long graceSeconds, long leaseLeftSeconds, long expectedSeconds) {
    long signal = Long.MAX_VALUE - 1;
    long leaseUntil = signal + Duration.ofSeconds(leaseLeftSeconds).toNanos();
    long kill = KillTime.atNanos(signal, Duration.ofSeconds(graceSeconds), leaseUntil);
    assertEquals(Duration.ofSeconds(expectedSeconds), Duration.ofNanos(kill - signal));
  }

  @ParameterizedTest
  @CsvSource({"1, 1250", "5, 5250", "60, 5250"})
  @DisplayName("The next leader waits a little longer than a program can outlive its lease")
  void failoverWait(long graceSeconds, long waitMillis) {
    assertEquals(waitMillis, KillTime.failoverWait(Duration.ofSeconds(graceSeconds)).toMillis());
  }
}
