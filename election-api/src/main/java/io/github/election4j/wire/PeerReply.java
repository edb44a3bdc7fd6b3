/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

/**
 * A reply from one member to another.
 *
 * @since 0.1
 */
public sealed interface PeerReply extends Reply {

  /**
   * Returns the header, which contains the sender, term, round number and verdict.
   *
   * @return the header
   */
  ReplyHeader header();

  /**
   * Returns whether the request was granted or accepted.
   *
   * @return true if the verdict is {@link Verdict#GRANTED}
   */
  default boolean granted() {
    return header().verdict() == Verdict.GRANTED;
  }

  /**
   * The answer to {@link PeerRequest.PreVoteRequest}.
   *
   * @param header the reply header; its verdict is {@code GRANTED} if the requester would get the
   *     vote
   * @since 0.1
   */
  record PreVoteReply(ReplyHeader header) implements PeerReply {}

  /**
   * The answer to {@link PeerRequest.VoteRequest}. A persistent member does not send a reply that
   * grants the vote until the vote is durable.
   *
   * @param header the reply header; its verdict is {@code GRANTED} if the candidate got the vote
   * @param remainingPromiseNanos how much longer the voter is committed to the lease of any other
   *     leader; in nanoseconds, measured by the voter's clock when it granted the vote; 0 in a
   *     refusal
   * @since 0.1
   */
  record VoteReply(ReplyHeader header, long remainingPromiseNanos) implements PeerReply {

    /** Creates an instance, and checks that each component is within its bounds. */
    public VoteReply {
      WireLimits.requirePromise("remaining promise", remainingPromiseNanos);
    }
  }

  /**
   * The answer to {@link PeerRequest.Heartbeat}.
   *
   * @param header the reply header; its verdict is {@code GRANTED} if the follower accepts this
   *     leader and has committed to the leader's lease
   * @param configurationId the id of the configuration that the follower has stored; {@link
   *     ConfigurationId#NONE} in a refusal that conceals the follower's identity
   * @since 0.1
   */
  record HeartbeatReply(ReplyHeader header, ConfigurationId configurationId) implements PeerReply {}

  /**
   * The answer to {@link PeerRequest.TimeoutNow}.
   *
   * @param header the reply header; its verdict is {@code GRANTED} if the successor starts an
   *     election
   * @since 0.1
   */
  record TimeoutNowReply(ReplyHeader header) implements PeerReply {}
}
