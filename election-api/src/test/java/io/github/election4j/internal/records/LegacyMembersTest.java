/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The time up to which a leader without records is assumed to have run its ticks")
class LegacyMembersTest {

  private final LegacyMembers legacy = new LegacyMembers();

  @ParameterizedTest
  @CsvSource({"a, 1149, 1149", "a, 1150, 1000", "b, 1100, 1000"})
  @DisplayName(
      "A leader whose connection closes has run until then, unless its heartbeat was overdue")
  void gone(String peer, long goneNanos, long expected) {
    legacy.onLegacyLeader(1);
    legacy.onHeartbeat("a", 1, 1_000);
    legacy.onBeat(900);
    legacy.onGone(peer, 100, goneNanos);
    legacy.onHeartbeat("c", 2, 5_000);

    assertEquals(OptionalLong.of(expected), legacy.ranUntilNanos());
  }
}
