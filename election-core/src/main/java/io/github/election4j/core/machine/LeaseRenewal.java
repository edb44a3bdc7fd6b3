/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The rule by which confirmations of repeated heartbeats extend a published lease between two steps
 * of the machine (design, section 4 rule 16, Repetition). Immutable and pure, so any thread may
 * apply it.
 *
 * <p>The voters and the size of their quorum come from the view whose lease is extended. A caller
 * that replaces exactly that view, by compare-and-set, therefore cannot mix two configurations.
 */
public final class LeaseRenewal {

  private final Supplier<String> leader;
  private final int minimumQuorum;
  private final long maxLeaseNanos;

  /** {@code leader} gives this member's id, which does not change while it has a configuration. */
  public LeaseRenewal(Supplier<String> leader, MachineSettings settings) {
    this.leader = leader;
    this.minimumQuorum = settings.minimumQuorum();
    this.maxLeaseNanos = settings.leaseNanos(settings.maxPromiseNanos());
  }

  /**
   * The view with the lease that the peers' {@code leaseEnds} give, or the same instance if they
   * give no longer one. A lease that has expired at {@code nowNanos} stays expired, because readers
   * may have acted on its end.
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
   * By how much the next confirmation of a quorum is overdue, by the peers' {@code dueTimes}. Empty
   * if no quorum has confirmed anything within the longest lease.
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
