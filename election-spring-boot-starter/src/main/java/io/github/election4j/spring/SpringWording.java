/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import io.github.election4j.internal.settings.Spellings;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the library's messages for a Spring application, which knows settings as properties. */
final class SpringWording {

  /** The properties by the names of their settings, in camel case and with hyphens. */
  private static final Map<String, String> PROPERTIES = properties();

  /**
   * Text that may come from the application: a quoted name or value, and the rest of a message from
   * where it quotes an exception.
   */
  private static final String FOREIGN_TEXT =
      "(?<!\\w)'.*?'(?!\\w)"
          + "|\\b(?:It threw|ended with|failed:|could not (?:start|close):) .*"
          + "|(?<![\\w.])(?!io\\.github\\.election4j\\.[A-Z])(?:[a-z]\\w*\\.)+[A-Z][\\w$]*: .*";

  /**
   * A setting's name that is not part of a longer name, and its option of the command. "lease" and
   * "heartbeat" are also ordinary words, so they count only before an equals sign.
   */
  private static final String NAME =
      "(?<![\\w.'/-])(?:--)?(the option"
          + " bind|(?:lease|heartbeat)(?==)|[a-z]+(?:[A-Z-][a-z]+)+)(?![\\w('-])(?:"
          + " \\(--[a-z-]+\\))?";

  /** Only a match of {@link #NAME} has a group 1. */
  private static final Pattern FOREIGN_TEXT_OR_NAME =
      Pattern.compile(FOREIGN_TEXT + "|" + NAME, Pattern.DOTALL);

  private SpringWording() {}

  private static Map<String, String> properties() {
    Map<String, String> properties = new HashMap<>();
    for (Setting setting : Settings.ALL) {
      Spellings.of(setting.key())
          .forEach(
              name -> properties.put(name, EnvironmentProperties.PREFIX + "." + setting.key()));
    }
    properties.put("the option bind", EnvironmentProperties.PREFIX + ".bind");
    // Unlike Map.copyOf, this map may be asked for the null that a match of FOREIGN_TEXT gives.
    return Collections.unmodifiableMap(properties);
  }

  static String withProperties(String text) {
    return FOREIGN_TEXT_OR_NAME
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(PROPERTIES.getOrDefault(found.group(1), found.group())));
  }
}
