/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/** Why a node changes its role or gives up its leadership. */
public enum Cause {
  NONE,
  /** This node knows of no live leader, so it campaigns. */
  NO_LEADER,
  /** The leader hands over to this node. */
  HAND_OVER,
  /** This node has won the election. */
  ELECTED,
  /** The candidate did not receive a quorum of votes before its election timeout. */
  TIMED_OUT,
  /** So many voters refused that this node cannot win. */
  REFUSED,
  /** The candidacy ended before the candidate's own vote was on its disk. */
  BEFORE_OWN_VOTE,
  /** Another member leads, or has begun a later term. */
  OVERTAKEN,
  /** No quorum has replied for the length of the lease. */
  LEASE_ENDED,
  /** This leader hands over, or resigns without a successor. */
  RESIGNED,
  /** A user has reset this node. */
  RESET,
  /** The host was suspended. */
  SUSPENDED,
  /** A new configuration was installed. */
  RECONFIGURED,
  /** The founders were given different members. */
  FOUNDERS_DIFFER,
  /** This node may not campaign now. */
  NOT_ELIGIBLE,
  /** This node was closed. */
  CLOSED,
  /** This node has failed. */
  FAILED
}
