/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.report;

import io.github.election4j.wire.ControlReply.StatusReply;

/**
 * What a health probe or {@code status --all} must know, regardless of the {@code allow-admin}
 * setting. A {@link StatusReply} is the only reply that every caller is allowed to request, but its
 * wire format has no spare field. The flags are therefore encoded as bits in the sender's {@code
 * incarnation} field. A reader ignores unknown flags.
 */
public enum StatusFlag {
  /**
   * The member is a replica that is not expected to become ready on its own, because the cluster is
   * full or no leader has appeared within the time that a bootstrap takes.
   */
  STALLED(1),
  /** The member is a leader that is waiting for jobs or tasks to finish before it hands over. */
  HANDING_OVER(2),
  /** The member's disk has failed its latest check, so the member would fail at its next vote. */
  CANNOT_SAVE(4),
  /** The member is a leader that has accepted no recent reply from one of the voters. */
  VOTER_UNCOUNTED(8),
  /** The member's minimum quorum is not reached unless every voter runs. */
  NEEDS_ALL_VOTERS(16),
  /** A task or job of the member is failing or stuck. */
  WORK_FAILING(32),
  /** The member may lead. */
  ELIGIBLE(64),
  /** The member may not lead at present. */
  INELIGIBLE(128);

  private final long bit;

  StatusFlag(long bit) {
    this.bit = bit;
  }

  public boolean isSetIn(StatusReply status) {
    return (status.sender().incarnation() & bit) != 0;
  }

  public long bitIf(boolean isSet) {
    return isSet ? bit : 0;
  }
}
