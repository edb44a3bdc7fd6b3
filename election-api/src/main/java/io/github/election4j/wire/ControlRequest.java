/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.List;

/**
 * A request from an operator to a member: a query or an admin command.
 *
 * @since 0.1
 */
public sealed interface ControlRequest extends Request {

  /**
   * Asks a member for its view of itself and the cluster.
   *
   * @since 0.1
   */
  record StatusRequest() implements ControlRequest {}

  /**
   * Asks a member for its view of each other member, and why it has no leader. The request is
   * restricted to callers that may send admin commands, because the reply contains addresses.
   *
   * @since 0.1
   */
  record PeersRequest() implements ControlRequest {}

  /**
   * Asks the leader to stop leading and to hand over to the best successor.
   *
   * @since 0.1
   */
  record ResignRequest() implements ControlRequest {}

  /**
   * Asks the leader to hand over to the given member.
   *
   * @param successor the id of the next leader
   * @since 0.1
   */
  record TransferRequest(String successor) implements ControlRequest {

    /** Creates an instance, and checks that each component is within its bounds. */
    public TransferRequest {
      WireLimits.requireName("successor", successor);
    }
  }

  /**
   * Asks a member to forget its leader. A follower learns of the leader again from the next
   * heartbeat. A leader stops leading without a hand-over.
   *
   * @since 0.1
   */
  record ResetRequest() implements ControlRequest {}

  /**
   * Asks the leader to change the members. Replicas reject this request.
   *
   * @param members the requested voters and observers; identities are ignored
   * @param basedOn the id of the configuration that the new list is based on. If the leader's
   *     configuration has another id, the outcome is {@link ControlReply.Outcome#OUTDATED}. Use
   *     {@link ConfigurationId#NONE} to accept any current configuration
   * @param timeoutNanos how long the leader waits for the change before it replies, in nanoseconds.
   *     The timeout does not cancel a change that has begun
   * @since 0.1
   */
  record UpdateMembersRequest(
      List<ConfigurationMember> members, ConfigurationId basedOn, long timeoutNanos)
      implements ControlRequest {

    /** Creates an instance, and checks that each component is within its bounds. */
    public UpdateMembersRequest {
      members = new Configuration(ConfigurationId.NONE, members).members();
      WireLimits.requirePromise("timeout", timeoutNanos);
    }
  }
}
