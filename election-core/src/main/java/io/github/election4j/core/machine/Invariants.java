/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * Invariant checks that, unlike {@code assert}, are always enabled. A violation fails the node,
 * never the process (design, section 3 rule 9, Invariants).
 */
final class Invariants {

  private Invariants() {}

  /**
   * Like {@link #check(boolean, String, Object...)}, but allocates no varargs array if the check
   * passes.
   */
  @SuppressWarnings("AnnotateFormatMethod")
  static void check(boolean holds, String message, Object detail) {
    if (!holds) {
      throw new BrokenException(message.formatted(detail));
    }
  }

  /** Like {@link #check(boolean, String, Object)}, but with two format arguments. */
  @SuppressWarnings("AnnotateFormatMethod")
  static void check(boolean holds, String message, Object detail, Object another) {
    if (!holds) {
      throw new BrokenException(message.formatted(detail, another));
    }
  }

  // The warning is suppressed because @FormatMethod would add a dependency on Error Prone.
  @SuppressWarnings("AnnotateFormatMethod")
  static void check(boolean holds, String message, Object... details) {
    if (!holds) {
      throw new BrokenException(message.formatted(details));
    }
  }

  /**
   * Thrown if the node's own state, or a message that the node has accepted, violates an invariant.
   */
  static final class BrokenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;

    BrokenException(String reason) {
      super(reason);
      this.reason = reason;
    }

    String reason() {
      return reason;
    }
  }
}
