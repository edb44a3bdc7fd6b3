/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

/**
 * The role of a member, as reported in a status reply. The constants match those of {@code
 * io.github.election4j.Role}; the codes are part of the wire format.
 *
 * @since 0.1
 */
public enum MemberRole {
  /** The member follows a leader, or waits for a leader to be elected. */
  FOLLOWER(0),
  /**
   * The member requests pre-votes, to find out whether it would be elected before it starts a new
   * term.
   */
  PRE_CANDIDATE(1),
  /** The member requests votes in a new term. */
  CANDIDATE(2),
  /** The member has been elected, but is not necessarily active. */
  LEADER(3),
  /** The member has no vote, and follows the leader if there is one. */
  OBSERVER(4),
  /** The member is closed and takes no part in elections. */
  CLOSED(5),
  /** The member has stopped because it could not continue safely. */
  FAILED(6);

  private final int code;

  MemberRole(int code) {
    this.code = code;
  }

  /**
   * Returns the code that represents this role in the wire format.
   *
   * @return a code from 0 to 255, which never changes once it has been released
   */
  public int code() {
    return code;
  }
}
