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

  private final AddressBook book;
  private boolean inFlight;
  private OptionalLong startedNanos = OptionalLong.empty();
  private Optional<String> failure = Optional.empty();

  Lookups(AddressBook book) {
    this.book = book;
  }

  void lookUpEvery(long intervalNanos, Review review) {
    if (!inFlight
        && (startedNanos.isEmpty()
            || review.nowNanos - startedNanos.getAsLong() >= intervalNanos)) {
      inFlight = true;
      startedNanos = OptionalLong.of(review.nowNanos);
      review.add(new Decision.LookUp());
    }
  }

  void onListed(List<Member> listed, long nowNanos) {
    inFlight = false;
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
    failure = Optional.empty();
  }
}
