/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Paces the lookups of the list, and remembers why the latest has failed. */
final class Lookups {

  static final long INTERVAL_NANOS = 1_000_000_000;

  /** For a lookup that a bootstrap waits for. */
  static final long URGENT_INTERVAL_NANOS = 20_000_000;

  private static final long MIN_TIMEOUT_NANOS = 5_000_000_000L;

  /**
   * Each abandoned lookup may keep a thread, so they must not follow each other quickly for long.
   */
  private static final long MAX_TIMEOUT_NANOS = 300_000_000_000L;

  private final AddressBook book;
  private final String listName;

  /**
   * Twice what the latest lookup has taken or was given, so a list that is only slow gets through.
   */
  private long timeoutNanos = MIN_TIMEOUT_NANOS;

  private boolean inFlight;
  private OptionalLong startedNanos = OptionalLong.empty();
  private Optional<String> failure = Optional.empty();

  Lookups(AddressBook book, String listName) {
    this.listName = listName;
    this.book = book;
  }

  void lookUpEvery(long intervalNanos, Review review) {
    if (inFlight && review.nowNanos - startedNanos.orElseThrow() >= timeoutNanos) {
      long seconds = timeoutNanos / 1_000_000_000;
      onFailure("a lookup has not returned within %d s".formatted(seconds));
      adjustTimeout(timeoutNanos);
      review.add(
          new Decision.Warn(
              "lookup hangs",
              "A lookup of %s has not returned within %d s, so it is interrupted and repeated. Until one returns, no cluster is bootstrapped. Check the name service, or give the supplier a timeout."
                  .formatted(listName, seconds)));
    }
    if (!inFlight
        && (startedNanos.isEmpty()
            || review.nowNanos - startedNanos.getAsLong() >= intervalNanos)) {
      inFlight = true;
      startedNanos = OptionalLong.of(review.nowNanos);
      review.add(new Decision.LookUp());
    }
  }

  private void adjustTimeout(long tookNanos) {
    timeoutNanos = Math.clamp(2 * tookNanos, MIN_TIMEOUT_NANOS, MAX_TIMEOUT_NANOS);
  }

  void onListed(List<Member> listed, long nowNanos) {
    inFlight = false;
    adjustTimeout(nowNanos - startedNanos.orElseThrow());
    failure = listed.isEmpty() ? Optional.of("it is empty") : Optional.empty();
    book.onListed(listed, startedNanos.orElseThrow(), nowNanos);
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
    if (!inFlight) {
      startedNanos = OptionalLong.empty();
    }
    failure = Optional.empty();
  }
}
