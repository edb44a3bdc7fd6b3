/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A leader's progress in a membership change (design, section 5). Immutable.
 *
 * @param previous the configuration before the latest change of voters, until a quorum confirms
 *     that change
 * @param frozenLeaseNanos the time until which the promises from before that change support the
 *     lease
 * @param removedPeers the time until which each removed member still receives heartbeats, so that
 *     it learns of its removal
 */
record ReconfigurationState(
    Optional<Configuration> previous,
    long frozenLeaseNanos,
    Optional<List<ConfigurationMember>> wanted,
    Map<String, Long> removedPeers,
    boolean reportDue) {

  static final ReconfigurationState NONE =
      new ReconfigurationState(Optional.empty(), 0, Optional.empty(), Map.of(), false);

  /** Returns a modifiable copy of the {@code removedPeers} whose time has not passed. */
  Map<String, Long> removedPeersAt(long nowNanos) {
    Map<String, Long> current = new HashMap<>(removedPeers);
    current.values().removeIf(untilNanos -> NanoTime.isDue(untilNanos, nowNanos));
    return current;
  }

  /**
   * Whether a membership change is in progress: a step awaits confirmation, or more steps remain.
   */
  boolean isInProgress() {
    return previous.isPresent() || wanted.isPresent();
  }

  /** Whether a peer was a member before the latest step, and so may still get heartbeats. */
  boolean wasMember(String peer) {
    return removedPeers.containsKey(peer)
        || previous.filter(before -> before.names(peer)).isPresent();
  }

  ReconfigurationState withWanted(List<ConfigurationMember> members) {
    return new ReconfigurationState(
        previous, frozenLeaseNanos, Optional.of(members), removedPeers, reportDue);
  }

  ReconfigurationState withoutWanted() {
    return new ReconfigurationState(
        previous, frozenLeaseNanos, Optional.empty(), removedPeers, reportDue);
  }

  ReconfigurationState unconfirmed(Configuration before, long leaseUntilNanos) {
    return new ReconfigurationState(
        Optional.of(before), leaseUntilNanos, wanted, removedPeers, reportDue);
  }

  ReconfigurationState withFrozenLease(long untilNanos) {
    return previous.map(before -> unconfirmed(before, untilNanos)).orElse(this);
  }

  ReconfigurationState confirmed() {
    return new ReconfigurationState(Optional.empty(), 0, wanted, removedPeers, reportDue);
  }

  ReconfigurationState written(Map<String, Long> newRemovedPeers) {
    return new ReconfigurationState(
        previous, frozenLeaseNanos, wanted, newRemovedPeers, wanted.isPresent());
  }

  ReconfigurationState reported() {
    return new ReconfigurationState(previous, frozenLeaseNanos, wanted, removedPeers, false);
  }
}
