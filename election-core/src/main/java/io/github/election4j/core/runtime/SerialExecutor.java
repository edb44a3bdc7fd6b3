/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.core.log.MemberLog;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The lock around the state of one election. No thread waits for it: a thread queues its action,
 * and the thread that holds the lock empties the queue. So the thread that has read a heartbeat
 * also processes it.
 */
final class SerialExecutor {

  private final Host host;
  private final MemberLog log;
  private final Runnable draining = this::drain;
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final ReentrantLock lock = new ReentrantLock();

  SerialExecutor(Host host, MemberLog log) {
    this.host = host;
    this.log = log;
  }

  /** Does something now, or has the thread do it that holds the lock. */
  void execute(Runnable action) {
    waiting.add(action);
    drain();
  }

  /**
   * Does something soon, on another thread. For threads of the user's: an interrupt would close the
   * channel that a step writes to.
   */
  void executeAsync(Runnable action) {
    waiting.add(action);
    host.soon(draining);
  }

  private void drain() {
    // An action that comes from within another one is done after it, by the loop below.
    while (!waiting.isEmpty() && !lock.isHeldByCurrentThread() && lock.tryLock()) {
      try {
        for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
          run(next);
        }
      } finally {
        lock.unlock();
      }
    }
  }

  private void run(Runnable action) {
    try {
      action.run();
    } catch (Throwable fault) {
      // The next one must still run.
      log.survived("a step failed", fault);
    }
  }
}
