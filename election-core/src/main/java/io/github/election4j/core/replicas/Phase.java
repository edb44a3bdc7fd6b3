/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.machine.NodeStatus;
import java.util.OptionalLong;

/**
 * What a replica does, and the timers of that work. The phase follows from the machine's status, as
 * {@link #next} finds it, so the policy changes its phase only by giving the machine an input.
 *
 * <pre>
 * Phase       Work                                Next        When
 * ----------  ----------------------------------  ----------  -----------------------------------
 * Outside     Has no cluster. Searches for one,   Following   a leader has admitted it, or another
 * (initial)   or proposes founders.                           founder has won the first election
 *                                                 Leading     it has won the first election
 *
 * Following   Rests. A voter only looks up the    Leaderless  it no longer hears the leader
 *             names of new pods.                  Leading     the leader has handed over to it
 *                                                 Unsettled   it closes, was dropped, must restart,
 *                                                             or the leader's list omits it
 *
 * Unsettled   Hears a leader. Calls that leader,  Following   none of those causes holds any more
 *             and checks its own list.            Leaderless  it no longer hears the leader
 *                                                 Leading     the leader has handed over to it
 *                                                 Outside     it has restarted
 *
 * Leaderless  Waits for the election. Then calls  Following,  it hears a leader
 *             the voters, and searches.           Unsettled
 *                                                 Leading     it has won an election
 *                                                 Outside     it has restarted
 *
 * Leading     Chooses the members. Resigns if it  Following,  it has handed over, or has heard a
 *             is ineligible or must restart.      Unsettled   later leader
 *                                                 Leaderless  it has lost its lease, or has
 *                                                             resigned without a successor
 * </pre>
 *
 * <p>The machine may take several steps between two reviews, so a phase can be skipped. A restart
 * (see {@code Restarts}) gives the replica a new identity. A close is no phase: it can begin in any
 * phase, and ends when {@code Duties} releases the replica.
 */
sealed interface Phase permits Outside, Following, Unsettled, Leaderless, Leading {

  /** Returns {@code current} if it continues, so that its timers do. */
  static Phase next(Phase current, Parts parts, NodeStatus status, long nowNanos) {
    if (status.leading().isPresent()) {
      return current instanceof Leading leading && leading.term() == status.term()
          ? current
          : new Leading(parts, status.term());
    }
    if (status.leader().isPresent()
        && status.isMember()
        && !parts.state.isLeaving()
        && !parts.restarts.isPending()
        && parts.leaderThatOmitsSelf(status, nowNanos).isEmpty()) {
      return new Following(parts);
    }
    if (!status.hasCluster()) {
      return current instanceof Outside ? current : new Outside(parts);
    }
    if (status.leader().isEmpty()) {
      return current instanceof Leaderless ? current : new Leaderless(parts, nowNanos);
    }
    return new Unsettled(parts);
  }

  /** Updates the timers. Called with every status, also between reviews. */
  default void observe(NodeStatus status, long nowNanos) {}

  /** Adds this phase's actions, and returns the delay until the next review; empty for never. */
  OptionalLong review(Review review);
}
