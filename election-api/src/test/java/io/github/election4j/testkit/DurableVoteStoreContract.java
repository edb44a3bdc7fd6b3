/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.VoteStore;
import io.github.election4j.spi.VoteStoreProvider;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The complete contract test for {@link VoteStore} and {@link VoteStoreProvider}, for use with
 * durable stores. Extend this class and implement {@link #provider} and {@link #damage}.
 *
 * <p>These tests cannot prove that a record survives a machine crash. Make sure that your storage
 * confirms a write only when the write is durable.
 */
public abstract class DurableVoteStoreContract extends VoteStoreContract {

  /**
   * Returns the provider for the store under test. Within one test, the provider must always open
   * the same store.
   *
   * @return a provider
   */
  protected abstract VoteStoreProvider provider();

  /**
   * Makes the saved record unreadable, as a disk fault would. This method is called while no store
   * is open.
   *
   * @throws IOException if the record cannot be damaged
   */
  protected abstract void damage() throws IOException;

  @Override
  protected final VoteStore open() throws IOException {
    return provider().open(GROUP, MEMBER);
  }

  @Test
  @DisplayName("A durable vote store still returns the saved record after the store is reopened")
  void savedRecordsLast() throws Exception {
    for (VoteRecord record : shapes()) {
      try (VoteStore store = open()) {
        store.save(record);
      }
      try (VoteStore store = open()) {
        assertEquals(Optional.of(record), store.load());
      }
    }
  }

  @Test
  @DisplayName("An empty vote store is still empty after it is reopened")
  void emptinessLasts() throws Exception {
    open().close();
    try (VoteStore store = open()) {
      assertEquals(Optional.empty(), store.load());
    }
  }

  @Test
  @DisplayName("A failed save() on a closed vote store leaves the previous record unchanged")
  void failedSaveChangesNothing() throws Exception {
    VoteStore closed = open();
    closed.save(record(1, "b"));
    closed.close();
    assertThrows(IOException.class, () -> closed.save(record(2, "c")));
    try (VoteStore store = open()) {
      assertEquals(Optional.of(record(1, "b")), store.load());
    }
  }

  @Test
  @DisplayName(
      "A vote store with an unreadable record throws an IOException, instead of returning an empty"
          + " result")
  void damageIsAnError() throws Exception {
    try (VoteStore store = open()) {
      store.save(record(1, "b"));
    }
    damage();
    IOException thrown =
        assertThrows(
            IOException.class,
            () -> {
              try (VoteStore store = open()) {
                store.load();
              }
            });
    assertFalse(thrown.getMessage().isBlank());
  }

  @Test
  @DisplayName(
      "A vote store that is already open cannot be opened again, and remains usable after"
          + " the failed attempt")
  void openStoreIsExclusive() throws Exception {
    try (VoteStore store = open()) {
      store.save(record(1, "b"));
      IOException thrown = assertThrows(IOException.class, this::open);
      assertFalse(thrown.getMessage().isBlank());
      store.save(record(2, "c"));
      assertEquals(Optional.of(record(2, "c")), store.load());
      assertThrows(IOException.class, this::open);
    }
  }

  @Test
  @DisplayName("A closed vote store can be opened again, and still contains its record")
  void closeReleases() throws Exception {
    for (int term = 1; term <= 5; term++) {
      VoteStore store = open();
      store.save(record(term, "b"));
      store.close();
      store.close();
      try (VoteStore next = open()) {
        assertEquals(Optional.of(record(term, "b")), next.load());
        // Closing the first store again must not release the second store.
        store.close();
        assertThrows(IOException.class, this::open);
      }
    }
  }

  @Test
  @DisplayName(
      "Opening another member's vote store fails with an error that contains both member ids, and"
          + " leaves the store unchanged")
  void foreignStoreIsRefused() throws Exception {
    try (VoteStore store = open()) {
      store.save(record(1, "b"));
    }
    assertNames(
        assertThrows(IOException.class, () -> provider().open(GROUP, "somebody-else").close()),
        GROUP,
        MEMBER,
        "somebody-else");
    assertUntouched();
  }

  @Test
  @DisplayName(
      "Opening a vote store for another group either fails with an error that contains both"
          + " group names, or opens a separate record")
  void groupsAreSeparate() throws Exception {
    try (VoteStore store = open()) {
      store.save(record(1, "b"));
    }
    try (VoteStore other = provider().open("another-group", MEMBER)) {
      assertEquals(Optional.empty(), other.load());
      other.save(record(2, "c"));
    } catch (IOException refused) {
      assertNames(refused, GROUP, "another-group");
    }
    assertUntouched();
  }

  private void assertUntouched() throws IOException {
    try (VoteStore store = open()) {
      assertEquals(Optional.of(record(1, "b")), store.load());
    }
  }

  private static void assertNames(IOException refused, String... names) {
    for (String name : names) {
      assertTrue(refused.getMessage().contains(name), refused.getMessage());
    }
  }
}
