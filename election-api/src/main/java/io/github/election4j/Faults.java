/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.wire.WireLimits;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects configuration errors, so that one exception reports all of them. */
final class Faults {

  static final Duration SHORTEST = Duration.ofMillis(1);
  static final Duration LONGEST = Duration.ofNanos(WireLimits.MAX_PROMISE_NANOS);

  private final List<Fault> found = new ArrayList<>();

  void add(String setting, Object value, String rule) {
    found.add(new Fault(setting, shown(value), rule));
  }

  void addAll(List<Fault> faults) {
    found.addAll(faults);
  }

  void replaceAll(List<Fault> faults) {
    found.clear();
    found.addAll(faults);
  }

  /** Adds an error if the duration is out of bounds, and returns whether the duration is valid. */
  boolean requireBounds(String setting, Duration value, Duration least) {
    return requireBounds(setting, value, least, LONGEST);
  }

  boolean requireBounds(String setting, Duration value, Duration least, Duration most) {
    boolean fine = value.compareTo(least) >= 0 && value.compareTo(most) <= 0;
    if (!fine) {
      add(setting, value, "expected %s to %s".formatted(show(least), show(most)));
    }
    return fine;
  }

  static boolean isWithin(Duration value, Duration least) {
    return value.compareTo(least) >= 0 && value.compareTo(LONGEST) <= 0;
  }

  /**
   * Adds an error if the path is blank, because the JDK would resolve a blank path to the working
   * directory.
   */
  void requireNamed(String setting, Path directory) {
    if (directory.toString().isBlank()) {
      add(
          setting,
          directory.toString(),
          "expected the path of a directory; '.' is the working directory");
    }
  }

  List<Fault> all() {
    return List.copyOf(found);
  }

  void throwIfAny() {
    if (!found.isEmpty()) {
      throw new ConfigurationException(found);
    }
  }

  private static String shown(Object value) {
    return switch (value) {
      case Duration duration -> show(duration);
      case String text -> "'" + text + "'";
      case Optional<?> given -> given.isPresent() ? shown(given.get()) : "not given";
      default -> String.valueOf(value);
    };
  }

  /** Formats a duration as on the command line: {@code 150ms}, {@code 0.5ms} or {@code 2s}. */
  static String show(Duration duration) {
    if (duration.toNanosPart() == 0 && !duration.isZero()) {
      return duration.toSeconds() + "s";
    }
    BigDecimal seconds =
        BigDecimal.valueOf(duration.toSeconds()).add(BigDecimal.valueOf(duration.toNanosPart(), 9));
    return seconds.movePointRight(3).stripTrailingZeros().toPlainString() + "ms";
  }
}
