/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionException;
import io.github.election4j.Member;
import io.github.election4j.core.store.FileVoteStore;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Election.retire()")
@Timeout(120)
final class RetirementTest {

  private final InMemoryNetwork network = new InMemoryNetwork();
  private final List<Election> started = new ArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void close() {
    Election.closeAll(started);
    network.close();
  }

  private Election start(String id, String group, String... ids) {
    Election election =
        Clusters.builder(id, Clusters.QUICK)
            .group(group)
            .members(Stream.of(ids).map(each -> Member.of(each, each + "-" + group)).toList())
            .transport(network.transport())
            .stateDirectory(folder.resolve(id))
            .rehearse(false)
            .listener((at, event) -> {
              if (event instanceof ElectionEvent.Warning warning) {
                warnings.add(warning.message());
              }
            })
            .start();
    started.add(election);
    return election;
  }

  @Test
  @DisplayName(
      "Election.retire() removes closed groups while other groups run, and removes nothing if any"
          + " of the specified groups is open")
  void besideOthers() {
    Path state = folder.resolve("a");
    assertEquals(List.of(), Election.groupsOnRecord(state));
    assertEquals(List.of(), Election.retire(state, List.of()));
    assertThrows(ElectionException.class, () -> Election.retire(state, List.of("gone")));
    Election stays = start("a", "stays", "a");
    start("a", "gone", "a").close();

    ElectionException refused =
        assertThrows(
            ElectionException.class, () -> Election.retire(state, List.of("gone", "stays")));
    assertTrue(refused.getMessage().contains("group 'stays' is open"), refused::getMessage);
    assertEquals(List.of("gone", "stays"), Election.groupsOnRecord(state));

    assertEquals(List.of("gone"), Election.retire(state, List.of("gone", "never", "gone")));
    assertEquals(List.of("stays"), Election.groupsOnRecord(state));
    Await.until("the other group is led", stays::isLeader);
  }

  @Test
  @DisplayName("A group that starts again after Election.retire() begins at term 1")
  void termsStartAgain() {
    for (int round = 0; round < 2; round++) {
      try (Election election = start("a", "g", "a")) {
        Await.until("it leads", election::isLeader);
        assertEquals(1, election.status().term());
      }
      Election.retire(folder.resolve("a"), List.of("g"));
    }
  }

  @Test
  @DisplayName(
      "After Election.retire(), a member that rejoins cannot vote if its peers have kept their old"
          + " vote records (design, section 5)")
  void retiredMemberHasNoVote() throws Exception {
    Election keepsDirectoryOpen = start("b", "other", "b");
    do {
      Election a = start("a", "g", "a", "b");
      Election b = start("b", "g", "a", "b");
      Await.until("a knows the identity of b", () -> knowsIdentityOfB(a));
      Election.closeAll(List.of(a, b));
      // The close may come before the identity is on the disk of a.
    } while (!recordOf("a").configuration().member("b").orElseThrow().isIdentified());
    long before = recordOf("b").identity();

    Election.retire(folder.resolve("b"), List.of("g"));
    Election oldPeer = start("a", "g", "a", "b");
    long term = oldPeer.status().term();
    Election retired = start("b", "g", "a", "b");
    Await.until(
        "a has refused three replies of b",
        () ->
            oldPeer
                    .status()
                    .counters()
                    .messages()
                    .refusedReplies()
                    .getOrDefault(Refusal.OTHER_DISK, 0L)
                >= 3);
    assertEquals(term, oldPeer.status().term(), "a pre-vote of b would have begun a term");
    assertFalse(oldPeer.isLeader() || retired.isLeader());
    retired.close();
    assertNotEquals(before, recordOf("b").identity());
    Await.until("the other group is led", keepsDirectoryOpen::isLeader);
  }

  @Test
  @DisplayName(
      "A member that rejoins its old peers after Election.retire() warns that it cannot vote, and"
          + " the warning includes its state directory")
  void warningNamesDirectory() {
    Election a = start("a", "g", "a", "b", "c");
    Election b = start("b", "g", "a", "b", "c");
    Election c = start("c", "g", "a", "b", "c");
    Await.until("the others know b", () -> knowsIdentityOfB(a) && knowsIdentityOfB(c));
    b.close();
    Election.retire(folder.resolve("b"), List.of("g"));
    start("b", "g", "a", "b", "c");
    String expected = "has no vote: its state directory '%s'".formatted(folder.resolve("b"));
    Await.until("b warns", () -> warnings.stream().anyMatch(text -> text.contains(expected)));
  }

  private static boolean knowsIdentityOfB(Election election) {
    return ((DefaultElection) election)
        .parts()
        .view()
        .current()
        .cluster()
        .configuration()
        .member("b")
        .orElseThrow()
        .isIdentified();
  }

  private VoteRecord recordOf(String id) throws IOException {
    try (FileVoteStore store = FileVoteStore.open(folder.resolve(id), "g", id)) {
      return store.load().orElseThrow();
    }
  }
}
