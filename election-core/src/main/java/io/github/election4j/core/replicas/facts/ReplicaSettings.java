/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the policy of a replica is given.
 *
 * @param guessedAddress whether the address of {@code self} was chosen among several of this
 *     machine
 * @param listName what messages call the list
 * @param zone the failure domain that the user has named
 * @param pod the pod of this process, if the list is one of {@link Source#PODS}
 */
public record ReplicaSettings(
    Member self,
    boolean guessedAddress,
    Source source,
    String listName,
    long stalenessNanos,
    Optional<String> zone,
    Optional<OwnPod> pod,
    MachineSettings machine) {

  public static final int MAX_MEMBERS = 100;

  /** The kind of list. It selects the {@code ListRules} and the {@code ListWording}. */
  public enum Source {
    DNS_NAME,
    FIXED_LIST,
    SUPPLIER,
    PODS
  }

  /** Whether a leader can add {@code replica} to {@code members}, none of which has its id. */
  public boolean hasRoom(List<ConfigurationMember> members, Member replica) {
    List<ConfigurationMember> all = new ArrayList<>(members);
    all.add(Configurations.newcomer(replica));
    return all.size() <= MAX_MEMBERS && machine.messageLimit().fault(all).isEmpty();
  }

  public Times times() {
    return new Times(stalenessNanos, machine);
  }

  /**
   * Stands for the zone, or else for the node, on the wire: nine digits at most, and 0 for none.
   */
  public int zoneHash(Optional<String> node) {
    return zone.or(() -> node)
        .map(name -> 1 + Math.floorMod(name.hashCode(), 999_999_999))
        .orElse(0);
  }
}
