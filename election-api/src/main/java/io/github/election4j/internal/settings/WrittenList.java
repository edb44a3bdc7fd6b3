/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads lists of replicas, members and pins, for the builder, the properties and the command.
 * Commas or blanks separate the entries, and a comma may follow the last. Quotes or brackets may
 * enclose the list, and quotes each entry. One without its partner stays, and makes the entry
 * invalid, because the rest of such a list was probably lost.
 */
public final class WrittenList {

  private static final String OPENING_QUOTES = "\"'\u2018\u201c";
  private static final String CLOSING_QUOTES = "\"'\u2019\u201d";

  private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}\\p{Cf}]+");

  /** The inner brackets are those of IPv6 addresses. */
  private static final Pattern IN_BRACKETS =
      Pattern.compile("\\[(?:[^\\[\\]]++|\\[[^\\[\\]]*+])*+]");

  /** An address with its port, or a fingerprint. */
  private static final Pattern WHOLE_ENTRY = Pattern.compile(".+:\\d{1,5}|[\\p{XDigit}:]{64,}");

  private static final Pattern SEMICOLON_AFTER_PORT = Pattern.compile(":\\d{1,5}\\s*+;");

  private WrittenList() {}

  /** A comma may follow the last element. */
  public static List<String> splitAtCommas(String text) {
    List<String> elements = Stream.of(text.split(",", -1)).map(WrittenText::strip).toList();
    boolean endsWithComma = elements.size() > 1 && elements.getLast().isEmpty();
    return endsWithComma ? elements.subList(0, elements.size() - 1) : elements;
  }

  /** At least one entry. Each keeps its spelling, which for a replica is its id on the wire. */
  public static List<String> entries(String text) {
    return splitAtCommas(unwrap(text)).stream().flatMap(WrittenList::splitAtBlanks).toList();
  }

  /**
   * Whether a comma follows the only entry. The others are then mostly on further lines, or in an
   * unset variable.
   */
  public static boolean isCut(String text) {
    return unwrap(text).endsWith(",") && entries(text).size() == 1;
  }

  /** What was expected in place of a semicolon or a quote that has stayed in an entry. */
  public static Optional<String> punctuationRule(String entry) {
    if (SEMICOLON_AFTER_PORT.matcher(entry).find()) {
      return Optional.of("commas between the entries, and no semicolon (;)");
    }
    return !entry.isEmpty()
            && (OPENING_QUOTES.indexOf(entry.charAt(0)) >= 0
                || CLOSING_QUOTES.indexOf(entry.charAt(entry.length() - 1)) >= 0)
        ? Optional.of("no quotes, or a pair of them around the list or around each entry")
        : Optional.empty();
  }

  /** Blanks separate only whole entries, so a comment or a label selector stays in one piece. */
  private static Stream<String> splitAtBlanks(String text) {
    List<String> words = BLANKS.splitAsStream(unquote(text)).map(WrittenList::unquote).toList();
    return words.size() > 1 && words.stream().allMatch(WHOLE_ENTRY.asMatchPredicate())
        ? words.stream()
        : Stream.of(unquote(text));
  }

  private static String unwrap(String text) {
    String list = unquote(text);
    return IN_BRACKETS.matcher(list).matches() ? inside(list) : list;
  }

  /** Removes the blanks and one pair of quotes around a text. */
  public static String unquote(String written) {
    String text = WrittenText.strip(written);
    int quote = text.isEmpty() ? -1 : OPENING_QUOTES.indexOf(text.charAt(0));
    return quote >= 0 && text.indexOf(CLOSING_QUOTES.charAt(quote), 1) == text.length() - 1
        ? inside(text)
        : text;
  }

  private static String inside(String text) {
    return WrittenText.strip(text.substring(1, text.length() - 1));
  }
}
