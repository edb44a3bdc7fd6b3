/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package benchmarks;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The work of a service that has a member in its process. */
final class Load {

  private static final int ROWS = 1_000_000;
  private static final int ROW_BYTES = 200;
  private static final int REPLACED_EACH_PERIOD = 400;
  private static final long REPLACE_PERIOD_NANOS = 10_000_000;

  private static final int BUSY_THREADS = 8;
  private static final long BURST_NANOS = 600_000_000;
  private static final long BURST_PERIOD_NANOS = 3_000_000_000L;

  private static final int STARTUP_THREADS = 3;
  private static final long STARTUP_NANOS = 3_000_000_000L;

  /** Keeps the compiler from removing the work of the startup. */
  private static volatile Row latest;

  private record Row(long id, String name, byte[] content) {}

  private Load() {}

  /** Prepares the load of that name, and returns what starts it. */
  static Runnable prepare(String name) {
    return switch (name) {
      case "none" -> () -> {};
      case "cache" -> filledCache();
      case "bursts" -> Load::startBursts;
      case "startup" -> {
        startLikeFramework();
        yield () -> {};
      }
      default ->
          throw new IllegalArgumentException(
              "--load " + name + "; expected none, cache, bursts or startup");
    };
  }

  /** Keeps the processors busy, as class loading and the compilers do while a service starts. */
  private static void startLikeFramework() {
    long began = System.nanoTime();
    IntStream.range(0, STARTUP_THREADS)
        .parallel()
        .forEach(thread -> {
          while (System.nanoTime() - began < STARTUP_NANOS) {
            latest = row(thread);
          }
        });
  }

  private static Runnable filledCache() {
    Map<Long, Row> cache = new ConcurrentHashMap<>();
    for (long id = 0; id < ROWS; id++) {
      cache.put(id, row(id));
    }
    return () -> repeat("cache", REPLACE_PERIOD_NANOS, () -> replaceSome(cache));
  }

  private static void replaceSome(Map<Long, Row> cache) {
    for (int count = 0; count < REPLACED_EACH_PERIOD; count++) {
      long id = ThreadLocalRandom.current().nextLong(ROWS);
      cache.put(id, row(id));
    }
  }

  private static Row row(long id) {
    return new Row(id, "row " + id, new byte[ROW_BYTES]);
  }

  private static void startBursts() {
    long first = System.nanoTime();
    for (int number = 0; number < BUSY_THREADS; number++) {
      start("burst-" + number, () -> burstForever(first));
    }
  }

  private static void burstForever(long first) {
    while (true) {
      long inPeriod = (System.nanoTime() - first) % BURST_PERIOD_NANOS;
      if (inPeriod >= BURST_NANOS) {
        LockSupport.parkNanos(BURST_PERIOD_NANOS - inPeriod);
      }
    }
  }

  /** At a fixed rate: work that a pause has delayed is made up for. */
  private static void repeat(String name, long periodNanos, Runnable work) {
    start(
        name,
        () -> {
          for (long due = System.nanoTime(); ; due += periodNanos) {
            LockSupport.parkNanos(due - System.nanoTime());
            work.run();
          }
        });
  }

  private static void start(String name, Runnable work) {
    Thread.ofPlatform().daemon().name(name).start(work);
  }
}
