/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.Turn;
import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The process-wide scheduler")
class SystemSchedulerTest {

  private final SystemScheduler scheduler = SystemScheduler.start(SystemPlatform.INSTANCE);
  private final List<String> order = new CopyOnWriteArrayList<>();

  @AfterEach
  void end() {
    scheduler.shutdown();
  }

  @Test
  @DisplayName(
      "The scheduler runs timers on a platform thread, never before they are due, even after"
          + " another timer has thrown an Error")
  void timers() {
    long atNanos = System.nanoTime() + Duration.ofMillis(5).toNanos();
    scheduler.scheduleAt(
        atNanos,
        () -> {
          throw new StackOverflowError("on purpose");
        });
    scheduler.scheduleAt(
        atNanos,
        () ->
            order.add(
                "virtual: %s, early: %s"
                    .formatted(
                        Thread.currentThread().isVirtual(), System.nanoTime() - atNanos < 0)));
    Await.until("the second timer has run", () -> !order.isEmpty());
    assertEquals(List.of("virtual: false, early: false"), order);
  }

  @Test
  @DisplayName(
      "The scheduler runs all due tasks in one batch, so that their messages are written together")
  void oneTurn() {
    int turns = 1_000;
    int single = 0;
    long begun = System.nanoTime();
    for (int turn = 0; turn < turns; turn++) {
      order.clear();
      takeTurn();
      single += order.equals(List.of("a", "b", "c", "write")) ? 1 : 0;
    }
    // A turn that lasts for MAX_NANOS has an end in between, as on a cold or busy machine.
    long longTurns = (System.nanoTime() - begun) / TaskBatch.MAX_NANOS;
    assertTrue(
        single >= turns - longTurns,
        "%d single writes, %d long turns".formatted(single, longTurns));
  }

  private void takeTurn() {
    Runnable write = () -> order.add("write");
    Queue<Runnable> due = new ArrayDeque<>();
    for (String election : List.of("a", "b", "c")) {
      due.add(() -> {
        order.add(election);
        Turn.atEnd(write);
      });
    }
    new TaskBatch(due).run(due.remove());
  }

  @Test
  @DisplayName("The scheduler runs the timers that have the same time in one batch")
  void timersInOneTurn() {
    int timers = 1_000;
    Runnable write = () -> order.add("write");
    AtomicLong begun = new AtomicLong();
    CompletableFuture<Long> ended = new CompletableFuture<>();
    // The timer's thread adds the timers, so no timer fires before the last one has been added.
    scheduler.schedule(
        0,
        () -> {
          long atNanos = System.nanoTime();
          for (int timer = 0; timer < timers; timer++) {
            scheduler.scheduleAt(atNanos, () -> Turn.atEnd(write));
          }
          scheduler.scheduleAt(atNanos, () -> Turn.atEnd(() -> ended.complete(System.nanoTime())));
          begun.set(System.nanoTime());
        });
    Await.until("the last timer has run", ended::isDone);
    // After MAX_NANOS, Turn and TaskBatch can each cause another write.
    long most = 1 + 2 * ((ended.join() - begun.get()) / TaskBatch.MAX_NANOS);
    assertFalse(order.isEmpty());
    assertTrue(order.size() <= most, () -> "%d writes; expected %d".formatted(order.size(), most));
  }

  @Test
  @DisplayName(
      "The scheduler ends a long-running batch of tasks even if more tasks are due, so that"
          + " outgoing messages are not delayed for long")
  void boundedTurns() {
    Runnable write = () -> order.add("write");
    Runnable slow =
        () -> {
          order.add("step");
          Turn.atEnd(write);
          long begun = System.nanoTime();
          while (System.nanoTime() - begun <= TaskBatch.MAX_NANOS) {
            Thread.onSpinWait();
          }
        };
    for (int i = 0; i < 3; i++) {
      scheduler.execute(slow);
    }
    Await.until("all have ended", () -> order.size() == 6, () -> order);
    assertEquals(List.of("step", "write", "step", "write", "step", "write"), order);
  }

  @Test
  @DisplayName("The scheduler uses one timer for all tasks that are due at the same time")
  void sameMoment() {
    long atNanos = System.nanoTime() + Duration.ofHours(1).toNanos();
    for (int election = 0; election < 3; election++) {
      scheduler.scheduleAt(atNanos, () -> {});
    }
    // The periodic task is not counted, because it leaves the queue whenever it runs.
    assertEquals(
        1,
        scheduler.timerQueue().stream()
            .filter(task -> ((Delayed) task).getDelay(TimeUnit.MINUTES) > 0)
            .count());
  }

  @Test
  @DisplayName(
      "A virtual thread can schedule a task while another thread holds the lock of the timer queue")
  void withoutTheLockOfTheTimer() throws InterruptedException {
    CountDownLatch held = new CountDownLatch(1);
    CountDownLatch brought = new CountDownLatch(1);
    Object compared =
        new Object() {
          @Override
          public boolean equals(Object task) {
            held.countDown();
            awaitQuietly(brought);
            return true;
          }

          @Override
          public int hashCode() {
            return 0;
          }
        };
    // The queue of the timer compares while it holds its lock. This task keeps the queue from being
    // empty while the periodic task runs.
    scheduler.schedule(Duration.ofHours(1).toNanos(), () -> {});
    Thread holder =
        Thread.ofPlatform().start(() -> assertTrue(scheduler.timerQueue().contains(compared)));
    awaitQuietly(held);
    Thread bringer =
        Thread.ofVirtual().start(() -> scheduler.schedule(0, () -> order.add("fired")));
    assertTrue(bringer.join(Await.TIMEOUT));
    brought.countDown();
    holder.join();
    Await.until("the timer fires", () -> !order.isEmpty());
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
