/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import io.github.election4j.internal.log.SharedThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Starts a virtual thread for each task. */
final class VirtualWorkers implements Workers {

  private final String threadName;
  private final Set<Thread> running = ConcurrentHashMap.newKeySet();

  VirtualWorkers(String threadName) {
    this.threadName = threadName;
  }

  @Override
  public void execute(Runnable task) {
    SharedThreads.unstarted(Thread.ofVirtual().name(threadName), () -> run(task)).start();
  }

  private void run(Runnable task) {
    running.add(Thread.currentThread());
    try {
      task.run();
    } finally {
      running.remove(Thread.currentThread());
    }
  }

  @Override
  public void excludeCurrentThread() {
    running.remove(Thread.currentThread());
  }

  @Override
  public boolean awaitIdle(Deadline deadline) throws InterruptedException {
    for (Thread thread : running) {
      if (!thread.join(Duration.ofNanos(deadline.remainingNanos()))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void interruptAll() {
    running.forEach(Thread::interrupt);
  }
}
