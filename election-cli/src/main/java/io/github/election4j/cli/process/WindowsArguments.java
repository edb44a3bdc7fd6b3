/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import java.util.ArrayList;
import java.util.List;

/**
 * Quotes arguments so that a Windows program, which parses its own command line, receives them
 * unchanged. On Windows, {@link ProcessBuilder} neither escapes quotes nor protects wildcards.
 */
final class WindowsArguments {

  /**
   * The characters that require quoting: separators, the double quote, wildcards, and the operators
   * that {@code cmd} interprets for batch files.
   */
  private static final String SPECIAL = " \t\n\r\u000b\f\"*?&|<>^";

  private WindowsArguments() {}

  /** Quotes all arguments except the program's path, which {@code ProcessBuilder} quotes itself. */
  static List<String> quoteAll(List<String> command) {
    List<String> quoted = new ArrayList<>(List.of(command.getFirst()));
    command.stream().skip(1).map(WindowsArguments::quote).forEach(quoted::add);
    return quoted;
  }

  /**
   * Quotes an argument according to the C runtime's rules: backslashes are doubled only when they
   * precede a quote.
   */
  private static String quote(String argument) {
    if (!argument.isEmpty() && argument.chars().noneMatch(c -> SPECIAL.indexOf(c) >= 0)) {
      return argument;
    }
    StringBuilder quoted = new StringBuilder("\"");
    int backslashes = 0;
    for (int index = 0; index < argument.length(); index++) {
      char next = argument.charAt(index);
      if (next == '"') {
        quoted.append("\\".repeat(backslashes + 1));
      }
      quoted.append(next);
      backslashes = next == '\\' ? backslashes + 1 : 0;
    }
    return quoted.append("\\".repeat(backslashes)).append('"').toString();
  }
}
