/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.core.platform.Deadline;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.internal.log.Loggers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The one shutdown hook that closes all members with {@code handOverOnShutdown}, side by side. It
 * is registered only while such a member is open, because the JVM's reference to a hook would keep
 * the classes of an undeployed application loaded.
 */
final class ShutdownHook {

  private static final String NAME = "election-shutdown";

  /**
   * How long the hook waits for all unfinished starts together. A start may never end, because a
   * transport can block in it, or call {@code System.exit}. Such a member ends with the process.
   */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(2);

  /** Created by {@link #add}, because a native image must not hold a thread from its build. */
  volatile Optional<Thread> thread = Optional.empty();

  /** Makes a change of {@link #members} atomic with the registration of {@link #thread}. */
  private final ReentrantLock lock = new ReentrantLock();

  /**
   * What {@link #add} has received for a member.
   *
   * @param loader of the thread that started the member, because its transport may need that loader
   */
  private record Entry(
      Optional<ClassLoader> loader, CompletableFuture<?> startEnded, BooleanSupplier staysOpen) {}

  private final Map<Election, Entry> members = new ConcurrentHashMap<>();

  /**
   * Adds a member that is about to start.
   *
   * @param startEnded completes when the member's start has returned or thrown
   * @param staysOpen asked during the shutdown; true if the hook must not close the member
   * @throws IllegalStateException if the JVM is shutting down
   */
  void add(Election member, CompletableFuture<?> startEnded, BooleanSupplier staysOpen) {
    lock.lock();
    try {
      if (members.isEmpty() || Loggers.isJvmShuttingDown()) {
        thread = Optional.of(SystemPlatform.INSTANCE.newPlatformThread(NAME, this::run));
        Runtime.getRuntime().addShutdownHook(thread.orElseThrow());
      }
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      members.put(member, new Entry(Optional.ofNullable(loader), startEnded, staysOpen));
    } finally {
      lock.unlock();
    }
  }

  void remove(Election member) {
    lock.lock();
    try {
      if (members.remove(member) != null && members.isEmpty()) {
        Runtime.getRuntime().removeShutdownHook(thread.orElseThrow());
      }
    } catch (IllegalStateException processIsEnding) {
      // The hook runs already, or will find no member.
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    List<Election> closing = new ArrayList<>();
    Deadline startDeadline = Deadline.after(SystemPlatform.INSTANCE, START_TIMEOUT);
    members.forEach((member, entry) -> {
      // A state machine that has not started treats a close as a broken invariant.
      if (BlockingDriver.awaitUninterruptibly(entry.startEnded(), startDeadline)
          && !entry.staysOpen().getAsBoolean()) {
        Thread.currentThread().setContextClassLoader(entry.loader().orElse(null));
        member.beginClose();
        closing.add(member);
      }
    });
    closing.forEach(Election::close);
  }
}
