/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.spi.VoteStore;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** A vote store whose saves return at once and complete later, so that no step waits for a disk. */
public interface NonBlockingVoteStore extends VoteStore {

  /**
   * Starts to save a record. The result is the duration of the write in nanoseconds, without the
   * time spent queued.
   */
  CompletableFuture<Long> saveLater(VoteRecord record);

  /** Whether the newest save may be torn or damaged, so that {@link #load} returns an older one. */
  default boolean mayLackSave() throws IOException {
    return false;
  }

  /** Where the member with this identity saves the records of its jobs. */
  default RecordFile recordFile(long identity, Scheduler scheduler) {
    return RecordFile.NONE;
  }

  /** Returns why a save would fail, if that is known. Called once a second, and does not block. */
  default Optional<String> pollFault() {
    return Optional.empty();
  }

  /** Starts to close the store. The result completes when its resources are released. */
  CompletableFuture<Void> closeLater();

  @Override
  default void save(VoteRecord record) throws IOException {
    StoreThread.await(saveLater(record));
  }

  @Override
  default void close() {
    closeLater().join();
  }

  /** Keeps the record in memory, so a restart loses it. Safe for use by any thread. */
  final class Volatile implements NonBlockingVoteStore {

    private volatile Optional<VoteRecord> saved = Optional.empty();
    private volatile boolean closed;

    @Override
    public Optional<VoteRecord> load() {
      return saved;
    }

    @Override
    public CompletableFuture<Long> saveLater(VoteRecord record) {
      if (closed) {
        return CompletableFuture.failedFuture(new IOException("this vote store is closed"));
      }
      saved = Optional.of(record);
      return CompletableFuture.completedFuture(0L);
    }

    @Override
    public CompletableFuture<Void> closeLater() {
      closed = true;
      return CompletableFuture.completedFuture(null);
    }
  }

  /** Adapts an application's store, which may block, by calling it on another thread. */
  final class Blocking implements NonBlockingVoteStore {

    private final Clock clock;
    private final StoreThread thread;
    private final VoteStore store;

    /** Opens the store, and waits for that. */
    public Blocking(Platform platform, Callable<VoteStore> opener) throws IOException {
      clock = platform;
      thread = new StoreThread(platform.newInheritingDiskExecutor());
      try {
        store = thread.call(opener);
      } catch (Throwable notOpened) {
        thread.close();
        throw notOpened;
      }
    }

    @Override
    public Optional<VoteRecord> load() throws IOException {
      return thread.call(store::load);
    }

    @Override
    public CompletableFuture<Long> saveLater(VoteRecord record) {
      return thread.submit(() -> {
        long since = clock.nanoTime();
        store.save(record);
        return clock.nanoTime() - since;
      });
    }

    @Override
    public CompletableFuture<Void> closeLater() {
      return thread
          .<Void>submit(() -> {
            try (thread) {
              store.close();
            }
            return null;
          })
          .exceptionally(closedBefore -> null);
    }
  }
}
