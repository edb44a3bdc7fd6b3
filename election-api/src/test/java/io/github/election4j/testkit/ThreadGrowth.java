/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Counts the platform threads that a large number of {@code Election} instances use. No other test
 * may run at the same time.
 */
public final class ThreadGrowth {

  public static final int ELECTIONS = 1_000;

  private static final int MAX_AT_REST = 10;

  /**
   * The maximum number of additional threads while the {@code Election} instances start. The limit
   * is far above the usual peak, because extra threads are started while existing threads wait for
   * a processor.
   */
  private static final int MAX_AT_PEAK = ELECTIONS / 4;

  private ThreadGrowth() {}

  /**
   * Starts {@link #ELECTIONS} single-member {@code Election} instances, waits until every member is
   * a leader and {@code served} is true, and closes the instances. Fails if the number of threads
   * grows with the number of instances.
   */
  public static void assertBounded(
      UnaryOperator<ElectionBuilder> describe, BooleanSupplier served) {
    int before = threads();
    AtomicInteger peak = new AtomicInteger();
    List<ElectionBuilder> builders =
        IntStream.range(0, ELECTIONS).mapToObj(ThreadGrowth::alone).map(describe).toList();
    CompletableFuture<List<Election>> started =
        CompletableFuture.supplyAsync(
            () -> Election.startAll(builders), Thread::startVirtualThread);
    try {
      Await.until(
          "all lead and are served",
          () -> {
            peak.accumulateAndGet(threads() - before, Math::max);
            return started.isDone()
                && started.join().stream().allMatch(Election::isLeader)
                && served.getAsBoolean();
          });
      assertTrue(peak.get() <= MAX_AT_PEAK, () -> peak + " threads were added during the start");
      Await.until(
          "few threads are left",
          () -> threads() - before <= MAX_AT_REST,
          () -> threads() - before);
    } finally {
      started.thenAccept(Election::closeAll).join();
    }
  }

  private static ElectionBuilder alone(int number) {
    return Election.builder("a")
        .group("many-" + number)
        .member("a", "many-" + number)
        .transport("inmemory")
        .timing(ElectionSettings.Timing.WIDE)
        .rehearse(false);
  }

  /**
   * Returns the number of threads that belong to the library. Carrier threads are not counted,
   * because their number depends on the number of processors.
   */
  private static int threads() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread[] all = new Thread[root.activeCount() + ELECTIONS];
    return (int)
        IntStream.range(0, root.enumerate(all))
            .filter(index -> all[index].getName().startsWith("election-"))
            .count();
  }
}
