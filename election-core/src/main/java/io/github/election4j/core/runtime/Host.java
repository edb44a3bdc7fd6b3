/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;

import io.github.election4j.spi.Turn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * What all elections of a process share: the timer, a thread that takes steps for other threads,
 * and workers for work that may block. The first election that starts makes the host, and it ends
 * with the last thread of the last election.
 */
final class Host {

  private static final AtomicReference<Optional<Host>> SHARED =
      new AtomicReference<>(Optional.empty());

  private static final long LOOK_EVERY_MILLIS = 1_000;
  private static final long IDLE_SECONDS = 2;

  /** Long enough for a heartbeat of hundreds of elections, and short beside a lease. */
  static final long LONGEST_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final String IDLE_WORKER = "election-worker";

  /** With more ends at a time, the other processes answer too late for the hand-overs. */
  private static final int MOST_CLOSERS = 16;

  /** If no election ends for so long, the threads wait for code of the user, and more begin. */
  private static final long CLOSERS_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

  private final AtomicInteger users = new AtomicInteger(1);
  private final Queue<BooleanSupplier> looks = new ConcurrentLinkedQueue<>();

  /** Not for virtual threads, see {@link #brought}. */
  final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, body -> thread("election-timer", body), new ThreadPoolExecutor.DiscardPolicy());

  /**
   * Work that any thread may bring without a lock. Virtual threads use no lock of the timer or the
   * workers: one that waits for it may find no free carrier when its turn comes, and the others
   * would wait behind it.
   */
  private final BlockingQueue<Runnable> brought = new LinkedTransferQueue<>();

  /** The bells by their moments. Those of one moment share a timer. */
  private final Map<Long, List<Runnable>> bells = new ConcurrentHashMap<>();

  /** The bells that ring now. Used by the timer's thread alone. */
  private final Queue<Runnable> due = new ArrayDeque<>();

  private boolean gathering;

  /** All that is due runs in turns, and so do the actions that other threads bring. */
  private final Turns ringing = new Turns(due);

  private final Turns bringing = new Turns(brought);

  private final ThreadPoolExecutor workers =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          body -> thread(IDLE_WORKER, body));

  final CampaignLimiter campaigns = new CampaignLimiter(this);

  /** The ends of elections that wait for a thread, and the threads that run them. */
  private final Deque<Runnable> closing = new ConcurrentLinkedDeque<>();

  private final AtomicInteger closers = new AtomicInteger();
  private volatile boolean anyClosed;
  private final AtomicBoolean hurrying = new AtomicBoolean();

  /** A host of its own, with one user. */
  Host() {
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    thread("election-steps", this::runBrought).start();
    // One action for all, made once: it still runs when there is no memory for another.
    Future<?> unused =
        timer.scheduleWithFixedDelay(
            this::look, LOOK_EVERY_MILLIS, LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Keeps no class loader of a program alive, whose election may end before others. */
  private static Thread thread(String name, Runnable body) {
    Thread thread = Thread.ofPlatform().daemon().name(name).unstarted(body);
    thread.setContextClassLoader(Host.class.getClassLoader());
    return thread;
  }

  /** The host of this process, with one more user. */
  static Host join() {
    while (true) {
      Optional<Host> running = requireNonNull(SHARED.get());
      if (running.isPresent() && running.get().enter()) {
        return running.get();
      }
      Host next = new Host();
      if (SHARED.compareAndSet(running, Optional.of(next))) {
        return next;
      }
      next.leave();
    }
  }

  /** About how many elections run in this process. */
  static int elections() {
    Optional<Host> running = requireNonNull(SHARED.get());
    return running.isPresent() ? running.get().users.get() : 0;
  }

  /** Adds a user; false if the last one has left before. */
  boolean enter() {
    return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  /** Removes a user; the last one ends the host. */
  void leave() {
    if (users.decrementAndGet() == 0) {
      timer.shutdown();
      workers.shutdown();
      soon(() -> {});
    }
  }

  /** Has a worker do something that may block, under this name. Not for virtual threads. */
  void work(String name, ClassLoader loader, Runnable body) {
    workers.execute(
        () -> {
          Thread worker = Thread.currentThread();
          worker.setName(name);
          worker.setContextClassLoader(loader);
          try {
            body.run();
          } finally {
            worker.setContextClassLoader(Host.class.getClassLoader());
            worker.setName(IDLE_WORKER);
          }
        });
  }

  /**
   * Ends an election on another thread. Hundreds that end together share some threads. These are no
   * workers, because an election that has failed may be closed when the host has ended. Leaders go
   * first, because their hand-overs need the other processes, which each end keeps busy.
   */
  void close(Runnable end, boolean leads) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Runnable ending =
        () -> {
          Thread.currentThread().setContextClassLoader(loader);
          end.run();
          anyClosed = true;
        };
    if (leads) {
      closing.addFirst(ending);
    } else {
      closing.addLast(ending);
    }
    if (closers.get() >= MOST_CLOSERS) {
      hurryLater();
    } else if (!startCloser()) {
      endWaiting();
    }
  }

  private void hurryLater() {
    if (!closing.isEmpty() && hurrying.compareAndSet(false, true)) {
      anyClosed = false;
      after(CLOSERS_NANOS, this::hurry);
    }
  }

  private void hurry() {
    for (int more = anyClosed ? 0 : Math.min(closing.size(), MOST_CLOSERS); more > 0; more--) {
      boolean unused = startCloser();
    }
    hurrying.set(false);
    hurryLater();
  }

  /** Returns false if no thread can be had. */
  private boolean startCloser() {
    closers.incrementAndGet();
    try {
      thread("election-close", this::runCloser).start();
      return true;
    } catch (RuntimeException | Error noThread) {
      closers.decrementAndGet();
      return false;
    }
  }

  private void runCloser() {
    endWaiting();
    closers.decrementAndGet();
    // One that came before that has started no thread.
    endWaiting();
  }

  private void endWaiting() {
    for (Runnable next = closing.poll(); next != null; next = closing.poll()) {
      next.run();
    }
  }

  /** Runs something short soon, on a platform thread without interrupts. */
  void soon(Runnable action) {
    brought.add(action);
  }

  private void runBrought() {
    while (users.get() > 0 || !brought.isEmpty()) {
      try {
        bringing.take(brought.take());
      } catch (Throwable fault) {
        // The next one must still run.
      }
    }
  }

  /** Runs a bell on the timer's thread at some moment, which is so far away. */
  void ringAt(long atNanos, long delayNanos, Runnable bell) {
    if (Thread.currentThread().isVirtual()) {
      soon(() -> ringAt(atNanos, delayNanos, bell));
      return;
    }
    Object unused =
        bells.compute(
            atNanos,
            (moment, others) -> {
              if (others == null) {
                after(delayNanos, () -> ring(moment));
              }
              List<Runnable> same = others == null ? new ArrayList<>() : others;
              same.add(bell);
              return same;
            });
  }

  /** All that is due goes in one turn, so heartbeats of many elections leave together. */
  private void ring(Long moment) {
    due.addAll(requireNonNull(bells.remove(moment)));
    if (gathering) {
      return;
    }
    gathering = true;
    for (Runnable next = timer.getQueue().poll(); next != null; next = timer.getQueue().poll()) {
      next.run();
    }
    gathering = false;
    while (!due.isEmpty()) {
      ringing.take(due.remove());
    }
  }

  /** Runs something short on the timer's thread, later. */
  void after(long delayNanos, Runnable action) {
    if (Thread.currentThread().isVirtual()) {
      soon(() -> after(delayNanos, action));
      return;
    }
    Future<?> unused = timer.schedule(action, delayNanos, TimeUnit.NANOSECONDS);
  }

  /** Runs the actions of one thread together, and makes nothing new for that. */
  static final class Turns {

    private final Queue<Runnable> more;
    private final Runnable turn = this::run;
    private Optional<Runnable> first = Optional.empty();

    /** The first action takes with it what else is in this queue. */
    Turns(Queue<Runnable> more) {
      this.more = more;
    }

    /** Runs an action as the first of a turn, or as a part of the present turn. */
    void take(Runnable action) {
      if (first.isPresent()) {
        action.run();
        return;
      }
      first = Optional.of(action);
      try {
        Turn.take(turn);
      } finally {
        first = Optional.empty();
      }
    }

    /** Messages leave when a turn ends, so it ends in time although there is more to do. */
    private void run() {
      long end = System.nanoTime() + LONGEST_TURN_NANOS;
      Runnable next = first.orElseThrow();
      while (next != null) {
        next.run();
        next = System.nanoTime() - end < 0 ? more.poll() : null;
      }
    }
  }

  /**
   * Whether the heap of this process is full, as far as it has been collected: the serial and the
   * parallel collector keep a space for survivors empty, of a thirtieth or more.
   */
  static boolean heapIsFull() {
    Runtime runtime = Runtime.getRuntime();
    long most = runtime.maxMemory();
    return most - runtime.totalMemory() + runtime.freeMemory() < most / 16;
  }

  /** Has an election look after itself once a second, until the look returns false. */
  void addLook(BooleanSupplier look) {
    looks.add(look);
  }

  private void look() {
    for (Iterator<BooleanSupplier> each = looks.iterator(); each.hasNext(); ) {
      try {
        if (!each.next().getAsBoolean()) {
          each.remove();
        }
      } catch (Throwable noMemory) {
        // The next look may find some, and so may that of the next election.
      }
    }
  }
}
