/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import java.util.Optional;

/** Whether this replica closes, and since when the parts of its status have been the same. */
final class ReplicaState {

  private final Since<Boolean> started = new Since<>();
  private final Since<Long> identity = new Since<>();
  private final Since<Long> origin = new Since<>();
  private final Since<String> leader = new Since<>();
  private final Since<Boolean> leaderless = new Since<>();
  private final Since<Boolean> leadsIneligible = new Since<>();
  private boolean leaving;

  /** A value, and since when it has been the same. */
  private static final class Since<T> {
    private Optional<T> value = Optional.empty();
    private long nanos;

    /** Returns whether the value has changed. */
    boolean update(T next, long nowNanos) {
      boolean changed = !value.equals(Optional.of(next));
      if (changed) {
        value = Optional.of(next);
        nanos = nowNanos;
      }
      return changed;
    }
  }

  /** Whether the identity, and the leader or its term, differ from the previous status. */
  record Changes(boolean identity, boolean leader) {}

  Changes observe(NodeStatus status, long nowNanos) {
    started.update(true, nowNanos);
    origin.update(status.configuration().origin(), nowNanos);
    leaderless.update(status.hasCluster() && status.leader().isEmpty(), nowNanos);
    leadsIneligible.update(status.leading().isPresent() && !status.eligible(), nowNanos);
    return new Changes(
        identity.update(status.sender().identity(), nowNanos),
        leader.update(
            status.leader().map(each -> each.id() + " " + each.term()).orElse(""), nowNanos));
  }

  void leave() {
    leaving = true;
  }

  boolean isLeaving() {
    return leaving;
  }

  long startedNanos() {
    return started.nanos;
  }

  long identitySinceNanos() {
    return identity.nanos;
  }

  long originSinceNanos() {
    return origin.nanos;
  }

  /** When the leader that this replica hears, or its term, has last changed. */
  long leaderSinceNanos() {
    return leader.nanos;
  }

  /** For a replica with a cluster and without a leader. */
  long leaderlessSinceNanos() {
    return leaderless.nanos;
  }

  /** For an ineligible leader. */
  long leadsIneligibleSinceNanos() {
    return leadsIneligible.nanos;
  }

  boolean isLeaderlessFor(long nanos, long nowNanos) {
    return leaderless.value.orElse(false) && nowNanos - leaderless.nanos >= nanos;
  }

  /** Most elections are over sooner, and must not be slowed down. */
  boolean isLeaderlessForLong(Review review) {
    return isLeaderlessFor(review.status.timing().maxElectionNanos(), review.nowNanos);
  }
}
