/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.Role;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * When this member last heard a leader, or led itself. Every beat writes here, so there is no lock:
 * of two heartbeats at the same moment, one may be measured against the wrong predecessor.
 */
final class LeaderSilence {

  /** A heartbeat is late if this many intervals have passed since the one before. */
  private static final int LATE_INTERVALS = 2;

  private static final long NO_TERM = -1;

  private final LongSupplier longSilenceNanos;
  private volatile long intervalNanos;
  private volatile long heardTerm = NO_TERM;
  private volatile long heardNanos;
  private volatile long ledUntilNanos;
  private volatile boolean leads;

  LeaderSilence(long intervalNanos, LongSupplier longSilenceNanos, long startNanos) {
    this.intervalNanos = intervalNanos;
    this.longSilenceNanos = longSilenceNanos;
    heardNanos = startNanos;
    ledUntilNanos = startNanos;
  }

  /** A leader with a long promise sends fewer heartbeats, and they are not late. */
  void setInterval(long nanos) {
    intervalNanos = nanos;
  }

  /** Returns by how much the heartbeat is late; 0 if it is in time, or the first of its term. */
  long onHeard(long term, long nowNanos) {
    boolean first = term != heardTerm;
    heardTerm = term;
    long lateNanos = onHeardAgain(nowNanos);
    return first ? 0 : lateNanos;
  }

  /** Returns by how much a beat is late that repeats the latest heartbeat; 0 if it is in time. */
  long onHeardAgain(long nowNanos) {
    long gapNanos = nowNanos - heardNanos;
    heardNanos = nowNanos;
    return isLate(gapNanos) ? gapNanos - intervalNanos : 0;
  }

  /** When the latest heartbeat came, if it was of {@code term}. */
  OptionalLong heardNanos(long term) {
    return term == heardTerm ? OptionalLong.of(heardNanos) : OptionalLong.empty();
  }

  /** Whether a heartbeat is late after {@code gapNanos}. */
  boolean isLate(long gapNanos) {
    return gapNanos > LATE_INTERVALS * intervalNanos;
  }

  void onRole(Role role, long nowNanos) {
    if (leads && role != Role.LEADER) {
      ledUntilNanos = nowNanos;
    }
    leads = role == Role.LEADER;
  }

  /** Whether no leader was heard for so long that an operator should know. */
  boolean isLongSilent(long nowNanos) {
    return !leads && silenceNanos(nowNanos) >= longSilenceNanos.getAsLong();
  }

  /** Whether this member has neither heard a leader nor led since its start. */
  boolean awaitsFirstLeader() {
    return !leads && heardTerm == NO_TERM && ledUntilNanos == heardNanos;
  }

  long silenceNanos(long nowNanos) {
    return Math.min(nowNanos - ledUntilNanos, nowNanos - heardNanos);
  }
}
