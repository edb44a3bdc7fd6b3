/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.spi.ElectionPlan.UserThreads;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * The threads of one election: code of the user has threads of its own, and other work that may
 * block runs on workers of the host. The end of the election waits for them, and can name those
 * that go on. Nothing here takes a lock: a virtual thread that waits for one may find no free
 * carrier when its turn comes, and the others would wait behind it.
 */
final class ElectionThreads {

  /** The pause before work without a thread is tried again. */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  final Host host;
  final MemberLog log;
  private final UserThreads userThreads;
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final Queue<Running> live = new ConcurrentLinkedQueue<>();

  private volatile Optional<Thread> waiting = Optional.empty();
  private final AtomicBoolean usesHost = new AtomicBoolean(true);
  private volatile boolean ending;

  /** Something that runs, with its thread unless that is a worker's. */
  record Running(String name, Optional<Thread> thread) {

    /** Each stands for itself. What a record inherits takes 13 ms of the first election. */
    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }
  }

  /** The election uses the host until the last of its threads has ended. */
  ElectionThreads(Host host, MemberLog log, UserThreads userThreads) {
    this.host = host;
    this.log = log;
    this.userThreads = userThreads;
  }

  Thread user(String purpose, Runnable body) {
    return userThreads == UserThreads.PLATFORM ? platform(purpose, body) : virtual(purpose, body);
  }

  Thread virtual(String purpose, Runnable body) {
    return made(Thread.ofVirtual(), purpose, body);
  }

  /** Makes a platform thread; it does not keep the process alive. */
  Thread platform(String purpose, Runnable body) {
    return made(Thread.ofPlatform().daemon(), purpose, body);
  }

  private Thread made(Thread.Builder builder, String purpose, Runnable body) {
    Thread thread =
        builder
            .name(name(purpose))
            .unstarted(
                () -> {
                  try {
                    body.run();
                  } finally {
                    ended(Thread.currentThread());
                  }
                });
    // The starting thread may belong to another election, with another loader.
    thread.setContextClassLoader(loader);
    return thread;
  }

  /** Starts a thread that was made here. From now on the end of the election waits for it. */
  void start(Thread thread) {
    live.add(new Running(thread.getName(), Optional.of(thread)));
    try {
      thread.start();
    } catch (RuntimeException | Error noThread) {
      ended(thread);
      throw noThread;
    }
  }

  private void ended(Thread thread) {
    live.removeIf(each -> each.thread().equals(Optional.of(thread)));
    hasEnded();
  }

  private String name(String purpose) {
    return "election-" + log.member() + "-" + purpose;
  }

  /** Has a worker do something that may block; a little later if no thread can be had. */
  void work(String purpose, Runnable body) {
    Runnable end = begin(purpose);
    workLater(
        name(purpose),
        () -> {
          try {
            body.run();
          } finally {
            end.run();
          }
        });
  }

  private void workLater(String name, Runnable body) {
    if (Thread.currentThread().isVirtual()) {
      host.soon(() -> workLater(name, body));
      return;
    }
    try {
      host.work(name, loader, body);
    } catch (RuntimeException | Error noThread) {
      log.survived("no thread could be had: " + name + " comes later", noThread);
      host.after(RETRY_NANOS, () -> workLater(name, body));
    }
  }

  /** Has the end of the election wait until the result is run. */
  Runnable begin(String purpose) {
    Running work = new Running(name(purpose), Optional.empty());
    live.add(work);
    return () -> {
      live.remove(work);
      hasEnded();
    };
  }

  /** The election has ended: with its last thread it leaves the host. Idempotent. */
  void end() {
    ending = true;
    hasEnded();
  }

  private void hasEnded() {
    waiting.ifPresent(LockSupport::unpark);
    if (ending && live.isEmpty() && usesHost.compareAndSet(true, false)) {
      host.leave();
    }
  }

  /** The end does not wait for the calling thread, which is about to wait for the end. */
  void excuseCurrent() {
    ended(Thread.currentThread());
  }

  /**
   * Waits for the end of the election and of all its threads, and returns those that go on. Called
   * by one thread.
   */
  List<Running> awaitEnd(Deadline deadline) throws InterruptedException {
    waiting = Optional.of(Thread.currentThread());
    while ((!ending || !live.isEmpty()) && deadline.remainingNanos() > 0) {
      LockSupport.parkNanos(this, deadline.remainingNanos());
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while threads of the election end");
      }
    }
    return List.copyOf(live);
  }

  List<String> live() {
    return live.stream().map(Running::name).toList();
  }
}
