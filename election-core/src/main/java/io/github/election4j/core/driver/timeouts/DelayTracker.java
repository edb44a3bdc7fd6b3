/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import static java.util.Objects.requireNonNull;

import io.github.election4j.core.driver.context.Delay;
import io.github.election4j.core.machine.MachineSettings;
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
   * The delay that is expected at all times for each running election. When a process closes, they
   * all have work sooner than a lease can stretch: with a lease of 150 ms that cost 26 of 45
   * leaderships.
   */
  private static final long NANOS_PER_ELECTION = TimeUnit.MILLISECONDS.toNanos(2);

  /** How long a delay counts that has recurred: see {@link DelayMemory}. */
  public static final Duration DEFAULT_PERIOD = Duration.ofMinutes(5);

  private final AtomicReference<DelayMemory> memory;
  private final AtomicInteger running = new AtomicInteger();

  /**
   * The promise that was reported last for the elections with one floor and ceiling. The key is no
   * record, whose first hash would initialise slow classes just when the process is short of time
   * or memory.
   */
  private final Map<List<Long>, Long> reported = new ConcurrentHashMap<>();

  public DelayTracker(Duration period) {
    memory = new AtomicReference<>(DelayMemory.empty(period.toNanos()));
  }

  void onDelay(Delay delay, long nowNanos) {
    memory.updateAndGet(before -> before.with(delay, nowNanos));
  }

  public void onElectionStarted() {
    running.incrementAndGet();
  }

  void onElectionEnded() {
    running.decrementAndGet();
  }

  /** The delay that the number of elections lets this process expect. */
  Delay expected() {
    return new Delay(Delay.Kind.ELECTIONS, running.get() * NANOS_PER_ELECTION);
  }

  Delay longest(long nowNanos) {
    return requireNonNull(memory.get()).longest(nowNanos).longer(expected());
  }

  /** Whether no other election with these settings has reported the change to this promise. */
  boolean isFirstToReport(MachineSettings settings, long promiseNanos) {
    List<Long> range = List.of(settings.promiseNanos(), settings.maxPromiseNanos());
    Long before = reported.put(range, promiseNanos);
    return before == null || before != promiseNanos;
  }
}
