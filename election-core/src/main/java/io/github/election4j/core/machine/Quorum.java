/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** The number of voters that must agree: more than half, and at least the minimum quorum. */
final class Quorum {

  private Quorum() {}

  static int size(Configuration configuration, int minimumQuorum) {
    return Math.max(configuration.quorum(), minimumQuorum);
  }

  static boolean isReached(Configuration configuration, int minimumQuorum, Set<String> agreeing) {
    int count = 0;
    for (ConfigurationMember member : configuration.members()) {
      if (member.voter() && agreeing.contains(member.id())) {
        count++;
      }
    }
    return count >= size(configuration, minimumQuorum);
  }

  /**
   * Returns the latest time {@code t} such that a quorum of voters has confirmed {@code t} or a
   * later time. {@code peers} supplies the time of each peer, and {@code leaderNanos} is the
   * leader's own time. {@code never} is used for a voter that has confirmed nothing, and is
   * returned if fewer voters than a quorum have confirmed.
   */
  static long latestMoment(
      Configuration configuration,
      int minimumQuorum,
      Confirmations peers,
      String leader,
      long leaderNanos,
      long never) {
    // The times are sorted by their offset from "never", because the clock may overflow.
    List<ConfigurationMember> members = configuration.members();
    long[] moments = new long[members.size()];
    int voters = 0;
    for (int i = 0; i < members.size(); i++) {
      ConfigurationMember member = members.get(i);
      if (member.voter()) {
        moments[voters++] =
            (member.id().equals(leader) ? leaderNanos : peers.momentNanos(member.id(), never))
                - never;
      }
    }
    int quorum = size(configuration, minimumQuorum);
    if (quorum > voters) {
      return never;
    }
    Arrays.sort(moments, 0, voters);
    return moments[voters - quorum] + never;
  }
}
