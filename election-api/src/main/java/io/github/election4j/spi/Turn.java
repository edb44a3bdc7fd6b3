/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Lets a transport batch the messages that a thread sends each time it wakes up. An instance
 * represents the work of one wake-up, which is called a <em>turn</em>. In a turn, the thread may,
 * for example, run the timers of many groups or read their messages. At the end of the turn, a
 * transport can send all messages for the same remote process in one batch.
 *
 * <p>The engine or a transport marks a turn by running the work inside {@link #take}. A transport
 * that sends each message immediately can ignore this class.
 *
 * @since 0.1
 */
public final class Turn {

  /**
   * How long the actions passed to {@link #atEnd} may be deferred. The value is short compared with
   * a lease, because messages that are deferred for longer may arrive too late.
   */
  static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * The current {@code Turn} of each thread that is inside {@link #take}. A {@code ThreadLocal} is
   * not used, because {@code ThreadLocal} access is slow until the JIT compiler has compiled it.
   */
  private static final Map<Thread, Turn> CURRENT = new ConcurrentHashMap<>();

  private final Set<Runnable> last = new LinkedHashSet<>();
  private long sinceNanos = System.nanoTime();

  private Turn() {}

  /**
   * Runs code on the calling thread, and then runs the actions that the code has deferred with
   * {@link #atEnd}. In a nested call, the actions are deferred until the outermost call ends.
   *
   * @param work the code; not null
   */
  public static void take(Runnable work) {
    Thread thread = Thread.currentThread();
    if (CURRENT.containsKey(thread)) {
      work.run();
      return;
    }
    Turn turn = new Turn();
    CURRENT.put(thread, turn);
    try {
      work.run();
    } finally {
      CURRENT.remove(thread);
      turn.last.forEach(Runnable::run);
    }
  }

  /**
   * Defers an action until the calling thread's current call to {@link #take} ends. If an equal
   * action is already pending, the action runs only once. If more than 5 ms have passed since
   * {@code take()} began or since the pending actions last ran, this method runs the pending
   * actions early. Outside {@code take()}, the action runs at once.
   *
   * @param action must not block or throw; not null
   */
  public static void atEnd(Runnable action) {
    Turn turn = CURRENT.get(Thread.currentThread());
    if (turn == null) {
      action.run();
      return;
    }
    turn.last.add(action);
    if (System.nanoTime() - turn.sinceNanos > MAX_NANOS) {
      List<Runnable> due = List.copyOf(turn.last);
      turn.last.clear();
      due.forEach(Runnable::run);
      turn.sinceNanos = System.nanoTime();
    }
  }
}
