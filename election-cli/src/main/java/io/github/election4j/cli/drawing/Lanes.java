/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses which groups to draw. Each member needs a lane (a row of the timeline), and groups are
 * accepted in order until the lanes run out. A group that does not fit completely is omitted,
 * because a partial drawing could show the group as leaderless when it actually had a leader. Not
 * thread-safe.
 */
final class Lanes {

  /**
   * The maximum number of lanes (one row per member) on a page. A typical cluster has far fewer
   * voters, and more lanes would be unreadable.
   */
  static final int MAX_LANES = 64;

  private final LinkedHashMap<String, Set<String>> drawn = new LinkedHashMap<>();
  private final Set<String> leftOut = new HashSet<>();
  private int count;

  /**
   * Assigns a lane to a member. If the lanes are exhausted, the most recently added group is left
   * out. If there is only one group, that group keeps its first {@link #MAX_LANES} members instead.
   *
   * @return the group that was left out as a result of this call (possibly {@code group} itself),
   *     or empty if no group was displaced
   */
  Optional<String> add(String group, String member) {
    if (!drawn.containsKey(group) && !leftOut.isEmpty()) {
      leftOut.add(group);
      return Optional.empty();
    }
    Set<String> members = drawn.computeIfAbsent(group, name -> new HashSet<>());
    if ((count < MAX_LANES || drawn.size() > 1) && members.add(member)) {
      count++;
    }
    if (count <= MAX_LANES) {
      return Optional.empty();
    }
    Map.Entry<String, Set<String>> last = drawn.pollLastEntry();
    count -= last.getValue().size();
    leftOut.add(last.getKey());
    return Optional.of(last.getKey());
  }

  boolean has(String group, String member) {
    return drawn.getOrDefault(group, Set.of()).contains(member);
  }

  boolean isLeftOut(String group) {
    return leftOut.contains(group);
  }

  /** Returns the number of groups, including the groups that are not drawn. */
  int groups() {
    return drawn.size() + leftOut.size();
  }
}
