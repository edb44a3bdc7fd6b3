/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import io.github.election4j.internal.settings.Spellings;
import io.github.election4j.internal.settings.WrittenText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks up properties in a copy of those map entries whose keys have a given prefix. Records which
 * keys were looked up, so that the remaining keys can be reported as unknown.
 */
final class MapLookup implements PropertyLookup {

  /**
   * Matches the list index at the end of a key: {@code [0]} or {@code .0}, or in environment
   * variables {@code _0} or {@code _0_}.
   */
  private static final Pattern INDEX = Pattern.compile("(?:\\[(\\d{1,9})]|[._](\\d{1,9})_{0,2})$");

  /**
   * Matches the environment variables that Kubernetes and Docker set for a service whose name
   * begins with the key prefix, such as {@code ELECTION_SERVICE_HOST}. The pattern accepts any
   * separator, because frameworks replace the underscores.
   */
  private static final Pattern OF_A_SERVICE =
      Pattern.compile(
          "(?i)(?:^|[\\W_])(?:service[\\W_](?:host$|port)|port[\\W_]\\d+[\\W_]++(?:tcp|udp|sctp))");

  private static final Pattern SERVICE_URL = Pattern.compile("(?:tcp|udp|sctp)://.*");

  /**
   * The normalized names of {@code ELECTION_TERM} and {@code ELECTION_JAVA_OPTIONS}, which the
   * {@code election} command sets or reads. These variables are skipped, because a program can
   * inherit them from the command.
   */
  private static final Set<String> OF_THE_COMMAND = Set.of("term", "javaoptions");

  /**
   * A UTF-8 byte-order mark decoded as Latin-1, which is how {@code Properties.load()} reads the
   * mark from a stream.
   */
  private static final String MARK_IN_LATIN_1 = "\u00ef\u00bb\u00bf";

  /** One property. {@code name} is {@code key} without the prefix and the index. */
  private record Entry(String key, String name, Optional<Integer> index, String value) {}

  private final String prefix;
  private final List<Entry> entries = new ArrayList<>();
  private final Set<String> asked = new HashSet<>();

  MapLookup(Map<?, ?> properties, String prefix) {
    this.prefix = Spellings.normalize(prefix);
    Map<String, Object> sorted = new TreeMap<>();
    if (properties instanceof Properties withDefaults) {
      withDefaults
          .stringPropertyNames()
          .forEach(key -> sorted.put(key, withDefaults.getProperty(key)));
    }
    properties.forEach((key, value) -> sorted.put(String.valueOf(key), value));
    sorted.forEach((key, value) -> add(WrittenText.strip(key.replace(MARK_IN_LATIN_1, "")), value));
  }

  /** Adds a property, and flattens the nested maps and lists that a YAML or JSON parser returns. */
  private void add(String key, Object value) {
    if (value instanceof Map<?, ?> nested) {
      nested.forEach((inner, its) -> add(key + "." + inner, its));
    } else if (value instanceof Collection<?> elements) {
      int index = 0;
      for (Object element : elements) {
        add(key + "[" + index++ + "]", element == null ? "" : element);
      }
    } else if (value != null && key.startsWith(",")) {
      // A key that starts with a comma is the continuation of a list whose previous line lacks the
      // backslash. Keep the key, so that it is reported as unknown.
      entries.add(new Entry(key, key, Optional.empty(), value.toString()));
    } else if (value != null) {
      withoutPrefix(key).ifPresent(name -> addText(key, name, value.toString()));
    }
  }

  /**
   * Returns the key without the prefix; empty if the key does not have the prefix. A separator or a
   * capital letter must follow the prefix, so {@code elections.count} does not have the prefix
   * {@code election}.
   */
  private Optional<String> withoutPrefix(String key) {
    for (int end = 0; end < key.length() && end <= 2 * prefix.length(); end++) {
      boolean separated =
          end == 0
              || "._-".indexOf(key.charAt(end - 1)) >= 0
              || (Character.isLowerCase(key.charAt(end - 1))
                  && Character.isUpperCase(key.charAt(end)));
      if (separated && Spellings.normalize(key.substring(0, end)).equals(prefix)) {
        return Optional.of(key.substring(end));
      }
    }
    return Optional.empty();
  }

  private void addText(String key, String name, String value) {
    if (OF_THE_COMMAND.contains(Spellings.normalize(name))
        || OF_A_SERVICE.matcher(name).find()
        || (Spellings.normalize(name).endsWith("port") && SERVICE_URL.matcher(value).matches())) {
      return;
    }
    Matcher index = INDEX.matcher(name);
    if (index.find()) {
      String list = name.substring(0, index.start());
      int number = Integer.parseInt(index.group(index.group(1) == null ? 2 : 1));
      String listKey = key.substring(0, key.length() - index.group().length());
      entries.add(new Entry(listKey, list, Optional.of(number), value));
    } else {
      entries.add(new Entry(key, name, Optional.empty(), value));
    }
  }

  @Override
  public List<Found> find(String name, boolean isList) {
    String wanted = Spellings.normalize(name);
    asked.add(wanted);
    List<Found> found = new ArrayList<>();
    Map<String, Map<Integer, String>> lists = new TreeMap<>();
    for (Entry entry : entries) {
      if (!Spellings.normalize(entry.name()).equals(wanted)) {
        continue;
      }
      if (entry.index().isEmpty()) {
        found.add(new Text(entry.key(), entry.value()));
        continue;
      }
      // If an index occurs in two spellings, such as key[0] and key.0, return the second value
      // separately, so that the caller reports a conflict as it does for two spellings of a key.
      Map<Integer, String> list = lists.computeIfAbsent(entry.key(), key -> new TreeMap<>());
      if (list.putIfAbsent(entry.index().get(), entry.value()) != null) {
        found.add(new Text(entry.key(), entry.value()));
      }
    }
    lists.forEach((key, elements) -> found.add(new Elements(key, elements)));
    return found;
  }

  @Override
  public Map<String, String> unreadKeys() {
    Map<String, String> unread = new TreeMap<>();
    for (Entry entry : entries) {
      if (!asked.contains(Spellings.normalize(entry.name()))) {
        unread.put(entry.key(), entry.name());
      }
    }
    return unread;
  }
}
