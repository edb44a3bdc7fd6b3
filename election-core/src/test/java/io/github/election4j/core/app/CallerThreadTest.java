/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.core.work.TaskLauncher.Borrowed;
import io.github.election4j.core.work.ThreadTaskLauncher;
import io.github.election4j.testkit.Await;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("Interrupt handling for a task that runs on its caller's thread")
@Isolated(
    "its two threads spin for each other, which takes seconds if other tests need the processors")
class CallerThreadTest {

  private static final int ROUNDS = 5_000;

  private final TestThreads fixture = TestThreads.on(SystemPlatform.INSTANCE);

  @AfterEach
  void nothingIsLeft() {
    Thread.interrupted();
    fixture.shutdown();
  }

  private Borrowed borrow() {
    return new ThreadTaskLauncher(fixture.threads()).borrow(null);
  }

  @Test
  @DisplayName(
      "A caller's thread keeps its interrupt status if the status was already set before the"
          + " library interrupted the task")
  void foreignInterrupt() {
    Borrowed run = borrow();
    Thread.currentThread().interrupt();
    run.interrupt();
    assertFalse(run.giveBack());
    assertTrue(Thread.interrupted());
  }

  @Test
  @DisplayName(
      "If two nested tasks on a caller's thread are both interrupted, the interrupt status is"
          + " cleared only when the outer task returns")
  void nested() {
    for (boolean innerFirst : new boolean[] {true, false}) {
      Borrowed outer = borrow();
      Borrowed inner = borrow();
      (innerFirst ? inner : outer).interrupt();
      (innerFirst ? outer : inner).interrupt();
      assertFalse(inner.giveBack());
      assertTrue(Thread.currentThread().isInterrupted());
      assertTrue(outer.giveBack());
      assertFalse(Thread.interrupted());
    }
  }

  @Test
  @DisplayName(
      "If only the inner of two nested tasks is interrupted, the interrupt status is cleared when"
          + " the inner task returns")
  void innerAlone() {
    Borrowed outer = borrow();
    Borrowed inner = borrow();
    inner.interrupt();
    assertTrue(inner.giveBack());
    assertFalse(Thread.interrupted());
    assertFalse(outer.giveBack());
  }

  @Test
  @DisplayName("An interrupt that begins after a task has returned does not reach the caller")
  void tooLate() {
    Borrowed run = borrow();
    assertFalse(run.giveBack());
    run.interrupt();
    assertFalse(Thread.interrupted());
  }

  @Test
  @DisplayName(
      "If a task returns while its interrupt is being delivered, the caller's thread is not left"
          + " interrupted")
  void duringDelivery() throws Exception {
    AtomicBoolean delivering = new AtomicBoolean();
    AtomicBoolean returned = new AtomicBoolean();
    FutureTask<Boolean> leftInterrupted =
        new FutureTask<>(() -> {
          Borrowed run = borrow();
          Thread interrupter = Thread.ofPlatform().daemon().start(run::interrupt);
          Await.until("the delivery has begun", delivering::get);
          run.giveBack();
          returned.set(true);
          Await.until("the delivery has ended", () -> !interrupter.isAlive());
          return Thread.interrupted();
        });
    new Thread(leftInterrupted) {
      @Override
      public void interrupt() {
        if (!delivering.getAndSet(true)) {
          Await.until("the task returns", () -> getState() == State.WAITING || returned.get());
        }
        super.interrupt();
      }
    }.start();
    assertFalse(leftInterrupted.get());
  }

  @Test
  @Tag("real-time") // On a busy machine, each round waits for the time slices of other processes.
  @DisplayName(
      "Interrupting a task just as the task returns never leaves the caller's thread interrupted")
  void race() throws InterruptedException {
    BlockingQueue<Borrowed> runs = new LinkedTransferQueue<>();
    AtomicInteger taken = new AtomicInteger();
    AtomicInteger done = new AtomicInteger();
    Thread interrupter =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              try {
                for (int round = 0; round < ROUNDS; round++) {
                  Borrowed run = runs.take();
                  taken.incrementAndGet();
                  run.interrupt();
                  done.incrementAndGet();
                }
              } catch (InterruptedException unexpected) {
                throw new AssertionError(unexpected);
              }
            });
    int stray = 0;
    for (int round = 1; round <= ROUNDS; round++) {
      Borrowed run = borrow();
      runs.add(run);
      // In three of four rounds the return begins just when the interrupt does.
      spinUntil(taken, round % 4 == 0 ? 0 : round);
      run.giveBack();
      spinUntil(done, round);
      stray += Thread.interrupted() ? 1 : 0;
    }
    interrupter.join();
    assertEquals(0, stray);
  }

  @SuppressWarnings("ThreadPriorityCheck") // The other thread may need this processor.
  private static void spinUntil(AtomicInteger counter, int wanted) {
    for (int spins = 0; counter.get() < wanted; spins++) {
      if (spins > 1_000) {
        Thread.yield();
      }
    }
  }
}
