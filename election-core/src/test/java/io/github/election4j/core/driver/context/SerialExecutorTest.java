/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("SerialExecutor, which runs a member's state machine steps one at a time")
class SerialExecutorTest {

  private final Scheduler scheduler = SystemPlatform.INSTANCE.newScheduler();
  private final SerialExecutor executor = new SerialExecutor(scheduler, MemberLog.withoutMember());
  private final List<String> order = new CopyOnWriteArrayList<>();

  @AfterEach
  void end() {
    scheduler.shutdown();
  }

  @Test
  @DisplayName(
      "SerialExecutor runs a step immediately on the submitting thread if no other step is running")
  void here() {
    executor.execute(() -> order.add("by " + Thread.currentThread().getName()));
    assertEquals(List.of("by " + Thread.currentThread().getName()), order);
  }

  @Test
  @DisplayName(
      "If a step submits another step, SerialExecutor runs the new step after the current step has"
          + " finished")
  void fromWithin() {
    executor.execute(() -> {
      executor.execute(() -> order.add("second"));
      order.add("first");
    });
    assertEquals(List.of("first", "second"), order);
  }

  @Test
  @DisplayName(
      "SerialExecutor.executeAsync() runs the step on an internal thread, which the application"
          + " cannot interrupt")
  void elsewhere() {
    executor.executeAsync(() -> order.add("by " + Thread.currentThread().getName()));
    Await.until("it is taken", () -> !order.isEmpty());
    assertEquals(List.of("by election-steps"), order);
  }

  @Test
  @DisplayName(
      "While a step is blocked, SerialExecutor queues further steps without blocking their"
          + " submitters, and runs those steps later")
  void nobodyWaits() {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    Thread slow =
        Thread.ofPlatform()
            .name("slow")
            .start(() ->
                executor.execute(() -> {
                  begun.countDown();
                  awaitQuietly(end);
                }));
    awaitQuietly(begun);
    executor.execute(() -> order.add("by " + Thread.currentThread().getName()));
    assertEquals(List.of(), order);
    end.countDown();
    Await.until("the next one is taken", () -> !order.isEmpty());
    assertEquals(List.of("by " + slow.getName()), order);
  }

  @Test
  @DisplayName("SerialExecutor runs the next step even if the previous step has thrown an error")
  void survives() {
    executor.execute(() -> {
      throw new StackOverflowError("on purpose");
    });
    executor.execute(() -> order.add("last"));
    assertEquals(List.of("last"), order);
  }

  @Test
  @DisplayName(
      "With several submitting threads, SerialExecutor runs each step exactly once and never runs"
          + " two steps concurrently")
  void oneAtATime() throws Exception {
    int each = 20_000;
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger together = new AtomicInteger();
    AtomicInteger done = new AtomicInteger();
    CountDownLatch begin = new CountDownLatch(1);
    List<Thread> threads =
        IntStream.range(0, 4)
            .mapToObj(any ->
                Thread.ofPlatform()
                    .start(() -> {
                      awaitQuietly(begin);
                      for (int i = 0; i < each; i++) {
                        executor.execute(() -> {
                          together.accumulateAndGet(inside.incrementAndGet(), Math::max);
                          done.incrementAndGet();
                          inside.decrementAndGet();
                        });
                      }
                    }))
            .toList();
    begin.countDown();
    for (Thread thread : threads) {
      thread.join();
    }
    Await.until("all are done", () -> done.get() == 4 * each, done::get);
    assertEquals(1, together.get());
    assertFalse(done.get() > 4 * each);
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
