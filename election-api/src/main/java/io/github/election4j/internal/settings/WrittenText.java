/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.io.File;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates values that users write in the command-line tool's options file or in properties. The
 * rules do not apply to the command line, where the shell has already removed comments and expanded
 * variables. If a value is invalid, the validation method returns the last part of the error
 * message.
 */
public final class WrittenText {

  /**
   * Matches the comment markers of common file formats, so that a comment is not mistaken for part
   * of a value.
   */
  private static final Pattern COMMENT =
      Pattern.compile("(?:^|(?<=[\\s\\p{Z}]))[#;]|(?<=[\\s\\p{Z}])(?:!|//|/\\*|--|(?i:rem)\\s)");

  /**
   * Matches the placeholders of shells, systemd, Windows and template engines, unless the
   * placeholder follows a letter or digit. Percent-encoding does not count as a placeholder.
   */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "`|(?<![A-Za-z0-9$])(?:\\$[a-z]|\\{\\w++}|<[\\w-]++>|%(?:[{(]|[A-Za-z](?![A-Za-z0-9])|[A-Za-z_]{3,}+%))");

  private WrittenText() {}

  /**
   * Returns whether a character is white space, a no-break space, or an invisible character such as
   * a byte-order mark.
   */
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

  /**
   * Returns an error if a comment follows the value, or if a value that should be a path is not a
   * single path. The caller must first remove any escaped characters from {@code value}.
   *
   * @param orEscape appended to an error that escaping a character would mend; empty if the source
   *     of the value has no escapes
   */
  public static Optional<String> commentRule(String value, boolean isPath, String orEscape) {
    if (isPath && value.contains("-----BEGIN")) {
      return Optional.of("expected the path of a file, not its content");
    }
    Matcher comment = COMMENT.matcher(value);
    if (comment.find()) {
      return Optional.of(
          "put a comment on its own line"
              + (comment.group().equals("#") ? "" : " that begins with #")
              + orEscape);
    }
    if (isPath && (value.contains(";") || value.endsWith(","))) {
      return Optional.of("expected one path; put a comment on its own line" + orEscape);
    }
    return Optional.empty();
  }

  /**
   * Returns an error if a path does not exist and contains either an unexpanded placeholder or
   * another operating system's file separators.
   */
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

  /**
   * Returns whether the value of a key may be a secret, because a user might enter the secret
   * itself instead of the path to the file that contains the secret. Error messages must not
   * include such a value.
   */
  public static boolean mayBeSecret(String key) {
    return Set.of("tls-cert", "tls-key", "tls-ca", "tls-password").contains(key);
  }

  /**
   * Returns whether a path exists exactly as written. An existing path is accepted even if it looks
   * like a mistake, because the path may refer to a state directory that already stores a member's
   * vote.
   */
  public static boolean exists(String path) {
    return new File(path).exists();
  }
}
