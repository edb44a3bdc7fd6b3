/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.Optional;

/**
 * A member's persistent state, which must survive a crash. The state is written as one record, so
 * that the vote and the configuration become durable together.
 *
 * @param ballot the term, and the vote cast in that term
 * @param configuration the newest configuration that the member has adopted
 * @param longestPromiseNanos an upper bound, in nanoseconds, on the duration of any lease that this
 *     member has granted to another member, or as a leader to itself, and that may still be valid;
 *     a later record may have a lower value. A restarted member has forgotten which leases it
 *     granted, so it assumes that a lease of this duration is still valid
 * @param incarnation the incarnation of the process that saved this record. A member that starts
 *     with this record uses a higher {@link Sender#incarnation()}
 * @param identity the random number that identifies this state directory; a wiped disk gets a new
 *     identity
 * @since 0.1
 */
public record VoteRecord(
    Ballot ballot,
    Configuration configuration,
    long longestPromiseNanos,
    long incarnation,
    long identity) {

  /** Creates an instance, and checks that each component is within its bounds. */
  public VoteRecord {
    WireLimits.requirePromise("longest promise", longestPromiseNanos);
    WireLimits.requireRange("incarnation", incarnation, 0, Long.MAX_VALUE);
    if (configuration.id().term() > ballot.term()) {
      throw new IllegalArgumentException(
          "ballot has term %d; expected at least the configuration's term %d"
              .formatted(ballot.term(), configuration.id().term()));
    }
  }

  /**
   * Returns a string representation in which the identity is masked, because the identity is used
   * to authenticate the member.
   */
  @Override
  public String toString() {
    return "VoteRecord[%s, %s, longestPromiseNanos=%d, incarnation=%d, identity=%s]"
        .formatted(
            ballot,
            configuration,
            longestPromiseNanos,
            incarnation,
            ConfigurationMember.masked(identity));
  }

  /**
   * A term, and the vote that the member has cast in that term.
   *
   * @param term the member's current term
   * @param vote the id of the candidate that the member voted for in that term, if any
   * @since 0.1
   */
  public record Ballot(long term, Optional<String> vote) {

    /** The ballot of a member before its first election. */
    public static final Ballot NONE = new Ballot(0, Optional.empty());

    /** Creates an instance, and checks that each component is within its bounds. */
    public Ballot {
      WireLimits.requireTerm(term);
      vote.ifPresent(id -> WireLimits.requireName("vote", id));
    }
  }
}
