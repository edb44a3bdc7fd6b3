/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import io.github.election4j.Registration;
import io.github.election4j.internal.schedule.Now;
import io.github.election4j.internal.work.ThreadTaskLauncher;
import io.github.election4j.internal.work.WorkHost;
import io.github.election4j.wire.PlainText;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** The clock, threads and log of a {@link ManualElection}. An idle election has no thread. */
abstract class ManualHost implements WorkHost, ThreadTaskLauncher.Threads {

  private final Executor workers =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          body -> newPlatformThread("worker", body));

  private final boolean platformThreads;
  private final UnaryOperator<String> wording;

  ManualHost(boolean platformThreads, UnaryOperator<String> wording) {
    this.platformThreads = platformThreads;
    this.wording = wording;
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Now now() {
    return new Now(System.nanoTime(), Instant.now());
  }

  @Override
  public Registration executeAfter(long delayNanos, Runnable task) {
    CompletableFuture<Boolean> due =
        new CompletableFuture<Boolean>().completeOnTimeout(true, delayNanos, TimeUnit.NANOSECONDS);
    CompletableFuture<?> unused = due.thenRun(() -> execute(task));
    return () -> due.cancel(false);
  }

  @Override
  public void executeBlocking(String purpose, Runnable task) {
    workers.execute(task);
  }

  @Override
  public void wakeAt(long atNanos, Runnable task) {
    CompletableFuture.delayedExecutor(atNanos - nanoTime(), TimeUnit.NANOSECONDS, Runnable::run)
        .execute(task);
  }

  @Override
  public void log(Level level, long term, String topic, String text, Optional<Throwable> cause) {
    InMemoryLog.logger()
        .log(
            System.Logger.Level.valueOf(level.name()),
            PlainText.line(wording.apply(text)),
            cause.orElse(null));
  }

  @Override
  public Thread newUserThread(String purpose, Runnable body) {
    return (platformThreads ? Thread.ofPlatform().daemon() : Thread.ofVirtual())
        .name(name(purpose))
        .unstarted(body);
  }

  @Override
  public Thread newPlatformThread(String purpose, Runnable body) {
    return Thread.ofPlatform()
        .daemon()
        .inheritInheritableThreadLocals(false)
        .name(name(purpose))
        .unstarted(body);
  }

  @Override
  public String name(String purpose) {
    return "election-manual-" + purpose;
  }
}
