/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.internal.settings.Settings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Provides settings as strings, and collects the errors found in those settings. There are two
 * sources: the properties passed to either form of {@link
 * io.github.election4j.Election#builderFrom(Function) builderFrom}, and the options of the {@code
 * election} command. The command refuses options that it does not know, so only {@code builderFrom}
 * can supply the settings that a provider adds. Code that reads the settings reports each error and
 * continues, so that the user can correct several errors at once. An error that is reported twice
 * is listed only once. If the source itself has rejected a value, it may omit further errors in
 * that property. Not thread-safe; no argument or result is null.
 *
 * @since 0.1
 */
public interface PropertySource {

  /**
   * Returns the unparsed value of a property. The source of {@code builderFrom} removes the white
   * space around a value, and treats a blank value as absent.
   *
   * @param key for example {@code tls-cert}
   * @return the value; empty if the property is absent
   */
  Optional<String> value(String key);

  /**
   * Reports an error in a property. Word the arguments so that they fit into a message such as "KEY
   * is FOUND; RULE".
   *
   * @param key the property
   * @param found the property's value in quotes, or words such as {@code missing}
   * @param rule what was expected
   */
  void refuse(String key, String found, String rule);

  /**
   * Returns whether a property is given.
   *
   * @param key the property
   * @return true if the property has a {@linkplain #value value}, even an invalid one
   */
  default boolean has(String key) {
    return value(key).isPresent();
  }

  /**
   * Returns the elements of a list-valued property.
   *
   * @param key the property
   * @return the elements; empty if the property is absent
   */
  default List<String> values(String key) {
    return value(key).map(text -> Settings.valuesOf(key, text)).orElse(List.of());
  }

  /**
   * Returns the name of a property for use in a message about another property.
   *
   * @param key the property
   * @return for example {@code tls-cert}, or {@code --tls-cert} for an option of the command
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
   * @param found the property's value in quotes, or a description if the value may be a secret
   * @param reason why the value cannot be used, as a sentence that makes sense without {@code
   *     found}
   */
  default void unusable(String key, String found, String reason) {
    refuse(key, found, reason);
  }

  /**
   * Parses a property, and reports an error if the value is invalid.
   *
   * @param <T> the type of the value
   * @param key the property
   * @param parser parses the text, and fails in the same way as the parsers of {@link
   *     PropertyValues}
   * @return the parsed value; empty if the property is absent or invalid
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
