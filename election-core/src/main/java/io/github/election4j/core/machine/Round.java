/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * One round of pre-vote or vote requests, with the voters that have granted the request. Immutable.
 * Replies to other rounds do not count (design, section 3 rule 6, Replies).
 *
 * <p>The requests are resent after a pause that doubles each time, up to a limit. Safety: a resend
 * does not change {@code sentAtNanos}, because the first lease is measured from that time, and a
 * granted vote may be the reply to the original request.
 */
record Round(
    long number, long sentAtNanos, Set<String> granted, long resendAtNanos, long pauseNanos) {

  static Round begin(long number, long nowNanos, long pauseNanos) {
    return new Round(number, nowNanos, Set.of(), nowNanos + pauseNanos, pauseNanos);
  }

  Round withGrant(String voter) {
    Set<String> all = new TreeSet<>(granted);
    all.add(voter);
    return new Round(
        number, sentAtNanos, Collections.unmodifiableSet(all), resendAtNanos, pauseNanos);
  }

  Round resent(long nowNanos, long longestNanos) {
    long pause = Math.min(longestNanos, 2 * pauseNanos);
    return new Round(number, sentAtNanos, granted, nowNanos + pause, pause);
  }
}
