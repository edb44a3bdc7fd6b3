/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import java.util.List;
import java.util.stream.Collectors;

/** Formats a list of group names for use in a message. Long lists are abbreviated. */
public final class GroupNames {

  private static final int MAX_NAMED = 5;

  private GroupNames() {}

  /**
   * Returns a string such as {@code group 'a'} or {@code 7 groups ('a', 'b', 'c', 'd', 'e', ...)}.
   */
  public static String some(List<String> groups) {
    String names = groups.stream().limit(MAX_NAMED).collect(Collectors.joining("', '", "'", "'"));
    return groups.size() == 1
        ? "group " + names
        : "%d groups (%s%s)"
            .formatted(groups.size(), names, groups.size() > MAX_NAMED ? ", ..." : "");
  }
}
