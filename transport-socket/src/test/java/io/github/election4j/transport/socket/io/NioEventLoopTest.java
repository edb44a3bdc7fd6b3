/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The NIO event loop")
class NioEventLoopTest {

  private static final int CROWD = 40;
  private static final int ROUNDS = 3;

  /** So long each of the crowd is at it. */
  private static final long WORK_NANOS = Duration.ofMillis(1).toNanos();

  /** As many as are served in the time that the loop has for them in a turn, and one more. */
  private static final int A_TURN = 6;

  private final List<Pipe> pipes = new ArrayList<>();
  private NioEventLoop loop;

  /** Is always ready, since nobody reads what has come. */
  private abstract static class Busy implements ChannelHandler {
    final AtomicLong served = new AtomicLong();
    SelectionKey key;

    @Override
    public void onError(Throwable error) {
      throw new AssertionError(error);
    }
  }

  /** One of the crowd, who can wait. */
  private static final class Stranger extends Busy {
    private final AtomicLong all;

    Stranger(AtomicLong all) {
      this.all = all;
    }

    @Override
    public boolean isLowPriority() {
      return true;
    }

    @Override
    public void onReady(boolean readable, boolean writable) {
      work();
      served.incrementAndGet();
      all.incrementAndGet();
    }
  }

  private static void work() {
    long start = System.nanoTime();
    while (System.nanoTime() - start < WORK_NANOS) {
      Thread.onSpinWait();
    }
  }

  @AfterEach
  void close() throws Exception {
    loop.shutdown();
    assertTrue(loop.awaitTermination(Deadline.after(Clock.SYSTEM, Await.TIMEOUT)));
    for (Pipe pipe : pipes) {
      pipe.sink().close();
    }
  }

  /** Before the loop starts. As tasks, the registrations could spread over several turns. */
  private void register(Busy busy) throws IOException {
    Pipe pipe = Pipe.open();
    pipes.add(pipe);
    pipe.source().configureBlocking(false);
    assertEquals(1, pipe.sink().write(ByteBuffer.allocate(1)));
    busy.key = pipe.source().register(loop.selector(), SelectionKey.OP_READ, busy);
  }

  @Test
  @DisplayName(
      "The event loop serves a member promptly despite many busy low-priority connections, and"
          + " does not starve those connections")
  void lowPriorityChannelsStarveNobody() throws Exception {
    loop = new NioEventLoop("loop", Thread.ofPlatform().factory());
    AtomicLong all = new AtomicLong();
    AtomicLong mostBetween = new AtomicLong();
    CountDownLatch done = new CountDownLatch(1);
    List<Stranger> strangers = new ArrayList<>();
    for (int i = 0; i < CROWD; i++) {
      strangers.add(new Stranger(all));
      register(strangers.getLast());
    }
    Busy member =
        new Busy() {
          private long before;

          @Override
          public void onReady(boolean readable, boolean writable) {
            long now = all.get();
            mostBetween.accumulateAndGet(now - before, Math::max);
            before = now;
            if (now >= ROUNDS * CROWD) {
              key.cancel();
              done.countDown();
            }
          }
        };
    register(member);
    loop.start(reason -> {});

    done.await();
    assertTrue(mostBetween.get() <= A_TURN, () -> mostBetween + " were served before the member");
    for (Stranger stranger : strangers) {
      assertTrue(stranger.served.get() >= ROUNDS - 1, () -> "served " + stranger.served);
    }
  }

  @Test
  @DisplayName(
      "The event loop serves a member's connection even if the loop's task queue is never empty")
  void tasksDoNotStarveChannels() throws Exception {
    loop = new NioEventLoop("loop", Thread.ofPlatform().factory());
    CountDownLatch done = new CountDownLatch(1);
    Deadline patience = Deadline.after(Clock.SYSTEM, Await.TIMEOUT);
    Runnable busy =
        new Runnable() {
          @Override
          public void run() {
            if (done.getCount() > 0 && patience.remainingNanos() > 0) {
              loop.execute(this);
            }
          }
        };
    register(
        new Busy() {
          @Override
          public void onReady(boolean readable, boolean writable) {
            key.cancel();
            done.countDown();
          }
        });
    loop.execute(busy);
    loop.start(reason -> {});

    done.await();
    assertTrue(patience.remainingNanos() > 0, "the member had to wait for all tasks");
  }

  @Test
  @DisplayName(
      "The event loop runs a normal task without first finishing a backlog of low-priority tasks")
  void lowPriorityTasksYieldToOthers() throws Exception {
    loop = new NioEventLoop("loop", Thread.ofPlatform().factory());
    AtomicLong all = new AtomicLong();
    AtomicLong before = new AtomicLong(CROWD);
    CountDownLatch done = new CountDownLatch(CROWD);
    loop.executeLowPriority(() -> loop.execute(() -> before.set(all.get())));
    for (int i = 0; i < CROWD; i++) {
      loop.executeLowPriority(() -> {
        work();
        all.incrementAndGet();
        done.countDown();
      });
    }
    loop.start(reason -> {});

    done.await();
    assertTrue(before.get() <= A_TURN, () -> before + " were done before the member's");
  }
}
