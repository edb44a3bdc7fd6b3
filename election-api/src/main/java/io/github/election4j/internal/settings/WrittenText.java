/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.io.File;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rules for text that people write into files, which the command's options file and properties
 * share. They do not apply to the command line, where the shell has done its work. Each rule is
 * returned as the end of a message, if the text breaks it.
 */
public final class WrittenText {

  /** The comment signs of common formats, which would become a part of the value. */
  private static final Pattern COMMENT =
      Pattern.compile("(?:^|(?<=[\\s\\p{Z}]))[#;]|(?<=[\\s\\p{Z}])(?:!|//|/\\*|--|(?i:rem)\\s)");

  /**
   * The placeholders of shells, systemd, Windows and template engines, unless a letter or digit
   * precedes them. Percent-encoding is none.
   */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "`|(?<![A-Za-z0-9$])(?:\\$[a-z]|\\{\\w++}|<[\\w-]++>|%(?:[{(]|[A-Za-z](?![A-Za-z0-9])|[A-Za-z_]{3,}+%))");

  private WrittenText() {}

  /** Also no-break spaces, and invisible characters such as a byte-order mark. */
  public static boolean isBlank(char sign) {
    return Character.isWhitespace(sign)
        || Character.isSpaceChar(sign)
        || Character.getType(sign) == Character.FORMAT;
  }

  public static String strip(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isBlank(text.charAt(from))) {
      from++;
    }
    while (from < to && isBlank(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  /** A comment behind a value. The caller has removed the characters that were escaped. */
  public static Optional<String> commentRule(String value, boolean isPath) {
    if (isPath && value.contains("-----BEGIN")) {
      return Optional.of("expected the path of a file, not its content");
    }
    Matcher comment = COMMENT.matcher(value);
    if (comment.find()) {
      return Optional.of(
          "put a comment on its own line"
              + (comment.group().equals("#") ? "" : " that begins with #"));
    }
    if (isPath && (value.contains(";") || value.endsWith(","))) {
      return Optional.of("expected one path; put a comment on its own line");
    }
    return Optional.empty();
  }

  /** A path that was probably meant for another program to complete, or for another system. */
  public static Optional<String> pathRule(String path) {
    if (exists(path)) {
      return Optional.empty();
    }
    if (PLACEHOLDER.matcher(path).find()) {
      return Optional.of("expected the path in full: variables are not expanded here");
    }
    if (File.separatorChar == '/' && path.contains("\\") && !path.contains("/")) {
      return Optional.of("write the path with / instead of \\");
    }
    return Optional.empty();
  }

  /** Whether the value of a key may be the secret itself in place of its file, and is not shown. */
  public static boolean mayBeSecret(String key) {
    return key.equals("tls-password") || key.equals("tls-key") || key.equals("tls-cert");
  }

  /** A path that exists as it is written is meant so, and it may hold a member's votes. */
  public static boolean exists(String path) {
    return new File(path).exists();
  }
}
