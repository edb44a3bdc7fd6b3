/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import io.github.election4j.core.platform.Clock;
import io.github.election4j.spi.Turn;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Saves the records of all elections that share a vote file. Records that arrive during one fsync
 * are written together by the next (design, section 13 rule 6, Several elections).
 *
 * <p>{@link #save} may be called by any thread. All other methods run on the disk executor.
 */
public final class GroupCommit {

  private final Path file;
  private final Executor disk;
  private final Clock clock;
  private final Queue<Save> queued = new ConcurrentLinkedQueue<>();

  private Optional<VoteSlots> slots = Optional.empty();

  /** After a failed write or fsync the file's content is unknown, so nothing is added to it. */
  private boolean failed;

  private record Save(String group, VoteRecord record, CompletableFuture<Long> durable) {}

  /** {@link #open} must precede the first save. {@code file} is used only in error messages. */
  public GroupCommit(Path file, Executor disk, Clock clock) {
    this.file = file;
    this.disk = disk;
    this.clock = clock;
  }

  /**
   * Writes to these slots from now on. They were just read from the file, so its content is known
   * again and {@code failed} is cleared.
   */
  public void open(VoteSlots opened) {
    slots = Optional.of(opened);
    failed = false;
  }

  Optional<VoteSlots> slots() {
    return slots;
  }

  boolean hasFailed() {
    return failed;
  }

  /** Returns the slots for the caller to close, and stops writing to them. */
  Optional<VoteSlots> detach() {
    Optional<VoteSlots> detached = slots;
    slots = Optional.empty();
    return detached;
  }

  /**
   * Queues a record. The result completes on the disk executor, after the fsync, with the
   * nanoseconds that write and fsync took.
   */
  public CompletableFuture<Long> save(String group, VoteRecord record) {
    Save save = new Save(group, record, new CompletableFuture<>());
    queued.add(save);
    try {
      disk.execute(this::saveQueued);
    } catch (RejectedExecutionException closed) {
      save.durable().completeExceptionally(closed);
    }
    return save.durable();
  }

  private void saveQueued() {
    List<Save> batch = new ArrayList<>();
    try {
      Map<String, VoteRecord> records = new LinkedHashMap<>();
      // A save leaves the queue only when it is in the batch, so a lack of memory loses none.
      for (Save next = queued.peek(); next != null; next = queued.peek()) {
        batch.add(next);
        records.put(next.group(), next.record());
        queued.remove();
      }
      if (batch.isEmpty()) {
        return;
      }
      long since = clock.nanoTime();
      write(records);
      long tookNanos = clock.nanoTime() - since;
      // One fsync releases the replies of many elections. Within one Turn, the transport
      // batches them.
      Turn.take(() -> batch.forEach(save -> save.durable().complete(tookNanos)));
    } catch (Throwable notDurable) {
      // After an OutOfMemoryError a save may still be queued, and no other task would complete it.
      for (Save next = queued.poll(); next != null; next = queued.poll()) {
        next.durable().completeExceptionally(notDurable);
      }
      // The batch fails last: its callbacks may queue new saves, which the loop above must not
      // fail.
      batch.forEach(save -> save.durable().completeExceptionally(notDurable));
    }
  }

  /** Writes records and fsyncs them: all of them become durable, or none. */
  void write(Map<String, VoteRecord> records) throws IOException {
    beginWrite();
    slots.orElseThrow().save(records);
    failed = false;
  }

  /** Removes records and fsyncs that. Returns the groups that had one. */
  List<String> retire(Set<String> groups) throws IOException {
    beginWrite();
    List<String> retired = slots.orElseThrow().retire(groups);
    failed = false;
    return retired;
  }

  /** Sets {@code failed}, which the caller clears when its write has succeeded. */
  private void beginWrite() throws IOException {
    if (failed) {
      throw new IOException(
          "vote record '%s' was not saved because an earlier save failed; check the disk, then restart the member"
              .formatted(file));
    }
    failed = true;
  }
}
