/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

/** A delay that a process has measured or expects, and that its leases should tolerate. */
public record Delay(Kind kind, long nanos) {

  public static final Delay NONE = new Delay(Kind.NONE, 0);

  /**
   * The signs of delay (design, section 7 rule 2, Near misses). Each is here because {@code
   * StretchScoreTest} is worse without it.
   */
  public enum Kind {
    NONE,
    /** A timer woke up late. */
    TIMER,
    /** The quorum of a leader or candidate replied late, or the leader read its replies late. */
    QUORUM,
    /** A lease expired. The delay was at least what that lease tolerated. */
    EXPIRY,
    /** A leader that was silent for this long, and was given up, has answered again. */
    LEADER,
    /** The process runs many elections, which may all have work at once. This is an estimate. */
    ELECTIONS
  }

  Delay longer(Delay other) {
    return other.nanos > nanos ? other : this;
  }

  Delay shorter(Delay other) {
    return other.nanos < nanos ? other : this;
  }
}
