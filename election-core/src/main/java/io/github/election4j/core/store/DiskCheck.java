/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import io.github.election4j.core.platform.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Checks periodically that a disk would accept a write. A follower may save nothing for months, and
 * would otherwise find a broken disk only in the election that needs its vote. Thread-safe: a race
 * at most starts a check twice.
 */
public final class DiskCheck {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** A check that has not returned after this time counts as failed. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Clock clock;
  private final Supplier<CompletableFuture<?>> probe;
  private volatile CompletableFuture<?> latest = CompletableFuture.completedFuture(null);
  private volatile long startedNanos;
  private volatile Optional<String> fault = Optional.empty();

  /** {@code probe} starts one check, and must not block. */
  public DiskCheck(Clock clock, Supplier<CompletableFuture<?>> probe) {
    this.clock = clock;
    this.probe = probe;
    startedNanos = clock.nanoTime();
  }

  /** Returns why the latest check has failed, and starts the next check if it is due. */
  public Optional<String> poll() {
    CompletableFuture<?> check = latest;
    long ageNanos = clock.nanoTime() - startedNanos;
    if (check.isDone()) {
      fault =
          check.isCompletedExceptionally()
              ? Optional.of(String.valueOf(check.exceptionNow().getMessage()))
              : Optional.empty();
      if (ageNanos >= INTERVAL.toNanos()) {
        startedNanos = clock.nanoTime();
        latest = probe.get();
      }
    } else if (ageNanos >= TIMEOUT.toNanos()) {
      fault = Optional.of("the disk has not responded for " + TIMEOUT.toSeconds() + " s");
    }
    return fault;
  }
}
