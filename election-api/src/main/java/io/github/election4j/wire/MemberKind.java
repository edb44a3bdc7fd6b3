/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

/**
 * Distinguishes members by whether they vote and whether they may lead.
 *
 * @since 0.1
 */
public enum MemberKind {
  /** A member that votes and may lead. */
  VOTER("voter"),
  /** A member that votes but never leads. */
  WITNESS("witness"),
  /** A member that follows the leader and does not vote. */
  OBSERVER("observer");

  private final String word;

  MemberKind(String word) {
    this.word = word;
  }

  /**
   * Returns the name of this kind, for display and for JSON output.
   *
   * @return one word in lower case, which never changes
   */
  public String word() {
    return word;
  }
}
