/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.spi.VoteStore;
import io.github.election4j.spi.VoteStoreProvider;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecordCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;

/**
 * Vote stores whose writes the judge can delay. A record is a file that is replaced atomically. It
 * is not forced, because the judge kills processes and never the machine.
 */
final class SlowDisk implements VoteStoreProvider {

  private final Path directory;
  private volatile Duration delay = Duration.ZERO;

  SlowDisk(Path directory) {
    this.directory = directory;
  }

  /** Delays each later write by {@code newDelay}. Zero also releases the writes that wait. */
  void setDelay(Duration newDelay) {
    delay = newDelay;
  }

  @Override
  public VoteStore open(String group, String memberId) throws IOException {
    Path file = Files.createDirectories(directory).resolve(group);
    return new VoteStore() {
      @Override
      public Optional<VoteRecord> load() throws IOException {
        return Files.exists(file)
            ? Optional.of(VoteRecordCodec.decode(Files.readAllBytes(file)))
            : Optional.empty();
      }

      @Override
      public void save(VoteRecord record) throws IOException {
        awaitDisk();
        Path next = Files.write(directory.resolve(group + ".next"), VoteRecordCodec.encode(record));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      }

      @Override
      public void close() {}
    };
  }

  private void awaitDisk() {
    if (!delay.isZero()) {
      new Report.SlowWrite().send();
      Time.await(delay, () -> delay.isZero());
    }
  }
}
