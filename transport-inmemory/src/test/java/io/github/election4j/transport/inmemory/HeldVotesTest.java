/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.VoteStore;
import io.github.election4j.testkit.VoteStoreContract;
import io.github.election4j.transport.inmemory.InMemoryCluster.HeldVotes;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("HeldVotes: the vote store of an in-memory cluster")
class HeldVotesTest extends VoteStoreContract {

  private final HeldVotes votes = new HeldVotes();

  @Override
  protected VoteStore open() throws IOException {
    return votes.open(GROUP, MEMBER);
  }

  @Test
  @DisplayName(
      "An in-memory cluster keeps a member's vote record when the member is stopped and restarted")
  void isHeld() throws Exception {
    try (VoteStore before = open()) {
      before.save(record(3, "b"));
    }
    try (VoteStore after = open()) {
      assertEquals(Optional.of(record(3, "b")), after.load());
    }
  }

  @Test
  @DisplayName(
      "An in-memory vote store cannot be opened while it is in use, even after a stale handle to"
          + " the store is closed again")
  void isExclusive() throws Exception {
    VoteStore before = open();
    IOException refused = assertThrows(IOException.class, this::open);
    assertTrue(refused.getMessage().contains("stop the member first"), refused.getMessage());
    before.close();
    try (VoteStore after = open()) {
      before.close();
      assertThrows(IOException.class, this::open);
      assertThrows(IOException.class, before::load);
      assertEquals(Optional.empty(), after.load());
    }
  }
}
