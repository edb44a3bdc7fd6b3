/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ElectionException;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.SystemPlatform;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** Gives each new election the running {@link Host}, and starts one if there is none. */
final class HostRegistry {

  /**
   * The registry of this process. It is static because {@code ServiceLoader} makes many engines.
   */
  static final HostRegistry DEFAULT = new HostRegistry(SystemPlatform.INSTANCE);

  /** The most open elections: the number of streams that one socket connection can carry. */
  static final int MAX_ELECTIONS = 65_535;

  private final Platform platform;
  private final int maxElections;
  final ShutdownHook shutdownHook = new ShutdownHook();

  /** Weak, because a host that has ended still refers to its last elections and their classes. */
  private final AtomicReference<WeakReference<Host>> latest =
      new AtomicReference<>(new WeakReference<>(null));

  private final AtomicBoolean rehearsed = new AtomicBoolean();

  HostRegistry(Platform platform) {
    this(platform, MAX_ELECTIONS);
  }

  HostRegistry(Platform platform, int maxElections) {
    this.platform = platform;
    this.maxElections = maxElections;
  }

  Platform platform() {
    return platform;
  }

  /** Throws if so many more elections would exceed the limit. Reserves nothing. */
  void requireRoom(int more) {
    int open = Optional.ofNullable(requireNonNull(latest.get()).get()).map(Host::users).orElse(0);
    if (more > maxElections - open) {
      throw tooMany(more, open);
    }
  }

  private ElectionException tooMany(int more, int open) {
    return new ElectionException(
        "cannot start %s: a process runs at most %d, and this one has %d open; close elections that are no longer needed, or spread the groups over more processes"
            .formatted(more == 1 ? "another election" : more + " elections", maxElections, open));
  }

  /**
   * Returns a host that counts the caller as a user, who must release it. Throws at the limit,
   * which concurrent starts can reach after each has passed {@link #requireRoom}.
   */
  Host acquire() {
    while (true) {
      WeakReference<Host> known = requireNonNull(latest.get());
      Optional<Host> running = Optional.ofNullable(known.get());
      int open = running.map(host -> host.tryAcquire(maxElections)).orElse(0);
      if (open >= maxElections) {
        throw tooMany(1, open);
      }
      if (open > 0) {
        return running.orElseThrow();
      }
      Host next = new Host(platform);
      if (latest.compareAndSet(known, new WeakReference<>(next))) {
        return next;
      }
      next.release();
    }
  }

  /** Set by the first {@link Rehearsal}. One is enough for a process. */
  AtomicBoolean rehearsed() {
    return rehearsed;
  }
}
