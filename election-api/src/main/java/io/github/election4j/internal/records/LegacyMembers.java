/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import java.util.OptionalLong;

/**
 * Tracks when a <em>legacy</em> leader was last known to be alive. A legacy leader does not keep
 * job records, because its library version or its transport does not support envelopes (design,
 * section 10 rule 8). A legacy leader is assumed to have run all ticks up to the time at which it
 * was last known to be alive.
 *
 * <p>The member's executor calls the methods that report heartbeats and disconnections. The other
 * methods are called on the worker thread that schedules the jobs.
 */
public final class LegacyMembers {

  /**
   * The sender of the latest heartbeat. Empty before the first heartbeat, and after {@link #onGone}
   * for that sender.
   */
  private String connected = "";

  private volatile long heardTerm;
  private volatile long heardNanos;
  private volatile long legacyTerm = -1;

  /**
   * When the latest legacy leader was last known to be alive. This field is set when a heartbeat
   * from a later term arrives.
   */
  private volatile OptionalLong earlierNanos = OptionalLong.empty();

  public void onHeartbeat(String leader, long term, long nowNanos) {
    if (term != heardTerm) {
      earlierNanos = ranUntilNanos();
      heardTerm = term;
    }
    connected = leader;
    heardNanos = nowNanos;
  }

  /**
   * Records that the leader was still alive at {@code atNanos}, for example because the transport
   * has received a repeat of the leader's latest heartbeat.
   */
  public void onBeat(long atNanos) {
    if (atNanos - heardNanos > 0) {
      heardNanos = atNanos;
    }
  }

  /**
   * Records that a peer has released its lease, or that its connections have closed. If the peer is
   * the leader and its next heartbeat is not yet overdue, the leader is assumed to have run its
   * jobs until now. Without this rule, a run that began after the last heartbeat would be repeated
   * after a crash.
   */
  public void onGone(String peer, long heartbeatNanos, long nowNanos) {
    if (peer.equals(connected)) {
      connected = "";
      if (nowNanos - heardNanos < heartbeatNanos * 3 / 2) {
        onBeat(nowNanos);
      }
    }
  }

  public void onLegacyLeader(long term) {
    legacyTerm = term;
  }

  /**
   * Returns whether the latest leader that this member has followed was a legacy member. May be
   * called from any thread.
   */
  public boolean wasPredecessor() {
    return heardTerm == legacyTerm;
  }

  /** Like {@link #wasPredecessor}, but only if that leader's term is later than {@code term}. */
  boolean wasPredecessorAfter(long term) {
    return wasPredecessor() && heardTerm > term;
  }

  /** Returns the time up to which a legacy leader is assumed to have run all ticks. */
  OptionalLong ranUntilNanos() {
    return wasPredecessor() ? OptionalLong.of(heardNanos) : earlierNanos;
  }
}
