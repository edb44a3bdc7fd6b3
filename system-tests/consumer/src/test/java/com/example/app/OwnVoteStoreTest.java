/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import io.github.election4j.spi.VoteStore;
import io.github.election4j.testkit.VoteStoreContract;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;

@DisplayName("An application's own vote store, tested with the published test kit")
class OwnVoteStoreTest extends VoteStoreContract {

  @Override
  protected VoteStore open() {
    return new Kept();
  }

  /** Keeps the newest record for as long as it is open. */
  private static final class Kept implements VoteStore {

    private final AtomicReference<Optional<VoteRecord>> newest =
        new AtomicReference<>(Optional.empty());
    private volatile boolean closed;

    @Override
    public Optional<VoteRecord> load() throws IOException {
      requireOpen();
      return newest.get();
    }

    @Override
    public void save(VoteRecord record) throws IOException {
      requireOpen();
      newest.set(Optional.of(record));
    }

    @Override
    public void close() {
      closed = true;
    }

    private void requireOpen() throws IOException {
      if (closed) {
        throw new IOException("the store is closed; open another one");
      }
    }
  }
}
