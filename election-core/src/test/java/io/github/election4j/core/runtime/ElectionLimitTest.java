/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The limit on open Election instances")
class ElectionLimitTest {

  private final HostRegistry hosts = new HostRegistry(SystemPlatform.INSTANCE, 2);
  @AutoClose private final InMemoryNetwork network = new InMemoryNetwork();
  @TempDir private Path directory;

  private ElectionBuilder member(String name) {
    return Clusters.configure(Election.builder(name).member(name, name), Clusters.QUICK)
        .transport(network.transport())
        .rehearse(false)
        .engine(new CoreElectionEngine(hosts));
  }

  @Test
  @DisplayName(
      "At the limit on open Election instances, start() fails without touching the disk, and"
          + " succeeds once another Election is closed")
  void start() {
    Path state = directory.resolve("c");
    List<Election> open =
        Election.startAll(List.of(member("a").volatileVotes(), member("b").volatileVotes()));
    try {
      assertEquals(
          "cannot start another election: a process runs at most 2, and this one has 2 open; close"
              + " elections that are no longer needed, or spread the groups over more processes",
          assertThrows(ElectionException.class, member("c").stateDirectory(state)::start)
              .getMessage());
      assertFalse(Files.exists(state));
      open.getFirst().close();
      member("c").volatileVotes().start().close();
    } finally {
      Election.closeAll(open);
    }
  }

  @Test
  @DisplayName(
      "startAll() does not start any member if the total would exceed the limit on open Election"
          + " instances")
  void startAll() {
    Election open = member("a").volatileVotes().start();
    try {
      List<ElectionBuilder> two =
          List.of(
              member("b").stateDirectory(directory.resolve("b")),
              member("c").stateDirectory(directory.resolve("c")));
      String message =
          assertThrows(ElectionException.class, () -> Election.startAll(two)).getMessage();
      assertTrue(
          message.startsWith(
              "cannot start 2 elections: a process runs at most 2, and this one has 1 open"),
          message);
      assertFalse(Files.exists(directory.resolve("b")) || Files.exists(directory.resolve("c")));
    } finally {
      open.close();
    }
  }

  @Test
  @DisplayName(
      "The limit on open Election instances is enforced even if several concurrent starts have"
          + " passed the preliminary check")
  void concurrentStarts() {
    List<Host> acquired = List.of(hosts.acquire(), hosts.acquire());
    assertThrows(ElectionException.class, hosts::acquire);
    acquired.forEach(Host::release);
    assertEquals(0, acquired.getFirst().users());
  }

  @Test
  @DisplayName("By default, a process can have at most 65,535 open Election instances")
  void byDefault() {
    HostRegistry standard = new HostRegistry(SystemPlatform.INSTANCE);
    standard.requireRoom(65_535);
    assertThrows(ElectionException.class, () -> standard.requireRoom(65_536));
  }
}
