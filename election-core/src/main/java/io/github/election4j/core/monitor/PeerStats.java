/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.PeerStatus.RoundTrip;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The results of the latest messages to and from one peer. Every beat writes here, so there is no
 * lock and no allocation. The fields are written one by one, so a reader may see a mix of two
 * messages that came at the same time.
 */
final class PeerStats {
  /**
   * How many stale messages prove that a process keeps sending. A message counts only if it has a
   * new round and follows the previous one within these gaps, so duplicates and bursts do not.
   */
  private static final int LASTING_STALE = 4;

  private static final long MIN_STALE_GAP_NANOS = 500_000_000L;
  private static final long MAX_STALE_GAP_NANOS = 30_000_000_000L;

  private final String id;
  private final RoundTrips roundTrips = new RoundTrips();

  private volatile boolean contacted;
  private volatile boolean replied;
  private volatile long contactNanos;
  private volatile long identity = ConfigurationMember.UNKNOWN_IDENTITY;

  /** The peer's verdict on our latest request, and ours on its latest request. */
  private volatile Verdict verdictReceived = Verdict.GRANTED;

  private volatile Verdict verdictGiven = Verdict.GRANTED;

  /** Why the latest call failed, and the times of the first and the latest failure in a row. */
  private volatile Optional<IOException> failure = Optional.empty();

  private volatile long firstFailureNanos;
  private volatile long latestFailureNanos;

  /** The origin and the time of its latest request. The origin is empty if none has come. */
  private volatile String requestOrigin = "";

  private volatile long requestNanos;

  /** The highest incarnation that was seen with {@link #identity}. */
  private volatile long incarnation;

  /** The messages from an earlier incarnation. Only steps write these fields. */
  private volatile int staleCount;

  private volatile long staleNanos;
  private long staleRound;

  /** When the state machine last accepted a reply as a grant. */
  private volatile boolean counted;

  private volatile long countedNanos;

  PeerStats(String id) {
    this.id = id;
  }

  void onContact(long nowNanos) {
    contactNanos = nowNanos;
    if (!contacted) {
      contacted = true;
    }
  }

  void onRoundTrip(long tookNanos, long nowNanos) {
    roundTrips.record(tookNanos, nowNanos);
    onContact(nowNanos);
  }

  void onReply(PeerReply reply, long sentNanos, long nowNanos) {
    onRoundTrip(nowNanos - sentNanos, nowNanos);
    verdictReceived = reply.header().verdict();
    if (verdictReceived == Verdict.GRANTED) {
      // A peer that grants a request agrees with this member, so our earlier refusal is outdated.
      verdictGiven = Verdict.GRANTED;
    }
    if (verdictReceived != Verdict.UNAVAILABLE) {
      // An unavailable peer may not have saved its incarnation, and may restart with a lower one.
      onSender(reply.header().sender());
    }
    failure = Optional.empty();
    replied = true;
  }

  private void onSender(Sender sender) {
    incarnation = Math.max(sender.incarnation(), sender.identity() == identity ? incarnation : 0);
    identity = sender.identity();
  }

  void onCounted(long nowNanos) {
    countedNanos = nowNanos;
    counted = true;
  }

  /** Records a message from an earlier incarnation. Returns true once, when such messages last. */
  boolean onStale(long round, long nowNanos) {
    if (staleCount > 0 && (round == staleRound || nowNanos - staleNanos < MIN_STALE_GAP_NANOS)) {
      return false;
    }
    int count = nowNanos - staleNanos > MAX_STALE_GAP_NANOS ? 1 : staleCount + 1;
    staleCount = count;
    staleRound = round;
    staleNanos = nowNanos;
    return count == LASTING_STALE;
  }

  /** Whether stale messages have lasted, and no other message has come much later. */
  boolean isStale() {
    return staleCount >= LASTING_STALE && contactNanos - staleNanos < 2 * MIN_STALE_GAP_NANOS;
  }

  long incarnation() {
    return incarnation;
  }

  boolean wasCountedAfter(long nanos) {
    return counted && countedNanos - nanos > 0;
  }

  void onRequest(Sender sender, String origin, Verdict verdict, long nowNanos) {
    requestNanos = nowNanos;
    requestOrigin = origin;
    onSender(sender);
    verdictGiven = verdict;
    onContact(nowNanos);
  }

  /**
   * Two failures belong to one row only if less than {@code maxGapNanos} lies between them. A
   * follower may not call a peer for months, and the peer was not silent meanwhile.
   */
  void onCallFailed(IOException reason, long nowNanos, long maxGapNanos) {
    if (failure.isEmpty() || nowNanos - latestFailureNanos >= maxGapNanos) {
      firstFailureNanos = nowNanos;
    }
    latestFailureNanos = nowNanos;
    failure = Optional.of(reason);
  }

  String id() {
    return id;
  }

  /** Whether it has ever replied to this member. */
  boolean hasReplied() {
    return replied;
  }

  /** The identity in its latest message. */
  long identity() {
    return identity;
  }

  Verdict verdictReceived() {
    return verdictReceived;
  }

  Verdict verdictGiven() {
    return verdictGiven;
  }

  Optional<IOException> failure() {
    return failure;
  }

  /** From the first to the latest failure in a row; zero if the latest call got a reply. */
  long failingForNanos() {
    return failure.isEmpty() ? 0 : latestFailureNanos - firstFailureNanos;
  }

  /**
   * Where its requests come from, if they go on while our calls fail. The last request of a peer
   * that has died came at the beginning of the failures, and does not count.
   */
  Optional<String> originWhileFailing() {
    boolean alive =
        !requestOrigin.isEmpty() && requestNanos - firstFailureNanos > failingForNanos() / 2;
    return alive ? Optional.of(requestOrigin) : Optional.empty();
  }

  Optional<Duration> sinceContact(long nowNanos) {
    return contacted
        ? Optional.of(Duration.ofNanos(Math.max(0, nowNanos - contactNanos)))
        : Optional.empty();
  }

  Optional<RoundTrip> roundTrip(long nowNanos) {
    return roundTrips.snapshot(nowNanos);
  }
}
