/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.ConfigurationMember;

/** The order of candidates: priority, then id (design, section 3 rule 5, Ties). */
final class Rank {

  private Rank() {}

  static boolean isHigher(RaftState state, String one, String other) {
    int difference = priority(state, one) - priority(state, other);
    return difference != 0 ? difference > 0 : one.compareTo(other) > 0;
  }

  /**
   * Returns how many members outrank this node, counting only the members that the configuration
   * allows to lead. The member {@code gone}, usually the failed leader, is not counted.
   */
  static int position(RaftState state, String gone) {
    int before = 0;
    for (ConfigurationMember member : state.configuration().members()) {
      boolean competes =
          state.mayLead(member.id())
              && !member.id().equals(gone)
              && !member.id().equals(state.self);
      if (competes && isHigher(state, member.id(), state.self)) {
        before++;
      }
    }
    return before;
  }

  private static int priority(RaftState state, String id) {
    return state.member(id).map(ConfigurationMember::priority).orElse(0);
  }
}
