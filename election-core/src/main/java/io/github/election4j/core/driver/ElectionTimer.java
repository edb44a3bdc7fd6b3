/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.driver.context.SerialExecutor;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.Scheduler;
import java.util.concurrent.TimeUnit;

/**
 * The one timer of an election. Each heartbeat postpones its deadline, so postponing schedules
 * nothing: the task for the earlier time runs, finds the new deadline, and schedules itself again.
 * Confined to the executor, except for {@link #lateNanos}.
 */
final class ElectionTimer {

  /** A leader's machine wants its heartbeats this fraction of the interval early. */
  static final int EARLY_DIVISOR = 10;

  /** The echoes of a beat have normally come after this fraction of the interval. */
  private static final int ECHO_DIVISOR = 5;

  /** A wake-up counts as late after this time. */
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** The time that a late wake-up leaves to the messages that have arrived meanwhile. */
  private static final long YIELD_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** What the timer reports, within tasks of the executor. */
  interface Listener {

    /**
     * The timer has woken up, {@code lateNanos} after it should, and is about to compare the
     * deadline with the clock. May {@link #set} another one.
     */
    void beforeCheck(long lateNanos);

    void onDeadline();

    void onLate(long lateNanos);
  }

  private final Clock clock;
  private final Scheduler scheduler;
  private final long intervalNanos;
  private final Listener listener;

  /** One instance, because each election schedules it several times a second. */
  private final Runnable wakeUp;

  private volatile boolean armed;
  private volatile long deadlineNanos;

  /** When the wake-up is due that counts, while {@link #armed}. Superseded ones still run. */
  private long wakeUpNanos;

  private boolean yielded;

  ElectionTimer(
      Clock clock,
      Scheduler scheduler,
      SerialExecutor executor,
      long intervalNanos,
      Listener listener) {
    this.clock = clock;
    this.scheduler = scheduler;
    this.intervalNanos = intervalNanos;
    this.listener = listener;
    Runnable task = this::onWakeUp;
    wakeUp = () -> executor.execute(task);
  }

  /**
   * Delays a leader's deadline to the next multiple of the interval if that is near. So all leaders
   * of a process come to send their heartbeats together.
   */
  static long alignToBeat(long atNanos, long intervalNanos) {
    long untilBeat = intervalNanos - Math.floorMod(atNanos, intervalNanos);
    return untilBeat <= intervalNanos / EARLY_DIVISOR ? atNanos + untilBeat : atNanos;
  }

  /**
   * When to wake up for a deadline. A beat will probably postpone a distant one, so all elections
   * check theirs in one wake-up, just after the last beat before it.
   */
  static long checkTime(long atNanos, long nowNanos, long intervalNanos) {
    long check = atNanos - Math.floorMod(atNanos - intervalNanos / ECHO_DIVISOR, intervalNanos);
    return check - nowNanos > 0 && atNanos - nowNanos > intervalNanos ? check : atNanos;
  }

  /** Replaces the deadline. One that has passed is due now, and does not count as late. */
  void set(long atNanos) {
    long now = clock.nanoTime();
    deadlineNanos = atNanos - now < 0 ? now : atNanos;
    yielded = false;
    if (!armed || deadlineNanos - wakeUpNanos < 0) {
      armed = true;
      scheduleWakeUp(deadlineNanos);
    }
  }

  void cancel() {
    armed = false;
  }

  private void scheduleWakeUp(long atNanos) {
    wakeUpNanos = checkTime(atNanos, clock.nanoTime(), intervalNanos);
    scheduler.scheduleAt(wakeUpNanos, wakeUp);
  }

  private boolean isWakeUpDue() {
    return armed && clock.nanoTime() - wakeUpNanos >= 0;
  }

  private void onWakeUp() {
    if (isWakeUpDue()) {
      listener.beforeCheck(clock.nanoTime() - wakeUpNanos);
      checkDeadline();
    }
  }

  /** Reports the deadline if it has passed. Also makes up for a wake-up that was lost. */
  void checkDeadline() {
    if (!isWakeUpDue()) {
      return;
    }
    long lateNanos = lateNanos();
    if (lateNanos < 0) {
      scheduleWakeUp(deadlineNanos);
    } else if (lateNanos > LATE_NANOS && !yielded) {
      // The process has paused, and messages have arrived meanwhile. They are processed first,
      // once, before a peer counts as silent (design, section 4 rule 11, Late wake-ups).
      yielded = true;
      listener.onLate(lateNanos);
      scheduleWakeUp(clock.nanoTime() + YIELD_NANOS);
    } else {
      cancel();
      listener.onDeadline();
    }
  }

  /** The time since the deadline; zero or less if it has not passed. For any thread. */
  long lateNanos() {
    return armed ? clock.nanoTime() - deadlineNanos : 0;
  }
}
