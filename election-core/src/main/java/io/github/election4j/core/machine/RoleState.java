/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The role of a node, together with the state that is specific to that role. Immutable. {@link
 * RaftState#become} changes the role, and {@link RaftState#updateRoleState} replaces the state
 * within a role.
 */
sealed interface RoleState {

  Role role();

  /** Returns the effect that announces the change to this role. */
  default Effect entered(long term, Role from, Cause cause, String reason) {
    return new Effect.Announce(
        new ElectionEvent.RoleChanged(term, from, role(), reason, votes()), cause);
  }

  /** Returns the voters that elected this node if it is the leader, and otherwise an empty list. */
  default List<String> votes() {
    return List.of();
  }

  /** Returns this node's lease, which is {@link Lease#NONE} in every role except leader. */
  default Lease lease() {
    return Lease.NONE;
  }

  /**
   * A voter that follows a leader or waits for a leader. Its election timeout expires at {@code
   * deadlineNanos} (Raft 5.2).
   */
  record Follower(long deadlineNanos) implements RoleState {
    @Override
    public Role role() {
      return Role.FOLLOWER;
    }
  }

  /**
   * A node that asks the voters whether it would win an election, without changing its term or vote
   * (thesis 9.6). If {@code heldUntilNanos} is present, the node defers to another candidate, and
   * does not become a candidate before that time.
   */
  record PreCandidate(Round round, long deadlineNanos, OptionalLong heldUntilNanos)
      implements RoleState {
    @Override
    public Role role() {
      return Role.PRE_CANDIDATE;
    }

    PreCandidate with(Round newRound) {
      return new PreCandidate(newRound, deadlineNanos, heldUntilNanos);
    }

    boolean isHeld(long nowNanos) {
      return heldUntilNanos.isPresent() && !NanoTime.isDue(heldUntilNanos.getAsLong(), nowNanos);
    }
  }

  /**
   * A node that requests votes for its term (Raft 5.2), each with a promise of {@code
   * promiseNanos}. Safety: {@code promiseNanos} never grows within a term, so every voter that has
   * granted its vote has promised at least that length.
   */
  record Candidate(
      Round round, long deadlineNanos, Set<String> refused, long activeFromNanos, long promiseNanos)
      implements RoleState {
    @Override
    public Role role() {
      return Role.CANDIDATE;
    }

    Candidate with(Round newRound) {
      return new Candidate(newRound, deadlineNanos, refused, activeFromNanos, promiseNanos);
    }

    Candidate askingAtMost(long nanos) {
      return new Candidate(
          round, deadlineNanos, refused, activeFromNanos, Math.min(promiseNanos, nanos));
    }

    Candidate until(long newDeadlineNanos) {
      return new Candidate(round, newDeadlineNanos, refused, activeFromNanos, promiseNanos);
    }
  }

  /** A node that has won the election of its current term. */
  record Leader(
      ProgressTracker progress,
      Tenure tenure,
      HandOverProgress handOver,
      ReconfigurationState change)
      implements RoleState {
    @Override
    public Role role() {
      return Role.LEADER;
    }

    /**
     * Returns the voters that elected this leader. The result is valid only immediately after the
     * election, when the granted votes are the only entries of {@code progress}.
     */
    @Override
    public List<String> votes() {
      return progress.acks().stream().map(ProgressTracker.Ack::peer).toList();
    }

    /**
     * Returns the leader's lease, or {@link Lease#NONE} after a hand-over has released it. Another
     * member may become active right after the release, so readers must no longer rely on the
     * lease's end.
     */
    @Override
    public Lease lease() {
      boolean released = handOver.phase() == HandOverProgress.Phase.RELEASED;
      return released ? Lease.NONE : tenure.lease();
    }

    Leader with(ProgressTracker newProgress) {
      return new Leader(newProgress, tenure, handOver, change);
    }

    Leader with(Tenure newTenure) {
      return new Leader(progress, newTenure, handOver, change);
    }

    Leader with(HandOverProgress newHandOver) {
      return new Leader(progress, tenure, newHandOver, change);
    }

    Leader with(ReconfigurationState newChange) {
      return new Leader(progress, tenure, handOver, newChange);
    }
  }

  /**
   * A node that follows the leader but has no vote. If no heartbeat arrives by {@code
   * deadlineNanos}, the observer forgets the leader.
   */
  record Observer(long deadlineNanos) implements RoleState {
    @Override
    public Role role() {
      return Role.OBSERVER;
    }
  }

  /** A node that has been closed or has failed. */
  record Ended(Role role) implements RoleState {}
}
