/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Groups that share a state directory")
@Timeout(60)
final class SharedVotesTest {

  private static final int GROUPS = 200;

  @TempDir private Path directory;

  /** Real files, whose forced writes are counted and can be held back. */
  private static final class HeldDisk implements VoteFile.Opener {

    private final AtomicInteger forces = new AtomicInteger();
    private volatile CountDownLatch held = new CountDownLatch(0);

    @Override
    public VoteFile open(Path path) throws IOException {
      VoteFile file = VoteFile.open(path);
      return new VoteFile() {
        @Override
        public byte[] read() throws IOException {
          return file.read();
        }

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
          file.write(bytes, position);
        }

        @Override
        public void force() throws IOException {
          forces.incrementAndGet();
          try {
            held.await();
          } catch (InterruptedException nobodyDoesThat) {
            throw new IOException(nobodyDoesThat);
          }
          file.force();
        }

        @Override
        public void close() throws IOException {
          file.close();
        }
      };
    }
  }

  private static FileVoteStore open(Path directory, String group, VoteFile.Opener opener)
      throws IOException {
    return FileVoteStore.open(directory, group, "a", opener);
  }

  private static VoteRecord record(long term) {
    return VoteStoreProcess.record(term);
  }

  @Test
  @DisplayName(
      "Pending vote records of groups that share a state directory are written in one batch, and"
          + " can all be loaded again")
  void oneForceForMany() throws Exception {
    HeldDisk disk = new HeldDisk();
    List<FileVoteStore> stores = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      stores.add(open(directory, "g" + group, disk));
    }
    int before = disk.forces.get();
    disk.held = new CountDownLatch(1);
    List<CompletableFuture<Long>> saves = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      saves.add(stores.get(group).saveLater(record(group)));
    }
    assertFalse(saves.stream().anyMatch(CompletableFuture::isDone));
    disk.held.countDown();
    saves.forEach(CompletableFuture::join);
    // A first record is written twice: that of the first group, and those that came meanwhile.
    assertTrue(disk.forces.get() - before <= 5, disk.forces::toString);
    stores.forEach(FileVoteStore::close);
    for (int group = 0; group < GROUPS; group++) {
      try (FileVoteStore again = FileVoteStore.open(directory, "g" + group, "a")) {
        assertEquals(Optional.of(record(group)), again.load());
      }
    }
  }

  @Test
  @DisplayName(
      "A save in one state directory is not delayed when the disk of another state directory hangs")
  void otherDirectories() throws Exception {
    HeldDisk hanging = new HeldDisk();
    try (FileVoteStore one = open(directory.resolve("one"), "g", hanging);
        FileVoteStore other = FileVoteStore.open(directory.resolve("other"), "g", "a")) {
      hanging.held = new CountDownLatch(1);
      CompletableFuture<Long> save = one.saveLater(record(1));
      other.save(record(2));
      assertFalse(save.isDone());
      hanging.held.countDown();
      save.join();
    }
  }

  @Test
  @DisplayName(
      "A group can be open only once in a shared state directory, and closing one group does not"
          + " affect the others")
  void oneOfEachGroup() throws Exception {
    try (FileVoteStore orders = FileVoteStore.open(directory, "orders", "a")) {
      orders.save(record(1));
      FileVoteStore mails = FileVoteStore.open(directory, "mails", "a");
      mails.save(record(2));
      IOException refused =
          assertThrows(IOException.class, () -> FileVoteStore.open(directory, "mails", "a"));
      assertTrue(refused.getMessage().contains("group 'mails' in this process"));
      mails.close();
      orders.save(record(3));
      try (FileVoteStore again = FileVoteStore.open(directory, "mails", "a")) {
        assertEquals(Optional.of(record(2)), again.load());
      }
    }
    FileVoteStore.change(
        directory,
        (member, records) -> {
          assertEquals("a", member);
          assertEquals(List.of("mails", "orders"), List.copyOf(records.keySet()));
          return Map.of();
        });
  }

  @Test
  @DisplayName(
      "A disk failure makes all vote stores in a shared state directory fail, and each store can"
          + " be reopened separately")
  void failedSave() throws Exception {
    FaultyVoteFile.Faults faults = new FaultyVoteFile.Faults();
    try (FileVoteStore orders = open(directory, "orders", faults)) {
      orders.save(record(1));
      FileVoteStore mails = open(directory, "mails", faults);
      faults.failForces(true);
      assertThrows(IOException.class, () -> mails.save(record(2)));
      mails.close();
      faults.failForces(false);
      assertThrows(IOException.class, () -> orders.save(record(3)));
      try (FileVoteStore again = open(directory, "mails", faults)) {
        again.save(record(4));
        assertEquals(Optional.of(record(1)), orders.load());
      }
    }
  }

  @Test
  @DisplayName(
      "Vote stores that share a state directory can be opened and closed concurrently without"
          + " losing a record")
  void comeAndGo() throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Optional<VoteRecord>>> found = new ArrayList<>();
      for (int group = 0; group < 40; group++) {
        String name = "g" + group;
        found.add(
            threads.submit(() -> {
              for (int term = 1; term <= 5; term++) {
                try (FileVoteStore store = FileVoteStore.open(directory, name, "a")) {
                  store.save(record(term));
                }
              }
              try (FileVoteStore store = FileVoteStore.open(directory, name, "a")) {
                return store.load();
              }
            }));
      }
      for (Future<Optional<VoteRecord>> each : found) {
        assertEquals(Optional.of(record(5)), each.get());
      }
    }
  }
}
