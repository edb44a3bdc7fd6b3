/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.testkit.Await;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A process whose only transport is inmemory")
class UnnamedTransportTest {

  private static ElectionBuilder member() {
    return Election.builder("a").member("a", "unnamed-transport").volatileVotes().rehearse(false);
  }

  @Test
  @DisplayName("A member that names no transport is refused, with advice on both transports")
  void unnamed() {
    String message = assertThrows(ConfigurationException.class, member()::start).getMessage();

    assertTrue(message.contains("election-transport-socket"), message);
    assertTrue(message.contains("selected by its name"), message);
  }

  @Test
  @DisplayName("A member that names inmemory starts")
  void named() throws Exception {
    try (Election election = member().transport("inmemory").start()) {
      assertEquals("a", election.awaitLeader(Await.TIMEOUT).id());
    }
  }
}
