/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import io.github.election4j.Member;
import io.github.election4j.core.driver.context.PeerListener;
import java.util.OptionalLong;

/**
 * The state of the calls to one peer, which determines whether a request is sent and with which
 * timeout. Confined to the driver's executor, except for the volatile fields that describe the
 * peer's latest confirmed heartbeat.
 */
public final class Peer {

  private static final long NO_ROUND = -1;

  private final PeerListener listener;
  private Member member;

  /**
   * The round of the latest request while that request is in flight, otherwise {@code NO_ROUND}.
   */
  private long roundInFlight = NO_ROUND;

  /** When the latest call to the peer failed, or empty if the call got a reply. */
  private OptionalLong failedNanos = OptionalLong.empty();

  /** Whether the transport currently has evidence that the peer's process has ended. */
  private boolean gone;

  /**
   * Whether the peer's latest reply took at least half of the RPC timeout, and no call with a long
   * timeout has failed since.
   */
  private boolean repliesLate;

  /**
   * Whether the latest call failed after at least half of the RPC timeout, usually by timing out.
   */
  private boolean timedOut;

  /**
   * When the latest probe times out. A probe is a call with a long timeout, which tests whether a
   * silent peer is merely slow.
   */
  private OptionalLong probeUntilNanos = OptionalLong.empty();

  /**
   * When the next heartbeat is due, counted from the latest heartbeat that the peer has confirmed.
   * Valid only if {@link #hasConfirmed}.
   */
  private volatile long dueNanos;

  private volatile boolean hasConfirmed;

  /**
   * The round-trip time of the latest heartbeat, plain or repeated, that the peer has confirmed.
   */
  private volatile long roundTripNanos;

  Peer(Member member, PeerListener listener) {
    this.member = member;
    this.listener = listener;
  }

  String id() {
    return member.id();
  }

  Member member() {
    return member;
  }

  void setMember(Member changed) {
    member = changed;
  }

  PeerListener listener() {
    return listener;
  }

  void onRequestSent(long round) {
    roundInFlight = round;
  }

  void onResult(long round, OptionalLong failedAtNanos) {
    failedNanos = failedAtNanos;
    if (roundInFlight == round) {
      roundInFlight = NO_ROUND;
    }
  }

  boolean isInFlight(long round) {
    return roundInFlight == round;
  }

  boolean hasCallInFlight() {
    return roundInFlight != NO_ROUND;
  }

  void onReply(boolean late) {
    repliesLate = late;
    timedOut = false;
  }

  void onFailure(boolean late, boolean hadLongTimeout) {
    repliesLate &= !hadLongTimeout;
    timedOut = late;
  }

  /**
   * Returns whether the next call gets the long timeout {@code longNanos}. A peer that replies late
   * always gets the long timeout, and a silent peer gets it for only one call at a time.
   *
   * <p>Safety: the other calls to a silent peer must time out early, so that the transport replaces
   * a dead connection quickly. A member that has restarted with an empty state directory is then
   * called during its contact wait, before it can bootstrap a second cluster (design, section 5
   * rule 12, Bootstrap).
   */
  boolean tryLongTimeout(long longNanos, long nowNanos) {
    boolean probing = probeUntilNanos.isPresent() && nowNanos - probeUntilNanos.getAsLong() < 0;
    if (!repliesLate && timedOut && !probing) {
      probeUntilNanos = OptionalLong.of(nowNanos + longNanos);
      return true;
    }
    return repliesLate;
  }

  long roundTripNanos() {
    return roundTripNanos;
  }

  void onConfirmed(long nextDueNanos, long tookNanos) {
    roundTripNanos = tookNanos;
    if (!hasConfirmed) {
      dueNanos = nextDueNanos;
      hasConfirmed = true;
    } else if (nextDueNanos - dueNanos > 0) {
      dueNanos = nextDueNanos;
    }
  }

  long confirmationDueNanos(long neverNanos) {
    return hasConfirmed ? dueNanos : neverNanos;
  }

  boolean isGone() {
    return gone;
  }

  public void setGone(boolean isGone) {
    gone = isGone;
  }

  /**
   * Whether there is evidence that the peer's process has ended, and the latest call to the peer
   * failed after the time {@code nanos}.
   */
  boolean wasGoneAfter(long nanos) {
    return gone && failedNanos.isPresent() && failedNanos.getAsLong() - nanos > 0;
  }
}
