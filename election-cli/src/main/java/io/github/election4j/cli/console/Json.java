/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes and parses a JSON object (RFC 8259) on a single line. */
public final class Json {

  /**
   * Matches a JSON string. The possessive quantifier prevents a stack overflow on a long string.
   */
  private static final String STRING =
      "\"((?:[^\"\\\\]|\\\\[\"\\\\/bfnrt]|\\\\u[0-9a-fA-F]{4})*+)\"";

  /** Matches the name and value of a field, including the preceding brace or comma. */
  private static final Pattern FIELD =
      Pattern.compile(
          "\\G(?:^\\{|(?!^),)\\s*%s\\s*:\\s*(?:%1$s|([-+.\\p{Alnum}]+))\\s*".formatted(STRING));

  private static final Pattern QUOTED = Pattern.compile(STRING);

  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(.{4})|(.))");

  private final StringBuilder text = new StringBuilder("{");

  /**
   * Adds fields, given as alternating names and values. Numbers, booleans, lists and {@code Json}
   * objects keep their type, an empty {@code Optional} becomes null, and any other value becomes a
   * string.
   */
  public Json put(Object... fields) {
    for (int index = 0; index < fields.length; index += 2) {
      text.append(text.length() > 1 ? "," : "").append(json(fields[index]));
      text.append(':').append(json(fields[index + 1]));
    }
    return this;
  }

  private static String json(Object value) {
    if (value instanceof Optional<?> maybe) {
      return maybe.map(Json::json).orElse("null");
    }
    if (value instanceof List<?> all) {
      return all.stream().map(Json::json).collect(Collectors.joining(",", "[", "]"));
    }
    boolean plain = value instanceof Number || value instanceof Boolean || value instanceof Json;
    return plain ? value.toString() : quoted(value.toString());
  }

  @Override
  public String toString() {
    return text + "}";
  }

  private static String quoted(String value) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int point : value.codePoints().toArray()) {
      if (point == '"' || point == '\\') {
        quoted.append('\\').appendCodePoint(point);
      } else if (point < ' ' || (point >= 0xd800 && point < 0xe000)) {
        // UTF-8 cannot encode an unpaired surrogate, but a JSON escape sequence can.
        quoted.append("\\u%04x".formatted(point));
      } else {
        quoted.appendCodePoint(point);
      }
    }
    return quoted.append('"').toString();
  }

  /**
   * Parses a JSON object without nested values, and returns the fields as strings, in input order.
   * Null fields are omitted. Throws {@link IllegalArgumentException} for any other input.
   */
  public static Map<String, String> readFlat(String line) {
    Map<String, String> values = new LinkedHashMap<>();
    String object = line.strip();
    Matcher field = FIELD.matcher(object);
    int end = 0;
    while (field.find()) {
      end = field.end();
      String value = field.group(2) == null ? field.group(3) : plain(field.group(2));
      if (field.group(2) != null || !value.equals("null")) {
        values.put(plain(field.group(1)), value);
      }
    }
    if (!object.substring(end).matches(end == 0 ? "\\{\\s*}" : "}")) {
      throw new IllegalArgumentException(
          "expected one JSON object on a line, without nested values, instead of: " + line);
    }
    return values;
  }

  /**
   * Returns the value of the JSON string at the start of {@code text}. Throws {@link
   * IllegalArgumentException} if {@code text} does not start with a JSON string.
   */
  public static String readString(String text) {
    Matcher string = QUOTED.matcher(text);
    if (!string.lookingAt()) {
      throw new IllegalArgumentException("expected a JSON string instead of: " + text);
    }
    return plain(string.group(1));
  }

  private static String plain(String escaped) {
    return ESCAPE.matcher(escaped).replaceAll(one -> Matcher.quoteReplacement(character(one)));
  }

  private static String character(MatchResult escape) {
    return escape.group(1) != null
        ? Character.toString(Integer.parseInt(escape.group(1), 16))
        : Character.toString("\b\f\n\r\t\"\\/".charAt("bfnrt\"\\/".indexOf(escape.group(2))));
  }
}
