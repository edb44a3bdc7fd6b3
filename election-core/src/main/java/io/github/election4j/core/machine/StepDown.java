/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.RoleState.Follower;
import io.github.election4j.core.machine.RoleState.Observer;

/**
 * Returns a node to the role of follower or observer. This happens when a leader loses its quorum
 * or sees a higher term, when a candidate loses its election, and when a node accepts a leader's
 * heartbeat (Raft 5.1, 5.2; thesis 6.2).
 */
final class StepDown {

  private final RaftState state;

  StepDown(RaftState state) {
    this.state = state;
  }

  /**
   * Makes this node a follower, or an observer if it is not a voter, with a new election deadline.
   */
  void stepDown(long nowNanos, Cause cause, String reason) {
    state.promiseToSelfAtStepDown(nowNanos);
    RoleState next = followingRole(state.randomDeadline(nowNanos));
    if (!updateIfSameRole(next)) {
      state.become(next, cause, reason);
    }
  }

  /**
   * Follows {@code leader} after a heartbeat, and restarts the election timeout. A node that is
   * already a follower or observer reuses its random timeout instead of choosing a new value.
   */
  void follow(String leader, long nowNanos) {
    boolean follows = state.role() instanceof Follower || state.role() instanceof Observer;
    RoleState next =
        followingRole(follows ? state.nextDeadline(nowNanos) : state.randomDeadline(nowNanos));
    if (!updateIfSameRole(next)) {
      state.become(next, Cause.OVERTAKEN, "'" + leader + "' leads term " + state.term());
    }
  }

  private boolean updateIfSameRole(RoleState next) {
    boolean same = state.role().role() == next.role();
    if (same) {
      state.updateRoleState(next);
    }
    return same;
  }

  private RoleState followingRole(long deadlineNanos) {
    return state.isVoter() ? new Follower(deadlineNanos) : new Observer(deadlineNanos);
  }

  /**
   * Forgets the leader after an election timeout, and switches from the timeouts that matched the
   * leader's promise back to this node's own timeouts. Does nothing if this node knows the leader
   * only from a peer's hint, and that hint is recent.
   */
  void forgetSilentLeader(long nowNanos) {
    long longest = state.timing().maxElectionNanos();
    if (!state.leader().map(contact -> contact.isHintedRecently(nowNanos, longest)).orElse(false)) {
      state.forgetLeader();
      state.useWantedTimes();
    }
  }
}
