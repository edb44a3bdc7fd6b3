/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import io.github.election4j.Member;
import io.github.election4j.core.machine.NodeStatus;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The machine's status at one review.
 *
 * @param leaderlessSinceNanos present while this replica has a cluster and hears no leader
 */
public record Situation(NodeStatus status, OptionalLong leaderlessSinceNanos, long nowNanos) {

  public boolean isLeaderlessFor(long nanos) {
    return leaderlessSinceNanos.isPresent() && nowNanos - leaderlessSinceNanos.getAsLong() >= nanos;
  }

  /** Most elections are over sooner, and must not be slowed down by a search. */
  public boolean isLeaderlessForLong() {
    return isLeaderlessFor(status.timing().maxElectionNanos());
  }

  /**
   * The leader that a replica hears, or is. A leader that its configuration lacks has no address.
   */
  public static Optional<Member> leaderOf(NodeStatus status) {
    return status
        .leader()
        .filter(each -> !each.address().isEmpty())
        .map(each -> Member.of(each.id(), each.address()));
  }
}
