/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Resolves host names in the background, so that a hanging name service does not block callers for
 * long. At most one lookup per name runs at a time, and all {@code Election} instances in the
 * process share the result. Thread-safe.
 */
public final class HostLookups {

  static final HostLookups SYSTEM = new HostLookups(HostLookups::query, System::nanoTime);

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int MAX_NAMES = 1024;

  private record Lookup(
      long startNanos, CompletableFuture<List<InetAddress>> answer, List<InetAddress> previous) {

    List<InetAddress> latest() {
      return answer.getNow(previous);
    }
  }

  private final Function<String, List<InetAddress>> resolver;
  private final LongSupplier nanoTime;
  private final Map<String, Lookup> lookups = new ConcurrentHashMap<>();

  HostLookups(Function<String, List<InetAddress>> resolver, LongSupplier nanoTime) {
    this.resolver = resolver;
    this.nanoTime = nanoTime;
  }

  /**
   * Starts a lookup, unless the previous lookup of the name is still running or began less than
   * {@link #INTERVAL} ago.
   */
  void refresh(String name) {
    if (lookups.size() >= MAX_NAMES) {
      lookups
          .values()
          .removeIf(lookup -> lookup.answer().isDone() && age(lookup) >= INTERVAL.toNanos());
    }
    lookups.compute(
        name,
        (key, last) -> {
          if (last == null) {
            return start(name, List.of());
          }
          boolean due = last.answer().isDone() && age(last) >= INTERVAL.toNanos();
          return due ? start(name, last.latest()) : last;
        });
  }

  private long age(Lookup lookup) {
    return nanoTime.getAsLong() - lookup.startNanos();
  }

  /**
   * Starts a lookup on a platform thread, because a lookup would pin the carrier of a virtual
   * thread.
   */
  private Lookup start(String name, List<InetAddress> previous) {
    Thread.Builder threads =
        Thread.ofPlatform()
            .daemon()
            .inheritInheritableThreadLocals(false)
            .name("election-name-" + name);
    return new Lookup(
        nanoTime.getAsLong(),
        CompletableFuture.supplyAsync(() -> resolver.apply(name), threads::start)
            .exceptionally(failed -> List.of()),
        previous);
  }

  /**
   * Returns the addresses from the latest completed lookup of {@code name}, or an empty list if
   * that lookup failed. If a lookup is in progress, this method first waits until the lookup
   * completes or has been running for {@code patience}.
   */
  List<InetAddress> latest(String name, Duration patience) {
    Lookup lookup = lookups.get(name);
    if (lookup == null) {
      return List.of();
    }
    try {
      return lookup.answer().get(patience.toNanos() - age(lookup), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return lookup.latest();
    } catch (ExecutionException | TimeoutException noAnswer) {
      return lookup.latest();
    }
  }

  private static List<InetAddress> query(String name) {
    try {
      return List.of(InetAddress.getAllByName(name));
    } catch (UnknownHostException unknown) {
      return List.of();
    }
  }

  /**
   * Returns the host name of this machine, or an empty string if it is unknown. On systems other
   * than Linux, this method performs a blocking name lookup.
   */
  public static String hostName() {
    try {
      Path ofKernel = Path.of("/proc/sys/kernel/hostname");
      return Files.isReadable(ofKernel)
          ? Files.readAllLines(ofKernel).stream().findFirst().orElse("")
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException unknown) {
      return "";
    }
  }
}
