/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import io.github.election4j.internal.settings.Spellings;
import io.github.election4j.wire.WireLimits;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds the properties {@code election.*} of an application. Each setting comes from the first
 * property source that has it in any spelling, so two lists are never mixed.
 *
 * <p>A source is first listed, which finds misspelt keys too. It is then asked for each remaining
 * setting as Spring's binder asks, because some sources cannot list their keys.
 */
final class EnvironmentProperties {

  static final String PREFIX = "election";
  static final String STANDALONE = "standalone";
  static final String ENABLED = "enabled";

  /** The keys that the starter adds to {@link Settings#ALL}. */
  static final List<String> OWN_KEYS = List.of(STANDALONE, ENABLED);

  /**
   * Matches a key with the prefix, and captures its name without the index of a list. As for the
   * builder, the prefix ends with a separator or before a capital, so {@code elections.count} and
   * {@code ELECTION2_GROUP} hide no setting.
   */
  private static final Pattern KEY =
      Pattern.compile(
          "(?i:" + PREFIX + ")(?:[._-]|(?<=[a-z])(?=[A-Z]))(.*?)(?:\\[\\d+]|[._]\\d+_{0,2})?");

  private static final Pattern PREFIXED_VARIABLE = Pattern.compile("(?i).+?_(" + PREFIX + "_.+)");

  /** Spring leaves it in the first key of a file, as one character or as three of Latin-1. */
  private static final String BYTE_ORDER_MARK = "^(?:\\uFEFF|\\xEF\\xBB\\xBF)";

  private static final int MAX_ELEMENTS = 4 * WireLimits.MAX_MEMBERS;

  /** A list has ended after this many absent indexes. */
  private static final int MAX_GAP = 16;

  /**
   * A setting as one source has it. The source of rank 0 overrides all others.
   *
   * @param values by their keys, with placeholders unresolved
   */
  record Given(int rank, boolean isVariable, Map<String, String> values) {

    boolean isBlank() {
      return values.values().stream().allMatch(String::isBlank);
    }
  }

  private final ConfigurableEnvironment environment;
  private final Map<String, Given> bySetting = new HashMap<>();

  EnvironmentProperties(ConfigurableEnvironment environment) {
    this.environment = environment;
    List<PropertySource<?>> sources =
        environment.getPropertySources().stream().flatMap(EnvironmentProperties::partsOf).toList();
    for (int rank = 0; rank < sources.size(); rank++) {
      addListed(sources.get(rank), rank);
      addUnlisted(sources.get(rank), rank);
    }
  }

  /** Variables behind the application's environment prefix override those without it. */
  private static Stream<PropertySource<?>> partsOf(PropertySource<?> source) {
    if (ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
      return Stream.empty();
    }
    if (source instanceof CompositePropertySource composite) {
      return composite.getPropertySources().stream().flatMap(EnvironmentProperties::partsOf);
    }
    if (source instanceof SystemEnvironmentPropertySource variables) {
      return Stream.of(behindPrefix(variables), source);
    }
    return Stream.of(source);
  }

  /**
   * The variables that the binder reads without their first words. Spring Boot 3.5 and 4 have no
   * common method that returns the prefix itself.
   */
  private static PropertySource<?> behindPrefix(SystemEnvironmentPropertySource variables) {
    ConfigurationPropertySource bound = asBinderSees(variables);
    Map<String, Object> rest = new HashMap<>();
    variables
        .getSource()
        .forEach((key, value) -> {
          Matcher parts = PREFIXED_VARIABLE.matcher(key);
          if (parts.matches()
              && valueIn(bound, ConfigurationPropertyName.adapt(parts.group(1), '_'))
                  .equals(Optional.of(value))) {
            rest.put(parts.group(1), value);
          }
        });
    return new SystemEnvironmentPropertySource("prefixed variables", rest);
  }

  private static ConfigurationPropertySource asBinderSees(PropertySource<?> source) {
    Iterator<ConfigurationPropertySource> adapted =
        ConfigurationPropertySources.from(List.of(source)).iterator();
    // Spring skips a stub, which has no properties.
    return adapted.hasNext() ? adapted.next() : name -> null;
  }

  private void addListed(PropertySource<?> source, int rank) {
    if (source instanceof EnumerablePropertySource<?> listed) {
      for (String key : listed.getPropertyNames()) {
        Matcher parts = KEY.matcher(key.replaceFirst(BYTE_ORDER_MARK, ""));
        if (parts.matches()) {
          String name = Spellings.normalize(parts.group(1));
          String setting = Settings.named(name).map(Setting::key).orElse(name);
          add(setting, source, rank, key, Optional.ofNullable(source.getProperty(key)).orElse(""));
        }
      }
    }
  }

  private void addUnlisted(PropertySource<?> source, int rank) {
    ConfigurationPropertySource bound = asBinderSees(source);
    for (String name : knownNames()) {
      String setting = Settings.named(name).map(Setting::key).orElse(name);
      if (!bySetting.containsKey(setting)) {
        ask(bound, PREFIX + "." + name)
            .forEach((key, value) -> add(setting, source, rank, key, value));
      }
    }
  }

  /** In the binder's canonical form, which is {@code task-grace} for {@code taskGrace}. */
  private static List<String> knownNames() {
    Stream<String> ofSettings =
        Settings.ALL.stream()
            .flatMap(row -> Stream.concat(Stream.of(row.key()), row.otherNames().stream()));
    return Stream.concat(OWN_KEYS.stream(), ofSettings)
        .map(name -> name.replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT))
        .toList();
  }

  /**
   * The value of a key, or the elements of its list. The builder refuses a gap or too long a list.
   */
  private static Map<String, Object> ask(ConfigurationPropertySource source, String key) {
    Optional<Object> whole = valueIn(source, ConfigurationPropertyName.of(key));
    if (whole.isPresent()) {
      return Map.of(key, whole.get());
    }
    Map<String, Object> elements = new HashMap<>();
    int end = 1;
    for (int index = 0; index < end && index <= MAX_ELEMENTS; index++) {
      String indexed = key + "[" + index + "]";
      Optional<Object> element = valueIn(source, ConfigurationPropertyName.of(indexed));
      if (element.isPresent()) {
        elements.put(indexed, element.get());
        end = index + 1 + MAX_GAP;
      }
    }
    return Collections.unmodifiableMap(elements);
  }

  private static Optional<Object> valueIn(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    return Optional.ofNullable(source.getConfigurationProperty(name))
        .map(ConfigurationProperty::getValue);
  }

  private void add(String setting, PropertySource<?> source, int rank, String key, Object value) {
    boolean isVariable = source instanceof SystemEnvironmentPropertySource;
    Given given =
        bySetting.computeIfAbsent(setting, absent -> new Given(rank, isVariable, new TreeMap<>()));
    if (given.rank() == rank) {
      String text =
          value instanceof CharSequence
              ? value.toString()
              : environment.getConversionService().convert(value, String.class);
      given.values().put(key, String.valueOf(text));
    }
  }

  /** Also the names that are no settings, so that the builder can refuse them. */
  Set<String> settings() {
    return bySetting.keySet();
  }

  Optional<Given> find(String setting) {
    return Optional.ofNullable(bySetting.get(setting));
  }

  /** Resolves placeholders, which may fail, so it is called only for the settings that are used. */
  Map<String, String> valuesOf(String setting) {
    Map<String, String> values = new TreeMap<>(find(setting).map(Given::values).orElse(Map.of()));
    values.replaceAll((key, value) -> environment.resolveRequiredPlaceholders(value));
    return values;
  }
}
