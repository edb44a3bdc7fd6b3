/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static java.util.Objects.requireNonNull;

import io.github.election4j.core.machine.Delay;
import io.github.election4j.core.machine.DelayMemory;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.platform.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The recent delays of one process. All its elections report here, and all stretch their times by
 * the longest delay (design, section 7, Stretching). For any thread.
 */
public final class DelayTracker {

  /**
   * The delay that each running election adds when all have work at once: at a start, or when a
   * process closes or returns. That comes faster than a measured delay can stretch a lease.
   */
  private static final long BUSY_NANOS_PER_ELECTION = TimeUnit.MILLISECONDS.toNanos(2);

  /**
   * Up to this many elections, that delay is expected at all times, because a shorter lease ends
   * before it has stretched: the close of one of three processes cost 26 of 45 leaderships.
   */
  private static final int MAX_ALWAYS_BUSY_ELECTIONS = 50;

  /** The delay for each of more elections while no process is busy. */
  private static final long IDLE_NANOS_PER_ELECTION = TimeUnit.MICROSECONDS.toNanos(750);

  /** A process is busy for this fraction of a period, 15 s, after the latest sign of it. */
  private static final int BUSY_TIMES_PER_PERIOD = 20;

  /** 45 s, so that a promise inherited while a process was busy has ended a minute later. */
  private static final int INHERITANCE_BUSY_TIMES = 3;

  /**
   * When delays count.
   *
   * @param warmUp how long after its start a process is slow only because it loads classes
   * @param period a delay that returns is remembered for one to two of these
   */
  public record Periods(Duration warmUp, Duration period) {
    public static final Periods DEFAULTS =
        new Periods(Duration.ofSeconds(3), Duration.ofMinutes(5));
  }

  private final long warmNanos;
  private final AtomicReference<DelayMemory> history;
  private final AtomicInteger running = new AtomicInteger();
  private final long busyNanos;
  private final AtomicReference<Busy> busy;

  /**
   * The longest delays while a process starts, closes or returns. The measured one counts for
   * longer, because its cause may be another one and go on: the lease must not shrink before that
   * delay has been measured again.
   */
  private record Busy(Delay expected, long untilNanos, Delay measured, long measuredUntilNanos) {

    Delay expectedAt(long nowNanos) {
      return nowNanos - untilNanos < 0 ? expected : Delay.NONE;
    }

    Delay measuredAt(long nowNanos) {
      return nowNanos - measuredUntilNanos < 0 ? measured : Delay.NONE;
    }

    Busy withMeasured(Delay delay) {
      return new Busy(expected, untilNanos, measured.longer(delay), measuredUntilNanos);
    }
  }

  /**
   * The promise that was reported last for the elections with one floor and ceiling. The key is no
   * record, whose first hash would initialise slow classes just when the process is short of time
   * or memory.
   */
  private final Map<List<Long>, Long> reported = new ConcurrentHashMap<>();

  DelayTracker(Clock clock, Periods periods) {
    long now = clock.nanoTime();
    warmNanos = now + periods.warmUp().toNanos();
    busyNanos = periods.period().toNanos() / BUSY_TIMES_PER_PERIOD;
    busy = new AtomicReference<>(new Busy(Delay.NONE, now, Delay.NONE, now));
    history = new AtomicReference<>(DelayMemory.begin(now, periods.period().toNanos()));
  }

  /**
   * Remembers a measured delay, except during the warm-up: every start of a JVM would otherwise
   * slow down the failovers that follow. A delay during a {@link Busy} period is expected, so it is
   * forgotten soon after that period, unless it is {@linkplain Delay#isLasting lasting}.
   */
  void onMeasured(Delay delay, long nowNanos) {
    if (nowNanos - warmNanos < 0) {
      return;
    }
    Busy present = requireNonNull(busy.get());
    if (nowNanos - present.untilNanos() < 0 && !delay.isLasting()) {
      busy.updateAndGet(before -> before.withMeasured(delay));
    } else {
      remember(delay, nowNanos);
    }
  }

  void remember(Delay delay, long nowNanos) {
    history.updateAndGet(before -> before.with(delay, nowNanos));
  }

  void onElectionStarted(long nowNanos) {
    running.incrementAndGet();
    onBusy(nowNanos);
  }

  void onElectionEnded(long nowNanos) {
    onBusy(nowNanos);
    running.decrementAndGet();
  }

  /** This process or a peer starts, closes, dies or returns. */
  void onBusy(long nowNanos) {
    Delay expected = new Delay(Delay.Kind.ELECTIONS, running.get() * BUSY_NANOS_PER_ELECTION);
    busy.updateAndGet(
        before ->
            new Busy(
                before.expectedAt(nowNanos).longer(expected),
                nowNanos + busyNanos,
                before.measuredAt(nowNanos),
                nowNanos + 2 * busyNanos));
  }

  Delay longest(long nowNanos) {
    int elections = running.get();
    long idleNanos =
        Math.max(
            Math.min(elections, MAX_ALWAYS_BUSY_ELECTIONS) * BUSY_NANOS_PER_ELECTION,
            elections * IDLE_NANOS_PER_ELECTION);
    Busy latest = requireNonNull(busy.get());
    return requireNonNull(history.get())
        .longest(nowNanos)
        .longer(latest.expectedAt(nowNanos))
        .longer(latest.measuredAt(nowNanos))
        .longer(new Delay(Delay.Kind.ELECTIONS, idleNanos));
  }

  /** When the warm-up of this process ends. */
  long warmNanos() {
    return warmNanos;
  }

  /** For how long the promise of a former leader counts. */
  long inheritanceNanos() {
    return INHERITANCE_BUSY_TIMES * busyNanos;
  }

  /** Whether no other election with these settings has reported the change to this promise. */
  boolean isFirstToReport(MachineSettings settings, long promiseNanos) {
    List<Long> range = List.of(settings.promiseNanos(), settings.maxPromiseNanos());
    Long before = reported.put(range, promiseNanos);
    return before == null || before != promiseNanos;
  }
}
