/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import io.github.election4j.Member;
import io.github.election4j.core.driver.context.PeerListener;
import java.util.OptionalLong;

/**
 * What decides whether a request is sent to one peer. Confined to the executor, except for the
 * times of its latest confirmation.
 */
public final class Peer {

  private static final long NO_ROUND = -1;

  private final PeerListener listener;
  private Member member;

  /** The round of the latest request, until it has a result. */
  private long roundInFlight = NO_ROUND;

  /** When the latest call failed; empty if it got a reply. */
  private OptionalLong failedNanos = OptionalLong.empty();

  /** Whether the transport has evidence that its process is gone, and has not taken that back. */
  private boolean gone;

  /** Whether its latest reply was late, and no call with a long timeout has failed since. */
  private boolean repliesLate;

  /** Whether its latest call has failed late, mostly by its timeout. */
  private boolean timedOut;

  /** Until when the latest call may last that was to find out whether it is only slow. */
  private OptionalLong probeUntilNanos = OptionalLong.empty();

  /** When the heartbeat after its latest confirmed one is due, if {@link #hasConfirmed}. */
  private volatile long dueNanos;

  private volatile boolean hasConfirmed;

  /** The round trip of its latest confirmed heartbeat or beat. */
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
   * Whether the next call gets the timeout {@code longNanos}. A silent peer gets one such call at a
   * time. Safety: the others must fail early, because the transport then replaces a dead connection
   * within the wait of a member that has returned empty (design, section 5 rule 12, Bootstrap).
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

  /** Whether it is gone, and a call after this time has failed. */
  boolean wasGoneAfter(long nanos) {
    return gone && failedNanos.isPresent() && failedNanos.getAsLong() - nanos > 0;
  }
}
