/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import java.util.OptionalLong;

/**
 * Tracks the signs of life of a <em>legacy</em> leader, which keeps no records because its version
 * of the library or its transport does not support envelopes (design, section 10 rule 8). Such a
 * leader is assumed to have run all ticks up to its last sign of life.
 *
 * <p>The executor reports the signs of life, and the other methods run on the worker that schedules
 * the jobs.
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
   * The time of the last sign of life of the latest legacy leader. It is set when a heartbeat of a
   * later term arrives.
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

  /** Records that the transport has repeated the latest heartbeat. */
  public void onBeat(long atNanos) {
    if (atNanos - heardNanos > 0) {
      heardNanos = atNanos;
    }
  }

  /**
   * Records that a peer has released its lease, or that its connections have closed. If the peer is
   * the leader and this happens between two heartbeats, the leader is assumed to have run its jobs
   * until now. Without this rule, a run that began after the last heartbeat would be repeated after
   * a crash.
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

  /** Returns the time up to which a legacy leader is assumed to have run all ticks. */
  OptionalLong ranUntilNanos() {
    return wasPredecessor() ? OptionalLong.of(heardNanos) : earlierNanos;
  }
}
