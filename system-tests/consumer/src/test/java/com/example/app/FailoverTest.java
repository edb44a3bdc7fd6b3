/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Leader;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An in-memory cluster in an application module's unit test")
class FailoverTest {

  @Test
  @DisplayName(
      "An in-memory cluster on the module path elects another leader when the first leader is"
          + " isolated")
  void anotherMemberTakesOver() throws Exception {
    assertEquals("com.example.app", getClass().getModule().getName(), "not on the module path");
    try (InMemoryCluster cluster = InMemoryCluster.of(3)) {
      Leader first = cluster.awaitLeader(Duration.ofSeconds(30));
      cluster.network().isolate(first.id());
      Leader second = cluster.awaitLeaderOtherThan(first.id(), Duration.ofSeconds(30));

      assertTrue(second.term() > first.term());
      assertFalse(cluster.member(first.id()).isLeader());
    }
  }
}
