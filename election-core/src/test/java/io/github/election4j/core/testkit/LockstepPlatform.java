/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.testkit;

import io.github.election4j.core.platform.DiskExecutor;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * Adds threads to a {@link SimulatedPlatform}, for code that blocks. A thread runs as an occurrence
 * of the {@link Timeline}, which waits until the thread {@linkplain #park parks} or ends. So only
 * one thread runs at a time, and a run stays repeatable. A thread must not block in any other way.
 */
public final class LockstepPlatform implements Platform, AutoCloseable {

  private final SimulatedPlatform process;
  private final Timeline timeline;
  private final Scheduler scheduler;

  /** For each thread that has not ended, the permit that lets the thread run. */
  private final Map<Thread, Semaphore> turns = new LinkedHashMap<>();

  private final Semaphore turnEnded = new Semaphore(0);
  private boolean closed;

  /** Unwinds a thread. An {@code Error}, so that the code under test does not handle it. */
  private static final class Closed extends Error {
    private static final long serialVersionUID = 1L;
  }

  public LockstepPlatform(SimulatedPlatform process, Timeline timeline) {
    this.process = process;
    this.timeline = timeline;
    scheduler = process.newScheduler();
  }

  /** The caller must start the thread within the present occurrence. */
  @Override
  public Thread newVirtualThread(String name, Runnable body) {
    Semaphore turn = new Semaphore(0);
    Thread thread = Thread.ofVirtual().name(name).unstarted(() -> run(turn, body));
    turns.put(thread, turn);
    unpark(thread);
    return thread;
  }

  private void run(Semaphore turn, Runnable body) {
    try {
      awaitTurn(turn);
      body.run();
    } catch (Closed unwound) {
      // The run is over.
    } catch (RuntimeException failure) {
      timeline.fail(failure);
    } catch (Error failure) {
      timeline.fail(new IllegalStateException(failure));
    } finally {
      turns.remove(Thread.currentThread());
      turnEnded.release();
    }
  }

  @Override
  public void park(long nanos) {
    Thread self = Thread.currentThread();
    Semaphore turn = turns.get(self);
    AtomicBoolean parked = new AtomicBoolean(true);
    scheduler.schedule(
        nanos,
        () -> {
          if (parked.get()) {
            giveTurn(self);
          }
        });
    turnEnded.release();
    awaitTurn(turn);
    parked.set(false);
  }

  @Override
  public void unpark(Thread thread) {
    scheduler.execute(() -> giveTurn(thread));
  }

  private void awaitTurn(Semaphore turn) {
    turn.acquireUninterruptibly();
    if (closed) {
      throw new Closed();
    }
  }

  private void giveTurn(Thread thread) {
    Semaphore turn = turns.get(thread);
    if (turn != null) {
      turn.release();
      turnEnded.acquireUninterruptibly();
    }
  }

  /** Ends the threads that are still parked. */
  @Override
  public void close() {
    closed = true;
    new ArrayList<>(turns.keySet()).forEach(this::giveTurn);
  }

  @Override
  public Thread newPlatformThread(String name, Runnable body) {
    return process.newPlatformThread(name, body);
  }

  @Override
  public long nanoTime() {
    return process.nanoTime();
  }

  @Override
  public Instant wallTime() {
    return process.wallTime();
  }

  @Override
  public Scheduler newScheduler() {
    return process.newScheduler();
  }

  @Override
  public DiskExecutor newDiskExecutor(ClassLoader loader) {
    return process.newDiskExecutor(loader);
  }

  @Override
  public RandomGenerator newRandom() {
    return process.newRandom();
  }

  @Override
  public long nextSecret() {
    return process.nextSecret();
  }

  @Override
  public int availableProcessors() {
    return process.availableProcessors();
  }

  @Override
  public boolean isHeapFull() {
    return process.isHeapFull();
  }
}
