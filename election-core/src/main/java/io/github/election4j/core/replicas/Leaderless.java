/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.replicas.cluster.LostMajority;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Times;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A replica that has a cluster and hears no leader. If no election ends that soon, it collects the
 * facts by which {@code LostMajority} judges the voters, and searches for a leader.
 */
record Leaderless(Parts parts, long sinceNanos) implements Phase {

  @Override
  public OptionalLong review(Review review) {
    Optional<Contact> leader = parts.inquiries.askLeader(review);
    if (parts.state.isLeaving() || review.situation.isLeaderlessForLong()) {
      parts.lookups.lookUp(review);
      parts.inquiries.ask(
          LostMajority.needed(review.status).stream().map(parts.book::of).toList(), review);
      if (leader.isEmpty()) {
        parts.inquiries.search(review);
      }
    }
    return OptionalLong.of(Times.SEARCHING_REVIEW_INTERVAL);
  }
}
