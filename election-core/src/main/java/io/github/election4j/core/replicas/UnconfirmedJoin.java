/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Lets a process that was restarted while the name service is down rejoin its cluster (design,
 * section 8 rule 8, Joining without a list). Safety: the cluster may be another application's, so
 * the replica is ineligible, and vouches for nothing, until its own list confirms it.
 */
final class UnconfirmedJoin {

  /** A lookup that takes longer is not waited for. */
  private static final long MAX_LOOKUP_NANOS = 3_000_000_000L;

  private final ReplicaSettings settings;
  private final ReplicaState state;
  private final AddressBook book;
  private final Lookups lookups;
  private final OwnClusters clusters;
  private final Inquiries inquiries;

  private boolean unconfirmed;

  /** When this replica has last had no answer of its list. */
  private long withoutListNanos;

  UnconfirmedJoin(
      ReplicaSettings settings,
      ReplicaState state,
      AddressBook book,
      Lookups lookups,
      OwnClusters clusters,
      Inquiries inquiries) {
    this.settings = settings;
    this.state = state;
    this.book = book;
    this.lookups = lookups;
    this.clusters = clusters;
    this.inquiries = inquiries;
  }

  boolean isUnconfirmed() {
    return unconfirmed;
  }

  void update(Review review) {
    NodeStatus status = review.status;
    if (book.latestLookup().isEmpty() || lookups.failure().isPresent()) {
      withoutListNanos = review.nowNanos;
    }
    if (status.hasCluster()) {
      clusters.allow(OptionalLong.empty());
      set(unconfirmed && !clusters.isShown(status.configuration().origin()), review);
      return;
    }
    Optional<Address> inviter = inviter(review);
    inquiries.ask(inviter.stream().toList(), review);
    // The machine takes the change of eligibility before the review after this one.
    boolean ineligible = unconfirmed && !status.eligible();
    clusters.allow(
        inviter
            .flatMap(Address::report)
            .filter(report -> ineligible && report.hasCluster())
            .stream()
            .mapToLong(Report::origin)
            .findFirst());
    set(inviter.isPresent(), review);
  }

  /** A leader that has lost a member at this address, if this replica cannot look its list up. */
  private Optional<Address> inviter(Review review) {
    boolean withoutList =
        book.mayTakePart()
            && book.latestLookup().isEmpty()
            && (lookups.failure().isPresent()
                || review.nowNanos - state.startedNanos() > MAX_LOOKUP_NANOS);
    return book.others()
        .filter(
            address ->
                withoutList
                    && address
                        .freshInquiry(review.nowNanos)
                        .filter(each -> each.notice() == Inquiry.Notice.VACANCY)
                        .isPresent())
        .findFirst();
  }

  private void set(boolean next, Review review) {
    if (next != unconfirmed) {
      unconfirmed = next;
      review.add(new Decision.SetUnconfirmed(next));
    }
  }

  /**
   * A list that is right shows a member within the staleness, or its age proves it after another.
   */
  Optional<String> refutation(Review review) {
    boolean refuted =
        unconfirmed
            && (clusters.isAnyShown()
                || (review.nowNanos != withoutListNanos && canNobodyConfirm(review))
                || review.nowNanos - withoutListNanos > 2 * settings.bootstrapWaitNanos());
    return refuted
        ? Optional.of(
            "it had joined while %s could not be looked up, and that does not show the cluster to be this application's"
                .formatted(settings.listName()))
        : Optional.empty();
  }

  /** Whether every other member has been replaced, or is unconfirmed too. */
  private boolean canNobodyConfirm(Review review) {
    return review.status.configuration().members().stream()
        .filter(member -> !member.id().equals(settings.self().id()))
        .allMatch(
            member ->
                book.of(member)
                    .freshReport(review.nowNanos)
                    .filter(
                        report -> report.isUnconfirmed() || report.identity() != member.identity())
                    .isPresent());
  }
}
