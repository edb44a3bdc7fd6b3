/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import io.github.election4j.internal.settings.Spellings;
import io.github.election4j.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Looks up properties in a source that cannot list its keys, by trying each usual spelling of a
 * key. The first spelling that has a value is used. Later spellings are not tried, because a
 * framework has already applied its own precedence rules, and another spelling might return a value
 * that the user has overridden.
 */
record FunctionLookup(Function<String, String> source) implements PropertyLookup {

  /**
   * The search for list elements stops after this many consecutive missing indexes. Elements after
   * a shorter gap are still found, so that the gap can be reported as an error.
   */
  private static final int MAX_GAP = 16;

  /** Limits the search for list elements if a source returns a value for every key. */
  private static final int MAX_INDEX = 4 * WireLimits.MAX_MEMBERS;

  @Override
  public List<Found> find(String name, boolean isList) {
    for (String key : Spellings.of(name)) {
      List<Found> found = new ArrayList<>();
      Optional<String> text = lookUp(key).filter(value -> !value.isBlank());
      text.ifPresent(value -> found.add(new Text(key, value)));
      // If a property is a plain string, Micronaut returns the whole string for key[0], key[1] and
      // so on. Such a property must not be read as a list of elements.
      boolean mayHaveElements =
          text.isEmpty()
              ? isList || lookUp(key + "[0]").isPresent()
              : isList && !lookUp(key + "[1]").equals(text);
      if (mayHaveElements) {
        elements(key, index -> key + "[" + index + "]").ifPresent(found::add);
        elements(key, index -> key + "." + index).ifPresent(found::add);
      }
      if (!found.isEmpty()) {
        return List.copyOf(found);
      }
    }
    return List.of();
  }

  /**
   * Collects the indexed elements of a list. As long as only one element has been found, the search
   * continues beyond {@link #MAX_GAP}, because a member list that was truncated to one entry would
   * make this member the leader of a separate cluster.
   */
  private Optional<Elements> elements(String key, IntFunction<String> keyOfIndex) {
    Map<Integer, String> elements = new TreeMap<>();
    int end = MAX_GAP;
    for (int index = 0; index < Math.min(end, MAX_INDEX); index++) {
      Optional<String> element = lookUp(keyOfIndex.apply(index));
      if (element.isPresent()) {
        elements.put(index, element.get());
        end = index + 1 + (elements.size() == 1 ? WireLimits.MAX_MEMBERS : MAX_GAP);
      }
    }
    return elements.isEmpty() ? Optional.empty() : Optional.of(new Elements(key, elements));
  }

  private Optional<String> lookUp(String key) {
    try {
      return Optional.ofNullable(source.apply(key));
    } catch (IndexOutOfBoundsException endOfMicronautList) {
      return Optional.empty();
    }
  }

  @Override
  public Map<String, String> unreadKeys() {
    return Map.of();
  }
}
