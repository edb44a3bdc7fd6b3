/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Wakes an election at the latest moment that it has set. Each heartbeat postpones that moment, and
 * does not touch the timer, which looks again at the earlier one. Used within steps alone, except
 * for {@link #lateNanos}.
 */
final class ElectionTimer {

  /** A wake-up counts as late after this time. */
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** The time that a late wake-up leaves to received messages. */
  private static final long YIELD_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** The machine of a leader sends its heartbeats early, by this part of the interval. */
  static final int EARLY_DIVISOR = 10;

  /** By this part of the interval after a beat, the answers have come. */
  private static final int ANSWERED_PART = 5;

  private final Host host;
  private final Clock clocks;
  private final long beatNanos;
  private final Runnable beforeLook;
  private final Runnable wakeUp;
  private final LongConsumer late;

  private volatile boolean set;
  private volatile long wantedNanos;

  /** Whether a timer is wanted, and for when. */
  private boolean timed;

  private long timerNanos;

  /** The timers that have not rung yet: the wanted one, and older ones, which ring in vain. */
  private int pending;

  private final Runnable ringing;
  private boolean yielded;

  /**
   * An alarm that is not set. It looks at the clock at the multiples of an interval, together with
   * others. The action before each look may set it anew. Late wake-ups are reported.
   */
  ElectionTimer(
      Host host,
      SerialExecutor executor,
      Clock clocks,
      long beatNanos,
      Runnable beforeLook,
      Runnable wakeUp,
      LongConsumer late) {
    this.host = host;
    this.clocks = clocks;
    this.beatNanos = beatNanos;
    this.beforeLook = beforeLook;
    this.wakeUp = wakeUp;
    this.late = late;
    Runnable step = this::ring;
    ringing = () -> executor.execute(step);
  }

  /**
   * The moment to wake a leader that has set this one. All leaders of a process send their
   * heartbeats together, at the multiples of the interval, so an early leader waits for the others.
   */
  static long alignToBeat(long atNanos, long intervalNanos) {
    long untilBeat = intervalNanos - Math.floorMod(atNanos, intervalNanos);
    return untilBeat <= intervalNanos / EARLY_DIVISOR ? atNanos + untilBeat : atNanos;
  }

  /**
   * When to look at the clock for a moment. Heartbeats and their answers mostly postpone it, so all
   * look together after those of the beat before, and then at the moment itself.
   */
  static long checkTime(long atNanos, long nowNanos, long intervalNanos) {
    long look = atNanos - Math.floorMod(atNanos - intervalNanos / ANSWERED_PART, intervalNanos);
    return look - nowNanos > 0 && atNanos - nowNanos > intervalNanos ? look : atNanos;
  }

  /**
   * Sets it to a moment of the monotonic clock, in place of the one before. A moment that has
   * passed is due now, and the wake-up is not late.
   */
  void set(long atNanos) {
    long now = clocks.nanoTime();
    wantedNanos = atNanos - now < 0 ? now : atNanos;
    set = true;
    yielded = false;
    if (!timed || wantedNanos - timerNanos < 0) {
      begin(wantedNanos);
    }
  }

  private void begin(long atNanos) {
    long now = clocks.nanoTime();
    timed = true;
    timerNanos = checkTime(atNanos, now, beatNanos);
    pending++;
    host.ringAt(timerNanos, Math.max(0, timerNanos - now), ringing);
  }

  private void ring() {
    pending--;
    // The last one is the wanted one, should the clocks differ.
    if (timed && (pending == 0 || clocks.nanoTime() - timerNanos >= 0)) {
      beforeLook.run();
      checkDeadline();
    }
  }

  /** Wakes the election up if it is time. */
  void checkDeadline() {
    if (!set) {
      return;
    }
    long lateNanos = lateNanos();
    if (clocks.nanoTime() - timerNanos < 0) {
      begin(timerNanos);
    } else if (lateNanos < 0) {
      begin(wantedNanos);
    } else if (lateNanos > LATE_NANOS && !yielded) {
      // This process stood still, and messages have arrived meanwhile. They are processed first,
      // once, before any member counts as silent (design, section 4 rule 11).
      yielded = true;
      late.accept(lateNanos);
      begin(clocks.nanoTime() + YIELD_NANOS);
    } else {
      cancel();
      wakeUp.run();
    }
  }

  /** How late it is; zero or less if it is not. For any thread. */
  long lateNanos() {
    return set ? clocks.nanoTime() - wantedNanos : 0;
  }

  void cancel() {
    set = false;
    timed = false;
  }
}
