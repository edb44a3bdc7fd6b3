/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import java.util.List;
import java.util.Map;

/** Looks up a property by name, regardless of how its key is spelled in the source. */
interface PropertyLookup {

  /** A key that was found in the source, with either a single value or a list of values. */
  sealed interface Found {
    /** Returns the key as it is spelled in the source. */
    String key();
  }

  record Text(String key, String value) implements Found {}

  /** A list that was given by indexed keys. {@code byIndex} is sorted, and may have gaps. */
  record Elements(String key, Map<Integer, String> byIndex) implements Found {}

  /**
   * Returns the keys that are spellings of {@code name}, with their values. If {@code isList} is
   * true, the search always includes indexed keys such as {@code name[0]}.
   */
  List<Found> find(String name, boolean isList);

  /**
   * Returns the keys that have not been matched by any call to {@link #find}. The result maps each
   * full key to the same key without its prefix.
   */
  Map<String, String> unreadKeys();
}
