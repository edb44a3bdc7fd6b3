/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

/**
 * The first part of every {@link PeerRequest}. In the {@linkplain PeerRequest.PreVoteRequest state
 * reports} of replicas, the term and the round are 0.
 *
 * @param sender the member that sends the request
 * @param term the sender's current term
 * @param round the sender's number for this round of requests, which the reply echoes. Each new
 *     round has a higher number, until the member restarts
 * @since 0.1
 */
public record RequestHeader(Sender sender, long term, long round) {

  /** Creates an instance, and checks that each component is within its bounds. */
  public RequestHeader {
    WireLimits.requireTerm(term);
    WireLimits.requireRange("round", round, 0, Long.MAX_VALUE);
  }
}
