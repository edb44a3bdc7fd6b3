/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings;
import io.github.election4j.spi.VoteStore;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.ThreadGrowth;
import io.github.election4j.wire.VoteRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("Vote stores that the application provides")
@Isolated
@Tag("thorough")
class ApplicationStoresTest {

  private static final long WRITE_NANOS = 1_000_000;

  private record Store(Runnable onSave, Runnable onClose) implements VoteStore {

    @Override
    public Optional<VoteRecord> load() {
      return Optional.empty();
    }

    @Override
    public void save(VoteRecord record) {
      onSave.run();
    }

    @Override
    public void close() {
      onClose.run();
    }
  }

  private static ElectionBuilder alone(String name, Runnable onSave) {
    return Election.builder("a")
        .group(name)
        .member("a", name)
        .transport("inmemory")
        .timing(ElectionSettings.Timing.WIDE)
        .rehearse(false)
        .voteStore((group, member) -> new Store(onSave, () -> {}));
  }

  @Test
  @DisplayName(
      "Custom vote stores do not require an extra thread per Election, and each store is closed"
          + " with its Election")
  void threads() {
    AtomicInteger closed = new AtomicInteger();
    Store store = new Store(() -> LockSupport.parkNanos(WRITE_NANOS), closed::incrementAndGet);
    ThreadGrowth.assertBounded(builder -> builder.voteStore((group, member) -> store), () -> true);
    Await.until("all are closed", () -> closed.get() == ThreadGrowth.ELECTIONS, closed::get);
  }

  @Test
  @DisplayName(
      "A hundred blocked custom vote stores do not prevent another Election from starting and"
          + " electing a leader")
  void blocked() {
    int count = 100;
    AtomicInteger blocked = new AtomicInteger();
    CompletableFuture<Void> repaired = new CompletableFuture<>();
    Runnable hang =
        () -> {
          blocked.incrementAndGet();
          repaired.join();
        };
    List<CompletableFuture<Election>> starts =
        IntStream.range(0, count)
            .mapToObj(number -> alone("blocked-" + number, hang))
            .map(each -> CompletableFuture.supplyAsync(each::start, Thread::startVirtualThread))
            .toList();
    try {
      Await.until("all stores block", () -> blocked.get() == count, blocked::get);
      try (Election healthy = alone("healthy", () -> {}).start()) {
        Await.until("the other election is led", healthy::isLeader);
      }
      assertEquals(count, blocked.get());
      assertFalse(starts.stream().anyMatch(start -> start.isDone() && start.join().isLeader()));
    } finally {
      repaired.complete(null);
      Election.closeAll(starts.stream().map(CompletableFuture::join).toList());
    }
  }
}
