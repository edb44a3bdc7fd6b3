/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.settings.Settings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Provides settings as text, and collects the errors in them. The sources are the properties of
 * {@link io.github.election4j.Election#builderFrom(Function)} and the options of the command. A
 * reader reports an error and continues, so that the user sees all errors at once. An error that is
 * reported twice counts once. Not thread-safe; no argument or result is null.
 *
 * @since 0.1
 */
public interface PropertySource {

  /**
   * Returns the text of a property.
   *
   * @param key for example {@code tls-cert}
   * @return empty if it is not given
   */
  Optional<String> value(String key);

  /**
   * Reports the error "KEY is FOUND; RULE".
   *
   * @param key the property
   * @param found its value in quotes, or words such as {@code missing}
   * @param rule what was expected
   */
  void refuse(String key, String found, String rule);

  /**
   * Returns whether a property is given.
   *
   * @param key the property
   * @return true also if its value is invalid
   */
  default boolean has(String key) {
    return value(key).isPresent();
  }

  /**
   * Returns the elements of a property that is a list.
   *
   * @param key the property
   * @return empty if it is not given
   */
  default List<String> values(String key) {
    return value(key).map(text -> Settings.valuesOf(key, text)).orElse(List.of());
  }

  /**
   * Returns how a message refers to another property.
   *
   * @param key the property
   * @return its name as the user writes it
   */
  default String name(String key) {
    return key;
  }

  /**
   * Reports that a required property is not given.
   *
   * @param key the property
   * @param rule what was expected
   */
  default void missing(String key, String rule) {
    refuse(key, "missing", rule);
  }

  /**
   * Reports that a value has the right form but cannot be used.
   *
   * @param key the property
   * @param found its value in quotes, or other words if it may be a secret
   * @param reason a sentence that is complete without {@code found}
   */
  default void unusable(String key, String found, String reason) {
    refuse(key, found, reason);
  }

  /**
   * Parses a property, and reports it if it is invalid.
   *
   * @param <T> the type of the value
   * @param key the property
   * @param parser fails like those of {@link PropertyValues}
   * @return empty if it is not given or invalid
   */
  default <T> Optional<T> read(String key, Function<String, T> parser) {
    Optional<String> text = value(key);
    try {
      return text.map(parser);
    } catch (IllegalArgumentException invalid) {
      refuse(key, "'" + text.orElseThrow() + "'", "expected " + invalid.getMessage());
      return Optional.empty();
    }
  }
}
