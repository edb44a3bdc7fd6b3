/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.settings;

import io.github.election4j.Activation;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.spi.PropertyValues;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/**
 * The values of single {@link Settings} as text, in both directions. The parsers fail like those of
 * {@link PropertyValues}, and take words in any of their {@link Spellings}.
 */
public final class SettingValues {

  private static final Map<String, Timing> PRESETS =
      Map.of("local", Timing.LOCAL, "shared", Timing.SHARED, "wide", Timing.WIDE);

  private SettingValues() {}

  /** The text of an option of the command that takes no value is empty. */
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

  public static Duration durationOrZero(String text) {
    return PropertyValues.duration(Duration.ZERO, Duration.ofHours(1), "0ms to 60m, such as 30s")
        .apply(text);
  }

  static Duration closeTimeout(String text) {
    return PropertyValues.duration(
            Duration.ofMillis(1), Duration.ofMinutes(90), "1ms to 90m, such as 15s")
        .apply(text);
  }

  static Duration durationOrNever(String text) {
    return PropertyValues.duration(
            Duration.ZERO, Duration.ofHours(1), "0ms to 60m, such as 30s; 0ms means never")
        .apply(text.equalsIgnoreCase("never") ? "0ms" : text);
  }

  static Duration ceiling(String text) {
    Timing preset = PRESETS.get(Spellings.normalize(text));
    try {
      return preset == null ? PropertyValues.duration(text) : preset.minElectionTimeout();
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
    // Without BigDecimal, which takes 13 ms to load: a new leader says how long its lease is.
    long micros = duration.toNanos() / 1_000;
    String fraction = "%03d".formatted(micros % 1_000).replaceFirst("0+$", "");
    return micros / 1_000 + (fraction.isEmpty() ? "" : "." + fraction) + "ms";
  }

  static String electionTimeouts(Timing timing) {
    return text(timing.minElectionTimeout()) + ".." + text(timing.maxElectionTimeout());
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace("when_", "");
  }
}
