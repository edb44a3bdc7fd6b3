/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionEvent.Stopped;
import io.github.election4j.ElectionException;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.Schedule;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("InMemoryCluster in a user's test")
class InMemoryClusterTest {

  private static final Duration PATIENCE = Await.TIMEOUT;

  @Test
  @DisplayName(
      "An InMemoryCluster elects another member when the leader is isolated, as in the documented"
          + " example")
  void anotherMemberTakesOverWhenTheLeaderIsCutOff() throws Exception {
    try (InMemoryCluster cluster = InMemoryCluster.of(3)) {
      Leader first = cluster.awaitLeader(PATIENCE);

      cluster.network().isolate(first.id());
      Leader second = cluster.awaitLeaderOtherThan(first.id(), PATIENCE);

      assertTrue(second.term() > first.term());
      assertFalse(cluster.member(first.id()).isLeader());
    }
  }

  @Test
  @Tag("real-time")
  @DisplayName("The documented example's timeout suffices even during a run of a daily job")
  void cutOffDuringInfrequentRun() throws Exception {
    try (InMemoryCluster cluster = InMemoryCluster.of(3)) {
      Schedule daily = Schedule.fixedDelay(Duration.ofDays(1));
      for (Election member : cluster.members()) {
        member.schedule("report", daily, _ -> new CountDownLatch(1).await());
      }
      Await.until(
          "all members have the run on record",
          () ->
              cluster.members().stream()
                  .allMatch(member -> member.jobs().getFirst().running().isPresent()));
      Leader first = cluster.awaitLeader(PATIENCE);

      cluster.network().isolate(first.id());
      Leader second = cluster.awaitLeaderOtherThan(first.id(), Duration.ofSeconds(10));

      assertTrue(second.term() > first.term());
    }
  }

