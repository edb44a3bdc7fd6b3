/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Chooses whom a replica asks for a report. Only the leader and the proposer ask all addresses at a
 * fixed pace, so the inquiries of a cluster grow with its size and not with the square of it.
 */
final class Inquiries {

  static final long INTERVAL_NANOS = 500_000_000;

  /** A replica that looks for a leader asks one listed address in this time, on average. */
  private static final long SEARCH_STEP_NANOS = 250_000_000;

  private static final int MAX_IN_FLIGHT = 32;
  private static final int MAX_SEARCHING = 4;

  private final AddressBook book;

  private OptionalLong searchedNanos = OptionalLong.empty();

  Inquiries(AddressBook book) {
    this.book = book;
  }

  /** The listed processes that are no members, and the callers that want to join or to leave. */
  List<Address> ofLeader(NodeStatus status, long nowNanos) {
    return mark(
        book.others()
            .filter(
                address -> {
                  boolean calls =
                      address
                          .freshInquiry(nowNanos)
                          .filter(each -> each.wantsChangeOf(status.configuration()))
                          .isPresent();
                  boolean outside =
                      address.isListed() && !status.configuration().names(address.id());
                  // The leaders of two clusters would otherwise call each other back without a
                  // pause.
                  boolean foreign =
                      address
                          .report()
                          .filter(report -> report.hasOtherCluster(status.configuration()))
                          .isPresent();
                  return (calls || outside)
                      && address.isDue(INTERVAL_NANOS, calls && !foreign, nowNanos);
                }),
        MAX_IN_FLIGHT,
        nowNanos);
  }

  /** These addresses, each at the usual interval. */
  List<Address> of(List<Address> addresses, long nowNanos) {
    return mark(
        addresses.stream()
            .filter(
                address ->
                    !address.equals(book.self()) && address.isDue(INTERVAL_NANOS, false, nowNanos)),
        MAX_IN_FLIGHT,
        nowNanos);
  }

  /**
   * The listed addresses, a few in each step. Many replicas would else all call each other at once.
   */
  List<Address> ofSearch(long nowNanos) {
    if (searchedNanos.isPresent() && nowNanos - searchedNanos.getAsLong() < SEARCH_STEP_NANOS) {
      return List.of();
    }
    long intervalNanos = Math.max(INTERVAL_NANOS, book.listed().size() * SEARCH_STEP_NANOS);
    List<Address> chosen =
        mark(
            book.others()
                .filter(
                    address -> address.isListed() && address.isDue(intervalNanos, false, nowNanos)),
            MAX_SEARCHING,
            nowNanos);
    if (!chosen.isEmpty()) {
      searchedNanos = OptionalLong.of(nowNanos);
    }
    return chosen;
  }

  /**
   * Those that were asked longest ago go first, or addresses that time out would take all places.
   */
  private List<Address> mark(Stream<Address> due, int maxInFlight, long nowNanos) {
    long room = maxInFlight - book.others().filter(Address::hasCallInFlight).count();
    List<Address> chosen =
        due.sorted(Comparator.comparingLong(address -> -address.nanosSinceAsked(nowNanos)))
            .limit(Math.max(0, room))
            .toList();
    chosen.forEach(address -> address.onAsked(nowNanos));
    return chosen;
  }
}
