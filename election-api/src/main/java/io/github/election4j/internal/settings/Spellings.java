/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Handles the different spellings of a multi-word name: {@code task-grace}, {@code taskGrace},
 * {@code task.grace}, {@code TASK_GRACE} and so on.
 */
public final class Spellings {

  private static final int MAX_TYPOS = 2;

  private Spellings() {}

  /**
   * Converts a name to lower case and removes its separators, so that all spellings of the name
   * become equal.
   */
  public static String normalize(String name) {
    return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "").replace(".", "");
  }

  /**
   * Returns the usual spellings of a name, for a property source that cannot enumerate its keys.
   * {@code name} must be in camel case or hyphenated, and is the first element of the result.
   */
  public static Set<String> of(String name) {
    List<String> words = words(name);
    Set<String> spellings = new LinkedHashSet<>(List.of(name));
    spellings.addAll(joined(words));
    // Nested YAML, such as "replica: staleness:", can produce a key with a dot after any word.
    for (int split = 1; split < words.size(); split++) {
      List<String> parents = joined(words.subList(0, split));
      List<String> children = joined(words.subList(split, words.size()));
      for (int style = 0; style < parents.size(); style++) {
        spellings.add(parents.get(style) + "." + children.get(style));
      }
    }
    spellings.add(String.join("_", words).toUpperCase(Locale.ROOT));
    spellings.add(String.join("-", words).toUpperCase(Locale.ROOT));
    spellings.add(String.join("", words).toUpperCase(Locale.ROOT));
    spellings.add(capitalize(camelCase(words)));
    spellings.add(String.join("-", words.stream().map(Spellings::capitalize).toList()));
    return spellings;
  }

  private static List<String> words(String name) {
    List<String> words = new ArrayList<>();
    int start = 0;
    for (int end = 1; end <= name.length(); end++) {
      if (end == name.length()
          || name.charAt(end) == '-'
          || Character.isUpperCase(name.charAt(end))) {
        words.add(normalize(name.substring(start, end)));
        start = end;
      }
    }
    words.removeIf(String::isEmpty);
    return words;
  }

  private static List<String> joined(List<String> words) {
    return List.of(
        String.join("-", words),
        camelCase(words),
        String.join("_", words),
        String.join(".", words),
        String.join("", words));
  }

  private static String camelCase(List<String> words) {
    StringBuilder text = new StringBuilder();
    for (String word : words) {
      text.append(text.isEmpty() ? word : capitalize(word));
    }
    return text.toString();
  }

  private static String capitalize(String word) {
    return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }

  /**
   * Returns the known name that is closest to {@code name} by edit distance. Returns empty if no
   * known name is within {@link #MAX_TYPOS} edits.
   */
  static Optional<String> nearest(String name, Collection<String> known) {
    Optional<String> key = Optional.empty();
    String written = normalize(name);
    for (int typos = 0; key.isEmpty() && typos <= MAX_TYPOS && typos < written.length(); typos++) {
      int allowed = typos;
      key = known.stream().filter(other -> isNear(written, normalize(other), allowed)).findFirst();
    }
    return key;
  }

  /** Returns whether the edit distance between two words is at most {@code typos}. */
  private static boolean isNear(String one, String other, int typos) {
    if (Math.abs(one.length() - other.length()) > typos) {
      return false;
    }
    if (one.isEmpty() || other.isEmpty()) {
      return true;
    }
    String rest = one.substring(1);
    String otherRest = other.substring(1);
    return one.charAt(0) == other.charAt(0)
        ? isNear(rest, otherRest, typos)
        : typos > 0
            && (isNear(rest, otherRest, typos - 1)
                || isNear(rest, other, typos - 1)
                || isNear(one, otherRest, typos - 1));
  }
}
