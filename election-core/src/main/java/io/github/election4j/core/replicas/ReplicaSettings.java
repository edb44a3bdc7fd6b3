/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.MachineSettings;
import java.util.Optional;

/**
 * What the policy of a replica is given.
 *
 * @param listName what messages call the list
 * @param minimumFounders the fewest replicas that bootstrap a cluster
 * @param zone the failure domain that the user has named
 */
public record ReplicaSettings(
    Member self,
    Source source,
    String listName,
    long stalenessNanos,
    int minimumFounders,
    Optional<String> zone,
    MachineSettings machine) {

  /** The kind of list. Only messages depend on it. */
  public enum Source {
    DNS_NAME,
    FIXED_LIST,
    SUPPLIER
  }

  /**
   * The bootstrap wait: how long a replica must have been without a cluster to found one. Safety:
   * it covers the staleness, and the longest lease that the leader of an ended cluster may have
   * shown.
   */
  long bootstrapWaitNanos() {
    return withDrift(Math.max(stalenessNanos, machine.maxPromiseNanos()));
  }

  long bootstrapWaitSeconds() {
    return Math.ceilDiv(bootstrapWaitNanos(), 1_000_000_000L);
  }

  /** Stands for the zone on the wire: nine digits at most, and 0 for none. */
  int zoneHash() {
    return zone.map(name -> 1 + Math.floorMod(name.hashCode(), 999_999_999)).orElse(0);
  }

  /** What a clock that runs fast may count in a true time. */
  long withDrift(long nanos) {
    return (long) (nanos * (1 + machine.maxClockDrift()));
  }

  /** What a clock that runs fast may count while one that runs slowly counts a time. */
  long onAnyClock(long nanos) {
    return (long) (withDrift(nanos) / (1 - machine.maxClockDrift()));
  }
}
