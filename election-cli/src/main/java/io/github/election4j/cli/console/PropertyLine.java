/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.internal.settings.WrittenText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry in the format of {@link java.util.Properties}, exactly as written. {@code Properties}
 * itself discards line numbers, line breaks and unknown escapes, which are needed to detect and
 * report mistakes.
 *
 * @param number the line on which the entry begins
 * @param parts the value, split into one string per line, with escapes intact but without the
 *     continuation backslashes
 * @param blankAfterBackslash the number of the first line with white space after a continuation
 *     backslash, or 0 if there is no such line
 */
record PropertyLine(int number, String key, List<String> parts, int blankAfterBackslash) {

  private static final Pattern KEY = Pattern.compile("([^=: \t\f]*+)[\\s\\p{Z}]*+[=:]?\\s*+");

  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:u(\\p{XDigit}{4})|(.))");

  /**
   * The characters that may be escaped. A backslash before any other character is probably a
   * Windows path separator.
   */
  private static final String ESCAPED = "\\ =:#!;,/";

  static List<PropertyLine> parse(List<String> lines) {
    List<PropertyLine> entries = new ArrayList<>();
    int next = 0;
    while (next < lines.size()) {
      String first = WrittenText.strip(lines.get(next));
      if (first.isEmpty() || first.startsWith("#") || first.startsWith("!")) {
        next++;
        continue;
      }
      int number = next + 1;
      int blankAfterBackslash = 0;
      List<String> parts = new ArrayList<>();
      boolean continues = true;
      while (continues && next < lines.size()) {
        String line = lines.get(next++);
        String text = WrittenText.strip(line);
        continues = endsWithBackslash(text);
        if (continues && !line.endsWith("\\") && blankAfterBackslash == 0) {
          blankAfterBackslash = next;
        }
        parts.add(continues ? text.substring(0, text.length() - 1) : text);
      }
      entries.add(of(number, parts, blankAfterBackslash));
    }
    return entries;
  }

  private static PropertyLine of(int number, List<String> parts, int blankAfterBackslash) {
    // Every part of KEY is optional, so it matches at the start of any text.
    MatchResult key = KEY.matcher(String.join("", parts)).results().findFirst().orElseThrow();
    String name = WrittenText.strip(unescape(key.group(1)));
    List<String> value = new ArrayList<>();
    int toSkip = key.end();
    for (String part : parts) {
      value.add(part.substring(Math.min(toSkip, part.length())));
      toSkip = Math.max(0, toSkip - part.length());
    }
    return new PropertyLine(number, name, value, blankAfterBackslash);
  }

  /**
   * Returns whether the text ends with an unescaped backslash, that is, with an odd number of
   * backslashes.
   */
  private static boolean endsWithBackslash(String text) {
    int start = text.length();
    while (start > 0 && text.charAt(start - 1) == '\\') {
      start--;
    }
    return (text.length() - start) % 2 == 1;
  }

  /** Returns the value as written, with its continuation lines joined. */
  String written() {
    return String.join("", parts);
  }

  String value() {
    return WrittenText.strip(unescape(written()));
  }

  /**
   * Returns the value with its line breaks preserved and each escape sequence replaced by the
   * placeholder "x".
   */
  String withoutEscapes() {
    return ESCAPE.matcher(String.join("\n", parts)).replaceAll("x");
  }

  boolean hasUnknownEscape() {
    return ESCAPE
        .matcher(written())
        .results()
        .anyMatch(escape -> escape.group(2) != null && !ESCAPED.contains(escape.group(2)));
  }

  private static String unescape(String text) {
    return ESCAPE.matcher(text).replaceAll(escape -> Matcher.quoteReplacement(character(escape)));
  }

  private static String character(MatchResult escape) {
    if (escape.group(1) != null) {
      return Character.toString(Integer.parseInt(escape.group(1), 16));
    }
    int control = "tnrf".indexOf(escape.group(2));
    return control < 0 ? escape.group(2) : "\t\n\r\f".substring(control, control + 1);
  }
}
