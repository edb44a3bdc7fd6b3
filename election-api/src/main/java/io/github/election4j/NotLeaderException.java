/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import java.util.Optional;

/**
 * Thrown if an operation that only the leader can perform is called on a member that is not the
 * leader. A change of members also throws this exception if the leader is already handing over, or
 * if it loses the leadership and no successor continues the change. Call the operation on the
 * member that {@link #leader()} returns. If that is the same member, or no leader is known, wait
 * for the next leader.
 *
 * @since 0.1
 */
public final class NotLeaderException extends ElectionException {

  private static final long serialVersionUID = 1L;

  private final transient Optional<Leader> leader;

  /**
   * Creates an exception that identifies the current leader, if one is known.
   *
   * @param message the detail message; not null
   * @param leader the leader, as known to this member; not null
   */
  public NotLeaderException(String message, Optional<Leader> leader) {
    super(message);
    this.leader = requireNonNull(leader, "leader");
  }

  /**
   * Returns the leader, if it is known.
   *
   * @return the leader, as known to this member; empty if no leader is known, and after
   *     deserialization
   */
  public Optional<Leader> leader() {
    // A transient field is null after deserialization.
    return leader == null ? Optional.empty() : leader;
  }
}
