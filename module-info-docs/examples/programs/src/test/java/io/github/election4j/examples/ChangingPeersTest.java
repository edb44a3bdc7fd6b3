/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@link #start} is the recipe for members whose peers change. Give the first members the same
 * {@code initialMembers}. Leave that list empty for later members, and for all members once the
 * voters have changed.
 */
@DisplayName("The example of a changing peer list")
@Tag("thorough")
class ChangingPeersTest {

  private final Member a = Member.of("a", FreePorts.nextAddress());
  private final Member b = Member.of("b", FreePorts.nextAddress());
  private final Member c = Member.of("c", FreePorts.nextAddress());
  private final Member d = Member.of("d", FreePorts.nextAddress());
  private final AtomicReference<List<Member>> peers = new AtomicReference<>(List.of(a, b, c));
  private final Map<Member, Election> running = new HashMap<>();

  @TempDir private Path folder;

  @AfterEach
  void closeAll() {
    Election.closeAll(running.values());
  }

  private void start(Member self, List<Member> initialMembers, Path state) {
    ElectionBuilder builder = Election.builder(self.id()).stateDirectory(state);
    if (initialMembers.isEmpty()) {
      builder.joining(self.address());
    } else {
      builder.members(initialMembers);
    }
    Election election = builder.transport("socket").firstTermFromClock(true).start();
    election.syncMembers(peers::get, Duration.ofSeconds(1));
    running.put(self, election);
  }

  @Test
  @DisplayName(
      "A joining member replaces an initial member, and the others restart as joining members")
  void replacesAMember() {
    peers.get().forEach(member -> start(member, peers.get(), folder.resolve(member.id())));
    awaitOneCluster();

    start(d, List.of(), folder.resolve("d"));
    peers.set(List.of(a, b, d));
    awaitOneCluster();
    running.remove(c).close();

    for (Member member : List.of(a, b)) {
      running.remove(member).close();
      start(member, List.of(), folder.resolve(member.id()));
      awaitOneCluster();
    }
  }

  @Test
  @DisplayName(
      "Members that each begin alone stay separate clusters, until all but one join with an empty"
          + " directory")
  void membersThatBeginAlone() {
    // A member that a leader contacts during its start would not begin alone.
    peers.set(List.of());
    for (Member member : List.of(a, b, c)) {
      start(member, List.of(member), folder.resolve(member.id()));
    }
    Await.until("all lead", () -> running.values().stream().allMatch(Election::isLeader));
    peers.set(List.of(a, b, c));
    Await.until(
        "each leader has tried to add the others",
        () -> running.values().stream().allMatch(each -> each.status().members().size() == 3));
    running.forEach((member, election) -> {
      assertTrue(election.isLeader(), member::id);
      assertEquals(
          List.of(member), election.status().members().stream().filter(Member::voter).toList());
    });

    List.of(b, c).forEach(member -> running.remove(member).close());
    List.of(b, c).forEach(member -> start(member, List.of(), folder.resolve("new-" + member.id())));
    awaitOneCluster();
  }

  private void awaitOneCluster() {
    List<Election> listed = peers.get().stream().map(running::get).toList();
    Await.until(
        "the peers are the voters, and have one leader",
        () ->
            listed.stream().allMatch(each -> each.status().members().equals(peers.get()))
                && listed.stream().map(Election::leader).distinct().count() == 1
                && listed.stream().filter(Election::isLeader).count() == 1,
        () -> listed.stream().map(Election::status).toList());
  }
}
