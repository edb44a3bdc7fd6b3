/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.platform.DiskExecutor;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.store.GroupCommit;
import io.github.election4j.core.store.VoteSlots;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The real group commit of one process over its simulated disk, wired as the state directory does.
 */
final class VoteStorage {

  private static final Path FILE = Path.of("votes");

  private final Findings findings;
  private final SimulatedDisk disk;
  private final DiskExecutor executor;
  private final GroupCommit commit;

  /** Passes a result on at the time at which the disk's thread would have reached it. */
  private final SimulatedThread results;

  private Optional<VoteSlots> slots = Optional.empty();

  VoteStorage(Findings findings, SimulatedProcess process, Platform platform, SimulatedDisk disk) {
    this.findings = findings;
    this.disk = disk;
    executor = platform.newDiskExecutor(VoteStorage.class.getClassLoader());
    commit = new GroupCommit(FILE, executor, platform);
    results = process.newThread();
  }

  /** Reads a record after all earlier saves. The first call opens the file. */
  void load(String group, Consumer<Optional<VoteRecord>> receiver) {
    executor.execute(() -> {
      try {
        if (slots.isEmpty()) {
          slots = Optional.of(new VoteSlots(FILE, disk));
          commit.open(slots.get());
        }
        Optional<VoteRecord> record = slots.get().record(group);
        results.executeAt(disk.idleAt(), () -> receiver.accept(record));
      } catch (IOException refused) {
        findings.report(Invariant.RECORD_OUTLIVES_PROCESS, refused.toString());
      }
    });
  }

  CompletableFuture<Long> save(String group, VoteRecord record) {
    return commit
        .save(group, record)
        .thenApplyAsync(nanos -> nanos, task -> results.executeAt(disk.idleAt(), task));
  }
}
