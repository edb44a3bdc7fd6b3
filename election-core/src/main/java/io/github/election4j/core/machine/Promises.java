/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.Sender;
import java.util.List;
import java.util.stream.Stream;

/**
 * A voter's outstanding promises. Until a promise to one process expires on the voter's clock, the
 * voter helps no other process to become active (design, section 4 rule 1, Promise). The voter may
 * still vote for another process, but that process must then wait for the promise to expire.
 * Immutable.
 *
 * <p>A promise made before the voter's last restart may be outstanding until {@code
 * beforeRestartUntilNanos}.
 */
record Promises(
    List<Promise> outstanding, long beforeRestartUntilNanos, long beforeRestartLengthNanos) {

  static final Promises NONE = new Promises(List.of(), 0, 0);

  /**
   * A promise to {@code holder}, the leader or candidate of {@code term}. {@code lengthNanos} is
   * the full length of the promise, which the voter must assume to be outstanding again if it
   * restarts.
   */
  record Promise(long term, Sender holder, long untilNanos, long lengthNanos) {}

  /**
   * Returns the promises of a voter that has just restarted. Safety: individual promises are not
   * persisted, so the voter assumes that it has just made a promise of {@code longestPromiseNanos},
   * the longest that it may owe (design, section 4 rule 5, Restart).
   */
  static Promises afterRestart(long nowNanos, long longestPromiseNanos) {
    return longestPromiseNanos == 0
        ? NONE
        : new Promises(List.of(), nowNanos + longestPromiseNanos, longestPromiseNanos);
  }

  /**
   * Adds a promise for {@code term}, or extends the existing promise for that term. An existing
   * promise is never shortened.
   */
  Promises with(long term, Sender holder, long nowNanos, long promiseNanos) {
    long until = nowNanos + promiseNanos;
    long length = promiseNanos;
    List<Promise> kept = List.of();
    for (Promise promise : outstanding) {
      if (promise.term == term) {
        // Keep the length of whichever promise ends later, so that the length is never shorter than
        // the remaining time.
        length = NanoTime.isDue(promise.untilNanos, until) ? length : promise.lengthNanos;
        until = NanoTime.later(until, promise.untilNanos);
      } else if (!NanoTime.isDue(promise.untilNanos, nowNanos)) {
        kept = append(kept, promise);
      }
    }
    kept = append(kept, new Promise(term, holder, until, length));
    return new Promises(kept, beforeRestartUntilNanos, beforeRestartLengthNanos);
  }

  /** Appends a promise, with a fast path because {@code list} is nearly always empty. */
  private static List<Promise> append(List<Promise> list, Promise last) {
    return list.isEmpty() ? List.of(last) : Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  /**
   * Voids the promise to the leader that issued {@code release}. Safety: only the promise for the
   * released term is voided, because the release may arrive late, when the leader of another term
   * is active.
   */
  Promises released(Release release) {
    List<Promise> kept =
        outstanding.stream()
            .filter(promise ->
                promise.term != release.term() || !promise.holder.id().equals(release.leader()))
            .toList();
    return new Promises(kept, beforeRestartUntilNanos, beforeRestartLengthNanos);
  }

  /**
   * Returns the time until all promises to processes other than {@code candidate} have expired.
   * Safety: this includes the candidate's other incarnations, which may be active copies.
   */
  long remainingToOthers(Sender candidate, long nowNanos) {
    long remaining =
        beforeRestartLengthNanos > 0 ? Math.max(0, beforeRestartUntilNanos - nowNanos) : 0;
    for (Promise promise : outstanding) {
      Sender holder = promise.holder;
      if (!holder.id().equals(candidate.id()) || holder.incarnation() != candidate.incarnation()) {
        remaining = Math.max(remaining, promise.untilNanos - nowNanos);
      }
    }
    return remaining;
  }

  /** Returns the time until the promise for {@code term} expires; 0 if there is none. */
  long remainingIn(long term, long nowNanos) {
    return outstanding.stream()
        .filter(promise -> promise.term == term)
        .mapToLong(promise -> Math.max(0, promise.untilNanos - nowNanos))
        .max()
        .orElse(0);
  }

  /** The length of the longest promise that may be outstanding; 0 if there is none. */
  long longestOwedNanos(long nowNanos) {
    boolean owedBeforeRestart =
        beforeRestartLengthNanos > 0 && !NanoTime.isDue(beforeRestartUntilNanos, nowNanos);
    long longest = owedBeforeRestart ? beforeRestartLengthNanos : 0;
    for (Promise promise : outstanding) {
      if (!NanoTime.isDue(promise.untilNanos, nowNanos)) {
        longest = Math.max(longest, promise.lengthNanos);
      }
    }
    return longest;
  }
}
