/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** One row of the table in {@link Settings}. A row is modified only while that table is built. */
public final class Setting {

  /**
   * The kind of a setting, which determines what code reads the setting and which subcommands
   * accept it.
   */
  public enum Kind {
    /**
     * A setting that identifies the member. These settings depend on each other, so they are parsed
     * together and have no individual parsers.
     */
    IDENTITY,
    /** Read by the transport. */
    TRANSPORT,
    /**
     * A TLS setting. The transport reads it, and every subcommand that connects to a member accepts
     * it as an option.
     */
    TLS,
    /** Must be the same for all members of a cluster. */
    TIMING,
    BEHAVIOUR,
    /**
     * Not available as a command-line option, because the command-line tool sets the value itself.
     */
    LIBRARY
  }

  private final Kind kind;
  private final String key;
  private final String placeholder;
  private final String help;
  private final List<String> otherNames = new ArrayList<>();
  private boolean list;
  private String variable = "";
  private String defaultText = "";
  private Optional<Function<ElectionBuilder, String>> inForce = Optional.empty();
  private Optional<Function<String, Consumer<ElectionBuilder>>> reader = Optional.empty();

  /**
   * Creates a row. {@code synopsis} is the key followed by a placeholder for the value, as in
   * {@code state DIR}. For a boolean flag, {@code synopsis} is just the key.
   */
  Setting(Kind kind, String synopsis, String help) {
    int blank = synopsis.indexOf(' ');
    this.kind = kind;
    this.key = blank < 0 ? synopsis : synopsis.substring(0, blank);
    this.placeholder = blank < 0 ? "" : synopsis.substring(blank + 1);
    this.help = help;
  }

  /**
   * Sets how the value is parsed and applied to a builder. {@code parser} must report an invalid
   * value in the same way as the parsers in {@link SettingValues}.
   */
  <T> Setting reads(Function<String, T> parser, BiConsumer<ElectionBuilder, T> setter) {
    reader = Optional.of(parser.andThen(value -> builder -> setter.accept(builder, value)));
    return this;
  }

  /**
   * Sets the function that reads the current value from a builder. The default value is obtained by
   * applying this function to a new builder, so the table does not have to repeat the default.
   */
  Setting shows(Function<ElectionBuilder, String> value) {
    inForce = Optional.of(value);
    return this;
  }

  /** Sets the description of a default that cannot be read from a builder, or is not one value. */
  Setting byDefault(String text) {
    defaultText = text;
    return this;
  }

  /**
   * Adds alternative property keys for this setting. The first key should be the name of the
   * builder's method. See {@link Spellings}.
   */
  Setting alsoNamed(String... names) {
    otherNames.addAll(List.of(names));
    return this;
  }

  /**
   * Marks the value as a comma-separated list. The setting's command-line option can be repeated.
   */
  Setting list() {
    list = true;
    return this;
  }

  /** Sets the environment variable that can be used instead of the command-line option. */
  Setting variable(String name) {
    variable = name;
    return this;
  }

  /**
   * Returns this setting's parser; empty if the setting has none. The parser converts a string into
   * an action that sets the parsed value on a builder.
   */
  public Optional<Function<String, Consumer<ElectionBuilder>>> reader() {
    return reader;
  }

  public Kind kind() {
    return kind;
  }

  public String key() {
    return key;
  }

  /** Returns the placeholder for the value, such as {@code DIR}; empty for a boolean flag. */
  public String placeholder() {
    return placeholder;
  }

  public String help() {
    return help;
  }

  public List<String> otherNames() {
    return List.copyOf(otherNames);
  }

  public boolean isList() {
    return list;
  }

  public boolean isPath() {
    return placeholder.equals("FILE") || placeholder.equals("DIR");
  }

  /** Returns the name of the environment variable; empty if the setting has no variable. */
  public String variable() {
    return variable;
  }

  /**
   * Returns the value of this setting in a builder; empty if the value cannot be read from a
   * builder.
   */
  public Optional<String> valueIn(ElectionBuilder builder) {
    return inForce.map(value -> value.apply(builder));
  }

  /** Returns the default value as a string; empty if the setting has no default. */
  public String defaultText() {
    return valueIn(Election.builder()).orElse(defaultText);
  }
}
