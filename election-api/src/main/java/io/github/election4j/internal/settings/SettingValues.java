/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import io.github.election4j.Activation;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.ElectionSettings.Timing;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses and formats the values of individual {@link Settings}. For an invalid value, a parser
 * throws an {@link IllegalArgumentException} whose message describes the expected form. Keywords
 * are accepted in any of their {@link Spellings}. The SPI's {@code PropertyValues} exposes and
 * documents the general-purpose parsers.
 */
public final class SettingValues {

  /**
   * Matches a duration, and accepts only ASCII digits. Java's number parsers also accept the digits
   * of other scripts, which look like ASCII digits in a log.
   */
  private static final Pattern DURATION =
      Pattern.compile("([0-9]{1,12}(?:\\.[0-9]{1,9})?) ?((?i:us|ms|s|m|h))");

  private static final Map<String, Timing> PRESETS =
      Map.of("local", Timing.LOCAL, "shared", Timing.SHARED, "wide", Timing.WIDE);

  private SettingValues() {}

  /**
   * Parses a boolean flag. An empty string means true, because a command-line flag has no value.
   */
  public static boolean flag(String text) {
    return oneOf(
        text.isEmpty() ? "true" : text, Map.of("true", true, "false", false), "true or false");
  }

  static Timing preset(String text) {
    return oneOf(text, PRESETS, "local, shared or wide");
  }

  static Activation activation(String text) {
    Map<String, Activation> words =
        Map.of(
            "exclusive", Activation.WHEN_EXCLUSIVE,
            "whenexclusive", Activation.WHEN_EXCLUSIVE,
            "elected", Activation.WHEN_ELECTED,
            "whenelected", Activation.WHEN_ELECTED);
    return oneOf(text, words, "exclusive or elected");
  }

  static AllowAdmin allowAdmin(String text) {
    Map<String, AllowAdmin> words =
        Map.of("loopback", AllowAdmin.LOOPBACK, "none", AllowAdmin.NONE, "tls", AllowAdmin.TLS);
    return oneOf(text, words, "loopback, none or tls");
  }

  public static Duration duration(String text) {
    String range = "1us to 60m, such as 50ms, 0.5s or 2s";
    return duration(Duration.ofNanos(1), Duration.ofHours(1), range).apply(text);
  }

  public static Function<String, Duration> duration(Duration least, Duration most, String range) {
    return text -> {
      Optional<BigDecimal> nanos =
          nanos(text)
              .filter(value -> value.compareTo(BigDecimal.valueOf(least.toNanos())) >= 0)
              .filter(value -> value.compareTo(BigDecimal.valueOf(most.toNanos())) <= 0);
      return Duration.ofNanos(
          nanos
              .orElseThrow(() -> new IllegalArgumentException("a duration from " + range))
              .longValue());
    };
  }

  private static Optional<BigDecimal> nanos(String text) {
    if (text.equals("0")) {
      return Optional.of(BigDecimal.ZERO);
    }
    Matcher matcher = DURATION.matcher(text);
    if (!matcher.matches()) {
      try {
        return Optional.of(BigDecimal.valueOf(Duration.parse(text).toNanos()));
      } catch (DateTimeParseException | ArithmeticException notIso) {
        return Optional.empty();
      }
    }
    long unit =
        switch (matcher.group(2).toLowerCase(Locale.ROOT)) {
          case "us" -> 1_000;
          case "ms" -> 1_000_000;
          case "s" -> 1_000_000_000;
          case "m" -> 60_000_000_000L;
          default -> 3_600_000_000_000L;
        };
    return Optional.of(new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(unit)));
  }

  /** Parses a range such as {@code 150ms..300ms}, and returns its lower and upper bounds. */
  public static List<Duration> durationRange(String text) {
    try {
      List<Duration> ends =
          Stream.of(text.split("\\.\\.", 2)).map(end -> duration(end.strip())).toList();
      if (ends.size() == 2 && ends.getFirst().compareTo(ends.getLast()) <= 0) {
        return ends;
      }
    } catch (IllegalArgumentException notDurations) {
      // Fall through to the exception below, which describes the expected form of a range.
    }
    throw new IllegalArgumentException(
        "a range of durations such as 150ms..300ms, the shorter first");
  }

  public static Function<String, Integer> wholeNumber(int least, int most) {
    return text -> {
      if (text.matches("[-+]?[0-9]{1,9}")) {
        int number = Integer.parseInt(text);
        if (number >= least && number <= most) {
          return number;
        }
      }
      throw new IllegalArgumentException("a whole number from %d to %d".formatted(least, most));
    };
  }

  public static double fraction(String text) {
    if (text.matches("[+-]?[0-9]{0,9}\\.?[0-9]{0,17}") && text.matches(".*[0-9].*")) {
      double fraction = Double.parseDouble(text);
      if (fraction >= 0 && fraction < 1) {
        return fraction;
      }
    }
    throw new IllegalArgumentException("a fraction such as 0.1 (for the drift, below 0.5)");
  }

  public static Duration durationOrZero(String text) {
    return duration(Duration.ZERO, Duration.ofHours(1), "0ms to 60m, such as 30s").apply(text);
  }

  static Duration closeTimeout(String text) {
    return duration(Duration.ofMillis(1), Duration.ofMinutes(90), "1ms to 90m, such as 15s")
        .apply(text);
  }

  static Duration durationOrNever(String text) {
    return duration(Duration.ZERO, Duration.ofHours(1), "0ms to 60m, such as 30s; 0ms means never")
        .apply(text.equalsIgnoreCase("never") ? "0ms" : text);
  }

  static Duration ceiling(String text) {
    Timing preset = PRESETS.get(Spellings.normalize(text));
    try {
      return preset == null ? duration(text) : preset.minElectionTimeout();
    } catch (IllegalArgumentException noDuration) {
      throw new IllegalArgumentException(
          "local, shared, wide, or " + noDuration.getMessage(), noDuration);
    }
  }

  private static <T> T oneOf(String text, Map<String, T> words, String expected) {
    T value = words.get(Spellings.normalize(text));
    if (value == null) {
      throw new IllegalArgumentException(expected);
    }
    return value;
  }

  public static String text(Duration duration) {
    if (duration.toSeconds() > 0 && duration.toNanosPart() == 0) {
      return duration.toSeconds() + "s";
    }
    // Avoid BigDecimal, which takes 13 ms to load: a new leader calls this method to print its
    // lease.
    long micros = duration.toNanos() / 1_000;
    String fraction = String.format(Locale.ROOT, "%03d", micros % 1_000).replaceFirst("0+$", "");
    return micros / 1_000 + (fraction.isEmpty() ? "" : "." + fraction) + "ms";
  }

  static String electionTimeouts(Timing timing) {
    return text(timing.minElectionTimeout()) + ".." + text(timing.maxElectionTimeout());
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace("when_", "");
  }
}
