/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.report;

import io.github.election4j.wire.ControlReply.StatusReply;

/**
 * The flags that a health probe needs regardless of the {@code allow-admin} setting. A {@link
 * StatusReply} is the only reply that every caller can get, and that record has already been
 * released and has no unused field. The flags are therefore encoded as bits in the incarnation of
 * the reply's sender. A member of an older version sends 0 there, so all of its flags are false.
 *
 * @param stalled whether the member is a replica that will not become ready by waiting, because the
 *     cluster is full or no leader has appeared within the time that a bootstrap takes
 * @param handingOver whether the member is a leader whose hand-over waits for jobs or tasks
 */
public record StatusFlags(boolean stalled, boolean handingOver) {

  private static final long STALLED = 1;
  private static final long HANDING_OVER = 2;

  /** Reads the flags from a reply. Ignores unknown bits, which a newer version may set. */
  public static StatusFlags decode(StatusReply status) {
    long bits = status.sender().incarnation();
    return new StatusFlags((bits & STALLED) != 0, (bits & HANDING_OVER) != 0);
  }

  /** Returns the flags as the value for the sender's incarnation in a {@link StatusReply}. */
  public long encode() {
    return (stalled ? STALLED : 0) | (handingOver ? HANDING_OVER : 0);
  }
}
