/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.report;

import io.github.election4j.wire.ControlReply.StatusReply;

/**
 * What a probe must learn whatever {@code allow-admin} says. Only a {@link StatusReply} reaches
 * every caller, and that released record has no field to spare. So the flags are the bits of its
 * sender's incarnation, which is 0 in the status of a member that knows no flags.
 *
 * @param stalled whether the member is a replica for which waiting cannot help
 * @param handingOver whether the member is a leader whose hand-over waits for jobs or tasks
 */
public record StatusFlags(boolean stalled, boolean handingOver) {

  private static final long STALLED = 1;
  private static final long HANDING_OVER = 2;

  /** Ignores other bits, which a newer member may set. */
  public static StatusFlags decode(StatusReply status) {
    long bits = status.sender().incarnation();
    return new StatusFlags((bits & STALLED) != 0, (bits & HANDING_OVER) != 0);
  }

  /** The incarnation for the sender of a {@link StatusReply}. */
  public long encode() {
    return (stalled ? STALLED : 0) | (handingOver ? HANDING_OVER : 0);
  }
}
