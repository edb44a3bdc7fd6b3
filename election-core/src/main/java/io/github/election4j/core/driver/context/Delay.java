/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

/** A delay that a process has measured or expects, and that its leases should tolerate. */
public record Delay(Kind kind, long nanos) {

  public static final Delay NONE = new Delay(Kind.NONE, 0);

  /**
   * The sources of a delay, and how each is counted (design, section 7 rule 2, Near misses). Every
   * kind is needed: {@code StretchScoreTest} scores worse if any of them is removed.
   */
  public enum Kind {
    NONE(/* isLoss= */ false, /* countsBeyondCeiling= */ true),
    /** A timer woke up late. */
    TIMER(/* isLoss= */ false, /* countsBeyondCeiling= */ false),
    /** The quorum of a leader or candidate replied late, or the leader read its replies late. */
    QUORUM(/* isLoss= */ false, /* countsBeyondCeiling= */ true),
    /** A lease expired. The delay was at least what that lease tolerated. */
    EXPIRY(/* isLoss= */ true, /* countsBeyondCeiling= */ true),
    /**
     * A leader was silent for this long and this member stopped following it, but the same leader
     * process then answered again.
     */
    LEADER(/* isLoss= */ true, /* countsBeyondCeiling= */ false),
    /** An estimated delay: the process runs many elections, which may all be busy at once. */
    ELECTIONS(/* isLoss= */ false, /* countsBeyondCeiling= */ true);

    /**
     * Whether the delay caused a leader to lose its leadership. {@code DelayMemory} remembers such
     * delays longer.
     */
    public final boolean isLoss;

    /**
     * Whether the delay counts even if it is too long for the longest allowed lease (the
     * <em>ceiling</em>). A process pause of that length does not count, because a longer lease
     * would not survive the pause and would only slow down the next failover. A quorum delay of
     * that length does count, because elections then need the longest allowed timeouts.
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
