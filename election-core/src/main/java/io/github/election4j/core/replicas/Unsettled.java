/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.replicas.cluster.Duties;
import io.github.election4j.core.replicas.cluster.LostMajority;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Times;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A replica that has a cluster and hears its leader, but cannot rest: it closes, is no member, must
 * restart, or is missing from the leader's list. Its inquiries ask the leader to remove or admit
 * it.
 */
record Unsettled(Parts parts) implements Phase {

  @Override
  public OptionalLong review(Review review) {
    Optional<Contact> leader = parts.inquiries.askLeader(review);
    parts.lookups.lookUp(review);
    if (Duties.isKeptByLeader(review.situation, parts.state)) {
      parts.inquiries.ask(
          LostMajority.needed(review.status).stream().map(parts.book::of).toList(), review);
    }
    // A member that stays searches only to learn whether its list proves the cluster to be ours.
    if (leader.isEmpty() || (review.status.isMember() && !parts.state.isLeaving())) {
      parts.inquiries.search(review);
    }
    return OptionalLong.of(Times.SEARCHING_REVIEW_INTERVAL);
  }
}
