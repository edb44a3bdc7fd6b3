/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * The reasons not to campaign for a while. Immutable. While {@code quiet}, the node does not vote
 * either, because a leader may be alive. It is {@code backingOff} after it has resigned, and {@code
 * deferred} once it has let another pre-candidate go first.
 */
record CampaignHolds(
    boolean quiet,
    long quietUntilNanos,
    boolean backingOff,
    long campaignFromNanos,
    boolean deferred) {

  static final CampaignHolds NONE = new CampaignHolds(false, 0, false, 0, false);

  CampaignHolds quietUntil(long nanos) {
    return new CampaignHolds(true, nanos, backingOff, campaignFromNanos, deferred);
  }

  CampaignHolds backOffUntil(long nanos) {
    return new CampaignHolds(quiet, quietUntilNanos, true, nanos, deferred);
  }

  CampaignHolds afterDeferring() {
    return new CampaignHolds(quiet, quietUntilNanos, backingOff, campaignFromNanos, true);
  }

  CampaignHolds afterHeartbeat() {
    boolean free = !backingOff && campaignFromNanos == 0 && !deferred;
    return free ? this : new CampaignHolds(quiet, quietUntilNanos, false, 0, false);
  }

  boolean isQuiet(long nowNanos) {
    return quiet && !NanoTime.isDue(quietUntilNanos, nowNanos);
  }

  boolean isBackingOff(long nowNanos) {
    return backingOff && !NanoTime.isDue(campaignFromNanos, nowNanos);
  }
}
