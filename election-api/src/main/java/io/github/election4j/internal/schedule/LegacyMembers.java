/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * The rules for a <em>legacy</em> member, which keeps no records because its release or its
 * transport has no envelopes (design, section 10 rule 8). Such a leader is taken to have run all
 * ticks up to its last sign of life. It takes the same of its own predecessor, so a hand-over to it
 * keeps away from ticks.
 *
 * <p>The executor reports the signs of life, and the other methods run on the timetable's thread.
 */
public final class LegacyMembers {

  /** How far a hand-over keeps away from a tick, to cover a heartbeat interval and clock skew. */
  static final long MARGIN_NANOS = Duration.ofMillis(200).toNanos();

  /** Long enough to wait for a tick that is close, and for the margin after it. */
  static final long MAX_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  /** The sender of the latest heartbeat, until it is gone; or else empty. */
  private String connected = "";

  private volatile long heardTerm;
  private volatile long heardNanos;
  private volatile long legacyTerm = -1;

  /** The last sign of life of the latest legacy leader, once a later leader has been heard. */
  private volatile OptionalLong earlierNanos = OptionalLong.empty();

  public void onHeartbeat(String leader, long term, long nowNanos) {
    if (term != heardTerm) {
      earlierNanos = ranUntilNanos();
      heardTerm = term;
    }
    connected = leader;
    heardNanos = nowNanos;
  }

  /** The transport has repeated the latest heartbeat. */
  public void onBeat(long atNanos) {
    if (atNanos - heardNanos > 0) {
      heardNanos = atNanos;
    }
  }

  /**
   * A leader that releases its lease, or whose connections close, between two heartbeats has run
   * its jobs until then. Without this rule, a run that began after the last heartbeat would be
   * repeated after a crash.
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
   * Whether the latest leader that this member has followed was a legacy member. For any thread.
   */
  public boolean wasPredecessor() {
    return heardTerm == legacyTerm;
  }

  /** The time up to which a legacy leader is taken to have run all ticks. */
  OptionalLong ranUntilNanos() {
    return wasPredecessor() ? OptionalLong.of(heardNanos) : earlierNanos;
  }

  /** Positive while a tick is too close for a hand-over: the time after which to ask again. */
  static long nanosUntilClear(Ticks ticks, Now now) {
    long untilNext =
        ticks.next().map(now::nanosUntil).filter(time -> time > 0).orElse(JobState.NEVER);
    long sinceLast =
        ticks
            .last()
            .map(tick -> -now.nanosUntil(tick))
            .filter(time -> time >= 0)
            .orElse(JobState.NEVER);
    // With frequent ticks the margin shrinks, so that half of the time remains clear.
    long margin = Math.min(MARGIN_NANOS, untilNext / 4 + sinceLast / 4);
    return untilNext < margin ? untilNext : margin - sinceLast;
  }
}
