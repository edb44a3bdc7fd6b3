/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.ElectionCounters.Writes;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionSettings.Timing;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Watches late timers, late replies and slow fsyncs, and advises timing that tolerates them. A
 * leader loses its lease if they are later than its settings allow. A warning comes at the first
 * excess, and again when it is worse by half. For any thread.
 *
 * <p>A process is slow while it starts, and no timing helps. So a late timer or peer causes a
 * warning only if it was late before, longer ago than a start takes. Writes are rare, so a slow one
 * counts as soon as this member's own start is over.
 */
final class LatencyWarnings {

  static final long START_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A peer that is late again after this time may have started again. */
  static final long FORGET_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static final double REPEAT_FACTOR = 1.5;
  private static final String TIMER = "";

  /** The next delay may be longer: the advice tolerates twice the worst so far. */
  private static final int MARGIN = 2;

  private enum Figure {
    TIMER,
    REPLY,
    WRITE
  }

  private final Timing timing;
  private final Duration lease;
  private final long toleratedNanos;
  private final LongSupplier clock;
  private final long startedAt;
  private final Consumer<String> warning;

  /** The worst value of each figure in a warning so far. */
  private final Map<Figure, Long> warned = new ConcurrentHashMap<>();

  /** When the timer, or a peer, was late first. */
  private final Map<String, Long> firstLateNanos = new ConcurrentHashMap<>();

  private volatile Writes writes = new Writes(0, Duration.ZERO, Duration.ZERO);

  LatencyWarnings(ElectionSettings settings, LongSupplier clock, Consumer<String> warning) {
    this.clock = clock;
    startedAt = clock.getAsLong();
    this.warning = warning;
    timing = settings.timing();
    lease = settings.lease().promise();
    toleratedNanos = toleratedLateness(settings).toNanos();
  }

  /**
   * How late a heartbeat of a leader, or a reply to it, may be before the lease from the heartbeat
   * before ends.
   */
  static Duration toleratedLateness(ElectionSettings settings) {
    double drift = settings.lease().maxClockDrift();
    double lease = settings.lease().promise().toNanos() * (1 - drift) / (1 + drift);
    return Duration.ofNanos((long) lease).minus(settings.timing().heartbeatInterval());
  }

  void onTimerLate(long nanos) {
    onLate(
        Figure.TIMER,
        TIMER,
        nanos,
        "a timer of this member woke up %d ms late; expected at most %d ms, or a leader loses its"
            + " lease; see what keeps the process from running (a busy or paused machine, a limit"
            + " on its processor time, garbage collection), or use %s on all members");
  }

  long toleratedNanos() {
    return toleratedNanos;
  }

  void onReplyLate(String peer, long nanos) {
    onLate(
        Figure.REPLY,
        peer,
        nanos,
        "'%s' answered after %%d ms; expected at most %%d ms, or a leader loses its lease; see to the network, and to the machine and the disk of that member, or use %%s on all members"
            .formatted(peer));
  }

  private void onLate(Figure figure, String source, long nanos, String template) {
    if (nanos <= toleratedNanos) {
      return;
    }
    long now = clock.getAsLong();
    long first =
        firstLateNanos.merge(
            source, now, (old, ignored) -> now - old > FORGET_AFTER_NANOS ? now : old);
    if (now - first > START_NANOS) {
      warnIfWorse(figure, nanos, Duration.ofNanos(toleratedNanos), template);
    }
  }

  void onWriteEnded(long nanos) {
    Duration took = Duration.ofNanos(nanos);
    long count = writes.count() + 1;
    Duration mean = writes.mean().plusNanos((nanos - writes.mean().toNanos()) / count);
    writes = new Writes(count, mean, Collections.max(List.of(writes.worst(), took)));
    if (nanos > timing.minElectionTimeout().toNanos()) {
      slowWrite(nanos, "took %%d ms (in the mean %d ms)".formatted(mean.toMillis()));
    }
  }

  void onWritePending(long nanos) {
    slowWrite(nanos, "has taken %d ms so far, and has not ended");
  }

  private void slowWrite(long nanos, String what) {
    if (clock.getAsLong() - startedAt <= START_NANOS) {
      return;
    }
    warnIfWorse(
        Figure.WRITE,
        nanos,
        timing.minElectionTimeout(),
        "a forced write "
            + what
            + "; expected less than the shortest election timeout of %d ms, or elections take"
            + " several attempts or do not end; see to the disk, or use %s on all members");
  }

  Writes writes() {
    return writes;
  }

  private void warnIfWorse(Figure figure, long nanos, Duration tolerated, String template) {
    Long before = warned.get(figure);
    if (nanos > tolerated.toNanos() && (before == null || nanos >= before * REPEAT_FACTOR)) {
      warned.put(figure, nanos);
      Duration took = Duration.ofNanos(nanos);
      long times = took.multipliedBy(MARGIN).dividedBy(tolerated) + 1;
      warning.accept(template.formatted(took.toMillis(), tolerated.toMillis(), stretched(times)));
    }
  }

  /**
   * Timing that tolerates {@code times} the delay: the first sufficient preset, or else all times
   * multiplied by the same number, so that every rule between them still holds.
   */
  private String stretched(long times) {
    Duration shortest = timing.minElectionTimeout().multipliedBy(times);
    for (Timing preset : List.of(Timing.SHARED, Timing.WIDE)) {
      if (preset.minElectionTimeout().compareTo(shortest) >= 0) {
        return "timing(%s), election after %d to %d ms,"
            .formatted(
                preset.equals(Timing.SHARED) ? "SHARED" : "WIDE",
                preset.minElectionTimeout().toMillis(),
                preset.maxElectionTimeout().toMillis());
      }
    }
    return "electionTimeout(%d ms, %d ms), heartbeatInterval(%d ms), lease(%d ms)"
        .formatted(
            shortest.toMillis(),
            timing.maxElectionTimeout().multipliedBy(times).toMillis(),
            timing.heartbeatInterval().multipliedBy(times).toMillis(),
            lease.multipliedBy(times).toMillis());
  }
}
