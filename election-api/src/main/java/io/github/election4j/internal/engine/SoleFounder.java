/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.engine;

import io.github.election4j.internal.settings.ReplicaListRules;

/**
 * The rule for a list that names only this process. Several processes with such lists would all
 * lead, and one forgotten {@code joining} is enough for that. So such a list bootstraps a cluster
 * only if the user has set {@code minimumFounders} to 1, or no other machine can reach the address.
 */
public final class SoleFounder {

  private SoleFounder() {}

  /** Whether only this machine can reach an address of the transport with the given name. */
  public static boolean isLocal(String address, String transport) {
    return transport.equals("inmemory") || ReplicaListRules.isLoopback(address);
  }

  /**
   * Whether a listed member must not bootstrap a cluster. The caller checks first that the member's
   * group has no cluster yet, because a member that has one ignores its list.
   */
  public static boolean isRefused(ElectionPlan plan) {
    return plan.members().founders().size() == 1
        && plan.members().minimumFounders() > 1
        && !isLocal(plan.self().address(), plan.plugins().transport().name());
  }

  /** Returns the message for a member that {@link #isRefused is refused}. */
  public static String refusal(String id, String group) {
    return "member '%s' cannot start group '%s', because it lists only itself and has no cluster yet; members that list only themselves all lead. List all initial members, or set joining to join a running cluster. For a new cluster of one, set minimum-founders to 1, and remove it once there is a leader"
        .formatted(id, group);
  }
}
