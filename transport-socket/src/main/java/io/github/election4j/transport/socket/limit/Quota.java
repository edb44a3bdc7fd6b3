/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts and bounds the bytes, or the requests, that the connections of a port hold. Non-members
 * may have only a part of the total. Each member's connection has a small reserve that it gets even
 * if the total is exhausted. Any thread may call, and none waits.
 */
public final class Quota {

  /** For one operator's connection, and for one that has not sent its hello. */
  static final long MAX_OPERATOR_BYTES = 512 << 10;

  private static final long MAX_OPERATOR_REQUESTS = 16;

  /** Enough for some heartbeats and votes. */
  static final long RESERVED_BYTES = 8 << 10;

  private static final long RESERVED_REQUESTS = 4;

  private final Limit totalLimit;
  private final Limit connectionLimit;
  private final long max;
  private final long maxPerConnection;
  private final long maxPerOperator;
  private final long maxOfNonMembers;
  private final long reservedPerMember;
  private final AtomicLong held = new AtomicLong();
  private final AtomicLong heldByNonMembers = new AtomicLong();

  private Quota(
      Limits limits,
      Limit totalLimit,
      Limit connectionLimit,
      long nonMemberDivisor,
      long maxPerOperator) {
    this.totalLimit = totalLimit;
    this.connectionLimit = connectionLimit;
    this.max = limits.of(totalLimit);
    this.maxPerConnection = limits.of(connectionLimit);
    this.maxOfNonMembers = max / nonMemberDivisor;
    this.maxPerOperator = maxPerOperator;
    this.reservedPerMember = totalLimit == Limit.BYTES ? RESERVED_BYTES : RESERVED_REQUESTS;
  }

  public static Quota ofBytes(Limits limits) {
    return new Quota(limits, Limit.BYTES, Limit.BYTES_OF_CONNECTION, 2, MAX_OPERATOR_BYTES);
  }

  public static Quota ofRequests(Limits limits) {
    return new Quota(
        limits, Limit.REQUESTS, Limit.REQUESTS_OF_CONNECTION, 8, MAX_OPERATOR_REQUESTS);
  }

  public Share newShare() {
    return new Share();
  }

  /** The sum of all shares. */
  public long held() {
    return held.get();
  }

  /** What one connection holds. It has an operator's bounds until {@link #setKind}. */
  public final class Share {

    private final AtomicLong own = new AtomicLong();
    private volatile PeerKind kind = PeerKind.OPERATOR;

    private Share() {}

    /** Must be called while no other thread uses the share. */
    public void setKind(PeerKind known) {
      if (known == PeerKind.MEMBER && kind != PeerKind.MEMBER) {
        heldByNonMembers.addAndGet(-own.get());
      }
      kind = known;
    }

    /** Acquires the amount, or acquires nothing and returns the limit that it would exceed. */
    public Optional<Limit> tryAcquire(long amount) {
      boolean member = kind == PeerKind.MEMBER;
      if (own.get() + amount > (kind == PeerKind.OPERATOR ? maxPerOperator : maxPerConnection)) {
        return Optional.of(connectionLimit);
      }
      boolean reserved = member && own.get() <= reservedPerMember;
      add(amount);
      boolean nonMembersFit = member || heldByNonMembers.get() <= maxOfNonMembers;
      if (!reserved && !(held.get() <= max && nonMembersFit)) {
        add(-amount);
        return Optional.of(totalLimit);
      }
      return Optional.empty();
    }

    public void release(long amount) {
      add(-amount);
    }

    private void add(long amount) {
      own.addAndGet(amount);
      held.addAndGet(amount);
      if (kind != PeerKind.MEMBER) {
        heldByNonMembers.addAndGet(amount);
      }
    }

    public boolean isEmpty() {
      return own.get() == 0;
    }
  }
}
