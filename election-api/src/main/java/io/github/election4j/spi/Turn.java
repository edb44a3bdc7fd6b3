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
 * Lets a transport batch the messages that a thread sends during one wake-up, called a turn. In a
 * turn, the thread runs all due timers or reads all received messages, often for many elections. At
 * the end of the turn a transport can send all messages to one process together.
 *
 * <p>An engine runs its work in turns. A transport that sends each message at once can ignore this
 * class.
 *
 * @since 0.1
 */
public final class Turn {

  /**
   * How long a turn may defer its actions. The value is short compared with a lease, because
   * messages that are deferred for longer may arrive too late.
   */
  static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * The current turn of each thread. A {@code ThreadLocal} is not used, because access to it is
   * slow in cold code.
   */
  private static final Map<Thread, Turn> CURRENT = new ConcurrentHashMap<>();

  private final Set<Runnable> last = new LinkedHashSet<>();
  private long sinceNanos = System.nanoTime();

  private Turn() {}

  /**
   * Runs code as one turn of the calling thread, or as a part of its current turn.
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
   * Runs an action at the end of the calling thread's turn, and only once for equal actions. A turn
   * that lasts for more than 5 ms also runs the pending actions before it ends. If the thread is
   * not in a turn, the action runs at once.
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
