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
 * Parses lists of replicas, members and certificate pins, as given to the builder, in properties or
 * on the command line. Commas or white space separate the entries, and the list may end with a
 * comma. Quotes or brackets may enclose the list, and quotes may enclose each entry. An unpaired
 * quote or bracket is kept, which makes the entry that contains it invalid, because the rest of
 * such a list was probably lost.
 */
public final class WrittenList {

  private static final String OPENING_QUOTES = "\"'\u2018\u201c";
  private static final String CLOSING_QUOTES = "\"'\u2019\u201d";

  private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}\\p{Cf}]+");

  /** Matches a list in square brackets, which may contain IPv6 addresses in their own brackets. */
  private static final Pattern IN_BRACKETS =
      Pattern.compile("\\[(?:[^\\[\\]]++|\\[[^\\[\\]]*+])*+]");

  /** Matches a complete entry: an address with its port, or a certificate fingerprint. */
  private static final Pattern WHOLE_ENTRY = Pattern.compile(".+:\\d{1,5}|[\\p{XDigit}:]{64,}");

  private static final Pattern SEMICOLON_AFTER_PORT = Pattern.compile(":\\d{1,5}\\s*+;");

  private WrittenList() {}

  /** Splits a string at its commas, and ignores a trailing comma. */
  public static List<String> splitAtCommas(String text) {
    List<String> elements = Stream.of(text.split(",", -1)).map(WrittenText::strip).toList();
    boolean endsWithComma = elements.size() > 1 && elements.getLast().isEmpty();
    return endsWithComma ? elements.subList(0, elements.size() - 1) : elements;
  }

  /**
   * Splits a list into its entries, and always returns at least one entry. Each entry is kept
   * exactly as written, because a replica's id in protocol messages is derived from the written
   * form.
   */
  public static List<String> entries(String text) {
    return splitAtCommas(unwrap(text)).stream().flatMap(WrittenList::splitAtBlanks).toList();
  }

  /**
   * Returns whether the list consists of a single entry followed by a comma. Such a list is
   * probably truncated: the other entries are usually on the following lines, or in a variable that
   * is not set.
   */
  public static boolean isCut(String text) {
    return unwrap(text).endsWith(",") && entries(text).size() == 1;
  }

  /**
   * Checks an entry for an unpaired quote, or for a semicolon that is used as a separator. If
   * either is found, returns a description of the expected syntax for an error message. Otherwise
   * returns empty.
   */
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

  /**
   * Splits at white space only if every resulting word is a complete entry, so that a comment or a
   * label selector is not split.
   */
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

  /** Removes the surrounding white space and one pair of enclosing quotes from a string. */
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
