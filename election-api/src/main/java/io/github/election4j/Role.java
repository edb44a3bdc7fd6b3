/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

/**
 * The current role of a member.
 *
 * @since 0.1
 */
public enum Role {
  /** The member follows a leader, or waits for a leader to be elected (Raft 5.2). */
  FOLLOWER,
  /**
   * The member requests pre-votes, to find out whether it could win an election before it starts a
   * new term (thesis 9.6).
   */
  PRE_CANDIDATE,
  /** The member requests votes in a new term (Raft 5.2). */
  CANDIDATE,
  /**
   * The member has been elected. {@link Election#isLeader()} returns whether the leader is also
   * active.
   */
  LEADER,
  /**
   * The member has no vote, and follows the leader if there is one. For example, the member is
   * configured as an observer, has not been made a voter yet, was removed from the cluster, or has
   * lost its state directory and thus its vote.
   */
  OBSERVER,
  /** The member is closed and takes no part in elections. This is a terminal role. */
  CLOSED,
  /**
   * The member has stopped because it could not continue safely: see {@link
   * ElectionStatus#failure()}. This is a terminal role, which does not change even after {@link
   * Election#close()}. Fix the reported cause and restart the member.
   */
  FAILED
}
