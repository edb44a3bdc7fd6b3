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
 * Chooses the groups that are drawn: the first ones that fit with all their members. A group
 * without some of its members would show no leader at times when it had one. Not thread-safe.
 */
final class Lanes {

  /** More lanes than a cluster has voters, and too many to read. */
  static final int MAX_LANES = 64;

  private final LinkedHashMap<String, Set<String>> drawn = new LinkedHashMap<>();
  private final Set<String> leftOut = new HashSet<>();
  private int count;

  /**
   * Gives a member a lane, if need be by leaving out the group that came last. A sole group keeps
   * its first members.
   *
   * @return the group that has lost its lanes, which may be the given one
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

  /** The number of groups, drawn or not. */
  int groups() {
    return drawn.size() + leftOut.size();
  }
}
