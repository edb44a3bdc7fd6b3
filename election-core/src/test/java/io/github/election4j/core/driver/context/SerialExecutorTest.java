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

@DisplayName("The executor that runs the steps of an election")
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
      "A step of an election runs at once on the submitting thread if no other step is running")
  void here() {
    executor.execute(() -> order.add("by " + Thread.currentThread().getName()));
    assertEquals(List.of("by " + Thread.currentThread().getName()), order);
  }

  @Test
  @DisplayName(
      "A step of an election that is submitted from within another step runs after that step")
  void fromWithin() {
    executor.execute(
        () -> {
          executor.execute(() -> order.add("second"));
          order.add("first");
        });
    assertEquals(List.of("first", "second"), order);
  }

  @Test
  @DisplayName(
      "A step that is submitted with executeAsync runs on an internal thread, which the"
          + " user cannot interrupt")
  void elsewhere() {
    executor.executeAsync(() -> order.add("by " + Thread.currentThread().getName()));
    Await.until("it is taken", () -> !order.isEmpty());
    assertEquals(List.of("by election-steps"), order);
  }

  @Test
  @DisplayName(
      "A blocked step of an election does not block threads that submit other steps, and"
          + " its thread runs those steps afterwards")
  void nobodyWaits() {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    Thread slow =
        Thread.ofPlatform()
            .name("slow")
            .start(
                () ->
                    executor.execute(
                        () -> {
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
  @DisplayName("A step of an election runs even if the previous step has thrown an error")
  void survives() {
    executor.execute(
        () -> {
          throw new StackOverflowError("on purpose");
        });
    executor.execute(() -> order.add("last"));
    assertEquals(List.of("last"), order);
  }

  @Test
  @DisplayName(
      "With several submitting threads, each step of an election runs exactly once, and"
          + " never at the same time as another step")
  void oneAtATime() throws Exception {
    int each = 20_000;
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger together = new AtomicInteger();
    AtomicInteger done = new AtomicInteger();
    CountDownLatch begin = new CountDownLatch(1);
    List<Thread> threads =
        IntStream.range(0, 4)
            .mapToObj(
                any ->
                    Thread.ofPlatform()
                        .start(
                            () -> {
                              awaitQuietly(begin);
                              for (int i = 0; i < each; i++) {
                                executor.execute(
                                    () -> {
                                      together.accumulateAndGet(
                                          inside.incrementAndGet(), Math::max);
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
