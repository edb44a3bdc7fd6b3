/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;

/**
 * Decides whether a cluster without a leader can never elect one (design, section 8 rule 4). A
 * false positive is as harmful as a crash of this member. A false negative leaves the processes
 * without a leader.
 */
final class LostMajority {

  /** A stale list omits the youngest members, so one of those must also be silent for this long. */
  private static final long MIN_SILENCE_NANOS = 5_000_000_000L;

  private LostMajority() {}

  /** The members that decide it: the voters, or all while the first leader still needs all. */
  static List<ConfigurationMember> needed(NodeStatus status) {
    return status.configuration().members().stream()
        .filter(member -> member.voter() || status.isBootstrapping())
        .toList();
  }

  static boolean isLost(
      NodeStatus status, AddressBook book, long leaderlessSinceNanos, long nowNanos) {
    List<ConfigurationMember> needed = needed(status);
    long left =
        needed.stream()
            .filter(member -> !isGone(member, status, book, leaderlessSinceNanos, nowNanos))
            .count();
    return left < (status.isBootstrapping() ? needed.size() : status.configuration().quorum());
  }

  private static boolean isGone(
      ConfigurationMember member,
      NodeStatus status,
      AddressBook book,
      long sinceNanos,
      long nowNanos) {
    if (member.id().equals(status.sender().id())) {
      return !status.isMember();
    }
    Configuration ours = status.configuration();
    Address address = book.of(member);
    boolean replaced =
        address
            .reportAfter(sinceNanos)
            .filter(
                report -> report.identity() != member.identity() || report.hasOtherCluster(ours))
            .isPresent();
    boolean removed =
        nowNanos - sinceNanos > MIN_SILENCE_NANOS
            && address.reportAfter(nowNanos - MIN_SILENCE_NANOS).isEmpty()
            && book.isOmittedSince(address, sinceNanos);
    return replaced || removed;
  }
}
