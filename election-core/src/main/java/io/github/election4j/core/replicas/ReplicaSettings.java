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
 * @param pod the pod of this process, if the list is one of {@link Source#PODS}
 */
public record ReplicaSettings(
    Member self,
    Source source,
    String listName,
    long stalenessNanos,
    int minimumFounders,
    Optional<String> zone,
    Optional<OwnPod> pod,
    MachineSettings machine) {

  /** The kind of list. The rules differ only for {@link #PODS} (design, section 8 rule 9). */
  public enum Source {
    DNS_NAME,
    FIXED_LIST,
    SUPPLIER,
    PODS
  }

  boolean listsPods() {
    return source == Source.PODS;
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

  /** After this time, no lease that a leader has shown before is valid. */
  long leaseWaitNanos() {
    return withDrift(machine.maxPromiseNanos());
  }

  long leaseWaitSeconds() {
    return Math.ceilDiv(leaseWaitNanos(), 1_000_000_000L);
  }

  /**
   * Stands for the zone, or else for the node, on the wire: nine digits at most, and 0 for none.
   */
  int zoneHash(Optional<String> node) {
    return zone.or(() -> node)
        .map(name -> 1 + Math.floorMod(name.hashCode(), 999_999_999))
        .orElse(0);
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