  @Test
  @DisplayName("InMemoryCluster.awaitLeader() returns a leader that has already renewed its lease")
  void leaderThatHolds() throws Exception {
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Leader leader = cluster.awaitLeader(PATIENCE);
      assertTrue(cluster.member(leader.id()).status().leaseMargin().isPresent());
    }
  }

  @Test
  @DisplayName(
      "resign() returns the next leader even if the resigning leader's lease expires during the"
          + " hand-over")
  void leaseEndsWhileResigning() throws Exception {
    CountDownLatch interrupted = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Leader first = Clusters.agreed(cluster);
      Election leader = cluster.member(first.id());
      leader.whileLeaderOnce(leadership -> {
        try {
          new CountDownLatch(1).await();
        } catch (InterruptedException resigning) {
          interrupted.countDown();
          released.await();
        }
      });
      FutureTask<Leader> next = new FutureTask<>(() -> leader.resign(PATIENCE));
      Thread.startVirtualThread(next);
      assertTrue(interrupted.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
      cluster.network().isolate(first.id());
      Leader second = cluster.awaitLeaderOtherThan(first.id(), PATIENCE);
      cluster.network().heal();
      assertTrue(next.get().term() >= second.term());
      released.countDown();
    }
  }

  @Test
  @DisplayName("An InMemoryCluster elects another member when the leader is stopped or crashes")
  void stopAndCrash() throws Exception {
    try (InMemoryCluster cluster = Clusters.quick(5)) {
      Leader first = cluster.awaitLeader(PATIENCE);
      cluster.stop(first.id());
      Leader second = cluster.awaitLeaderOtherThan(first.id(), PATIENCE);
      cluster.crash(second.id());
      Leader third = cluster.awaitLeaderOtherThan(second.id(), PATIENCE);
      assertTrue(first.term() < second.term() && second.term() < third.term());
      assertEquals(3, cluster.members().size());
    }
  }

  @Test
  @DisplayName(
      "With yieldAfter(), leadership of an InMemoryCluster returns to the member with the highest"
          + " priority")
  void leadershipReturns() throws Exception {
    Duration steady = Clusters.CALM.timing().maxElectionTimeout();
    try (InMemoryCluster cluster =
        InMemoryCluster.builder()
            .members(3)
            .each((id, builder) ->
                Clusters.configure(builder, Clusters.CALM)
                    .yieldAfter(steady)
                    .priority(id.equals("n3") ? 9 : 1))
            .start()) {
      if (Clusters.agreed(cluster).id().equals("n3")) {
        // A leader refuses a successor that has not confirmed its latest configuration yet.
        Await.until("n1 has taken over", () -> tryTransfer(cluster.member("n3"), "n1"));
      }
      Await.until("the preferred member leads", cluster.member("n3")::isLeader);
    }
  }

  @Test
  @DisplayName(
      "After all members of an InMemoryCluster have restarted, the new leader has a higher term")
  void restartKeepsTheVoteRecord() throws Exception {
    try (InMemoryCluster cluster = Clusters.quick(3)) {
      Leader before = cluster.awaitLeader(PATIENCE);
      Election stopped = cluster.member("n1");
      for (String id : List.of("n1", "n2", "n3")) {
        cluster.stop(id);
      }
      for (String id : List.of("n1", "n2", "n3")) {
        cluster.restart(id);
      }
      assertTrue(cluster.awaitLeader(PATIENCE).term() > before.term());
      assertNotSame(stopped, cluster.member("n1"));
      assertEquals(Role.CLOSED, stopped.status().role());
    }
  }

  @Test
  @DisplayName(
      "If InMemoryCluster.awaitLeader() times out, the exception describes the members and"
          + " includes the random seed")
  void noMajority() throws Exception {
    try (InMemoryCluster cluster = InMemoryCluster.builder().members(3).seed(77).start()) {
      cluster.crash("n2");
      cluster.crash("n3");
      // On a busy machine one may have led before, until its lease is over.
      Await.until("no leader is known", () -> cluster.member("n1").leader().isEmpty());
      TimeoutException none =
          assertThrows(TimeoutException.class, () -> cluster.awaitLeader(Duration.ofMillis(100)));
      assertTrue(none.getMessage().contains("n1 is "), none.getMessage());
      assertTrue(none.getMessage().contains("seed=77"), none.getMessage());
    }
  }

  @Test
  @DisplayName(
      "InMemoryCluster.member() throws for a stopped member, and the message lists the running"
          + " members")
  void unknownMember() {
    try (InMemoryCluster cluster = Clusters.calm(2)) {
      cluster.stop("n1");
      IllegalStateException unknown =
          assertThrows(IllegalStateException.class, () -> cluster.member("n1"));
      assertEquals("member 'n1' is not running; running members: [n2]", unknown.getMessage());
      cluster.stop("n1");
    }
  }

  @Test
  @DisplayName(
      "A test can configure the settings, listeners and priority of each member of an"
          + " InMemoryCluster")
  void eachMemberIsConfigured() throws Exception {
    Map<String, BlockingQueue<ElectionEvent>> events = new ConcurrentHashMap<>();
    try (InMemoryCluster cluster =
        InMemoryCluster.builder()
            .member("a")
            .member(Member.of("b", "b").withPriority(0))
            .member(Member.of("c", "c").withPriority(0))
            .each((id, builder) -> {
              BlockingQueue<ElectionEvent> own =
                  events.computeIfAbsent(id, key -> new LinkedBlockingQueue<>());
              builder.group("configured").listener((at, event) -> own.add(event));
            })
            .start()) {
      assertEquals("a", cluster.awaitLeader(PATIENCE).id());
      assertEquals("configured", cluster.member("b").status().group());
      for (String id : List.of("a", "b", "c")) {
        ElectionEvent first = events.get(id).poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertEquals(new ElectionEvent.Started(0, Role.FOLLOWER), first);
      }
    }
  }

  @Test
  @DisplayName(
      "If a member of an InMemoryCluster cannot start, the members that have started are closed")
  void startFails() {
    Map<String, Recorder> told = Map.of("n1", new Recorder(), "n2", new Recorder());
    InMemoryCluster.Builder broken =
        InMemoryCluster.builder()
            .members(3)
            .each((id, builder) -> {
              if (id.equals("n3")) {
                builder.rpcTimeout(Duration.ZERO);
              } else {
                builder.listener(requireNonNull(told.get(id)));
              }
            });

    assertThrows(ConfigurationException.class, broken::start);

    for (Recorder recorder : told.values()) {
      Await.until(
          "it has stopped", () -> !recorder.events(Stopped.class).isEmpty(), recorder::toString);
    }
  }

  @Test
  @DisplayName(
      "The builder of an InMemoryCluster rejects a member whose address differs from its id")
  void addressIsTheId() {
    assertThrows(
        IllegalArgumentException.class,
        () -> InMemoryCluster.builder().member(Member.of("a", "elsewhere")));
  }

  @Test
  @DisplayName("InMemoryCluster.close() closes all members, and can be called twice")
  void close() throws Exception {
    InMemoryCluster cluster = Clusters.calm(3);
    cluster.awaitLeader(PATIENCE);
    Collection<Election> members = cluster.members();
    cluster.close();
    cluster.close();
    for (Election member : members) {
      assertEquals(Role.CLOSED, member.status().role());
    }
    assertEquals(List.of(), List.copyOf(cluster.members()));
  }

  private static boolean tryTransfer(Election leader, String successor) {
    try {
      leader.transferTo(successor, PATIENCE);
      return true;
    } catch (ElectionException refused) {
      assertTrue(refused.getMessage().contains("cannot take over"), refused::toString);
      return false;
    } catch (InterruptedException | TimeoutException unexpected) {
      throw new AssertionError(unexpected);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @DisplayName(
      "InMemoryCluster.crash() interrupts the leader's job without a hand-over, even if the leader"
          + " is the only member")
  void crashInterrupts(int size) throws Exception {
    try (InMemoryCluster cluster = size == 1 ? Clusters.quick(1) : Clusters.calm(size)) {
      String leader = Clusters.agreed(cluster).id();
      Semaphore never = new Semaphore(0);
      List<Boolean> handOvers = new CopyOnWriteArrayList<>();
      cluster
          .member(leader)
          .schedule(
              "report",
              Schedule.fixedDelay(Duration.ofDays(1)),
              run -> {
                try {
                  never.acquire();
                } finally {
                  handOvers.add(run.isHandingOver());
                }
              });
      Await.until("the job runs", never::hasQueuedThreads);

      cluster.crash(leader);
      // A sole voter may elect itself and start the job again before crash() makes it ineligible.
      assertEquals(List.of(false), size == 1 ? handOvers.stream().distinct().toList() : handOvers);
    }
  }

  @Test
  @DisplayName("awaitLeader() needs only a majority of the members that remain after a change")
  void afterShrinking() throws Exception {
    try (InMemoryCluster cluster = Clusters.calm(5)) {
      Leader leader = Clusters.agreed(cluster);
      Election leading = cluster.member(leader.id());
      List<Member> members = new ArrayList<>(leading.status().members());
      members.sort(Comparator.comparing(member -> !member.id().equals(leader.id())));

      leading.updateMembers(members.subList(0, 3), PATIENCE);
      members.subList(2, 5).forEach(member -> cluster.stop(member.id()));

      assertEquals(leader, cluster.awaitLeader(PATIENCE));
    }
  }
}
