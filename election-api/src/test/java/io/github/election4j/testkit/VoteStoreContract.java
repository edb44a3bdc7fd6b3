/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.VoteStore;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import io.github.election4j.wire.WireLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The contract of {@link VoteStore}, for non-durable stores, which lose their record on close. This
 * class has a test for each statement in the Javadoc of {@code VoteStore}. For a durable store,
 * extend {@link DurableVoteStoreContract} instead.
 *
 * <p>To check your vote store, add the test-jar of {@code election-api} with scope {@code test},
 * extend this class, and implement {@link #open}. All tests must pass; do not override or disable
 * any.
 */
public abstract class VoteStoreContract {

  /** The group for which the tests open the store. */
  protected static final String GROUP = "orders";

  /** The id of the member for which the tests open the store. */
  protected static final String MEMBER = "a";

  /**
   * Opens a store for {@link #MEMBER} of {@link #GROUP}. Each test begins with an empty store. A
   * durable store that is opened again within a test must return the saved record.
   *
   * @return the store; the test closes it
   * @throws IOException if the store cannot be opened
   */
  protected abstract VoteStore open() throws IOException;

  @Test
  @DisplayName("VoteStore.load() returns empty as long as nothing has been saved")
  void loadIsEmptyAtFirst() throws Exception {
    try (VoteStore store = open()) {
      assertEquals(Optional.empty(), store.load());
      assertEquals(Optional.empty(), store.load());
    }
  }

  @Test
  @DisplayName("A vote store loads the newest record after any number of saves")
  void loadReadsTheNewest() throws Exception {
    try (VoteStore store = open()) {
      for (int term = 1; term <= 7; term++) {
        store.save(record(term, "b"));
        assertEquals(Optional.of(record(term, "b")), store.load());
      }
    }
  }

  @Test
  @DisplayName("A vote store can save the same record twice in a row")
  void savesTheSameAgain() throws Exception {
    try (VoteStore store = open()) {
      store.save(record(1, "b"));
      store.save(record(1, "b"));
      assertEquals(Optional.of(record(1, "b")), store.load());
    }
  }

  @Test
  @DisplayName(
      "A vote store loads a saved record of any size unchanged, even if the previous record"
          + " was larger or smaller")
  void keepsEveryShape() throws Exception {
    try (VoteStore store = open()) {
      for (VoteRecord record : shapes()) {
        store.save(record);
        assertEquals(Optional.of(record), store.load());
      }
    }
  }

  @Test
  @DisplayName("A vote store can be called from different threads, one after the other")
  void servesAnyThread() throws Exception {
    try (VoteStore store = open();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int term = 1; term <= 5; term++) {
        VoteRecord record = record(term, "b");
        threads
            .submit(() -> {
              store.save(record);
              return record;
            })
            .get();
        assertEquals(Optional.of(record), threads.submit(store::load).get());
      }
    }
  }

  @Test
  @DisplayName("Saving to a closed vote store throws IOException")
  void saveFailsAfterClose() throws Exception {
    VoteStore store = open();
    store.save(record(1, "b"));
    store.close();
    assertThrows(IOException.class, () -> store.save(record(2, "c")));
  }

  @Test
  @DisplayName(
      "Closing a vote store is idempotent and never throws, even if nothing was saved or a save"
          + " failed")
  void closeIsIdempotent() throws Exception {
    VoteStore store = open();
    store.close();
    assertThrows(IOException.class, () -> store.save(record(2, "c")));
    for (int time = 0; time < 3; time++) {
      assertDoesNotThrow(store::close);
    }
  }

  @Test
  @DisplayName("Closing a vote store keeps the caller's interrupt status")
  void closeKeepsTheInterrupt() throws Exception {
    VoteStore store = open();
    Thread.currentThread().interrupt();
    store.close();
    assertTrue(Thread.interrupted());
  }

  /**
   * Returns a record that contains a vote.
   *
   * @param term the term of the ballot
   * @param vote the id of the candidate
   * @return a record for a member of a three-member cluster
   */
  protected static VoteRecord record(long term, String vote) {
    return new VoteRecord(
        new Ballot(term, Optional.of(vote)), configuration(3), 150_000_000, term, 0x5eedL);
  }

  /**
   * Returns records of various sizes, ordered so that the size both increases and decreases from
   * one record to the next.
   *
   * @return different records
   */
  protected static List<VoteRecord> shapes() {
    VoteRecord smallest = new VoteRecord(Ballot.NONE, Configuration.NONE, 0, 0, 0);
    VoteRecord largest =
        new VoteRecord(
            new Ballot(WireLimits.MAX_TERM, Optional.of("v".repeat(WireLimits.MAX_NAME_BYTES))),
            configuration(WireLimits.MAX_MEMBERS),
            WireLimits.MAX_PROMISE_NANOS,
            Long.MAX_VALUE,
            Long.MIN_VALUE);
    VoteRecord everySign = record(3, "Az09._:-");
    return List.of(smallest, record(1, "b"), largest, everySign, smallest, largest);
  }

  private static Configuration configuration(int size) {
    String address = size > 3 ? "a".repeat(WireLimits.MAX_ADDRESS_BYTES) : "10.0.0.1:7400";
    List<ConfigurationMember> members = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      String id = size > 3 ? "%0128d".formatted(i) : "m" + i;
      members.add(new ConfigurationMember(id, address, i, i % 4 != 3, i));
    }
    return new Configuration(ConfigurationId.FIRST, members);
  }
}
