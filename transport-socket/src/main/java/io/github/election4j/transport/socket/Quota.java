/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.Connection.PeerKind;
import io.github.election4j.transport.socket.Options.Limit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How much of something, bytes or requests, all connections of a port hold together, and how much
 * they may. Strangers have a part of it; the rest is kept for members, and of that each member's
 * connection is sure of a little, whatever others hold. Any thread may call, and none waits.
 */
final class Quota {

  /** An operator's connection holds at most so much; so does one that has not said who it is. */
  static final long MAX_OPERATOR_BYTES = 512 << 10;

  static final long MAX_OPERATOR_REQUESTS = 16;

  /** Some heartbeats and votes. */
  static final long RESERVED_BYTES = 8 << 10;

  static final long RESERVED_REQUESTS = 4;

  private final Limit totalLimit;
  private final Limit connectionLimit;
  private final long max;
  private final long maxPerConnection;
  private final long maxPerOperator;
  private final long maxOfNonMembers;
  private final long reservedPerMember;
  final AtomicLong held = new AtomicLong();
  private final AtomicLong heldByNonMembers = new AtomicLong();

  private Quota(Options options, Limit inAll, Limit ofOne, long ofStrangers, long ofOperator) {
    this.totalLimit = inAll;
    this.connectionLimit = ofOne;
    this.max = options.of(inAll);
    this.maxPerConnection = options.of(ofOne);
    this.maxOfNonMembers = max / ofStrangers;
    this.maxPerOperator = ofOperator;
    this.reservedPerMember = inAll == Limit.BYTES ? RESERVED_BYTES : RESERVED_REQUESTS;
  }

  static Quota ofBytes(Options options) {
    return new Quota(options, Limit.BYTES, Limit.BYTES_OF_CONNECTION, 2, MAX_OPERATOR_BYTES);
  }

  static Quota ofRequests(Options options) {
    return new Quota(
        options, Limit.REQUESTS, Limit.REQUESTS_OF_CONNECTION, 8, MAX_OPERATOR_REQUESTS);
  }

  /** The part of one connection; an operator's until more is known. */
  final class Share {

    private final AtomicLong own = new AtomicLong();
    private volatile PeerKind kind = PeerKind.OPERATOR;

    /** The other side has said who it is. Called while one thread alone uses the share. */
    void setKind(PeerKind known) {
      if (known == PeerKind.MEMBER && kind != PeerKind.MEMBER) {
        heldByNonMembers.addAndGet(-own.get());
      }
      kind = known;
    }

    /** Takes some; the limit that would be exceeded, and then nothing is taken. */
    Optional<Limit> tryAcquire(long amount) {
      boolean member = kind == PeerKind.MEMBER;
      if (own.get() + amount > (kind == PeerKind.OPERATOR ? maxPerOperator : maxPerConnection)) {
        return Optional.of(connectionLimit);
      }
      boolean sure = member && own.get() <= reservedPerMember;
      add(amount);
      boolean ofStrangersFits = member || heldByNonMembers.get() <= maxOfNonMembers;
      if (!sure && !(held.get() <= max && ofStrangersFits)) {
        add(-amount);
        return Optional.of(totalLimit);
      }
      return Optional.empty();
    }

    void release(long amount) {
      add(-amount);
    }

    private void add(long amount) {
      own.addAndGet(amount);
      held.addAndGet(amount);
      if (kind != PeerKind.MEMBER) {
        heldByNonMembers.addAndGet(amount);
      }
    }

    boolean isEmpty() {
      return own.get() == 0;
    }
  }
}
