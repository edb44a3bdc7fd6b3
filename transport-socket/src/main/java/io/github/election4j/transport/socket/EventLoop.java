/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.spi.Turn;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The one thread that waits for all sockets of a port, and acts when one is ready or a time has
 * come. Nothing that blocks may run on it. It survives whatever is thrown by the code that it runs;
 * if it cannot wait for them it says so before it dies.
 *
 * <p>Nobody interrupts it. All methods may be called from any thread unless they say otherwise.
 */
final class EventLoop {

  /** The most that comes in from one socket at a time; longer frames are put together of parts. */
  private static final int INPUT_BYTES = 64 << 10;

  private static final String NO_MEMORY =
      "the heap is full: let the process have more memory (-Xmx)";

  /** So many turns in a row that fail end the thread; with the pause after each, a few seconds. */
  private static final int MAX_FAILED_TURNS = 100;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * So long strangers are served in a turn. A leader that is late by 70 ms loses its lease with the
   * shortest times that there are, and a hundred strangers that ask all the time are served for
   * longer than that.
   */
  private static final long LOW_PRIORITY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * So long tasks are done before the sockets of members are looked at again. When a peer dies, a
   * thousand elections have something to do, and those with other leaders must not miss their beat.
   */
  private static final long TASKS_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  /** Is told when its socket is ready, on the loop's thread. */
  interface Handler {

    /** The socket is ready for the operations that the key names. */
    void onReady(SelectionKey key) throws IOException;

    void onError(Throwable error);

    /** Whether others go first, on whom a lease may depend. */
    default boolean isLowPriority() {
      return false;
    }
  }

  interface Step {
    void run() throws IOException;
  }

  final Selector selector;
  final Thread thread;
  private final TimerQueue timers = new TimerQueue();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> lowPriorityTasks = new ConcurrentLinkedQueue<>();
  private final ByteBuffer input = ByteBuffer.allocateDirect(INPUT_BYTES);

  /** The sockets of members that became ready, and what adds one. */
  private final List<SelectionKey> readyKeys = new ArrayList<>();

  private final Consumer<SelectionKey> sorting = this::sort;

  /** In the order in which they became ready. */
  private final SequencedSet<SelectionKey> lowPriorityKeys = new LinkedHashSet<>();

  final CountDownLatch ended = new CountDownLatch(1);
  private final Consumer<String> onFailure;

  /** How often the thread has gone round: once for each time that it was woken. */
  final AtomicLong turns = new AtomicLong();

  private volatile boolean closing;

  /** When the present turn began. Used by the thread alone. */
  private long turnNanos;

  /** Why the thread gives up; empty while it does not. Used by the thread alone. */
  private String failureReason = "";

  /** Does nothing before {@link #start}. */
  EventLoop(String name, ThreadFactory threads, Consumer<String> whenDead) throws IOException {
    this.onFailure = whenDead;
    this.thread = threads.newThread(this::run);
    this.selector = Selector.open();
    thread.setName(name);
  }

  void start() throws IOException {
    try {
      thread.start();
    } catch (OutOfMemoryError noThread) {
      selector.close();
      throw new IOException(
          "no thread can be started (%s); let the process have more threads or more memory"
              .formatted(noThread.getMessage()),
          noThread);
    }
  }

  boolean inEventLoop() {
    return Thread.currentThread().equals(thread);
  }

  /** Has something done by the thread, soon. If the thread ends first, it is done then. */
  void execute(Runnable task) {
    tasks.add(task);
    wake();
  }

  /** The same for a stranger: the members' tasks go first, however many strangers there are. */
  void executeLowPriority(Runnable task) {
    lowPriorityTasks.add(task);
    wake();
  }

  private void wake() {
    if (!inEventLoop()) {
      selector.wakeup();
    }
  }

  /** Has something done by the thread at some time, at most a millisecond or two later. */
  Timer schedule(Deadline time, Runnable action) {
    Timer timer = timers.add(time.atNanos(), action);
    if (timers.needsWakeUp(timer)) {
      wake();
    }
    return timer;
  }

  void cancel(Timer timer) {
    timers.cancel(timer);
  }

