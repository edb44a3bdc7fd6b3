/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Paces the lookups of the list, and remembers why the latest has failed. */
final class Lookups {

  static final long INTERVAL_NANOS = 1_000_000_000;

  /** For a lookup that a bootstrap waits for. */
  private static final long URGENT_INTERVAL_NANOS = 20_000_000;

  /**
   * The longest interval between requests to the API server while a replica waits for something.
   */
  private static final long MAX_WAITING_INTERVAL_NANOS = 10_000_000_000L;

  /** That interval is one part in so many of the time for which nothing has changed. */
  private static final int BACKOFF_SHARE = 10;

  /**
   * For a leader whose list of pods agrees with its members. A new pod calls, and so ends the rest.
   */
  private static final long RESTING_INTERVAL_NANOS = 20_000_000_000L;

  private static final long MIN_TIMEOUT_NANOS = 5_000_000_000L;

  /**
   * Each abandoned lookup may keep a thread, so they must not follow each other quickly for long.
   */
  private static final long MAX_TIMEOUT_NANOS = 300_000_000_000L;

  private final AddressBook book;
  private final ReplicaSettings settings;

  /**
   * Twice what the latest lookup has taken or was given, so a list that is only slow gets through.
   */
  private long timeoutNanos = MIN_TIMEOUT_NANOS;

  private boolean inFlight;
  private OptionalLong startedNanos = OptionalLong.empty();
  private Optional<String> failure = Optional.empty();

  private Optional<String> warnedFailure = Optional.empty();
  private Listing latest = Listing.ofAddresses(List.of());

  /** Since when the answers have been the same, and this replica has waited for another. */
  private OptionalLong unchangedSinceNanos = OptionalLong.empty();

  Lookups(AddressBook book, ReplicaSettings settings) {
    this.settings = settings;
    this.book = book;
  }

  /** Starts a lookup if one is due. */
  void lookUp(Review review) {
    if (isAtRest(review)) {
      unchangedSinceNanos = OptionalLong.empty();
    } else if (unchangedSinceNanos.isEmpty()) {
      unchangedSinceNanos = OptionalLong.of(review.nowNanos);
    }
    lookUpEvery(intervalNanos(review), review);
  }

  /** As {@link #lookUp}, but at once unless the latest lookup has failed. */
  void lookUpUrgently(Review review) {
    if (failure.isPresent()) {
      lookUp(review);
    } else {
      lookUpEvery(URGENT_INTERVAL_NANOS, review);
    }
  }

  private boolean isAtRest(Review review) {
    return review.status.leading().isPresent() && book.namesExactly(review.status.configuration());
  }

  /** No cache protects the API server, and each answer grows with the number of replicas. */
  private long intervalNanos(Review review) {
    if (!settings.listsPods() || book.hasUnnamedCaller(review.nowNanos)) {
      return INTERVAL_NANOS;
    }
    if (isAtRest(review)) {
      return RESTING_INTERVAL_NANOS;
    }
    long unchangedNanos = review.nowNanos - unchangedSinceNanos.orElseThrow();
    return Math.clamp(unchangedNanos / BACKOFF_SHARE, INTERVAL_NANOS, MAX_WAITING_INTERVAL_NANOS);
  }

  private void lookUpEvery(long intervalNanos, Review review) {
    warnOfFailure(review);
    if (inFlight && review.nowNanos - startedNanos.orElseThrow() >= timeoutNanos) {
      long seconds = timeoutNanos / 1_000_000_000;
      onFailure("a lookup has not returned within %d s".formatted(seconds));
      adjustTimeout(timeoutNanos);
      if (!settings.listsPods()) {
        review.add(
            new Decision.Warn(
                "lookup hangs",
                "A lookup of %s has not returned within %d s, so it is interrupted and repeated. Until one returns, no cluster is bootstrapped. Check the name service, or give the supplier a timeout."
                    .formatted(settings.listName(), seconds)));
      }
    }
    if (!inFlight
        && (startedNanos.isEmpty()
            || review.nowNanos - startedNanos.getAsLong() >= intervalNanos)) {
      inFlight = true;
      startedNanos = OptionalLong.of(review.nowNanos);
      review.add(new Decision.LookUp());
    }
  }

  /** A DNS name fails in every start, until it is published. The API server should never fail. */
  private void warnOfFailure(Review review) {
    if (settings.listsPods() && failure.isPresent() && !failure.equals(warnedFailure)) {
      review.add(
          new Decision.Warn(
              "lookup fails",
              "A running cluster goes on, but this replica can neither join nor bootstrap one, because a lookup of %s has failed: %s"
                  .formatted(settings.listName(), failure.get())));
    }
    warnedFailure = failure;
  }

  private void adjustTimeout(long tookNanos) {
    timeoutNanos = Math.clamp(2 * tookNanos, MIN_TIMEOUT_NANOS, MAX_TIMEOUT_NANOS);
  }

  /** An empty answer is a fault of the name service, and changes nothing, unless it lists pods. */
  void onListed(Listing answer, long nowNanos) {
    adjustTimeout(nowNanos - startedNanos.orElseThrow());
    if (answer.members().isEmpty() && !settings.listsPods()) {
      onFailure("it is empty");
      return;
    }
    inFlight = false;
    failure = Optional.empty();
    if (!answer.equals(latest)) {
      latest = answer;
      unchangedSinceNanos = OptionalLong.empty();
    }
    book.onListed(answer, startedNanos.orElseThrow(), nowNanos);
  }

  void onFailure(String reason) {
    inFlight = false;
    failure = Optional.of(reason);
  }

  Optional<String> failure() {
    return failure;
  }

  /**
   * For a follower, which looks nothing up. When it next leads or searches, perhaps days later, the
   * addresses of its last answer may all belong to other applications.
   */
  void pause() {
    book.forgetList();
    unchangedSinceNanos = OptionalLong.empty();
    if (!inFlight) {
      startedNanos = OptionalLong.empty();
    }
    failure = Optional.empty();
  }
}
