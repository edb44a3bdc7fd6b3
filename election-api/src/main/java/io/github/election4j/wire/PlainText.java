/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.regex.Pattern;

/**
 * Makes untrusted text safe for a log or a terminal. This class replaces characters that could
 * start a new line, move the cursor or change the text direction. Decoding already checks the
 * strings in messages. Use this class before you print any text from a peer, an operator or an
 * unauthenticated client.
 *
 * @since 0.1
 */
public final class PlainText {

  /**
   * Holds the patterns, so that they are compiled only on first use. Compiling takes 5 ms, and most
   * processes handle only printable ASCII.
   */
  private static final class Patterns {
    static final Pattern NOT_IN_A_LINE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");
    static final Pattern NOT_IN_LINES = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}&&[^\n\t]]");

    /**
     * Matches control characters. Unassigned characters do not match, because the sender may run a
     * newer release of Java in which they are assigned.
     */
    static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    static final Pattern CONTROL_IN_LINES =
        Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\n\t]]");

    /**
     * Matches an argument that no shell splits or expands. A leading = is excluded, because zsh
     * expands such an argument.
     */
    static final Pattern PLAIN_ARGUMENT = Pattern.compile("(?!=)[\\w.,:=/@%+-]+");
  }

  private PlainText() {}

  /** Returns whether the text is one line without control characters. */
  static boolean isLine(String text) {
    return isPrintableAscii(text) || !Patterns.CONTROL.matcher(text).find();
  }

  /** Like {@link #isLine}, but allows line breaks and tabs. */
  static boolean isLines(String text) {
    return isPrintableAscii(text) || !Patterns.CONTROL_IN_LINES.matcher(text).find();
  }

  /**
   * Returns whether the string contains only printable ASCII. This is a fast path that avoids the
   * regular expressions: each message contains several strings, and most strings are plain ASCII.
   */
  private static boolean isPrintableAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }

  private static String without(Pattern wrong, String text) {
    return wrong.matcher(text).replaceAll("?");
  }

  /** Replaces each character that {@link #isLines} does not allow with a question mark. */
  static String toLines(String text) {
    return isPrintableAscii(text) ? text : without(Patterns.CONTROL_IN_LINES, text);
  }

  /**
   * Returns the text as one line.
   *
   * @param text the text to print; not null
   * @return the text, with a question mark for each line break, control character or format
   *     character, and for each private-use, unassigned or unpaired surrogate code point; never
   *     null
   */
  public static String line(String text) {
    return isPrintableAscii(text) ? text : without(Patterns.NOT_IN_A_LINE, text);
  }

  /**
   * Returns the text without control characters, but keeps its line feeds and tabs.
   *
   * @param text the text to print; not null
   * @return the same as {@link #line}, but with line feeds and tabs unchanged; never null
   */
  public static String lines(String text) {
    return isPrintableAscii(text) ? text : without(Patterns.NOT_IN_LINES, text);
  }

  /**
   * Quotes the text for use as one argument of a shell command that an error message suggests, so
   * that the shell neither splits nor executes the text. The quoting follows the rules of a POSIX
   * shell.
   *
   * @param text a path, an address or another value; not null
   * @return the same as {@link #line}, but quoted if necessary; never null
   * @since 0.1
   */
  public static String argument(String text) {
    String line = line(text);
    if (Patterns.PLAIN_ARGUMENT.matcher(line).matches()) {
      return line;
    }
    return "'" + line.replace("'", "'\\''") + "'";
  }
}
