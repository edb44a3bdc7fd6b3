/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.util.ArrayList;
import java.util.List;

/** Shortens error messages, which would otherwise be as large as the input that they refuse. */
public final class Abridged {

  /** No message is this long without its input, so a message about short input stays whole. */
  private static final int MAX_ERROR_LENGTH = 1_000;

  /** The start of an error names the setting, and the end says what was expected. */
  private static final int KEPT_START = 200;

  private static final int KEPT_END = 400;
  private static final int MAX_TOTAL_LENGTH = 4_000;

  private Abridged() {}

  /** Returns {@code text}, without its middle if it is too long. */
  public static String error(String text) {
    if (text.length() <= MAX_ERROR_LENGTH) {
      return text;
    }
    // The offsets count code points, so that no surrogate pair is split.
    String start = text.substring(0, text.offsetByCodePoints(0, KEPT_START));
    String end = text.substring(text.offsetByCodePoints(text.length(), -KEPT_END));
    return start + " [...] " + end;
  }

  /** Returns the first few {@code errors}, each abridged, and then the number of the others. */
  public static List<String> errors(List<?> errors) {
    List<String> shown = new ArrayList<>();
    int length = 0;
    for (Object next : errors) {
      String text = error(next.toString());
      length += text.length();
      if (length > MAX_TOTAL_LENGTH) {
        shown.add("further errors that are not shown: " + (errors.size() - shown.size()));
        break;
      }
      shown.add(text);
    }
    return shown;
  }
}
