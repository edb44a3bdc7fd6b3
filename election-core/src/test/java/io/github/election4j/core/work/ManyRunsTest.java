/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Schedule;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.driver.TestWork;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Losing leadership while many jobs are running")
@Isolated("its thousands of threads can cost the members of other tests their leases")
class ManyRunsTest {

  private static final int RUNS = 2_000;

  private final TestThreads fixture = TestThreads.on(SystemPlatform.INSTANCE);
  private final List<Input> reports = new CopyOnWriteArrayList<>();
  private final TestWork member =
      new TestWork(
          SystemPlatform.INSTANCE, fixture, Duration.ofMinutes(5), reports::add, event -> {});
  private final CountDownLatch finish = new CountDownLatch(1);

  /**
   * Releases the close of a {@link HangingChannel}. The JDK may not resume a task's virtual thread
   * while an interrupt closes the task's channel, so the task and the close would deadlock if both
   * waited on {@code finish}.
   */
  private final CountDownLatch finishClose = new CountDownLatch(1);

  @AfterEach
  void nothingIsLeft() {
    finishClose.countDown();
    finish.countDown();
    member.close();
    fixture.shutdown();
  }

  @ParameterizedTest(name = "in a hand-over: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "A leader that steps down while 2,000 jobs are running submits at most three tasks to its"
          + " executor")
  void executorWorkIsFlat(boolean handsOver) throws InterruptedException {
    CountDownLatch started = new CountDownLatch(RUNS);
    for (int job = 0; job < RUNS; job++) {
      member.work.schedule(
          "job-" + job,
          Schedule.fixedDelay(Duration.ofDays(1)),
          run -> {
            started.countDown();
            finish.await();
          });
    }
    member.lead(1);
    started.await();

    if (handsOver) {
      member.beginHandOver();
      finish.countDown();
    } else {
      member.stepDown();
    }
    member.reportEndOf(1);

    Await.until("all runs have ended", () -> reports.equals(List.of(new Input.TasksEnded(1))));
    assertEquals(handsOver ? 0 : RUNS, member.work.runsCutShort());
    assertTrue(member.executorTasks.get() <= 3, member.executorTasks + " tasks");
  }

  @Test
  @DisplayName(
      "When leadership is lost, an interrupt() call that blocks for one task does not delay the"
          + " interruption of the other tasks")
  void blockedInterrupt() {
    Semaphore waiting = new Semaphore(0);
    CountDownLatch interrupted = new CountDownLatch(1);
    member.work.whileLeader(leadership -> new HangingChannel().read(waiting));
    member.work.whileLeader(leadership -> {
      try {
        waiting.release();
        finish.await();
      } finally {
        interrupted.countDown();
      }
    });
    member.lead(1);
    waiting.acquireUninterruptibly(2);

    member.stepDown();

    Await.until("the second task is interrupted", () -> interrupted.getCount() == 0);
  }

  /** A channel whose close blocks, like the close of a file on a disk that hangs. */
  private final class HangingChannel extends AbstractInterruptibleChannel {

    void read(Semaphore waiting) throws Exception {
      begin();
      try {
        waiting.release();
        finish.await();
      } finally {
        end(true);
      }
    }

    @Override
    protected void implCloseChannel() throws IOException {
      try {
        finishClose.await();
      } catch (InterruptedException unexpected) {
        throw new IOException(unexpected);
      }
    }
  }
}
