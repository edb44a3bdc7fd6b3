/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The longest promise that each peer may be asked for, after it has refused a longer one. Members
 * with fixed times and those of earlier releases do so (design, section 7 rule 6, Refusals). A
 * limit ends with the peer's incarnation, because a restart may bring other settings. Immutable.
 *
 * <p>A member with the fixed times of {@code LOCAL} refuses a promise above 600 ms. After each
 * refusal, the sender asks that peer for the next length of {@link MachineSettings#shorterThan}.
 * Regular heartbeats continue meanwhile, so a refusal does not end the lease.
 *
 * <p>Such members keep their short election timeouts. If they form a majority, they replace a
 * leader that pauses for longer. With {@code LOCAL} and the default heartbeat interval, a pause of
 * 25 ms can be enough.
 */
record PromiseLimits(Map<String, Limit> byPeer) {

  static final PromiseLimits NONE = new PromiseLimits(Map.of());

  record Limit(long incarnation, long promiseNanos) {}

  /** The wanted length, or the peer's limit if that is shorter. */
  long limit(String peer, Incarnations incarnations, long wantedNanos) {
    Limit limit = byPeer.get(peer);
    return limit == null || limit.incarnation != incarnations.incarnationOf(peer)
        ? wantedNanos
        : Math.min(wantedNanos, limit.promiseNanos);
  }

  /** Lowers the limit of a peer, and forgets the peers that are not {@code called} any more. */
  PromiseLimits with(
      String peer, Incarnations incarnations, long promiseNanos, Predicate<String> called) {
    Map<String, Limit> all = new HashMap<>(byPeer);
    all.put(
        peer, new Limit(incarnations.incarnationOf(peer), limit(peer, incarnations, promiseNanos)));
    all.keySet().removeIf(called.negate());
    return new PromiseLimits(Map.copyOf(all));
  }
}
