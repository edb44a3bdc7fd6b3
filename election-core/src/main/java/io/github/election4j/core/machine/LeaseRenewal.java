/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * The rule by which confirmations of repeated heartbeats extend a published lease between two steps
 * of the machine (design, section 4 rule 16, Repetition). Immutable and pure, so any thread may
 * apply it.
 *
 * <p>The voters and the size of their quorum come from the view whose lease is extended. A caller
 * that replaces exactly that view, by compare-and-set, therefore cannot mix two configurations.
 */
public final class LeaseRenewal {

  private final String leader;
  private final int minimumQuorum;
  private final long leaseNanos;

  public LeaseRenewal(String leader, MachineSettings settings) {
    this.leader = leader;
    this.minimumQuorum = settings.minimumQuorum();
    this.leaseNanos = settings.leaseNanos();
  }

  /**
   * The view with the lease that the confirmations give, or the same instance if they give no
   * longer one. A lease that has expired at {@code nowNanos} stays expired, because readers may
   * have acted on its end.
   */
  public NodeView renew(NodeView view, Confirmations confirmations, long nowNanos) {
    Lease lease = view.lease();
    if (!lease.isValid(nowNanos)) {
      return view;
    }
    long neverNanos = nowNanos - leaseNanos;
    long confirmedNanos =
        Quorum.latestMoment(
            view.cluster().configuration(),
            minimumQuorum,
            confirmations,
            leader,
            nowNanos,
            neverNanos);
    long untilNanos = Lease.untilNanos(confirmedNanos, leaseNanos);
    if (untilNanos - lease.untilNanos() <= 0) {
      return view;
    }
    Lease renewed = new Lease(true, lease.fromNanos(), untilNanos);
    return new NodeView(view.role(), view.term(), view.leader(), renewed, view.cluster());
  }
}
