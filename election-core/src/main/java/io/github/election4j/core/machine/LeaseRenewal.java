/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Extends a published lease between two steps of the machine, when peers confirm repeated
 * heartbeats (design, section 4 rule 16, Repetition). Immutable and free of side effects, so any
 * thread may use it.
 *
 * <p>The voters and the quorum size are read from the same {@link NodeView} as the lease. A caller
 * that replaces exactly that view by compare-and-set therefore cannot mix two configurations.
 */
public final class LeaseRenewal {

  private final Supplier<String> leader;
  private final int minimumQuorum;
  private final long maxLeaseNanos;

  /**
   * Creates the renewal for the member whose id {@code leader} supplies. The id does not change
   * while the member has a configuration.
   */
  public LeaseRenewal(Supplier<String> leader, MachineSettings settings) {
    this.leader = leader;
    this.minimumQuorum = settings.minimumQuorum();
    this.maxLeaseNanos = settings.leaseNanos(settings.maxPromiseNanos());
  }

  /**
   * Returns a copy of {@code view} with the lease extended as far as a quorum of {@code leaseEnds}
   * allows, or {@code view} itself if that would not extend the lease. A lease that has expired at
   * {@code nowNanos} is not renewed, because readers may already have acted on the expiry.
   */
  public NodeView renew(NodeView view, Confirmations leaseEnds, long nowNanos) {
    Lease lease = view.lease();
    if (!lease.isValid(nowNanos)) {
      return view;
    }
    long untilNanos = quorumMoment(view, leaseEnds, nowNanos + maxLeaseNanos, nowNanos);
    if (untilNanos - lease.untilNanos() <= 0) {
      return view;
    }
    Lease renewed = new Lease(true, lease.fromNanos(), untilNanos);
    return new NodeView(view.role(), view.term(), view.leader(), renewed, view.cluster());
  }

  /**
   * Returns how long the next confirmation by a quorum is overdue, given the time at which each
   * peer's confirmation is due. Returns empty if no quorum has confirmed anything within the
   * longest lease.
   */
  public OptionalLong quorumDelayNanos(NodeView view, Confirmations dueTimes, long nowNanos) {
    long delayNanos = nowNanos - quorumMoment(view, dueTimes, nowNanos, nowNanos - maxLeaseNanos);
    return delayNanos < maxLeaseNanos ? OptionalLong.of(delayNanos) : OptionalLong.empty();
  }

  private long quorumMoment(NodeView view, Confirmations peers, long ownNanos, long neverNanos) {
    return Quorum.latestMoment(
        view.cluster().configuration(), minimumQuorum, peers, leader.get(), ownNanos, neverNanos);
  }
}
