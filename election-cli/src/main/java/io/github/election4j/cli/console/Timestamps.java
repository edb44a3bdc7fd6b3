/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/**
 * Formats and parses RFC 3339 timestamps in UTC with microsecond precision. A timestamp always has
 * 27 characters, so timestamps sort correctly as strings. The JDK's formatters are avoided, because
 * loading their classes takes longer than electing a leader.
 */
public final class Timestamps {

  private Timestamps() {}

  public static String text(Instant moment) {
    // Adding one nanosecond forces toString() to print all fractional digits.
    Instant odd = moment.truncatedTo(ChronoUnit.MICROS).plusNanos(1);
    return LocalDateTime.ofInstant(odd, ZoneOffset.UTC).toString().substring(0, 26) + "Z";
  }

  public static Instant parse(String text) {
    try {
      Instant moment = Instant.parse(text);
      // Reject years before 0 and after 9999, because they begin with a sign and would not sort
      // correctly as strings.
      if (text(moment).equals(text) && Character.isDigit(text.charAt(0))) {
        return moment;
      }
    } catch (DateTimeException noMoment) {
      // Fall through to the exception below, which describes the expected format.
    }
    throw new IllegalArgumentException(
        "'%s' is not a timestamp; expected one such as 2026-01-31T09:05:00.000125Z"
            .formatted(text));
  }

  public static String timeOfDay(Instant moment) {
    return text(moment).substring(11, 26);
  }
}
