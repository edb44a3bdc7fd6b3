/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.platform.DiskExecutor;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.core.testkit.Invariant;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The core's platform in a simulated process. Timers and handed-over tasks have a thread each, as
 * in production, so that one can stall while the transport's thread goes on. The platform of the
 * simulation of messages has no such threads: it pauses a process as a whole.
 */
final class CorePlatform implements Platform, Scheduler {

  private static final Instant FIRST_WALL_TIME = Instant.parse("2026-01-01T00:00:00Z");
  private static final int PROCESSORS = 2;

  private final RunContext run;
  private final SimulatedProcess process;
  private final SimulatedDisk disk;
  private final SimulatedThread timer;
  private final SimulatedThread steps;
  private final long originNanos;
  private Instant wallOrigin;

  CorePlatform(RunContext run, SimulatedProcess process, SimulatedDisk disk) {
    this.run = run;
    this.process = process;
    this.disk = disk;
    timer = process.newThread();
    steps = process.newThread();
    originNanos = process.nanoTime();
    wallOrigin = FIRST_WALL_TIME.plusNanos(run.now());
  }

  void moveWallClock(long nanos) {
    wallOrigin = wallOrigin.plusNanos(nanos);
  }

  List<SimulatedThread> threads() {
    return List.of(timer, steps);
  }

  /** Reads before a preemption: a time that is outdated when it is used is the dangerous case. */
  @Override
  public long nanoTime() {
    long now = process.nanoTime();
    run.preemption().onClockRead();
    return now;
  }

  @Override
  public Instant wallTime() {
    return wallOrigin.plusNanos(process.nanoTime() - originNanos);
  }

  @Override
  public Scheduler newScheduler() {
    return this;
  }

  /**
   * A task runs at once, and its thread then stays busy until the fsyncs of that task have ended.
   */
  @Override
  public DiskExecutor newDiskExecutor(ClassLoader loader) {
    SimulatedThread thread = process.newThread();
    return new DiskExecutor() {
      @Override
      public void execute(Runnable task) {
        thread.execute(() -> {
          task.run();
          thread.stallUntil(disk.idleAt());
        });
      }

      @Override
      public void shutdown() {
        thread.execute(thread::end);
      }
    };
  }

  @Override
  public Thread newPlatformThread(String name, Runnable body) {
    throw new UnsupportedOperationException(
        "thread '%s' would make the run unrepeatable".formatted(name));
  }

  @Override
  public Thread newVirtualThread(String name, Runnable body) {
    return newPlatformThread(name, body);
  }

  @Override
  public void park(long nanos) {
    run.findings().report(Invariant.TIME_GOES_ON, "a simulated thread waits for a verdict");
    throw new UnsupportedOperationException("a task blocks; expected no wait");
  }

  @Override
  public RandomGenerator newRandom() {
    return run.dice().split();
  }

  @Override
  public long nextSecret() {
    return run.dice().anyLong();
  }

  @Override
  public int availableProcessors() {
    return PROCESSORS;
  }

  @Override
  public boolean isHeapFull() {
    return false;
  }

  @Override
  public void execute(Runnable task) {
    steps.execute(task);
  }

  @Override
  public void schedule(long delayNanos, Runnable task) {
    scheduleAt(process.nanoTime() + delayNanos, task);
  }

  @Override
  public void scheduleAt(long atNanos, Runnable task) {
    timer.executeAt(process.trueTimeOf(atNanos), task);
  }

  @Override
  public void everySecond(BooleanSupplier task) {
    schedule(
        SECOND,
        () -> {
          if (task.getAsBoolean()) {
            everySecond(task);
          }
        });
  }

  @Override
  public void executeBlocking(String name, ClassLoader loader, Runnable task) {
    process.newThread().execute(task);
  }

  @Override
  public void shutdown() {
    timer.end();
    steps.execute(steps::end);
  }
}
