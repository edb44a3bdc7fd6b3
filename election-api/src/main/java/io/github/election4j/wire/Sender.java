/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

/**
 * The sender of a message. In a {@link ControlReply.StatusReply} and in the {@linkplain
 * PeerRequest.PreVoteRequest state reports} of replicas, some components have other meanings. A
 * refusal that conceals the identity contains the default priority, and may contain 0 as the
 * incarnation.
 *
 * @param id the sender's member id
 * @param incarnation a number that distinguishes the starts of the sender. A persistent member
 *     raises it by a random step at each restart, and begins again at 1 if it has lost its disk. A
 *     replica starts with its wall-clock time, and a member with {@code volatileVotes()} starts
 *     with a random number. A receiver refuses a request if it knows a higher incarnation with the
 *     same id and identity
 * @param identity the random number that identifies the sender's state directory, its custom vote
 *     store or, for a replica, its state in memory. The value is {@link
 *     ConfigurationMember#VOLATILE_IDENTITY} with {@code volatileVotes()}, and 0 in a reply that
 *     conceals the identity
 * @param priority the priority with which the sender was started. For an initial member, this value
 *     can apply until the leader records a priority in a configuration
 * @since 0.1
 */
public record Sender(String id, long incarnation, long identity, int priority) {

  /** The default priority. */
  public static final int DEFAULT_PRIORITY = 1;

  /** Creates an instance, and checks that each component is within its bounds. */
  public Sender {
    WireLimits.requireName("sender id", id);
    WireLimits.requireRange("incarnation", incarnation, 0, Long.MAX_VALUE);
    WireLimits.requireRange("priority", priority, 0, WireLimits.MAX_PRIORITY);
  }

  /**
   * Creates a sender with the default priority.
   *
   * @param id the sender's member id
   * @param incarnation distinguishes the starts of the sender
   * @param identity the sender's {@link #identity()}
   */
  public Sender(String id, long incarnation, long identity) {
    this(id, incarnation, identity, DEFAULT_PRIORITY);
  }

  /**
   * Compares all components. Implemented explicitly, because a record's generated method is slow on
   * its first call.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Sender sender
        && incarnation == sender.incarnation
        && identity == sender.identity
        && priority == sender.priority
        && id.equals(sender.id);
  }

  @Override
  public int hashCode() {
    return id.hashCode() * 31 + Long.hashCode(incarnation);
  }

  /**
   * Returns a string representation in which the identity is masked, because the identity is used
   * to authenticate the member.
   */
  @Override
  public String toString() {
    return "Sender[id=%s, incarnation=%d, identity=%s, priority=%d]"
        .formatted(id, incarnation, ConfigurationMember.masked(identity), priority);
  }
}
