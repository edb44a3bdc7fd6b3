/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

/** A broken promise of the library. */
record Violation(Kind kind, String detail) {

  enum Kind {
    /** A leadership was valid after a leadership of a higher term had been valid. */
    TWO_ACTIVE,
    /** {@code remaining()} reached into the next leadership, and the lease was not given up. */
    LEASE_TOO_LONG,
    /** Two members, or two processes of one member, led the same term. */
    TWO_LEADERS_IN_TERM,
    /** The term of a member went back, while it ran or across a restart. */
    TERM_WENT_BACK,
    /** A member failed, or its process ended without a command. */
    MEMBER_FAILED,
    /** A group stayed without a leader or confirmed members after all faults had healed. */
    NO_PROGRESS
  }

  @Override
  public String toString() {
    return kind + " " + detail;
  }
}
