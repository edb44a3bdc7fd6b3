/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.report;

import io.github.election4j.wire.ControlReply.StatusReply;

/**
 * The flags that a health probe needs regardless of the {@code allow-admin} setting. A {@link
 * StatusReply} is the only reply that every caller is allowed to request, but that type is released
 * API and has no spare field. The flags are therefore encoded as bits in the sender's {@code
 * incarnation} field. A member that runs an older version sends 0 in that field, so all of its
 * flags are false.
 *
 * @param stalled whether the member is a replica that is not expected to become ready on its own,
 *     because the cluster is full or no leader has appeared within the time that a bootstrap takes
 * @param handingOver whether the member is a leader that is waiting for jobs or tasks to finish
 *     before it hands over
 */
public record StatusFlags(boolean stalled, boolean handingOver) {

  private static final long STALLED = 1;
  private static final long HANDING_OVER = 2;

  /** Reads the flags from a reply. Ignores unknown bits, which a newer version may set. */
  public static StatusFlags decode(StatusReply status) {
    long bits = status.sender().incarnation();
    return new StatusFlags((bits & STALLED) != 0, (bits & HANDING_OVER) != 0);
  }

  /**
   * Encodes the flags as the value of the sender's {@code incarnation} field in a {@link
   * StatusReply}.
   */
  public long encode() {
    return (stalled ? STALLED : 0) | (handingOver ? HANDING_OVER : 0);
  }
}
