/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.NodeStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Knows the clusters of this replica's application, by their origins (design, section 8 rule 7,
 * Applications). Safety: a replica that joined another application's cluster could lead it, beside
 * the leader of its own.
 */
final class OwnClusters {

  private final AddressBook book;
  private final long keptNanos;

  /** When the list has last shown a member of each cluster as this application's. */
  private final Map<Long, Long> shownNanos = new HashMap<>();

  OwnClusters(AddressBook book, ReplicaSettings settings) {
    this.book = book;
    // The listed member may close at once. A list that is right names the leader after this time.
    keptNanos = settings.bootstrapWaitNanos();
  }

  void update(long nowNanos) {
    shownNanos.values().removeIf(nanos -> nowNanos - nanos > keptNanos);
    book.others()
        .filter(book::showsAsOwnNow)
        .flatMap(address -> address.freshReport(nowNanos).stream())
        .filter(Report::hasCluster)
        .forEach(report -> shownNanos.put(report.origin(), nowNanos));
  }

  /** Whether the list has shown a member of a cluster as this application's. */
  boolean isShown(long origin) {
    return shownNanos.containsKey(origin);
  }

  void forget() {
    shownNanos.clear();
  }

  /** Whether this replica belongs to a cluster, or has none and may join that one. */
  boolean accepts(long origin, NodeStatus status) {
    return status.hasCluster() ? origin == status.configuration().origin() : isShown(origin);
  }

  /** The leader that this replica hears, or that of the highest term which its cluster names. */
  Optional<Address> leader(Review review) {
    return leaderOf(review.status)
        .or(() -> reportedLeader(review, report -> accepts(report.origin(), review.status)))
        .map(book::of);
  }

  /**
   * A listed leader that others name. Only a leader's list is recent, and may name this replica.
   */
  Optional<Address> listedLeader(Review review) {
    return reportedLeader(review, report -> true).map(book::of).filter(Address::isInLatestList);
  }

  private Optional<Member> reportedLeader(Review review, Predicate<Report> counts) {
    return book.others()
        .flatMap(address -> address.freshReport(review.nowNanos).stream())
        .filter(
            report ->
                report.leader().filter(each -> !each.id().equals(book.self().id())).isPresent())
        .filter(counts)
        .max(Comparator.comparingLong(Report::term))
        .flatMap(Report::leader);
  }

  /** A leader that the configuration lacks has no known address. */
  static Optional<Member> leaderOf(NodeStatus status) {
    return status
        .leader()
        .filter(each -> !each.address().isEmpty())
        .map(each -> Member.of(each.id(), each.address()));
  }
}
