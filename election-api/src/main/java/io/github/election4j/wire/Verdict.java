/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

/**
 * A member's decision on a request: either {@link #GRANTED}, or the reason for the refusal. The
 * codes are part of the wire format. Replicas also use some of the codes, with other meanings, to
 * report their state to each other.
 *
 * @since 0.1
 */
public enum Verdict {
  /** The request was granted or accepted. */
  GRANTED(0),
  /** The request's term is lower than the answering member's term (Raft 5.1). */
  STALE_TERM(1),
  /**
   * The answering member still has a live leader, or is itself the leader (thesis 4.2.3 and 9.6).
   */
  LEADER_ALIVE(2),
  /**
   * The request's term, or the proposed term of a pre-vote, is not higher than the voter's term. A
   * voter grants a vote only in a higher term, unless it repeats its vote for the same candidate.
   */
  TERM_NOT_NEWER(3),
  /** The request's configuration is older than the answering member's configuration. */
  CONFIGURATION_OLDER(4),
  /**
   * The answering member's configuration does not contain the sender, or the sender uses the
   * answering member's own id.
   */
  NOT_A_MEMBER(5),
  /**
   * The sender is a member, but not a voter that may lead. In the reply to a {@link
   * PeerRequest.TimeoutNow}, this verdict means that the answering member cannot campaign.
   */
  NOT_ELIGIBLE(6),
  /** The answering member is not a voter. */
  NOT_A_VOTER(7),
  /**
   * The answering member knows a higher {@link Sender#incarnation()} of the sender, usually because
   * the message was sent before the sender's latest restart.
   */
  STALE_INCARNATION(8),
  /**
   * The sender's {@link Sender#identity()} is not the one that the cluster has recorded, for
   * example because its disk was wiped.
   */
  WRONG_IDENTITY(9),
  /**
   * The configurations of the sender and the answering member have different {@linkplain
   * Configuration#origin() origins}, for example because the two were started with different lists
   * of initial members.
   */
  FOUNDERS_DIFFER(10),
  /**
   * The answering member cannot grant the request at present. This happens, for example, if that
   * member is starting or stopping, has just restarted, or has found initial members with a
   * different member list. This verdict is also returned if an older process with the sender's id
   * may still be running.
   */
  UNAVAILABLE(11),
  /**
   * The request contains values that the answering member does not accept, such as a term that is
   * far too high, or a lease that is much longer than its own timing allows.
   */
  IMPLAUSIBLE(12),
  /** The sender is a second process: an older process with the same member id is still running. */
  ANOTHER_ALIVE(13),
  /**
   * The heartbeat was a duplicate, or arrived after a later heartbeat from the same leader. The
   * heartbeat does not extend the follower's commitment to the lease, and the leader does not count
   * this answer toward its lease.
   */
  ALREADY_HEARD(14);

  private final int code;

  Verdict(int code) {
    this.code = code;
  }

  /**
   * Returns the code that represents this verdict in the wire format.
   *
   * @return a code from 0 to 255, which never changes once it has been released
   */
  public int code() {
    return code;
  }
}
