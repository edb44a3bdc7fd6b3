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
   * The latest moment that the confirmations of a quorum reach. The leader confirms itself until
   * {@code leaderNanos}. {@code never} stands for a voter without a confirmation, and is the result
   * if there is no quorum.
   */
  static long latestMoment(
      Configuration configuration,
      int minimumQuorum,
      Confirmations peers,
      String leader,
      long leaderNanos,
      long never) {
    // Sorted by the distance from one moment, because the clock may overflow.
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
