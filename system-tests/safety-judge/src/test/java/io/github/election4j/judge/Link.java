/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The state of the network from one host to another, for the bytes of all connections. */
final class Link {

  enum Mode {
    /** Bytes pass after the delay. */
    OPEN,
    /** Bytes wait, and pass in order when the link opens. */
    STALLED,
    /** Bytes are discarded; a connection that lost some is reset when the link opens. */
    DROPPING
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private Mode mode = Mode.OPEN;
  private volatile Duration delay = Duration.ZERO;

  void set(Mode newMode, Duration newDelay) {
    lock.lock();
    try {
      mode = newMode;
      delay = newDelay;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Blocks until the link is open. Returns false if it dropped the caller's bytes meanwhile. */
  boolean transmit() {
    Time.pass(delay);
    lock.lock();
    try {
      boolean dropped = false;
      while (mode != Mode.OPEN) {
        dropped |= mode == Mode.DROPPING;
        changed.awaitUninterruptibly();
      }
      return !dropped;
    } finally {
      lock.unlock();
    }
  }
}
