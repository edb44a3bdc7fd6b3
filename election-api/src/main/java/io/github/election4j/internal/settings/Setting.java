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

/** One row of {@link Settings}. Only that table changes it, while it builds the row. */
public final class Setting {

  /** The kinds of settings, which differ in who reads them and in which subcommands have them. */
  public enum Kind {
    /** Says who the member is. These depend on each other, so they have no parser of their own. */
    IDENTITY,
    /** Read by the transport. */
    TRANSPORT,
    /** Read by the transport, and an option of every subcommand that connects to a member. */
    TLS,
    /** Must be the same for all members of a cluster. */
    TIMING,
    BEHAVIOUR,
    /** Has no option, because the command sets it. */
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

  /** {@code synopsis} is the key and a placeholder of the value, which a switch does not have. */
  Setting(Kind kind, String synopsis, String help) {
    int blank = synopsis.indexOf(' ');
    this.kind = kind;
    this.key = blank < 0 ? synopsis : synopsis.substring(0, blank);
    this.placeholder = blank < 0 ? "" : synopsis.substring(blank + 1);
    this.help = help;
  }

  /** {@code parser} fails like those of {@link SettingValues}. */
  <T> Setting reads(Function<String, T> parser, BiConsumer<ElectionBuilder, T> setter) {
    reader = Optional.of(parser.andThen(value -> builder -> setter.accept(builder, value)));
    return this;
  }

  /**
   * The value that a builder has. That of a new builder is the default, so it stands only there.
   */
  Setting shows(Function<ElectionBuilder, String> value) {
    inForce = Optional.of(value);
    return this;
  }

  /** For a default that a builder cannot show. */
  Setting byDefault(String text) {
    defaultText = text;
    return this;
  }

  /** Further names that properties may use, the builder's first. See {@link Spellings}. */
  Setting alsoNamed(String... names) {
    otherNames.addAll(List.of(names));
    return this;
  }

  /** Its value has commas, and its option can be repeated. */
  Setting list() {
    list = true;
    return this;
  }

  /** The environment variable that replaces the option. */
  Setting variable(String name) {
    variable = name;
    return this;
  }

  /** Parses a value into the change of a builder; empty if the row has no parser of its own. */
  public Optional<Function<String, Consumer<ElectionBuilder>>> reader() {
    return reader;
  }

  public Kind kind() {
    return kind;
  }

  public String key() {
    return key;
  }

  /** Empty for a switch. */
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

  /** Empty if there is none. */
  public String variable() {
    return variable;
  }

  /** Empty if the builder cannot show the value. */
  public Optional<String> valueIn(ElectionBuilder builder) {
    return inForce.map(value -> value.apply(builder));
  }

  /** Empty if there is no default. */
  public String defaultText() {
    return valueIn(Election.builder()).orElse(defaultText);
  }
}
