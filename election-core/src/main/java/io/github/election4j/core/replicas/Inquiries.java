/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.cluster.OwnClusters;
import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.discovery.Ownership;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.ReplicaState;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.wire.Configuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Chooses whom a replica asks for a report, and what it tells each. Only the proposer asks all
 * addresses at a fixed pace, and the leader those that are no members. So the inquiries of a
 * cluster grow with its size and not with the square of it.
 */
final class Inquiries {

  private static final int MAX_IN_FLIGHT = 32;
  private static final int MAX_SEARCHING = 4;

  private final AddressBook book;
  private final ReplicaState state;
  private final ListRules rules;
  private final OwnClusters clusters;
  private final long bootstrapWaitNanos;
  private OptionalLong searchedNanos = OptionalLong.empty();

  Inquiries(
      Times times, ReplicaState state, AddressBook book, ListRules rules, OwnClusters clusters) {
    this.state = state;
    this.book = book;
    this.rules = rules;
    this.clusters = clusters;
    bootstrapWaitNanos = times.bootstrapWaitNanos();
  }

  /** Asks the best known leader. Returns it if this replica belongs to its cluster, or may join. */
  Optional<Contact> askLeader(Review review) {
    Optional<Contact> leader = clusters.leader(review.situation);
    ask(leader.or(() -> clusters.listedLeader(review.nowNanos)).stream().toList(), review);
    return leader;
  }

  /**
   * Asks the listed processes that are no members, the callers that want to join or to leave, and
   * the addresses of {@code notices}.
   */
  void askAsLeader(Map<Contact, Inquiry.Notice> notices, Review review) {
    Configuration current = review.status.configuration();
    List<Contact> chosen = new ArrayList<>();
    for (Contact contact : book.others().toList()) {
      boolean calls =
          contact
              .freshInquiry(review.nowNanos)
              .filter(each -> each.wantsChangeOf(current))
              .isPresent();
      // The leaders of two clusters would otherwise call each other back without a pause.
      boolean hasOtherCluster =
          contact.report().filter(report -> report.hasOtherCluster(current)).isPresent();
      if (calls && !hasOtherCluster && contact.hasCalledSinceAsked()) {
        contact.askSoon();
      }
      if (calls
          || notices.containsKey(contact)
          || (contact.entry().isInLatestAnswer() && !current.names(contact.id()))) {
        chosen.add(contact);
      }
    }
    send(
        chosen,
        contact ->
            inquiry(
                contact,
                rules.judge(contact) == Ownership.FOREIGN
                    ? Inquiry.Notice.UNLISTED
                    : notices.getOrDefault(contact, Inquiry.Notice.NONE),
                review),
        Times.INQUIRY_INTERVAL,
        MAX_IN_FLIGHT,
        review);
  }

  /** Asks these addresses, each at the usual interval. */
  void ask(List<Contact> addresses, Review review) {
    send(
        addresses,
        contact -> inquiry(contact, Inquiry.Notice.NONE, review),
        Times.INQUIRY_INTERVAL,
        MAX_IN_FLIGHT,
        review);
  }

  /**
   * Asks the listed addresses, a few in each step. Many replicas would otherwise all call each
   * other at once.
   */
  void search(Review review) {
    if (searchedNanos.isPresent()
        && review.nowNanos - searchedNanos.getAsLong() < Times.SEARCH_STEP) {
      return;
    }
    List<Contact> listed = book.all().filter(each -> each.entry().isInRecentAnswer()).toList();
    long intervalNanos = Math.max(Times.INQUIRY_INTERVAL, listed.size() * Times.SEARCH_STEP);
    if (send(
        listed,
        contact -> inquiry(contact, Inquiry.Notice.NONE, review),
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
      List<Contact> addresses,
      Function<Contact, Inquiry> inquiries,
      long intervalNanos,
      int maxInFlight,
      Review review) {
    long now = review.nowNanos;
    long room = maxInFlight - book.others().filter(Contact::hasCallInFlight).count();
    List<Contact> due =
        addresses.stream()
            .filter(contact -> !contact.equals(book.self()))
            .filter(contact -> contact.isDue(inquiries.apply(contact), intervalNanos, now))
            .sorted(Comparator.comparingLong(contact -> -contact.nanosSinceAsked(now)))
            .limit(Math.max(0, room))
            .toList();
    for (Contact contact : due) {
      Inquiry inquiry = inquiries.apply(contact);
      contact.onAsked(inquiry, now);
      review.actions.add(
          new Decision.Ask(contact.member(), inquiry.encode(review.status.sender())));
    }
    return !due.isEmpty();
  }

  private Inquiry inquiry(Contact callee, Inquiry.Notice notice, Review review) {
    NodeStatus status = review.status;
    // A young process cannot know yet whether it is listed.
    boolean mayBeListed =
        book.self().entry().isInRecentAnswer()
            || book.latestAnswer().isEmpty()
            || review.nowNanos - state.identitySinceNanos() < bootstrapWaitNanos;
    // The leaders of two applications would call each other back for as long as both asked to join.
    boolean accepted =
        callee
            .report()
            .filter(Report::hasCluster)
            .map(report -> clusters.accepts(report.origin(), status))
            .orElse(status.hasCluster());
    return new Inquiry(
        book.self().member(),
        status.sender().identity(),
        status.eligible(),
        mayBeListed && accepted && !state.isLeaving(),
        notice);
  }
}
