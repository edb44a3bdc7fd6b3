/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The back-off before a failed program is restarted")
class RestartBackOffTest {

  private final RestartBackOff backOff = new RestartBackOff();

  private long fail(long ranSeconds, boolean alone) {
    backOff.onRunEnded(Duration.ofSeconds(ranSeconds));
    return backOff.afterFailure(alone).toSeconds();
  }

  @Test
  @DisplayName(
      "The back-off before a failed program is restarted doubles with each failure, up to five"
          + " minutes")
  void doubles() {
    assertEquals(
        List.of(10L, 20L, 40L, 80L, 160L, 300L, 300L),
        Stream.generate(() -> fail(0, false)).limit(7).toList());
  }

  @Test
  @DisplayName(
      "The back-off before a failed program is restarted is reset once the program has run for a"
          + " minute")
  void resets() {
    assertEquals(List.of(10L, 20L, 10L), List.of(fail(0, false), fail(59, false), fail(60, false)));
  }

  @Test
  @DisplayName(
      "The back-off before a failed program is restarted begins at one second if no other member"
          + " can become the leader")
  void alone() {
    assertEquals(List.of(1L, 2L), List.of(fail(0, true), fail(0, true)));
  }
}
