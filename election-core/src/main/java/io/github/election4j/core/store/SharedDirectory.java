/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.wire.VoteRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * One state directory that the elections of a process share: its lock, its vote file, and the one
 * thread that waits for its disk. A directory has its own thread so that a disk that hangs stops no
 * votes in another one.
 *
 * <p>{@link #call}, {@link #load}, {@link #mayLackSave}, {@link #save} and {@link #deregister} may
 * be called by any thread. All other methods run on the directory's thread.
 */
final class SharedDirectory {

  private final Path directory;
  private final Path file;
  private final VoteFile.Opener opener;
  private final StoreThread thread;
  private final GroupCommit commit;
  private final Consumer<SharedDirectory> onClosed;

  /** A second thread, so that no vote waits for {@link #records} or {@link #check}. */
  private final StoreThread recordsThread;

  final SavedRecords records;
  final DiskCheck check;
  private boolean hasLoadedRecords;

  /** The groups whose elections run. */
  private final Set<String> groups = new HashSet<>();

  private volatile Optional<StateDirectory> locked = Optional.empty();
  private volatile Object votesKey = "";
  private boolean closed;

  /** An action on the directory's thread. */
  interface Action<T> {

    T apply(SharedDirectory directory) throws IOException;
  }

  SharedDirectory(
      Platform platform,
      Path directory,
      VoteFile.Opener opener,
      Consumer<SharedDirectory> onClosed) {
    this.directory = directory;
    this.opener = opener;
    this.onClosed = onClosed;
    file = directory.resolve(StateDirectory.VOTES);
    // Use the library's loader: the first election's application may stop before the others do.
    thread = new StoreThread(platform, SharedDirectory.class.getClassLoader());
    commit = new GroupCommit(file, thread, platform);
    recordsThread = new StoreThread(platform, SharedDirectory.class.getClassLoader());
    records =
        new SavedRecords(
            new SavedRecordsDisk(directory),
            recordsThread,
            platform,
            MemberLog.withoutMember()::warning);
    check =
        new DiskCheck(
            platform,
            () -> recordsThread.submit(() -> locked.orElseThrow().requireWritable(votesKey)));
  }

  /**
   * Runs an action and waits for it. The directory closes afterwards if no election uses it.
   *
   * @throws RejectedExecutionException if the directory is already closed
   */
  <T> T call(Action<T> action) throws IOException {
    return thread.call(() -> {
      if (closed) {
        throw new RejectedExecutionException();
      }
      try {
        return action.apply(this);
      } finally {
        closeIfUnused();
      }
    });
  }

  Optional<VoteRecord> load(String group) throws IOException {
    return thread.call(() -> open().record(group));
  }

  boolean mayLackSave() throws IOException {
    return thread.call(() -> open().mayLackSave());
  }

  CompletableFuture<Long> save(String group, VoteRecord record) {
    return commit.save(group, record);
  }

  /** Deregisters an election. When the result completes, its group can be registered again. */
  CompletableFuture<Void> deregister(String group) {
    return records
        .close(group)
        .thenCompose(saved ->
            thread.submit(() -> {
              groups.remove(group);
              closeIfUnused();
              return null;
            }));
  }

  /** Registers an election, and creates the vote file if there is none. */
  void register(String group, String memberId) throws IOException {
    if (commit.hasFailed()) {
      // The file's content is unknown after a failed save, so it is closed and read again.
      commit.detach().ifPresent(this::close);
    }
    if (commit.slots().isEmpty() && Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      if (lockDirectory().wasVoteFileCreated()) {
        throw StateDirectory.lost(
            file, "is missing, although the file 'lock' beside it shows that it existed");
      }
      createVoteFile(group, memberId);
    }
    VoteSlots open = open();
    if (!open.memberId().equals(memberId)) {
      throw new IOException(
          "state directory '%s' belongs to member '%s' of group '%s', but this is member '%s' of group '%s'; correct the id, or give each member its own state directory. Deleting the directory is safe only if it was created by a start that had a wrong id and failed"
              .formatted(
                  directory, open.memberId(), open.groups().iterator().next(), memberId, group));
    }
    requireUnregistered(group);
    loadRecords(open);
    // Starts that thread now, so that the timer never has to start it for a check.
    recordsThread.execute(() -> {});
    groups.add(group);
  }

  private void loadRecords(VoteSlots votes) {
    if (!hasLoadedRecords) {
      hasLoadedRecords = true;
      records.load((group, identity) -> hasIdentity(votes, group, identity));
    }
  }

  private static boolean hasIdentity(VoteSlots votes, String group, long identity) {
    try {
      return votes.record(group).filter(own -> own.identity() == identity).isPresent();
    } catch (IOException reportedByThatGroup) {
      return false;
    }
  }

  private void requireUnregistered(String group) throws IOException {
    if (groups.contains(group)) {
      throw StateDirectory.inUse(
          directory, "another member of group '%s' in this process".formatted(group));
    }
  }

  /** Atomically replaces records. Fails if one of their elections is registered. */
  Map<String, VoteRecord> change(RecordChange change) throws IOException {
    VoteSlots open = open();
    SortedMap<String, VoteRecord> records = new TreeMap<>();
    for (String group : open.groupsOnRecord()) {
      records.put(group, open.record(group).orElseThrow());
    }
    Map<String, VoteRecord> changed = change.apply(open.memberId(), records);
    for (String group : changed.keySet()) {
      requireUnregistered(group);
    }
    if (!changed.isEmpty()) {
      commit.write(changed);
    }
    return changed;
  }

  List<String> groupsOnRecord() throws IOException {
    return open().groupsOnRecord();
  }

  /** Atomically removes records. Fails if one of their elections is registered. */
  List<String> retire(Set<String> retired) throws IOException {
    for (String group : retired) {
      if (groups.contains(group)) {
        throw new IOException(
            "group '%s' is open in state directory '%s'; close its election first"
                .formatted(group, directory));
      }
    }
    loadRecords(open());
    records.retire(retired).join();
    return commit.retire(retired);
  }

  private void closeIfUnused() {
    if (groups.isEmpty()) {
      closed = true;
      commit.detach().ifPresent(this::close);
      locked.ifPresent(this::close);
      onClosed.accept(this);
      recordsThread.close();
      thread.close();
    }
  }

  private void close(Closeable resource) {
    try {
      resource.close();
    } catch (IOException harmless) {
      MemberLog.withoutMember().debug("closing '" + directory + "' failed", harmless);
    }
  }

  private StateDirectory lockDirectory() throws IOException {
    if (locked.isEmpty()) {
      locked = Optional.of(StateDirectory.acquire(directory));
    }
    return locked.get();
  }

  /** Returns the slots of the vote file, which must exist. Opens it if necessary. */
  private VoteSlots open() throws IOException {
    if (commit.slots().isPresent()) {
      return commit.slots().get();
    }
    lockDirectory().markVoteFileCreated();
    VoteFile opened;
    try {
      opened = opener.open(file);
    } catch (FileSystemException refused) {
      throw new IOException(
          "vote record '%s' cannot be opened (%s); check that this process may read and write it"
              .formatted(file, refused),
          refused);
    }
    try {
      votesKey = StateDirectory.keyOf(file);
      commit.open(new VoteSlots(file, opened));
    } finally {
      if (commit.slots().isEmpty()) {
        close(opened);
      }
    }
    return commit.slots().orElseThrow();
  }

  /**
   * Writes the file under another name and renames it. A crash then leaves no file, or one that
   * says that nothing was saved, and neither can be mistaken for damage.
   */
  private void createVoteFile(String group, String memberId) throws IOException {
    Path temporary = file.resolveSibling(StateDirectory.TEMPORARY_VOTES);
    try {
      // A crash during an earlier attempt may have left the temporary file.
      Files.deleteIfExists(temporary);
      Files.createFile(temporary, StateDirectory.newFileAttributes(temporary));
      try (VoteFile created = opener.open(temporary)) {
        VoteSlots.initialize(created, group, memberId);
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException notCreated) {
      throw new IOException(
          "vote record '%s' cannot be created (%s); check the disk".formatted(file, notCreated),
          notCreated);
    }
  }
}
