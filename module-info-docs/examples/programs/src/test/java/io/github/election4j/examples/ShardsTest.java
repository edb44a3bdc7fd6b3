/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The shards example")
@Tag("thorough")
class ShardsTest {

  private static final List<String> FIRST =
      IntStream.range(0, 9).mapToObj(number -> "shard-" + number).toList();

  private final AtomicReference<List<Member>> machines = new AtomicReference<>(List.of());
  private final Map<String, Shards> running = new HashMap<>();

  /** By shard, the machine that has done the latest step. */
  private final Map<String, String> workers = new ConcurrentHashMap<>();

  @TempDir private Path folder;

  @AfterEach
  void closeAll() {
    running.values().forEach(Shards::close);
  }

  @Test
  @DisplayName(
      "The shards example keeps shards distributed across machines when a machine is replaced, and"
          + " when shards are added or retired")
  void life() throws IOException {
    List<Member> all = members();
    machines.set(all.subList(0, 3));
    all.subList(0, 3).forEach(machine -> start(machine).add(FIRST));
    awaitWorkers(FIRST.size(), "a", "b", "c");

    running.remove("c").close();
    start(all.getLast()).join(FIRST);
    machines.set(List.of(all.get(0), all.get(1), all.get(3)));
    awaitWorkers(FIRST.size(), "a", "b", "d");

    running.values().forEach(shards -> shards.add(List.of("new")));
    awaitWorkers(FIRST.size() + 1, "a", "b", "d");

    running.values().forEach(shards -> shards.retire(FIRST));
    workers.clear();
    Await.until(
        "only the new shard has a worker",
        () -> workers.keySet().equals(Set.of("new")),
        () -> workers);
    for (String id : running.keySet()) {
      assertEquals(List.of("new"), Election.groupsOnRecord(folder.resolve(id)));
    }
  }

  private static List<Member> members() {
    return Stream.of("a", "b", "c", "d")
        .map(id -> Member.of(id, "localhost:" + FreePorts.next()))
        .toList();
  }

  private Shards start(Member machine) {
    Shards shards =
        new Shards(
            machine,
            machines::get,
            folder.resolve(machine.id()),
            (shard, leadership) -> workers.put(shard, machine.id()));
    running.put(machine.id(), shards);
    return shards;
  }

  private void awaitWorkers(int shards, String... ids) {
    Await.until(
        "%d shards have their workers on %s".formatted(shards, List.of(ids)),
        () -> workers.size() == shards && Set.copyOf(workers.values()).equals(Set.of(ids)),
        () -> workers);
  }
}