  /** Waits for a socket, or for other operations than before. On the loop's thread. */
  SelectionKey register(SelectableChannel channel, int operations, Handler handler)
      throws IOException {
    return channel.register(selector, operations, handler);
  }

  void setInterest(SelectionKey key, int operations) {
    if (key.interestOps() != operations) {
      SelectionKey unused = key.interestOps(operations);
      wake();
    }
  }

  /** Where a step may read into. It is empty at first. */
  ByteBuffer readBuffer() {
    return input.clear();
  }

  private void run() {
    String reason = "the thread that serves its connections has ended";
    try {
      turnUntilClosed();
      reason = failureReason.isEmpty() ? reason : failureReason;
    } catch (Throwable fatal) {
      // With a full heap there may be no place for a text of its own.
      reason =
          fatal instanceof OutOfMemoryError
              ? NO_MEMORY
              : "the thread that serves its connections has failed: " + fatal;
      if (!closing) {
        Log.SHARED.warning("A transport has failed for good", fatal);
      }
    } finally {
      // First, so that a task that must stop before the sockets close can.
      if (!closing) {
        reportFailure(reason);
      }
      // Among them may be calls, which nobody else would end.
      while (!tasks.isEmpty()) {
        runSafely(tasks.remove());
      }
      release();
      ended.countDown();
    }
  }

