/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.spi.PropertySource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed options of a subcommand. By default, reading an invalid value throws a {@link
 * UsageException} immediately. After {@link #collectFaults} has been called, the errors are
 * collected and reported together.
 */
public final class Arguments {

  private static final Pattern PLACE = Pattern.compile("(?!--).*?:([0-9]{1,9}): ");

  private final Map<String, Given> given = new HashMap<>();
  private final List<String> words;
  private final List<String> program;
  private final Set<String> faults = new LinkedHashSet<>();
  private final Set<String> refused = new HashSet<>();
  private final Set<String> warned = new HashSet<>();
  private Consumer<String> warnings = _ -> {};
  private boolean collecting;

  Arguments(List<String> words, List<String> program) {
    this.words = List.copyOf(words);
    this.program = List.copyOf(program);
  }

  /**
   * Describes where an option was set: the name under which it was given and, if it came from a
   * file, the file name and line number.
   */
  public record Source(String file, int line, String name) {

    static Source of(String name) {
      return new Source("", 0, name);
    }

    /**
     * Returns the prefix {@code FILE:LINE:} for an error message, in the format that editors
     * recognize, or an empty string if the option did not come from a file.
     */
    public String place() {
      return file.isEmpty() ? "" : "%s:%d: ".formatted(file, line);
    }

    @Override
    public String toString() {
      return place() + name;
    }
  }

  /**
   * An option that was set. {@code text} is the raw value, before being split into {@code values}.
   */
  private record Given(List<String> values, String text, Source source) {}

  @FunctionalInterface
  public interface Part<T> {

    T read() throws UsageException;
  }

  /** Sets an option. {@code texts} has one string for each occurrence of the option. */
  void put(Options.Option option, List<String> texts, Source source) {
    List<String> values = texts.stream().flatMap(text -> option.split(text).stream()).toList();
    given.put(option.name(), new Given(values, String.join(",", texts), source));
  }

  void put(String name, List<String> values, Source source) {
    given.put(name, new Given(values, String.join(",", values), source));
  }

  void remove(String name) {
    given.remove(name);
  }

  void sendWarningsTo(Consumer<String> receiver) {
    warnings = receiver;
  }

  /**
   * Prints a warning about a value that is valid but probably a mistake. Each distinct warning is
   * printed only once.
   */
  public void warn(String warning) {
    if (warned.add(warning)) {
      warnings.accept(warning);
    }
  }

  /**
   * Records a syntax error in an option's value. Only the first syntax error is recorded for each
   * option.
   */
  void refuse(String name, String fault) {
    if (refused.add(name)) {
      addFault(fault);
    }
  }

  /**
   * Returns whether {@link #refuse} has recorded a syntax error for the option. If so, any other
   * errors for that option are follow-on errors.
   */
  public boolean isRefused(String name) {
    return refused.contains(name);
  }

  /**
   * Returns whether the option is set. All methods of this class take option names without the
   * leading {@code --}.
   */
  public boolean has(String name) {
    return given.containsKey(name);
  }

  public List<String> values(String name) {
    return find(name).map(Given::values).orElse(List.of());
  }

  /** Returns an option's raw value, including any trailing comma. */
  Optional<String> text(String name) {
    return find(name).map(Given::text);
  }

  /**
   * Returns where an option was set. For an option that is not set, returns a source with the
   * option's command-line name, such as {@code --group}.
   */
  public Source source(String name) {
    return find(name).map(Given::source).orElse(Source.of("--" + name));
  }

  private Optional<Given> find(String name) {
    return Optional.ofNullable(given.get(name));
  }

  public List<String> words() {
    return words;
  }

  public List<String> program() {
    return program;
  }

  public <T> List<T> all(String name, Function<String, T> reader) throws UsageException {
    List<T> values = new ArrayList<>();
    for (String text : values(name)) {
      try {
        values.add(reader.apply(text));
      } catch (IllegalArgumentException notReadable) {
        throw new UsageException(
            "%s is %s; expected %s"
                .formatted(source(name), TextFile.quote(text), notReadable.getMessage()));
      }
    }
    return values;
  }

  public <T> T required(String name, Function<String, T> reader) throws UsageException {
    if (!has(name)) {
      throw new UsageException("--%s is missing".formatted(name));
    }
    return all(name, reader).getFirst();
  }

  public <T> Optional<T> optional(String name, Function<String, T> reader) throws UsageException {
    if (!has(name)) {
      return Optional.empty();
    }
    return collecting ? attempt(() -> required(name, reader)) : Optional.of(required(name, reader));
  }

  public <T> T get(String name, Function<String, T> reader, T other) throws UsageException {
    return optional(name, reader).orElse(other);
  }

  /**
   * Makes {@link #optional} and {@link #get} record an error for an invalid value and treat the
   * option as unset, instead of throwing an exception.
   */
  public void collectFaults() {
    collecting = true;
  }

  public void addFault(String fault) {
    faults.add(fault);
  }

  public boolean hasFaults() {
    return !faults.isEmpty();
  }

  public <T> Optional<T> attempt(Part<T> part) {
    try {
      return Optional.of(part.read());
    } catch (UsageException wrong) {
      collect(wrong);
      return Optional.empty();
    }
  }

  private void collect(UsageException wrong) {
    faults.addAll(wrong.reasons());
  }

  /**
   * Returns the options as a source for the library's property parsers. Errors that the parsers
   * report are collected instead of thrown.
   */
  public PropertySource properties() {
    return new OptionProperties(this, fault -> collect(new UsageException(fault)));
  }

  /**
   * Applies one of the library's property parsers to the options, and throws immediately if the
   * parser reports errors.
   */
  <T> T read(Function<PropertySource, T> reader) throws UsageException {
    List<String> found = new ArrayList<>();
    T value = reader.apply(new OptionProperties(this, found::add));
    if (!found.isEmpty()) {
      throw new UsageException(found);
    }
    return value;
  }

  /**
   * Throws if any errors were collected. Errors in a file are listed first, ordered by line number.
   */
  public void refuseFaults() throws UsageException {
    if (hasFaults()) {
      throw new UsageException(
          faults.stream().sorted(Comparator.comparingInt(Arguments::line)).toList());
    }
  }

  private static int line(String fault) {
    Matcher place = PLACE.matcher(fault);
    return place.lookingAt() ? Integer.parseInt(place.group(1)) : Integer.MAX_VALUE;
  }
}
