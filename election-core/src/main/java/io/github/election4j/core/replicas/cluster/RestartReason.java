/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.cluster;

/** Why a replica gives up its cluster. */
public sealed interface RestartReason {

  /** The list no longer includes this replica, so others could bootstrap a cluster beside it. */
  record Unlisted() implements RestartReason {}

  /** This first leader cannot become active, because a founder has not stored the members. */
  record UnboundFounder() implements RestartReason {}

  /** A process of ours at this address belongs to another cluster, which has a leader. */
  record OtherCluster(String address) implements RestartReason {}

  /** The leader at this address belongs to another application. */
  record ForeignLeader(String address) implements RestartReason {}

  /** The cluster has dropped this replica, and has no room for it any more. */
  record Full() implements RestartReason {}

  /** See {@code LostMajority}. */
  record MajorityLost() implements RestartReason {}
}
