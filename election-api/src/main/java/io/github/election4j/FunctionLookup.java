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
 * A source that cannot list its keys, so it is asked for each usual spelling. The first one with a
 * value counts: a framework resolves that by its own precedence, and another spelling may reach a
 * layer that is overridden.
 */
record FunctionLookup(Function<String, String> source) implements PropertyLookup {

  /** A list has ended after this many absent indexes. A shorter gap is found. */
  private static final int MAX_GAP = 16;

  /** The bound on a list's indexes, for a source that returns a value for every key. */
  private static final int MAX_INDEX = 4 * WireLimits.MAX_MEMBERS;

  @Override
  public List<Found> find(String name, boolean isList) {
    for (String key : Spellings.of(name)) {
      List<Found> found = new ArrayList<>();
      Optional<String> text = lookUp(key).filter(value -> !value.isBlank());
      text.ifPresent(value -> found.add(new Text(key, value)));
      // Micronaut answers each index of a text with the whole text.
      boolean mayHaveElements =
          text.isEmpty()
              ? isList || lookUp(key + "[0]").isPresent()
              : isList && !lookUp(key + "[1]").equals(text);
      if (mayHaveElements) {
        elements(key, index -> key + "[" + index + "]").ifPresent(found::add);
        elements(key, index -> key + "." + index).ifPresent(found::add);
      }
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  /**
   * Behind a sole element it looks further, because a member that is left alone would lead alone.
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
