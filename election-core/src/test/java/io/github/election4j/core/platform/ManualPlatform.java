/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * A platform whose clocks and timers move only when a test says so. Its threads are real, so that
 * listeners, tasks and a blocking store run as in production.
 */
public final class ManualPlatform implements Platform {

  private static final Platform SYSTEM = SystemPlatform.INSTANCE;

  /** Runs after each reading of the monotonic clock within {@link #runPreempted}. */
  private static final ScopedValue<Runnable> AFTER_READING = ScopedValue.newInstance();

  /** Timers with equal values of {@code wakeUp} run in one batch in the real scheduler. */
  private record Timer(long atNanos, long sequence, String wakeUp, Runnable task) {}

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong wallAheadNanos = new AtomicLong();
  private final AtomicLong sequence = new AtomicLong();
  private final AtomicLong schedulers = new AtomicLong();
  private final Queue<Timer> timers =
      new PriorityBlockingQueue<>(
          1, Comparator.comparingLong(Timer::atNanos).thenComparingLong(Timer::sequence));
  private final Queue<BooleanSupplier> periodic = new ConcurrentLinkedQueue<>();
  private final Queue<Error> readingFailures = new ConcurrentLinkedQueue<>();
  private final boolean hasStepThread;
  private volatile boolean heapFull;
  private volatile String wakeUp = "";

  public ManualPlatform() {
    this(true);
  }

  private ManualPlatform(boolean hasStepThread) {
    this.hasStepThread = hasStepThread;
  }

  /**
   * Returns a platform on which {@link Scheduler#execute} runs the task on the calling thread. If
   * the store and the transport also reply at once, the test's thread takes every step.
   */
  public static ManualPlatform withoutStepThread() {
    return new ManualPlatform(false);
  }

  /**
   * Identifies the latest wake-up of a timer. Tasks share a wake-up only if they were passed to
   * {@link Scheduler#scheduleAt} of the same scheduler with the same time.
   */
  public String wakeUp() {
    return wakeUp;
  }

  /** Advances the clock, and runs each timer on the calling thread when its time has come. */
  public void elapse(Duration time) {
    elapse(time, () -> {});
  }

  /**
   * As {@link #elapse(Duration)}, and runs {@code awaitStep} after each timer. A timer may leave
   * its step to another thread, which would find it late if the clock advanced meanwhile.
   */
  public void elapse(Duration time, Runnable awaitStep) {
    long end = nanos.get() + time.toNanos();
    while (!timers.isEmpty() && timers.element().atNanos() <= end) {
      Timer next = timers.remove();
      nanos.accumulateAndGet(next.atNanos(), Math::max);
      wakeUp = next.wakeUp();
      next.task().run();
      awaitStep.run();
    }
    nanos.accumulateAndGet(end, Math::max);
  }

  /** Advances the clock without running timers, as when the process is paused. */
  public void pause(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  /** Advances only the wall clock, as when the machine is suspended. */
  public void suspend(Duration time) {
    wallAheadNanos.addAndGet(time.toNanos());
  }

  /** Runs the tasks of {@link Scheduler#everySecond} once. */
  public void tick() {
    periodic.removeIf(task -> !task.getAsBoolean());
  }

  /** The next reading of the monotonic clock throws {@code failure}. */
  public void failNextReading(Error failure) {
    readingFailures.add(failure);
  }

  /**
   * Runs {@code work} on the calling thread, and runs {@code preemption} as soon as that thread has
   * read the monotonic clock {@code readings} times. Returns false if there are fewer readings.
   */
  public boolean runPreempted(Runnable work, int readings, Runnable preemption) {
    AtomicInteger count = new AtomicInteger();
    Runnable afterReading =
        () -> {
          if (count.incrementAndGet() == readings) {
            preemption.run();
          }
        };
    ScopedValue.where(AFTER_READING, afterReading).run(work);
    return count.get() >= readings;
  }

  public void fillHeap() {
    heapFull = true;
  }

  @Override
  public long nanoTime() {
    Error failure = readingFailures.poll();
    if (failure != null) {
      throw failure;
    }
    long now = nanos.get();
    if (AFTER_READING.isBound()) {
      AFTER_READING.get().run();
    }
    return now;
  }

  @Override
  public Instant wallTime() {
    // As with real clocks, no two readings give exactly the same offset.
    return Instant.EPOCH.plusNanos(nanos.get() + wallAheadNanos.addAndGet(-1_000));
  }

  @Override
  public Scheduler newScheduler() {
    return new ManualScheduler(SYSTEM.newScheduler());
  }

  @Override
  public DiskExecutor newDiskExecutor(ClassLoader loader) {
    return SYSTEM.newDiskExecutor(loader);
  }

  @Override
  public Thread newPlatformThread(String name, Runnable body) {
    return SYSTEM.newPlatformThread(name, body);
  }

  @Override
  public Thread newVirtualThread(String name, Runnable body) {
    return SYSTEM.newVirtualThread(name, body);
  }

  @Override
  public Thread newInheritingThread(boolean virtual, String name, Runnable body) {
    return SYSTEM.newInheritingThread(virtual, name, body);
  }

  @Override
  public RandomGenerator newRandom() {
    return new SplittableRandom(1);
  }

  @Override
  public long nextSecret() {
    return sequence.incrementAndGet();
  }

  @Override
  public int availableProcessors() {
    return 2;
  }

  @Override
  public boolean isHeapFull() {
    return heapFull;
  }

  private final class ManualScheduler implements Scheduler {

    private final Scheduler threads;
    private final String name = "scheduler " + schedulers.incrementAndGet();

    ManualScheduler(Scheduler threads) {
      this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
      if (hasStepThread) {
        threads.execute(task);
      } else {
        task.run();
      }
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
      long number = sequence.incrementAndGet();
      timers.add(new Timer(nanos.get() + delayNanos, number, "timer " + number, task));
    }

    @Override
    public void scheduleAt(long atNanos, Runnable task) {
      timers.add(new Timer(atNanos, sequence.incrementAndGet(), name + " at " + atNanos, task));
    }

    @Override
    public void everySecond(BooleanSupplier task) {
      periodic.add(task);
    }

    @Override
    public void executeBlocking(String name, ClassLoader loader, Runnable task) {
      threads.executeBlocking(name, loader, task);
    }

    @Override
    public void shutdown() {
      threads.shutdown();
    }
  }
}
