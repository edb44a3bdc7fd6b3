/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

/** A delay that a process has measured or expects, and that its leases should tolerate. */
public record Delay(Kind kind, long nanos) {

  public static final Delay NONE = new Delay(Kind.NONE, 0);

  /**
   * The signs of delay, and when each counts (design, section 7 rule 2, Near misses). Each is here
   * because {@code StretchScoreTest} is worse without it.
   */
  public enum Kind {
    NONE(/* isLoss= */ false, /* countsBeyondCeiling= */ true),
    /** A timer woke up late. */
    TIMER(/* isLoss= */ false, /* countsBeyondCeiling= */ false),
    /** The quorum of a leader or candidate replied late, or the leader read its replies late. */
    QUORUM(/* isLoss= */ false, /* countsBeyondCeiling= */ true),
    /** A lease expired. The delay was at least what that lease tolerated. */
    EXPIRY(/* isLoss= */ true, /* countsBeyondCeiling= */ true),
    /** A leader that was silent for this long, and was given up, has answered again. */
    LEADER(/* isLoss= */ true, /* countsBeyondCeiling= */ false),
    /** The process runs many elections, which may all have work at once. This is an estimate. */
    ELECTIONS(/* isLoss= */ false, /* countsBeyondCeiling= */ true);

    /** The delay has cost a leadership, so {@code DelayMemory} keeps it longer. */
    public final boolean isLoss;

    /**
     * A pause that not even the ceiling tolerates is no reason for a longer lease, which would only
     * slow the next failover. A quorum that is so slow is one, because elections then need the
     * timeouts of the ceiling.
     */
    public final boolean countsBeyondCeiling;

    Kind(boolean isLoss, boolean countsBeyondCeiling) {
      this.isLoss = isLoss;

      this.countsBeyondCeiling = countsBeyondCeiling;
    }
  }

  public Delay longer(Delay other) {
    return other.nanos > nanos ? other : this;
  }

  public Delay shorter(Delay other) {
    return other.nanos < nanos ? other : this;
  }
}
