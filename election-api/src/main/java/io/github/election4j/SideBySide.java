/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import io.github.election4j.internal.engine.Providers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Starts many members in parallel, for {@link Election#startAll}. */
final class SideBySide {

  /**
   * The number of members that start in parallel. Each start waits for the disk, and concurrent
   * starts share an fsync.
   */
  private static final int AT_ONCE = 64;

  private SideBySide() {}

  /** Blocks until all members have started. If any member cannot start, closes the others. */
  static List<Election> start(Collection<ElectionBuilder> builders) {
    Providers providers = new Providers();
    List<Supplier<Election>> checked =
        builders.stream().map(builder -> builder.checked(providers)).toList();
    requireRoom(builders, providers);
    if (checked.size() == 1) {
      return List.of(checked.get(0).get());
    }
    // Use virtual threads, because AT_ONCE platform threads would take CPU time away from members
    // that are already leaders.
    ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().name("election-start").factory());
    // Replicas that choose their own address start sequentially. If they started in parallel, the
    // replicas in this process could bind different addresses from the same list.
    Executor starter =
        builders.stream().anyMatch(ElectionBuilder::choosesAddress) ? Runnable::run : threads;
    List<CompletableFuture<Election>> starts =
        checked.stream().map(start -> CompletableFuture.supplyAsync(start, starter)).toList();
    threads.shutdown();
    List<Election> started = new ArrayList<>();
    Optional<Throwable> failure = Optional.empty();
    for (CompletableFuture<Election> start : starts) {
      try {
        started.add(start.join());
      } catch (CompletionException failed) {
        failure = failure.or(() -> Optional.of(requireNonNull(failed.getCause())));
      }
    }
    if (failure.isPresent()) {
      Election.closeAll(started);
      switch (failure.get()) {
        case RuntimeException refused -> throw refused;
        case Error fault -> throw fault;
        default -> throw new IllegalStateException(failure.get());
      }
    }
    return List.copyOf(started);
  }

  /**
   * Throws if the members would exceed the limit on open {@code Election} instances. The members
   * are counted per engine class, not per engine instance, because the limit applies to the whole
   * process.
   */
  private static void requireRoom(Collection<ElectionBuilder> builders, Providers providers) {
    builders.stream()
        .map(builder -> builder.chosenEngine(providers).orElseThrow())
        .collect(Collectors.groupingBy(Object::getClass))
        .values()
        .forEach(engines -> engines.getFirst().requireRoom(engines.size()));
  }
}
