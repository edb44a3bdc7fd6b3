/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.Configuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Chooses whom a replica asks for a report, and what it tells each. Only the leader and the
 * proposer ask all addresses at a fixed pace, so the inquiries of a cluster grow with its size and
 * not with the square of it.
 */
final class Inquiries {

  private static final long INTERVAL_NANOS = 500_000_000;

  /** A replica that looks for a leader asks one listed address in this time, on average. */
  private static final long SEARCH_STEP_NANOS = 250_000_000;

  private static final int MAX_IN_FLIGHT = 32;
  private static final int MAX_SEARCHING = 4;

  private final AddressBook book;
  private final ReplicaState state;
  private final OwnClusters clusters;
  private final long bootstrapWaitNanos;
  private OptionalLong searchedNanos = OptionalLong.empty();

  Inquiries(AddressBook book, ReplicaState state, OwnClusters clusters, ReplicaSettings settings) {
    this.book = book;
    this.state = state;
    this.clusters = clusters;
    bootstrapWaitNanos = settings.bootstrapWaitNanos();
  }

  /**
   * Asks the listed processes that are no members, the callers that want to join or to leave, and
   * the addresses of {@code notices}.
   */
  void askAsLeader(Map<Address, Inquiry.Notice> notices, Review review) {
    Configuration current = review.status.configuration();
    List<Address> chosen = new ArrayList<>();
    for (Address address : book.others().toList()) {
      boolean calls =
          address
              .freshInquiry(review.nowNanos)
              .filter(each -> each.wantsChangeOf(current))
              .isPresent();
      // The leaders of two clusters would otherwise call each other back without a pause.
      boolean hasOtherCluster =
          address.report().filter(report -> report.hasOtherCluster(current)).isPresent();
      if (calls && !hasOtherCluster && address.hasCalledSinceAsked()) {
        address.askSoon();
      }
      if (calls
          || notices.containsKey(address)
          || (address.isInLatestList() && !current.names(address.id()))) {
        chosen.add(address);
      }
    }
    send(
        chosen,
        address ->
            inquiry(
                address,
                book.showsAsForeign(address)
                    ? Inquiry.Notice.UNLISTED
                    : notices.getOrDefault(address, Inquiry.Notice.NONE),
                review),
        INTERVAL_NANOS,
        MAX_IN_FLIGHT,
        review);
  }

  /** Asks these addresses, each at the usual interval. */
  void ask(List<Address> addresses, Review review) {
    send(
        addresses,
        address -> inquiry(address, Inquiry.Notice.NONE, review),
        INTERVAL_NANOS,
        MAX_IN_FLIGHT,
        review);
  }

  /**
   * Asks the listed addresses, a few in each step. Many replicas would else all call each other at
   * once.
   */
  void search(Review review) {
    if (searchedNanos.isPresent()
        && review.nowNanos - searchedNanos.getAsLong() < SEARCH_STEP_NANOS) {
      return;
    }
    List<Address> listed = book.listed();
    long intervalNanos = Math.max(INTERVAL_NANOS, listed.size() * SEARCH_STEP_NANOS);
    if (send(
        listed,
        address -> inquiry(address, Inquiry.Notice.NONE, review),
        intervalNanos,
        MAX_SEARCHING,
        review)) {
      searchedNanos = OptionalLong.of(review.nowNanos);
    }
  }

  /**
   * Returns whether it has sent any. Those that were asked longest ago go first, or addresses that
   * time out would take all places.
   */
  private boolean send(
      List<Address> addresses,
      Function<Address, Inquiry> inquiries,
      long intervalNanos,
      int maxInFlight,
      Review review) {
    long now = review.nowNanos;
    long room = maxInFlight - book.others().filter(Address::hasCallInFlight).count();
    List<Address> due =
        addresses.stream()
            .filter(address -> !address.equals(book.self()))
            .filter(address -> address.isDue(inquiries.apply(address), intervalNanos, now))
            .sorted(Comparator.comparingLong(address -> -address.nanosSinceAsked(now)))
            .limit(Math.max(0, room))
            .toList();
    for (Address address : due) {
      Inquiry inquiry = inquiries.apply(address);
      address.onAsked(inquiry, now);
      review.add(new Decision.Ask(address.member, inquiry.encode(review.status.sender())));
    }
    return !due.isEmpty();
  }

  private Inquiry inquiry(Address callee, Inquiry.Notice notice, Review review) {
    NodeStatus status = review.status;
    // A young process cannot know yet whether it is listed.
    boolean mayBeListed =
        book.self().isListed()
            || book.latestLookup().isEmpty()
            || review.nowNanos - state.identitySinceNanos() < bootstrapWaitNanos;
    // The leaders of two applications would call each other back for as long as both asked to join.
    boolean accepted =
        callee
            .report()
            .filter(Report::hasCluster)
            .map(report -> clusters.accepts(report.origin(), status))
            .orElse(status.hasCluster());
    return new Inquiry(
        book.self().member,
        status.sender().identity(),
        status.eligible(),
        mayBeListed && accepted && !state.isLeaving(),
        notice);
  }
}
