/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.explain.Wording;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.replicas.facts.LookupFailure;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Starts the lookups of the list when they are due, and enters their results into the book. */
final class Lookups {

  private final AddressBook book;
  private final ListRules rules;
  private final Wording wording;

  /**
   * Twice the timeout that has last expired, or three times what the latest lookup has taken. A
   * list that is only slow then gets through, even if it doubles a deadline of its own.
   */
  private long timeoutNanos = Times.MIN_LOOKUP_TIMEOUT;

  /** Whether the lookup in flight has not begun, because it still waits for a thread. */
  boolean isQueued;

  private boolean inFlight;
  private OptionalLong startedNanos = OptionalLong.empty();
  private Optional<LookupFailure> warnedFailure = Optional.empty();
  private Listing latest = Listing.ofAddresses(List.of());

  /** Since when this replica has waited for an answer that differs from {@link #latest}. */
  private OptionalLong waitingSinceNanos = OptionalLong.empty();

  Lookups(AddressBook book, ListRules rules, Wording wording) {
    this.book = book;
    this.rules = rules;
    this.wording = wording;
  }

  /** Starts a lookup if one is due. */
  void lookUp(Review review) {
    OptionalLong waitingNanos = OptionalLong.empty();
    if (isAtRest(review.status)) {
      waitingSinceNanos = OptionalLong.empty();
    } else {
      waitingSinceNanos = OptionalLong.of(waitingSinceNanos.orElse(review.nowNanos));
      waitingNanos = OptionalLong.of(review.nowNanos - waitingSinceNanos.getAsLong());
    }
    lookUpEvery(rules.lookupIntervalNanos(review.situation, waitingNanos), review);
  }

  /** As {@link #lookUp}, but at once unless the latest lookup has failed. */
  void lookUpUrgently(Review review) {
    if (book.lookupFailure().isPresent()) {
      lookUp(review);
    } else {
      lookUpEvery(Times.URGENT_LOOKUP_INTERVAL, review);
    }
  }

  /**
   * Whether this replica leads, and its latest lookup has returned its members and no other
   * address.
   */
  private boolean isAtRest(NodeStatus status) {
    List<ConfigurationMember> members = status.configuration().members();
    return status.leading().isPresent()
        && book.lookupFailure().isEmpty()
        && book.listSize() == members.size()
        && members.stream().allMatch(member -> book.of(member).entry().isInLatestAnswer());
  }

  private void lookUpEvery(long intervalNanos, Review review) {
    warnOfFailure(review);
    if (inFlight && review.nowNanos - startedNanos.orElseThrow() >= timeoutNanos) {
      LookupFailure.TimedOut late = new LookupFailure.TimedOut(timeoutNanos, isQueued);
      if (rules.failsInNormalStart()) {
        review.actions.add(new Decision.Warn("lookup hangs", wording.warningOfHang(late)));
      }
      onFailure(late);
      setTimeout(2 * timeoutNanos);
    }
    if (!inFlight
        && (startedNanos.isEmpty()
            || review.nowNanos - startedNanos.getAsLong() >= intervalNanos)) {
      inFlight = true;
      startedNanos = OptionalLong.of(review.nowNanos);
      review.actions.add(new Decision.LookUp());
    }
  }

  private void warnOfFailure(Review review) {
    Optional<LookupFailure> failure = book.lookupFailure();
    if (!rules.failsInNormalStart() && failure.isPresent() && !failure.equals(warnedFailure)) {
      review.actions.add(new Decision.Warn("lookup fails", wording.warningOf(failure.get())));
    }
    warnedFailure = failure;
  }

  private void setTimeout(long nanos) {
    timeoutNanos = Math.clamp(nanos, Times.MIN_LOOKUP_TIMEOUT, Times.MAX_LOOKUP_TIMEOUT);
  }

  void onListed(Listing listing, long nowNanos) {
    if (startedNanos.isEmpty()) {
      // The lookup has timed out, and this replica has paused since.
      return;
    }
    setTimeout(3 * (nowNanos - startedNanos.orElseThrow()));
    Optional<Listing> answer = rules.interpret(listing);
    if (answer.isEmpty()) {
      onFailure(new LookupFailure.Empty());
      return;
    }
    inFlight = false;
    if (!listing.equals(latest)) {
      latest = listing;
      waitingSinceNanos = OptionalLong.empty();
    }
    book.onAnswer(answer.get(), startedNanos.orElseThrow(), nowNanos);
  }

  void onThrown(LookupFailure.Thrown failure, long nowNanos) {
    if (startedNanos.isEmpty()) {
      return;
    }
    // A quick failure does not prove that the next answer will be quick.
    setTimeout(Math.max(timeoutNanos, 3 * (nowNanos - startedNanos.orElseThrow())));
    onFailure(failure);
  }

  private void onFailure(LookupFailure failure) {
    inFlight = false;
    book.onLookupFailed(failure);
  }

  /**
   * For a follower, which looks nothing up. When it next leads or searches, perhaps days later, the
   * addresses of its last answer may all belong to other applications.
   */
  void pause() {
    book.forgetList();
    waitingSinceNanos = OptionalLong.empty();
    if (!inFlight) {
      startedNanos = OptionalLong.empty();
    }
  }
}
