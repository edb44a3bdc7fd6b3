/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.internal.log.Loggers;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The one shutdown hook that closes all members with {@code handOverOnShutdown}, side by side. It
 * is registered only while such a member is open, because the JVM's reference to a hook would keep
 * the classes of an undeployed application loaded.
 */
final class ShutdownHook {

  private static final String NAME = "election-shutdown";

  /** Created by {@link #add}, because a native image must not hold a thread from its build. */
  volatile Optional<Thread> thread = Optional.empty();

  /** Makes a change of {@link #members} atomic with the registration of {@link #thread}. */
  private final ReentrantLock lock = new ReentrantLock();

  /** Each member's transport may need the class loader of the thread that started the member. */
  private final Map<Election, Optional<ClassLoader>> members = new ConcurrentHashMap<>();

  /** Throws an {@link IllegalStateException} if the JVM is shutting down. */
  void add(Election member) {
    lock.lock();
    try {
      if (members.isEmpty() || Loggers.isJvmShuttingDown()) {
        thread = Optional.of(SystemPlatform.INSTANCE.newPlatformThread(NAME, this::run));
        Runtime.getRuntime().addShutdownHook(thread.orElseThrow());
      }
      members.put(member, Optional.ofNullable(Thread.currentThread().getContextClassLoader()));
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
    for (var member : members.entrySet()) {
      Thread.currentThread().setContextClassLoader(member.getValue().orElse(null));
      member.getKey().beginClose();
    }
    members.keySet().forEach(Election::close);
  }
}
