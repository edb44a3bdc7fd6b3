/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * Reasons not to campaign for a while. The node is quiet and does not vote either, because a leader
 * may be alive. Or it has resigned, or has let another candidate go first. Immutable.
 */
record CampaignHolds(
    boolean quiet,
    long quietUntilNanos,
    boolean backingOff,
    long campaignFromNanos,
    boolean heldBack) {

  static final CampaignHolds NONE = new CampaignHolds(false, 0, false, 0, false);

  CampaignHolds quietUntil(long nanos) {
    return new CampaignHolds(true, nanos, backingOff, campaignFromNanos, heldBack);
  }

  CampaignHolds backOffUntil(long nanos) {
    return new CampaignHolds(quiet, quietUntilNanos, true, nanos, heldBack);
  }

  CampaignHolds afterHolding() {
    return new CampaignHolds(quiet, quietUntilNanos, backingOff, campaignFromNanos, true);
  }

  CampaignHolds afterHeartbeat() {
    boolean free = !backingOff && campaignFromNanos == 0 && !heldBack;
    return free ? this : new CampaignHolds(quiet, quietUntilNanos, false, 0, false);
  }

  boolean isQuiet(long nowNanos) {
    return quiet && !NanoTime.isDue(quietUntilNanos, nowNanos);
  }
}
