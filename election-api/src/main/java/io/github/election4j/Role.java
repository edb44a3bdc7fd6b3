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
  /** Follows a leader, or waits for one (Raft 5.2). */
  FOLLOWER,
  /** Asks whether it would be elected, before it starts a new term (thesis 9.6). */
  PRE_CANDIDATE,
  /** Asks for votes in a new term (Raft 5.2). */
  CANDIDATE,
  /** Has been elected. {@link Election#isLeader()} returns whether the leader is also active. */
  LEADER,
  /**
   * Follows the leader without a vote: an observer, or a process that is not a member, or was
   * removed.
   */
  OBSERVER,
  /** The member is closed and takes no part in elections. A final role. */
  CLOSED,
  /**
   * Stopped because it could not continue safely: see {@link ElectionStatus#failure()}. This role
   * is final, and does not change even after {@link Election#close()}. Fix the reported cause and
   * restart the member.
   */
  FAILED
}
