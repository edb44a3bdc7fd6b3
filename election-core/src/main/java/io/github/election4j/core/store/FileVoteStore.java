/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static java.util.Objects.requireNonNull;

import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the vote record of one election in a directory (design, section 13), which all elections of
 * the process may share. If the vote file was deleted, the store refuses to open, because the
 * member could vote twice.
 */
public final class FileVoteStore implements NonBlockingVoteStore {

  private final SharedDirectory shared;
  private final String group;
  private final AtomicBoolean closed = new AtomicBoolean();

  private FileVoteStore(SharedDirectory shared, String group) {
    this.shared = shared;
    this.group = group;
  }

  /**
   * Opens the store of a member, and creates it if there is none. Blocks on disk I/O without a
   * timeout.
   *
   * @throws IOException if the directory cannot be created or written, or belongs to another
   *     member; if another process uses it, or another election of this group; or if the records in
   *     it cannot be read. Nothing is left open
   */
  public static FileVoteStore open(Path directory, String group, String memberId)
      throws IOException {
    return open(directory, group, memberId, VoteFile::open);
  }

  static FileVoteStore open(Path directory, String group, String memberId, VoteFile.Opener opener)
      throws IOException {
    Path absolute = directory.toAbsolutePath().normalize();
    if (!Files.isSymbolicLink(absolute) && !Files.isDirectory(absolute)) {
      OpenDirectories.OF_PROCESS.create(absolute);
    }
    return OpenDirectories.OF_PROCESS.call(
        absolute,
        opener,
        shared -> {
          shared.register(group, memberId);
          return new FileVoteStore(shared, group);
        });
  }

  /**
   * Atomically replaces the records that {@code change} returns. Their elections must be stopped.
   *
   * @throws IOException if the records are missing, in use or unreadable; nothing is left open
   */
  public static void change(Path directory, RecordChange change) throws IOException {
    callExisting(directory, shared -> shared.change(change));
  }

  /**
   * The groups that have a record, in order; none if there is no vote file.
   *
   * @throws IOException if another process uses the records, or if they are unreadable
   */
  public static List<String> groupsOnRecord(Path directory) throws IOException {
    return hasVoteFile(directory)
        ? callExisting(directory, SharedDirectory::groupsOnRecord)
        : List.of();
  }

  /**
   * Atomically removes the records of groups whose elections are stopped.
   *
   * @return those of the groups that had a record, in order
   * @throws IOException if the records are missing, in use, or cannot be read or written
   */
  public static List<String> retire(Path directory, Set<String> groups) throws IOException {
    return groups.isEmpty() && !hasVoteFile(directory)
        ? List.of()
        : callExisting(directory, shared -> shared.retire(groups));
  }

  private static <T> T callExisting(Path directory, SharedDirectory.Action<T> action)
      throws IOException {
    Path absolute = directory.toAbsolutePath().normalize();
    if (!hasVoteFile(absolute)) {
      throw new IOException(
          "directory '%s' contains no member state; expected a member's state directory"
              .formatted(absolute));
    }
    return OpenDirectories.OF_PROCESS.call(absolute, VoteFile::open, action);
  }

  private static boolean hasVoteFile(Path directory) {
    Path absolute = directory.toAbsolutePath().normalize();
    // Files.notExists need not report a path below a file as missing.
    return !Files.isRegularFile(absolute)
        && !Files.notExists(absolute.resolve(StateDirectory.VOTES));
  }

  @Override
  public Optional<VoteRecord> load() throws IOException {
    requireOpen();
    return shared.load(group);
  }

  @Override
  public boolean mayLackSave() throws IOException {
    return shared.mayLackSave();
  }

  @Override
  public CompletableFuture<Long> saveLater(VoteRecord record) {
    requireNonNull(record, "record");
    try {
      requireOpen();
      return shared.save(group, record);
    } catch (IOException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  @Override
  public RecordFile recordFile(long identity, Scheduler scheduler) {
    return shared.records.of(group, identity, scheduler);
  }

  @Override
  public Optional<String> pollFault() {
    return shared.check.poll();
  }

  /** Idempotent. A failure to close loses nothing, because completed saves are already durable. */
  @Override
  public CompletableFuture<Void> closeLater() {
    return closed.compareAndSet(false, true)
        ? shared.deregister(group)
        : CompletableFuture.completedFuture(null);
  }

  private void requireOpen() throws IOException {
    if (closed.get()) {
      throw new IOException("vote store of group '%s' is closed".formatted(group));
    }
  }
}
