/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import io.github.election4j.spi.Turn;
import io.github.election4j.transport.socket.log.Log;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * An event loop on a platform thread and a {@link Selector}. After each select it runs, in this
 * order:
 *
 * <ol>
 *   <li>the handlers of members' channels, and after each of them the timers that are due;
 *   <li>tasks, for at most {@link #TASKS_NANOS}, and again the timers;
 *   <li>low-priority tasks and handlers, for at most {@link #LOW_PRIORITY_NANOS}.
 * </ol>
 *
 * <p>The first two are one {@link Turn}, so all frames for one connection leave in one write.
 */
final class NioEventLoop implements EventLoop {

  private static final int READ_BUFFER_BYTES = 64 << 10;

  private static final String NO_MEMORY = "the heap is full; give the process more memory (-Xmx)";

  /** This many consecutive failures end the loop. With the pauses they take a few seconds. */
  private static final int MAX_FAILED_TURNS = 100;

  private static final Duration FAILURE_PAUSE = Duration.ofMillis(20);

  /**
   * Bounds the low-priority work between two selects. With the shortest timing, a delay of 70 ms
   * costs a leader its lease, and a hundred busy clients would take longer than that.
   */
  private static final long LOW_PRIORITY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * Bounds the tasks between two selects. When a peer dies, a thousand elections have work to do,
   * and those with another leader must not miss their beat.
   */
  private static final long TASKS_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final Selector selector;
  private final Thread thread;
  private final TimerQueue timers = new TimerQueue();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> lowPriorityTasks = new ConcurrentLinkedQueue<>();
  private final CountDownLatch terminated = new CountDownLatch(1);
  private final AtomicLong turns = new AtomicLong();
  private volatile Consumer<String> onFailure = reason -> {};
  private volatile boolean closing;

  // The rest is confined to the thread.

  private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(READ_BUFFER_BYTES);
  private final List<SelectionKey> readyKeys = new ArrayList<>();

  /** In the order in which they became ready. A key may wait here for several turns. */
  private final SequencedSet<SelectionKey> lowPriorityKeys = new LinkedHashSet<>();

  /** Empty unless {@link #fail} was called. */
  private String failureReason = "";

  NioEventLoop(String threadName, ThreadFactory threads) throws IOException {
    this.thread = threads.newThread(this::run);
    this.selector = Selector.open();
    thread.setName(threadName);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public ServerChannel bind(InetSocketAddress address, Deadline retryUntil) throws IOException {
    return NioServerChannel.bind(address, retryUntil, selector, this::wakeUp);
  }

  @Override
  public Channel openChannel() throws IOException {
    return NioChannel.of(SocketChannel.open(), selector, this::wakeUp);
  }

  @Override
  public void start(Consumer<String> onFailure) throws IOException {
    this.onFailure = onFailure;
    try {
      thread.start();
    } catch (OutOfMemoryError noThread) {
      selector.close();
      throw new IOException(
          "cannot start a thread (%s); raise the thread limit or the memory of the process"
              .formatted(noThread.getMessage()),
          noThread);
    }
  }

  @Override
  public boolean inEventLoop() {
    return Thread.currentThread().equals(thread);
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    wakeUp();
  }

  @Override
  public void executeLowPriority(Runnable task) {
    lowPriorityTasks.add(task);
    wakeUp();
  }

  @Override
  public Timer schedule(Deadline deadline, Runnable action) {
    TimerQueue.Entry timer = timers.add(deadline.atNanos(), action);
    if (timers.needsWakeUp(timer)) {
      wakeUp();
    }
    return timer;
  }

  private void wakeUp() {
    if (!inEventLoop()) {
      selector.wakeup();
    }
  }

  @Override
  public ByteBuffer readBuffer() {
    return readBuffer.clear();
  }

  private void run() {
    String reason = "the network thread has ended";
    try {
      runUntilClosed();
      reason = failureReason.isEmpty() ? reason : failureReason;
    } catch (Throwable fatal) {
      // A full heap may have no room for a new string.
      reason =
          fatal instanceof OutOfMemoryError ? NO_MEMORY : "the network thread has failed: " + fatal;
      if (!closing) {
        Log.SHARED.warning("The transport has failed permanently", fatal);
      }
    } finally {
      // Safety: before closeChannels, so that the members are inactive when the port refuses.
      if (!closing) {
        reportFailure(reason);
      }
      // Some of these tasks are calls, whose receivers would otherwise wait forever.
      while (!tasks.isEmpty()) {
        runSafely(tasks.remove());
      }
      closeChannels();
      terminated.countDown();
    }
  }

  /** Retries until it succeeds, because a member that is not told would wait for messages. */
  private void reportFailure(String reason) {
    while (true) {
      try {
        onFailure.accept(reason);
        return;
      } catch (OutOfMemoryError noMemory) {
        LockSupport.parkNanos(FAILURE_PAUSE.toNanos());
      }
    }
  }

  private void runUntilClosed() {
    int failures = 0;
    while (!closing && failureReason.isEmpty()) {
      try {
        select();
        turns.incrementAndGet();
        // Clears an interrupt that a handler has left. It would make every select return at once.
        Thread.interrupted();
        Turn.take(this::runHighPriority);
        runLowPriority();
        failures = 0;
      } catch (ClosedSelectorException closed) {
        return;
      } catch (IOException | RuntimeException | Error error) {
        // The process may be out of memory or file descriptors only for a moment.
        failures++;
        if (failures >= MAX_FAILED_TURNS) {
          throw new IllegalStateException("the network loop keeps failing", error);
        }
        if (failures == 1) {
          Log.SHARED.warning("The network loop failed; retrying", error);
        }
        LockSupport.parkNanos(FAILURE_PAUSE.toNanos());
      }
    }
  }

  private void select() throws IOException {
    long nanos = timers.nanosUntilWakeUp(System.nanoTime());
    if (nanos <= 0 || !tasks.isEmpty() || hasLowPriorityWork()) {
      selector.selectNow(this::onSelected);
    } else {
      // Rounded up: waking before the timer is due would need a second select.
      selector.select(this::onSelected, nanos / 1_000_000 + 1);
    }
  }

  private void onSelected(SelectionKey key) {
    if (key.attachment() instanceof ChannelHandler handler && handler.isLowPriority()) {
      lowPriorityKeys.add(key);
    } else {
      readyKeys.add(key);
    }
  }

  private void runHighPriority() {
    for (int next = 0; next < readyKeys.size() && !closing; next++) {
      dispatch(readyKeys.get(next));
      // After each handler, because a beat that leaves late costs a lease.
      timers.fireDue(System.nanoTime(), NioEventLoop::runSafely);
    }
    readyKeys.clear();
    long start = System.nanoTime();
    while (!closing && !tasks.isEmpty()) {
      runSafely(tasks.remove());
      // Checked after a task, so that a pause of the thread cannot make a turn skip all tasks.
      if (System.nanoTime() - start >= TASKS_NANOS) {
        break;
      }
    }
    timers.fireDue(System.nanoTime(), NioEventLoop::runSafely);
  }

  private boolean hasLowPriorityWork() {
    return !lowPriorityKeys.isEmpty() || !lowPriorityTasks.isEmpty();
  }

  /** Tasks go before handlers, because most of them release the memory of a closed connection. */
  private void runLowPriority() {
    long start = System.nanoTime();
    while (hasLowPriorityWork() && !closing && System.nanoTime() - start < LOW_PRIORITY_NANOS) {
      Runnable task = lowPriorityTasks.poll();
      if (task != null) {
        runSafely(task);
      } else {
        dispatch(lowPriorityKeys.removeFirst());
      }
    }
  }

  private static void dispatch(SelectionKey key) {
    if (!(key.attachment() instanceof ChannelHandler handler) || !key.isValid()) {
      return;
    }
    int ready;
    try {
      ready = key.readyOps();
    } catch (CancelledKeyException closedByAnotherThread) {
      return;
    }
    boolean readable = (ready & SelectionKey.OP_READ) != 0;
    boolean writable = (ready & SelectionKey.OP_WRITE) != 0;
    ChannelHandler.guard(handler, () -> handler.onReady(readable, writable));
  }

  private static void runSafely(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | Error error) {
      Log.SHARED.warning("Unexpected error in the transport or in one of its callbacks", error);
    }
  }

  @Override
  public void fail(String reason) {
    failureReason = reason;
  }

  @Override
  public void shutdown() {
    closing = true;
    if (inEventLoop() || thread.getState() == Thread.State.NEW) {
      closeChannels();
    } else {
      selector.wakeup();
    }
  }

  @Override
  public boolean awaitTermination(Deadline deadline) throws InterruptedException {
    if (inEventLoop()) {
      return true;
    }
    boolean inTime = terminated.await(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
    if (!inTime) {
      closeChannels();
    }
    return inTime;
  }

  /** Also closes the selector: a closed channel keeps its port until it is deregistered. */
  private void closeChannels() {
    if (!selector.isOpen()) {
      return;
    }
    try {
      for (SelectionKey key : List.copyOf(selector.keys())) {
        key.channel().close();
      }
      selector.close();
    } catch (IOException | RuntimeException alreadyBroken) {
      Log.SHARED.add(Level.DEBUG, "A socket failed to close: %s", alreadyBroken);
    }
  }

  // For tests.

  Selector selector() {
    return selector;
  }

  /** The name of the thread, until the loop has terminated. */
  Optional<String> runningThread() {
    return terminated.getCount() > 0 ? Optional.of(thread.getName()) : Optional.empty();
  }

  /** How often the thread has returned from a select. */
  long turns() {
    return turns.get();
  }
}
