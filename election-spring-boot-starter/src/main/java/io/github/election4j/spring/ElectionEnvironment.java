/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.ConfigurationException;
import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.settings.Setting;
import io.github.election4j.settings.SettingValues;
import io.github.election4j.settings.Settings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The properties {@code election.*} of an application. Each setting comes from the first property
 * source that has it in any spelling, so two lists are never mixed.
 */
final class ElectionEnvironment {

  static final String PREFIX = "election";

  /** The only key that the starter adds to {@link Settings#ALL}. */
  static final String STANDALONE = "standalone";

  /** For each setting, its keys as they are spelled in one source, with their values. */
  private final Map<String, Map<String, String>> bySetting = new HashMap<>();

  ElectionEnvironment(ConfigurableEnvironment environment) {
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> listed) {
        settingsIn(listed, environment).forEach(bySetting::putIfAbsent);
      }
    }
  }

  private static Map<String, Map<String, String>> settingsIn(
      EnumerablePropertySource<?> source, ConfigurableEnvironment environment) {
    Map<String, Map<String, String>> settings = new HashMap<>();
    for (String key : source.getPropertyNames()) {
      // Without separators and the index of a list.
      String letters = key.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
      if (letters.startsWith(PREFIX)) {
        String name = letters.substring(PREFIX.length());
        settings
            .computeIfAbsent(
                Settings.named(name).map(Setting::key).orElse(name), absent -> new TreeMap<>())
            .put(key, environment.getProperty(key, ""));
      }
    }
    return settings;
  }

  /** The builder checks the keys and values, and refuses those that it does not know. */
  ElectionBuilder builder() {
    Map<String, String> properties = new HashMap<>();
    bySetting.forEach(
        (setting, keys) -> {
          if (!setting.equals(STANDALONE)) {
            properties.putAll(keys);
          }
        });
    return Election.builderFrom(properties, PREFIX);
  }

  boolean isStandalone() {
    return read(STANDALONE, SettingValues::flag).orElse(false);
  }

  boolean isEligible() {
    return read("eligible", SettingValues::flag).orElse(true);
  }

  Duration taskGrace() {
    return read("task-grace", SettingValues::durationOrZero)
        .orElseGet(() -> Election.builder().settings().handOver().taskGrace());
  }

  /** A blank value is absent, as it is for the builder. */
  private <T> Optional<T> read(String setting, Function<String, T> parser) {
    List<String> values =
        bySetting.getOrDefault(setting, Map.of()).values().stream()
            .map(String::strip)
            .filter(value -> !value.isEmpty())
            .distinct()
            .toList();
    if (values.size() > 1) {
      throw refusal(setting, "given in two spellings", "expected one of the two keys");
    }
    try {
      return values.stream().findFirst().map(parser);
    } catch (IllegalArgumentException invalid) {
      throw refusal(setting, "'" + values.getFirst() + "'", String.valueOf(invalid.getMessage()));
    }
  }

  private static ConfigurationException refusal(String setting, String value, String rule) {
    return new ConfigurationException(List.of(new Fault(setting, value, rule)));
  }
}
