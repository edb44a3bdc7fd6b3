/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The formatting and parsing of timestamps")
class TimestampsTest {

  @Test
  @DisplayName("A timestamp is formatted as RFC 3339 in UTC, truncated to microseconds")
  void hasMicroseconds() {
    assertEquals(
        "2026-01-31T09:05:00.000125Z",
        Timestamps.text(Instant.parse("2026-01-31T09:05:00.000125999Z")));
    assertEquals("1970-01-01T00:00:00.000000Z", Timestamps.text(Instant.EPOCH));
    assertEquals(
        "0099-12-31T23:59:59.999999Z",
        Timestamps.text(Instant.parse("0099-12-31T23:59:59.999999Z")));
  }

  @Test
  @DisplayName(
      "Timestamps.parse() accepts the format that Timestamps.text() writes, and refuses other"
          + " formats")
  void isReadBack() {
    Instant moment = Instant.parse("2026-01-31T09:05:00.000125Z");
    assertEquals(moment, Timestamps.parse(Timestamps.text(moment)));
    for (String other :
        List.of(
            "",
            "2026-01-31T09:05:00Z",
            "2026-02-30T09:05:00.000125Z",
            "+12026-01-31T09:05:00Z",
            "+12026-01-31T09:05:00.0001Z",
            "-0001-01-31T09:05:00.00012Z")) {
      assertThrows(IllegalArgumentException.class, () -> Timestamps.parse(other), other);
    }
  }

  @Test
  @DisplayName("Timestamps.timeOfDay() formats a timestamp without its date")
  void hasATimeOfDay() {
    assertEquals(
        "09:05:00.000125", Timestamps.timeOfDay(Instant.parse("2026-01-31T09:05:00.000125Z")));
  }
}
