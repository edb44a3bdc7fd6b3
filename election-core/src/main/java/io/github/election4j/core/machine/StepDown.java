/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.RoleState.Follower;
import io.github.election4j.core.machine.RoleState.Observer;

/**
 * How a node returns to following: a leader without a quorum or with a lower term, a candidate that
 * has lost, a follower that hears its leader (Raft 5.1, 5.2; thesis 6.2).
 */
final class StepDown {

  private final Node node;

  StepDown(Node node) {
    this.node = node;
  }

  /** Becomes a follower, or an observer without a vote, with a new deadline. */
  void stepDown(long nowNanos, Cause cause, String reason) {
    RoleState next = followingRole(node.drawDeadline(nowNanos));
    if (!remains(next)) {
      node.become(next, cause, reason);
    }
  }

  /**
   * Likewise, because a leader was heard. The reason is put into words only if the role changes.
   */
  void follow(String leader, long nowNanos) {
    boolean follows = node.role() instanceof Follower || node.role() instanceof Observer;
    RoleState next =
        followingRole(follows ? node.nextDeadline(nowNanos) : node.drawDeadline(nowNanos));
    if (!remains(next)) {
      node.become(next, Cause.OVERTAKEN, "'" + leader + "' leads term " + node.term());
    }
  }

  private boolean remains(RoleState next) {
    boolean same = node.role().role() == next.role();
    if (same) {
      node.remain(next);
    }
    return same;
  }

  private RoleState followingRole(long deadlineNanos) {
    return node.isVoter() ? new Follower(deadlineNanos) : new Observer(deadlineNanos);
  }

  /** After a long silence this node names no leader to others. */
  void forgetSilentLeader(long nowNanos) {
    long longest = node.settings.timing().maxElectionNanos();
    if (!node.leader().map(contact -> contact.isHintedLately(nowNanos, longest)).orElse(false)) {
      node.forgetLeader();
    }
  }
}
