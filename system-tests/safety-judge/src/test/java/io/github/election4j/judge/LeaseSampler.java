/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.Leadership;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Samples the leaderships of a member process and reports when they were valid. */
final class LeaseSampler implements Runnable {

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(4);

  /** Samples in between are not reported, except for the last valid one. */
  private static final long REPORT_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  /** An ended leadership is sampled for this long, in case it becomes valid again. */
  private static final long RETENTION_NANOS = Stretching.CEILING.multipliedBy(5).toNanos();

  private static final class Sampled {
    final String group;
    final Leadership leadership;
    Optional<Report.Active> unreported = Optional.empty();
    long reportedNanos = System.nanoTime();

    Sampled(String group, Leadership leadership) {
      this.group = group;
      this.leadership = leadership;
    }
  }

  private final Queue<Sampled> sampled = new ConcurrentLinkedQueue<>();
  private final long stallNanos;

  /** A gap of {@code stall} between two samples is reported as a {@link Report.Stall}. */
  LeaseSampler(Duration stall) {
    stallNanos = stall.toNanos();
  }

  void add(String group, Leadership leadership) {
    sample(group, leadership).ifPresent(Report::send);
    sampled.add(new Sampled(group, leadership));
  }

  @Override
  public void run() {
    while (true) {
      long start = System.nanoTime();
      for (Sampled each : sampled) {
        sampleAgain(each);
      }
      Time.pass(SAMPLE_INTERVAL);
      if (System.nanoTime() - start > stallNanos) {
        new Report.Stall().send();
      }
    }
  }

  private void sampleAgain(Sampled each) {
    Optional<Report.Active> sample = sample(each.group, each.leadership);
    long now = System.nanoTime();
    if (sample.isPresent()) {
      each.unreported = sample;
    }
    if (each.unreported.isEmpty()) {
      if (now - each.reportedNanos > RETENTION_NANOS) {
        sampled.remove(each);
      }
    } else if (sample.isEmpty() || now - each.reportedNanos > REPORT_INTERVAL_NANOS) {
      each.unreported.get().send();
      each.unreported = Optional.empty();
      each.reportedNanos = now;
    }
  }

  private static Optional<Report.Active> sample(String group, Leadership leadership) {
    long before = System.nanoTime();
    boolean valid = leadership.isValid();
    long remaining = leadership.remaining().toNanos();
    long after = System.nanoTime();
    return valid || remaining > 0
        ? Optional.of(new Report.Active(group, leadership.term(), before, after, remaining))
        : Optional.empty();
  }
}
