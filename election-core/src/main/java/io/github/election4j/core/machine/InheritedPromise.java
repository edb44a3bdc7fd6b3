/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

/**
 * What a member has learned from the promise that its leader asks for (design, section 7 rule 7,
 * Inheriting). It asks for as much if it campaigns, and keeps that for {@code keepNanos}, in which
 * it can measure the delays itself. Immutable. Safety does not depend on it.
 *
 * <p>A promise counts only if the leader cannot have inherited it in turn, or a stretch would never
 * end while leaders change: it has outlasted any inheritance, or it has grown within the term.
 *
 * @param followedTerm the term whose leader this member follows, or {@link #NO_TERM}
 * @param askedNanos the promise that this leader asks for, which counts from {@code
 *     countsFromNanos}
 * @param keptNanos the promise of an earlier leader or of the warm-up, which counts until {@code
 *     keptUntilNanos}
 */
public record InheritedPromise(
    long keepNanos,
    long followedTerm,
    long askedNanos,
    long countsFromNanos,
    long keptNanos,
    long keptUntilNanos) {

  public static final long NO_TERM = -1;

  /**
   * The state at the start. Until {@code warmNanos} the process loads classes, and asks for twice
   * the configured promise: the lease of its votes would otherwise expire before its first
   * heartbeat is answered.
   */
  public static InheritedPromise initial(long keepNanos, MachineSettings settings, long warmNanos) {
    long doubled = settings.clamp(2 * settings.promiseNanos());
    return new InheritedPromise(keepNanos, NO_TERM, 0, 0, doubled, warmNanos);
  }

  /**
   * The state after a step that leaves this member following the leader of {@code term}, with the
   * promise {@code inForceNanos}; the same instance if nothing has changed.
   */
  public InheritedPromise after(
      long term, long inForceNanos, MachineSettings settings, long nowNanos) {
    long asked = term == NO_TERM ? 0 : inForceNanos;
    if (term != followedTerm) {
      boolean keeps = askedAt(nowNanos) >= keptAt(nowNanos);
      return new InheritedPromise(
          keepNanos,
          term,
          asked,
          nowNanos + 2 * keepNanos,
          keeps ? askedAt(nowNanos) : keptNanos,
          keeps ? nowNanos + keepNanos : keptUntilNanos);
    }
    if (asked == askedNanos) {
      return this;
    }
    // A short stretch mostly follows a single near miss, which must not slow later failovers.
    long countsFrom = settings.isLongPromise(asked) ? nowNanos : nowNanos + 2 * keepNanos;
    return new InheritedPromise(
        keepNanos,
        term,
        asked,
        asked > askedNanos ? countsFrom : countsFromNanos,
        keptNanos,
        keptUntilNanos);
  }

  /** The least promise that this member should ask for; 0 if it has inherited none. */
  public long nanos(long nowNanos) {
    return Math.max(askedAt(nowNanos), keptAt(nowNanos));
  }

  private long askedAt(long nowNanos) {
    return NanoTime.isDue(countsFromNanos, nowNanos) ? askedNanos : 0;
  }

  private long keptAt(long nowNanos) {
    return NanoTime.isDue(keptUntilNanos, nowNanos) ? 0 : keptNanos;
  }
}
