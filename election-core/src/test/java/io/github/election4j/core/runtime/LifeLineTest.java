/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a lease lives on goes on, whatever else hangs. */
@DisplayName("A member whose disk hangs")
class LifeLineTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @Test
  @DisplayName(
      "A leader whose disk hangs still steps down when it is isolated, interrupts its task and"
          + " emits LeadershipLost")
  void lossIsTold() {
    Map<String, TestStore> stores = new HashMap<>();
    Map<String, Recorder> recorders = new HashMap<>();
    List<Election> members = new ArrayList<>();
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      for (String id : List.of("a", "b", "c")) {
        stores.put(id, new TestStore());
        recorders.put(id, new Recorder());
        members.add(
            builder(network, id).voteStore(stores.get(id)).listener(recorders.get(id)).start());
      }
      Election leader = awaitActive(members);
      String self = leader.status().memberId();
      TestStore store = stores.get(self);
      CountDownLatch runs = new CountDownLatch(1);
      CountDownLatch interrupted = new CountDownLatch(1);
      leader.whileLeader(leadership -> {
        runs.countDown();
        try {
          new CountDownLatch(1).await();
        } finally {
          interrupted.countDown();
        }
      });
      Await.until("the task runs", () -> runs.getCount() == 0);
      store.hang();
      Thread change = Thread.startVirtualThread(() -> addObserver(leader));
      Await.until("a write hangs", store::isHanging);
      network.isolate(self);

      Await.until("the view says so", () -> leader.status().role() != Role.LEADER);
      Await.until("the task is interrupted", () -> interrupted.getCount() == 0);
      Await.until(
          "the event has come", () -> !recorders.get(self).events(LeadershipLost.class).isEmpty());
      assertTrue(change.isAlive() || !leader.isLeader());
      store.release();
    } finally {
      // After the network, or a leader would wait for a successor that cannot answer.
      members.forEach(Election::close);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A member whose disk hangs at startup still starts, emits a warning, and can be closed")
  void hangsFromTheStart() {
    TestStore store = new TestStore();
    store.hang();
    Recorder recorder = new Recorder();
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      Election member =
          Clusters.configure(builder(network, "a"), Clusters.QUICK)
              .voteStore(store)
              .listener(recorder)
              .closeTimeout(Duration.ofMillis(300))
              .taskGrace(Duration.ofMillis(10))
              .start();
      Await.until("it is warned", () -> !recorder.events(ElectionEvent.Warning.class).isEmpty());
      assertEquals(Role.FOLLOWER, member.status().role());
      member.close();
      assertEquals(Role.CLOSED, member.status().role());
      store.release();
    }
  }

  private static ElectionBuilder builder(InMemoryNetwork network, String id) {
    return Clusters.builder(id, Clusters.CALM)
        .transport(network.transport())
        .member("a", "a")
        .member("b", "b")
        .member("c", "c");
  }

  private static Election awaitActive(List<Election> members) {
    // A member that has not heard of the first leader may still campaign, and depose that leader.
    Await.until(
        "one leads, and all have its configuration",
        () -> Clusters.haveSettled(members) && members.stream().anyMatch(Election::isLeader));
    return members.stream().filter(Election::isLeader).findFirst().orElseThrow();
  }

  private static void addObserver(Election leader) {
    List<Member> wanted = new ArrayList<>(leader.status().members());
    wanted.add(Member.of("w", "w").asObserver());
    try {
      leader.updateMembers(wanted, PATIENCE);
    } catch (Exception notFinished) {
      // It cannot be: the write does not end before the member is cut off.
      return;
    }
  }
}
