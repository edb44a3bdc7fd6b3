/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Role;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * The allowed role changes. Any other change is a bug in the state machine, and fails the node.
 *
 * <ul>
 *   <li>A follower becomes a pre-candidate after an election timeout, or on evidence that the
 *       leader has failed. It becomes a candidate directly in a hand-over, on proof of the leader's
 *       death, or if it is the sole voter.
 *   <li>A pre-candidate becomes a candidate when a quorum would vote for it, and a follower when it
 *       receives a leader's heartbeat or a higher term.
 *   <li>A candidate becomes the leader when it wins, a pre-candidate after a timeout, and a
 *       follower when it loses.
 *   <li>A leader becomes a follower when it steps down.
 *   <li>A new configuration can turn a node in any of these roles into an observer, and an observer
 *       into a follower.
 *   <li>A node in any of these roles can be closed or can fail. {@code CLOSED} and {@code FAILED}
 *       are final.
 * </ul>
 */
final class Transitions {

  private static final Map<Role, Set<Role>> ALLOWED = allowed();

  private Transitions() {}

  private static Map<Role, Set<Role>> allowed() {
    Map<Role, Set<Role>> edges = new EnumMap<>(Role.class);
    edges.put(Role.FOLLOWER, EnumSet.of(Role.PRE_CANDIDATE, Role.CANDIDATE, Role.OBSERVER));
    edges.put(Role.PRE_CANDIDATE, EnumSet.of(Role.FOLLOWER, Role.CANDIDATE, Role.OBSERVER));
    edges.put(
        Role.CANDIDATE, EnumSet.of(Role.FOLLOWER, Role.PRE_CANDIDATE, Role.LEADER, Role.OBSERVER));
    edges.put(Role.LEADER, EnumSet.of(Role.FOLLOWER, Role.OBSERVER));
    edges.put(Role.OBSERVER, EnumSet.of(Role.FOLLOWER));
    edges.values().forEach(to -> to.addAll(EnumSet.of(Role.CLOSED, Role.FAILED)));
    edges.put(Role.CLOSED, EnumSet.noneOf(Role.class));
    edges.put(Role.FAILED, EnumSet.noneOf(Role.class));
    return edges;
  }

  static boolean isAllowed(Role from, Role to) {
    return ALLOWED.getOrDefault(from, Set.of()).contains(to);
  }

  static void check(Role from, Role to, String reason) {
    Invariants.check(isAllowed(from, to), "role %s cannot become %s (%s)", from, to, reason);
  }
}