  /** Tries until it succeeds: a member that does not learn of it is deaf and does not know. */
  private void reportFailure(String reason) {
    boolean told = false;
    while (!told) {
      try {
        onFailure.accept(reason);
        told = true;
      } catch (OutOfMemoryError noMemory) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void turnUntilClosed() {
    int failures = 0;
    Runnable turn = this::runHighPriority;
    while (!closing && failureReason.isEmpty()) {
      try {
        awaitReady();
        turns.incrementAndGet();
        // Handlers may have left an interrupt, with which no wait would wait.
        boolean unused = Thread.interrupted();
        Turn.take(turn);
        runLowPriority();
        failures = 0;
      } catch (ClosedSelectorException closed) {
        return;
      } catch (IOException | RuntimeException | Error error) {
        // As when the process has no memory or no file descriptor left: it may have some soon.
        failures++;
        if (failures >= MAX_FAILED_TURNS) {
          throw new IllegalStateException("it cannot wait for its sockets", error);
        }
        if (failures == 1) {
          Log.SHARED.warning("Sockets cannot be waited for; trying on", error);
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void awaitReady() throws IOException {
    long nanos = timers.nanosUntilWakeUp(System.nanoTime());
    if (nanos <= 0 || !tasks.isEmpty() || hasLowPriorityWork()) {
      int unused = selector.selectNow(sorting);
    } else {
      // Rounded up: rather late than in vain.
      int unused = selector.select(sorting, nanos / 1_000_000 + 1);
    }
  }

  private void sort(SelectionKey key) {
    if (key.attachment() instanceof Handler handler && handler.isLowPriority()) {
      lowPriorityKeys.add(key);
    } else {
      readyKeys.add(key);
    }
  }

  /** Whether the sockets have had their part of this turn. On the loop's thread. */
  boolean isBusy() {
    return System.nanoTime() - turnNanos > TASKS_NANOS;
  }

  private void runHighPriority() {
    turnNanos = System.nanoTime();
    for (int next = 0; next < readyKeys.size() && !closing; next++) {
      dispatch(readyKeys.get(next));
      // A beat that leaves late costs a lease.
      timers.fireDue(System.nanoTime(), EventLoop::runSafely);
    }
    readyKeys.clear();
    // Those that are left when the loop ends are done then.
    long start = System.nanoTime();
    while (!closing && !tasks.isEmpty() && System.nanoTime() - start < TASKS_NANOS) {
      runSafely(tasks.remove());
    }
    timers.fireDue(System.nanoTime(), EventLoop::runSafely);
  }

  private boolean hasLowPriorityWork() {
    return !lowPriorityKeys.isEmpty() || !lowPriorityTasks.isEmpty();
  }

  /** Tasks go first: most of them give back the memory of a connection. */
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

  /** Without {@link #step}: a heartbeat comes this way, and a new lambda is dear in cold code. */
  private static void dispatch(SelectionKey key) {
    if (key.attachment() instanceof Handler handler && key.isValid()) {
      try {
        handler.onReady(key);
      } catch (IOException | RuntimeException | Error error) {
        notifyError(handler, error);
      }
    }
  }

  /** Takes a step for a socket, which alone is told of a fault. On the loop's thread. */
  static void step(Handler handler, Step step) {
    try {
      step.run();
    } catch (IOException | RuntimeException | Error error) {
      notifyError(handler, error);
    }
  }

  static void notifyError(Handler handler, Throwable error) {
    try {
      handler.onError(error);
    } catch (RuntimeException | Error again) {
      Log.SHARED.warning("A fault of the transport, after another one", again);
    }
  }

  /** Lets the thread end as one that has failed. On the loop's thread. */
  void fail(String reason) {
    failureReason = reason;
  }

  private static void runSafely(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | Error error) {
      Log.SHARED.warning("A fault of the transport, or of the code that it has called", error);
    }
  }

  /** Lets the thread end, without waiting for it. */
  void shutdown() {
    closing = true;
    if (inEventLoop()) {
      release();
    } else {
      selector.wakeup();
    }
  }

  /**
   * Waits until the thread has ended, after {@link #shutdown}; not if it is the calling one.
   * Afterwards the ports are free.
   */
  boolean awaitTermination(Deadline deadline) throws InterruptedException {
    if (inEventLoop()) {
      return true;
    }
    boolean inTime = ended.await(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
    if (!inTime) {
      release();
    }
    return inTime;
  }

  /** Closes all sockets: a channel that is registered keeps its port until the selector lets go. */
  private void release() {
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

  record Timer(long atNanos, long number, Runnable action) implements Comparable<Timer> {

    /** In place of an alarm that is not set. */
    static final Timer NONE = new Timer(0, 0, () -> {});

    /** The clock's origin is arbitrary: moments are compared by their difference. */
    @Override
    public int compareTo(Timer other) {
      int order = Long.signum(atNanos - other.atNanos);
      return order != 0 ? order : Long.compare(number, other.number);
    }
  }

  /**
   * The alarms of a loop. Any thread may add and cancel, and none waits.
   *
   * <p>Most alarms are timeouts of calls that are answered long before, and none of them may cost a
   * switch to the loop's thread. So an alarm that is cancelled leaves its time behind as one at
   * which the thread will look again: the timeout of the next call is later than that, and the
   * thread need not be woken to learn of it.
   */
  static final class TimerQueue {

    /** When nothing is to be waited for: a century. */
    static final long FOREVER = TimeUnit.DAYS.toNanos(36_500);

    private final ConcurrentSkipListSet<Timer> alarms = new ConcurrentSkipListSet<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private volatile long wakeUpNanos;
    private volatile long cancelledNanos;

    Timer add(long atNanos, Runnable action) {
      Timer timer = new Timer(atNanos, lastNumber.incrementAndGet(), action);
      alarms.add(timer);
      return timer;
    }

    /**
     * Whether the thread would look too late if it were not woken. Asked after the alarm is added.
     */
    boolean needsWakeUp(Timer timer) {
      return wakeUpNanos - timer.atNanos() > 0;
    }

    /** Cancels an alarm. One that has rung, or was cancelled before, stays as it is. */
    void cancel(Timer timer) {
      if (alarms.remove(timer)) {
        cancelledNanos = timer.atNanos();
      }
    }

    /** How long the thread may wait from now on; it says so by asking. */
    long nanosUntilWakeUp(long nowNanos) {
      long left = cancelledNanos - nowNanos;
      long wait = left > 0 && left < FOREVER ? left : FOREVER;
      // Written before the alarms are read: a thread that adds one later sees it, and wakes this.
      wakeUpNanos = nowNanos + wait;
      Iterator<Timer> first = alarms.iterator();
      if (first.hasNext()) {
        wait = Math.min(wait, first.next().atNanos() - nowNanos);
        wakeUpNanos = nowNanos + wait;
      }
      return wait;
    }

    /** Hands over those that are due, each once. */
    void fireDue(long nowNanos, Consumer<Runnable> ringing) {
      for (Timer timer : alarms) {
        if (timer.atNanos() - nowNanos > 0) {
          return;
        }
        if (alarms.remove(timer)) {
          ringing.accept(timer.action());
        }
      }
    }
  }
}
