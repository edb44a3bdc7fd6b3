/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.adapter;

import static java.util.Objects.requireNonNull;

import io.github.election4j.internal.log.Loggers;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * An address that is shared by the {@code Election} instances in this process. The transport serves
 * the address from the time the first instance starts until the last instance has closed.
 */
final class SharedAddress {

  /**
   * How long a starting member waits while another member in this process starts or stops serving
   * the address.
   */
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Identifies a shared address. The key contains the transport's name instead of the instance,
   * because {@code ServiceLoader} creates a new transport instance for each {@code Election}.
   */
  private record Key(String transport, String address) {}

  private static final Map<Key, SharedAddress> OPEN = new ConcurrentHashMap<>();

  private final Key key;
  private final Router router;

  /**
   * Held while the {@link ByteTransport} starts or stops serving. Requests do not take this lock.
   */
  private final ReentrantLock lock = new ReentrantLock();

  private Optional<AutoCloseable> server = Optional.empty();

  private SharedAddress(Key key, Router router) {
    this.key = key;
    this.router = router;
  }

  /**
   * Adds a member, and starts serving the member's address if this process is not serving it yet.
   * This method blocks.
   */
  static SharedAddress join(
      ByteTransport transport, TransportContext context, Router.Receiver member)
      throws IOException {
    Key key = new Key(transport.name(), context.self().address());
    Router router = new Router(ByteClient.maxFrameBytes(transport));
    while (true) {
      SharedAddress shared = OPEN.computeIfAbsent(key, absent -> new SharedAddress(key, router));
      shared.lock();
      try {
        // The last member to leave may have closed this instance while this thread waited for the
        // lock.
        if (shared.equals(OPEN.get(key))) {
          shared.add(transport, context, member);
          return shared;
        }
      } finally {
        shared.lock.unlock();
      }
    }
  }

  private void lock() throws IOException {
    try {
      if (!lock.tryLock() && !lock.tryLock(LOCK_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new IOException(
            "transport '%s' is still starting or ceasing to serve %s for another election"
                .formatted(key.transport, key.address));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + key.address);
    }
  }

  private void add(ByteTransport transport, TransportContext context, Router.Receiver member)
      throws IOException {
    if (!router.tryAdd(context.group(), context.self().id(), member)) {
      throw new IOException(
          "this process already has a member of group '%s' at %s; close it, or use another address"
              .formatted(context.group(), key.address));
    }
    if (server.isPresent()) {
      return;
    }
    try {
      AutoCloseable started =
          transport.serve(key.address, (request, caller) -> router.answer(request, caller).join());
      server = Optional.of(requireNonNull(started, "serve returned null"));
    } catch (Exception failure) {
      if (failure instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IOException(
          "transport '%s' cannot serve %s: %s".formatted(key.transport, key.address, failure),
          failure);
    } finally {
      if (server.isEmpty()) {
        OPEN.remove(key);
      }
    }
  }

  /**
   * Removes a member without blocking. The returned future completes at once if other members still
   * use the address, and otherwise when the transport has stopped serving.
   */
  CompletableFuture<Void> leave(String group) {
    router.remove(group);
    // A virtual thread could be starved, and the address would then stay in use.
    return router.isEmpty()
        ? CompletableFuture.runAsync(this::closeIfUnused, Thread.ofPlatform().daemon()::start)
        : CompletableFuture.completedFuture(null);
  }

  private void closeIfUnused() {
    lock.lock();
    try {
      if (router.isEmpty() && server.isPresent()) {
        close(server.get());
      }
    } finally {
      lock.unlock();
    }
  }

  private void close(AutoCloseable started) {
    try {
      started.close();
    } catch (Exception failure) {
      String text =
          "Transport '%s' failed to stop serving %s.".formatted(key.transport, key.address);
      Loggers.get(Loggers.CORE).log(System.Logger.Level.WARNING, PlainText.line(text), failure);
    } finally {
      server = Optional.empty();
      OPEN.remove(key);
    }
  }
}
