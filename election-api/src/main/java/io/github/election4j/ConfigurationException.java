/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import io.github.election4j.internal.settings.Abridged;
import io.github.election4j.wire.PlainText;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Thrown if the configuration is invalid; nothing was started or changed. The exception lists the
 * errors that were found, each with the setting, its value and the violated rule. The message has
 * one line for each error. It leaves out the middle of a very long line, and the end of a very long
 * list, but {@link #faults()} is always complete.
 *
 * @since 0.1
 */
public final class ConfigurationException extends ElectionException {

  private static final long serialVersionUID = 1L;

  private final transient List<Fault> faults;

  /**
   * Creates an exception whose message lists the given errors.
   *
   * @param faults all errors; at least one
   */
  public ConfigurationException(List<Fault> faults) {
    super(
        Abridged.errors(faults).stream()
            .collect(
                Collectors.joining(
                    "\n  ",
                    "the configuration has "
                        + faults.size()
                        + (faults.size() == 1 ? " error:\n  " : " errors:\n  "),
                    "")));
    this.faults = List.copyOf(faults);
  }

  /**
   * Returns all errors that were found in the configuration.
   *
   * @return at least one error; none after deserialization
   */
  public List<Fault> faults() {
    // A transient field is null after deserialization.
    return faults == null ? List.of() : faults;
  }

  /**
   * An invalid setting, with its value and the rule that it violates. The text of a rule can refer
   * to other settings in braces, as in {@code {minElectionTimeout}}. A program that presents the
   * settings under other names, such as command-line options, can substitute those names with
   * {@link #toText}.
   *
   * @param setting the name of the setting, or of a part such as {@code member id}. If the settings
   *     were read from properties, a setting that has a property key is named by that key; not null
   * @param value the setting's value as the message shows it, or a description such as {@code
   *     missing}; not null
   * @param rule what was expected, or what to do; not null
   * @since 0.1
   */
  public record Fault(String setting, String value, String rule) {

    private static final Pattern OTHER_SETTING = Pattern.compile("\\{([a-z][A-Za-z]*)}");

    /** Creates an instance; no component may be null. */
    public Fault {
      requireNonNull(setting, "setting");
      requireNonNull(value, "value");
      requireNonNull(rule, "rule");
    }

    /**
     * Describes the error on one line, with the setting, its value and the rule.
     *
     * @param nameOf maps a setting's name in the builder to the name that is shown to the user; not
     *     null
     * @return the description
     */
    public String toText(UnaryOperator<String> nameOf) {
      return PlainText.line(
          "%s is %s; %s".formatted(nameOf.apply(setting), value, ruleText(nameOf)));
    }

    String ruleText(UnaryOperator<String> nameOf) {
      return OTHER_SETTING
          .matcher(rule)
          .replaceAll(other -> Matcher.quoteReplacement(nameOf.apply(other.group(1))));
    }

    /** Describes the error on one line, without substituting any names. */
    @Override
    public String toString() {
      return toText(UnaryOperator.identity());
    }
  }
}
