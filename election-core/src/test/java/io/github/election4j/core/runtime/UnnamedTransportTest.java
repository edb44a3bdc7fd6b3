/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.BufferedReader;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Each case needs a process of its own, because a process warns only once. */
@DisplayName("A process whose only transport is inmemory")
class UnnamedTransportTest {

  private static List<String> warningsOf(Class<?> main) throws Exception {
    Process process = OtherJvm.start(main, List.of());
    try (BufferedReader output = process.inputReader()) {
      List<String> lines = output.lines().toList();
      assertEquals(0, process.waitFor(), lines::toString);
      return lines.stream().filter(line -> line.contains("only installed transport")).toList();
    } finally {
      process.destroyForcibly();
    }
  }

  private static ElectionBuilder member(String id) {
    return Election.builder(id).member(id, id).volatileVotes().rehearse(false);
  }

  @Test
  @DisplayName("If inmemory is chosen without being named, one warning says how to install sockets")
  void unnamed() throws Exception {
    List<String> warnings = warningsOf(Unnamed.class);

    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().contains("election-transport-socket"), warnings::toString);
  }

  @Test
  @DisplayName("The transport's name, an InMemoryCluster and a ManualElection cause no warning")
  void named() throws Exception {
    assertEquals(List.of(), warningsOf(Named.class));
  }

  static final class Unnamed {

    private Unnamed() {}

    public static void main(String[] arguments) {
      member("a").start().close();
      member("b").start().close();
    }
  }

  static final class Named {

    private Named() {}

    public static void main(String[] arguments) {
      member("a").transport("inmemory").start().close();
      InMemoryCluster.of(3).close();
      new ManualElection("a").close();
    }
  }
}
