/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.internal.log.SharedThreads;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/** The platform of a real process. */
public final class SystemPlatform implements Platform {

  public static final SystemPlatform INSTANCE = new SystemPlatform();

  /**
   * The heap counts as full with less than this fraction free. The serial and the parallel
   * collector keep a survivor space of a thirtieth or more empty.
   */
  private static final int FULL_HEAP_DIVISOR = 16;

  private static final String STORE_THREAD = "election-store";

  /**
   * Made on first use, because a native image must not contain its seed. Racing threads may each
   * make one.
   */
  private volatile Optional<SecureRandom> secrets = Optional.empty();

  /** Votes wait for this one, so it starts at least 1,280 calls a second, however slow they are. */
  private final ThreadLimiter storeLimiter =
      new ThreadLimiter(this, "election-store-dispatcher", 32, Duration.ofMillis(25));

  private SystemPlatform() {}

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Instant wallTime() {
    return Instant.now();
  }

  @Override
  public Scheduler newScheduler() {
    return SystemScheduler.start(this);
  }

  @Override
  public DiskExecutor newDiskExecutor(ClassLoader loader) {
    return diskExecutor(body -> {
      Thread made = newPlatformThread(STORE_THREAD, body);
      made.setContextClassLoader(loader);
      return made;
    });
  }

  @Override
  public DiskExecutor newInheritingDiskExecutor() {
    return new OnDemandExecutor(storeLimiter, new InheritingThreads(this, STORE_THREAD));
  }

  private static DiskExecutor diskExecutor(ThreadFactory factory) {
    ExecutorService thread = Executors.newFixedThreadPool(1, factory);
    return new DiskExecutor() {
      @Override
      public void execute(Runnable task) {
        thread.execute(task);
      }

      @Override
      public void shutdown() {
        thread.shutdown();
      }
    };
  }

  @Override
  public Thread newPlatformThread(String name, Runnable body) {
    return SharedThreads.unstarted(builder(false, name), MemberLog.passOnSilence(body));
  }

  @Override
  public Thread newVirtualThread(String name, Runnable body) {
    return SharedThreads.unstarted(builder(true, name), MemberLog.passOnSilence(body));
  }

  @Override
  public Thread newInheritingThread(boolean virtual, String name, Runnable body) {
    return builder(virtual, name).unstarted(MemberLog.passOnSilence(body));
  }

  private static Thread.Builder builder(boolean virtual, String name) {
    return virtual ? Thread.ofVirtual().name(name) : Thread.ofPlatform().daemon().name(name);
  }

  @Override
  public RandomGenerator newRandom() {
    return new SplittableRandom();
  }

  @Override
  public long nextSecret() {
    if (secrets.isEmpty()) {
      secrets = Optional.of(new SecureRandom());
    }
    return secrets.orElseThrow().nextLong();
  }

  @Override
  public int availableProcessors() {
    return Runtime.getRuntime().availableProcessors();
  }

  @Override
  public boolean isHeapFull() {
    Runtime runtime = Runtime.getRuntime();
    long max = runtime.maxMemory();
    return max - runtime.totalMemory() + runtime.freeMemory() < max / FULL_HEAP_DIVISOR;
  }
}
