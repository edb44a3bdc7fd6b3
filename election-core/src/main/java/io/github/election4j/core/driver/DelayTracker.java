/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static java.util.Objects.requireNonNull;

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
   * The delay that is expected at all times for each running election. When a process closes, they
   * all have work sooner than a lease can stretch: at the configured times that cost 26 of 45
   * leaderships.
   */
  private static final long NANOS_PER_ELECTION = TimeUnit.MILLISECONDS.toNanos(2);

  /**
   * When delays count.
   *
   * @param warmUp how long a process is slow only because it loads classes: after its start, and
   *     after {@link DelayTracker#onPeerHeard}
   * @param period how long a delay counts that has recurred: see {@link DelayMemory}
   */
  public record Periods(Duration warmUp, Duration period) {
    public static final Periods DEFAULTS =
        new Periods(Duration.ofSeconds(3), Duration.ofMinutes(5));
  }

  private final long warmUpNanos;
  private volatile boolean hasHeardPeer;
  private volatile long warmUpEndNanos;
  private final AtomicReference<DelayMemory> memory;
  private final AtomicInteger running = new AtomicInteger();

  /**
   * The promise that was reported last for the elections with one floor and ceiling. The key is no
   * record, whose first hash would initialise slow classes just when the process is short of time
   * or memory.
   */
  private final Map<List<Long>, Long> reported = new ConcurrentHashMap<>();

  DelayTracker(Clock clock, Periods periods) {
    warmUpNanos = periods.warmUp().toNanos();
    warmUpEndNanos = clock.nanoTime() + warmUpNanos;
    memory = new AtomicReference<>(DelayMemory.empty(periods.period().toNanos()));
  }

  void onDelay(Delay delay, long nowNanos) {
    if (delay.kind().countsInWarmUp || !isWarmingUp(nowNanos)) {
      memory.updateAndGet(before -> before.with(delay, nowNanos));
    }
  }

  /**
   * The code of an election is cold until the first message from a peer, which a replica may get
   * only after its bootstrap wait. That message starts the warm-up again, unless half of it
   * remains, which is enough for an election.
   */
  void onPeerHeard(long nowNanos) {
    if (hasHeardPeer) {
      return;
    }
    if (warmUpEndNanos - nowNanos < warmUpNanos / 2) {
      warmUpEndNanos = nowNanos + warmUpNanos;
    }
    // Last, so that another election that returns above finds the new warmUpEndNanos.
    hasHeardPeer = true;
  }

  void onElectionStarted() {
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

  boolean isWarmingUp(long nowNanos) {
    return nowNanos - warmUpEndNanos < 0;
  }

  /** For how long a single near miss counts. */
  long briefNanos() {
    return requireNonNull(memory.get()).briefNanos();
  }

  /** Whether no other election with these settings has reported the change to this promise. */
  boolean isFirstToReport(MachineSettings settings, long promiseNanos) {
    List<Long> range = List.of(settings.promiseNanos(), settings.maxPromiseNanos());
    Long before = reported.put(range, promiseNanos);
    return before == null || before != promiseNanos;
  }
}
