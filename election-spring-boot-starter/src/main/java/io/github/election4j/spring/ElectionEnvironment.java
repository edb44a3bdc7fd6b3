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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  /**
   * Matches a key with the prefix, and captures its name without the index of a list. As for the
   * builder, the prefix ends with a separator or before a capital, so {@code elections.count} and
   * {@code ELECTION2_GROUP} hide no setting.
   */
  private static final Pattern KEY =
      Pattern.compile(
          "(?i:" + PREFIX + ")(?:[._-]|(?<=[a-z])(?=[A-Z]))(.*?)(?:\\[\\d+]|[._]\\d+_{0,2})?");

  /** Spring leaves it in the first key of a file, as one character or as three of Latin-1. */
  private static final String BYTE_ORDER_MARK = "^(?:\\uFEFF|\\xEF\\xBB\\xBF)";

  /** The settings that name other processes. */
  private static final List<String> PEERS = List.of("replicas", "member", "discover");

  /** The keys of a setting as one source spells them. The source of rank 0 overrides all others. */
  private record Given(int rank, List<String> keys) {}

  private final ConfigurableEnvironment environment;
  private final Map<String, Given> bySetting = new HashMap<>();

  ElectionEnvironment(ConfigurableEnvironment environment) {
    this.environment = environment;
    int rank = 0;
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> listed) {
        add(listed, rank++);
      }
    }
  }

  private void add(EnumerablePropertySource<?> source, int rank) {
    for (String key : source.getPropertyNames()) {
      Matcher parts = KEY.matcher(key.replaceFirst(BYTE_ORDER_MARK, ""));
      if (parts.matches()) {
        String name = parts.group(1).toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
        String setting = Settings.named(name).map(Setting::key).orElse(name);
        Given given =
            bySetting.computeIfAbsent(setting, absent -> new Given(rank, new ArrayList<>()));
        if (given.rank() == rank) {
          given.keys().add(key);
        }
      }
    }
  }

  /** Resolves placeholders, which may fail, so it is called only for the settings that are used. */
  private Map<String, String> valuesOf(String setting) {
    Map<String, String> values = new TreeMap<>();
    Given given = bySetting.get(setting);
    if (given != null) {
      given.keys().forEach(key -> values.put(key, environment.getProperty(key, "")));
    }
    return values;
  }

  private int rankOf(String setting) {
    Given given = bySetting.get(setting);
    return given == null ? Integer.MAX_VALUE : given.rank();
  }

  /** The builder checks the keys and values, and refuses those that it does not know. */
  ElectionBuilder builder() {
    Map<String, String> properties = new HashMap<>();
    for (String setting : bySetting.keySet()) {
      if (!setting.equals(STANDALONE)) {
        properties.putAll(valuesOf(setting));
      }
    }
    return Election.builderFrom(properties, PREFIX);
  }

  /**
   * Safety: a {@code standalone} that was left in a packaged file must not defeat the list of a
   * deployment, or every process would lead.
   */
  boolean isStandalone() {
    if (!read(STANDALONE, SettingValues::flag).orElse(false)) {
      return false;
    }
    for (String setting : PEERS) {
      if (rankOf(setting) < rankOf(STANDALONE)) {
        throw refusal(
            STANDALONE,
            "true, but an overriding property source sets election." + setting,
            "expected election.standalone in that source too: false for an election, or true to let"
                + " every process lead");
      }
    }
    return true;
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
        valuesOf(setting).values().stream()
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
