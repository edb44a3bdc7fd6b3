/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * Checks that are always on. A violation fails the node, never the process (design, section 3 rule
 * 9, Invariants).
 */
final class Invariants {

  private Invariants() {}

  /** As {@link #check(boolean, String, Object...)}, without an array if the check holds. */
  @SuppressWarnings("AnnotateFormatMethod")
  static void check(boolean holds, String message, Object detail) {
    if (!holds) {
      throw new BrokenException(message.formatted(detail));
    }
  }

  /** The overload for two details, also without an array. */
  @SuppressWarnings("AnnotateFormatMethod")
  static void check(boolean holds, String message, Object detail, Object another) {
    if (!holds) {
      throw new BrokenException(message.formatted(detail, another));
    }
  }

  // Error Prone's annotation for this would be a dependency.
  @SuppressWarnings("AnnotateFormatMethod")
  static void check(boolean holds, String message, Object... details) {
    if (!holds) {
      throw new BrokenException(message.formatted(details));
    }
  }

  /** The node's own state, or a message that it believed, contradicts the algorithm. */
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
