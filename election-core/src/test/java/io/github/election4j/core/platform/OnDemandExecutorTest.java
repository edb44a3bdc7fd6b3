/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An executor that starts its thread on demand")
class OnDemandExecutorTest {

  private static final Duration NEVER = Duration.ofDays(1);
  private static final Executor THREADS = body -> Thread.ofPlatform().daemon().start(body);

  private final String dispatcher = "dispatcher-" + System.identityHashCode(this);
  private final List<OnDemandExecutor> made = new ArrayList<>();

  @AfterEach
  void theDispatcherEnds() {
    made.forEach(OnDemandExecutor::shutdown);
    Await.until(
        "the dispatcher has ended",
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals(dispatcher)));
  }

  private ThreadLimiter limiter(int limit, Duration counted) {
    return new ThreadLimiter(SystemPlatform.INSTANCE, dispatcher, limit, counted);
  }

  private OnDemandExecutor executor(ThreadLimiter limiter, Executor threads) {
    made.add(new OnDemandExecutor(limiter, threads));
    return made.getLast();
  }

  @Test
  @DisplayName(
      "An on-demand executor runs all tasks submitted before its shutdown in order, and rejects"
          + " later tasks")
  void inOrder() throws Exception {
    OnDemandExecutor executor = executor(limiter(4, NEVER), THREADS);
    List<Integer> all = IntStream.range(0, 10_000).boxed().toList();
    List<Integer> seen = new ArrayList<>();
    CompletableFuture<List<Integer>> result = new CompletableFuture<>();
    all.forEach(number -> executor.execute(() -> seen.add(number)));
    executor.execute(() -> result.complete(seen));
    executor.shutdown();
    assertThrows(RejectedExecutionException.class, () -> executor.execute(seen::clear));
    assertEquals(all, result.get(20, TimeUnit.SECONDS));
  }

  @Test
  @DisplayName(
      "If a task interrupts its own thread and throws, an on-demand executor clears the interrupt"
          + " status before the next task")
  void afterFailure() throws Exception {
    OnDemandExecutor executor = executor(limiter(1, NEVER), THREADS);
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    executor.execute(() -> {
      executor.execute(() -> interrupted.complete(Thread.interrupted()));
      Thread.currentThread().interrupt();
      throw new AssertionError("on purpose");
    });
    assertFalse(interrupted.get(20, TimeUnit.SECONDS));
  }

  @Test
  @DisplayName(
      "On-demand executors that share a ThreadLimiter do not run more concurrent tasks than the"
          + " limiter allows")
  void limited() {
    ThreadLimiter limiter = limiter(3, NEVER);
    Semaphore proceed = new Semaphore(0);
    AtomicInteger begun = new AtomicInteger();
    for (int i = 0; i < 20; i++) {
      executor(limiter, THREADS)
          .execute(() -> {
            begun.incrementAndGet();
            proceed.acquireUninterruptibly();
          });
    }
    for (int ended = 0; ended < 20; ended++) {
      int expected = Math.min(20, ended + 3);
      Await.until("one more has begun", () -> begun.get() >= expected);
      assertEquals(expected, begun.get());
      proceed.release();
    }
  }

  @Test
  @DisplayName(
      "An on-demand executor still runs its task when blocked executors occupy all threads that"
          + " the ThreadLimiter allows")
  void besideBlocked() throws Exception {
    ThreadLimiter limiter = limiter(2, Duration.ofMillis(1));
    Semaphore proceed = new Semaphore(0);
    for (int i = 0; i < 20; i++) {
      executor(limiter, THREADS).execute(proceed::acquireUninterruptibly);
    }
    CountDownLatch ran = new CountDownLatch(1);
    executor(limiter, THREADS).execute(ran::countDown);
    assertTrue(ran.await(20, TimeUnit.SECONDS));
    proceed.release(20);
  }

  @Test
  @DisplayName("If no thread can be started, an on-demand executor keeps the task and tries again")
  void withoutThread() throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    Executor scarce =
        body -> {
          if (attempts.incrementAndGet() < 3) {
            throw new OutOfMemoryError("no thread, on purpose");
          }
          THREADS.execute(body);
        };
    CompletableFuture<Integer> ran = new CompletableFuture<>();
    executor(limiter(1, NEVER), scarce).execute(() -> ran.complete(attempts.get()));
    assertEquals(3, ran.get(20, TimeUnit.SECONDS));
  }
}
