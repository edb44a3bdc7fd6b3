/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.ElectionEvent.Stopped;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.platform.ManualPlatform;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** However and whenever a member ends, all of it ends. */
@DisplayName("A member that closes or fails")
class RuntimeEndTest {

  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final ElectionSettings QUICK = Clusters.settings(5, 20, 40, 20);

  private static ElectionSettings quick(Duration taskGrace, Duration closeTimeout) {
    return TestPlan.of(QUICK)
        .handOver(
            new ElectionSettings.HandOver(
                taskGrace, closeTimeout, false, ElectionSettings.AllowAdmin.LOOPBACK))
        .settings();
  }

  private static ElectionBuilder member(HangingTransport transport, String... ids) {
    ElectionBuilder builder = Clusters.builder(ids[0], QUICK).transport(transport).volatileVotes();
    List.of(ids).forEach(id -> builder.member(id, id));
    return builder;
  }

  private static void assertNothingLeft(Election election) {
    Await.until(
        "all virtual threads have ended",
        () -> liveThreads(election).isEmpty(),
        () -> liveThreads(election));
    String prefix = "election-" + election.status().memberId() + "-";
    Await.until(
        "all platform threads have ended",
        () -> platformThreads(prefix).isEmpty(),
        () -> platformThreads(prefix));
  }

  private static List<String> liveThreads(Election election) {
    return ((DefaultElection) election).parts().threads().running();
  }

  private static List<String> platformThreads(String prefix) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(Thread::isAlive)
        .map(Thread::getName)
        .filter(name -> name.startsWith(prefix))
        .toList();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A member can be closed at any point during a leader election, even while all its requests"
          + " hang")
  void atAnyInstant() {
    HangingTransport transport = new HangingTransport();
    SplittableRandom random = new SplittableRandom(42);
    for (int i = 0; i < 60; i++) {
      Election election = member(transport, "any-" + i, "b", "c").start();
      LockSupport.parkNanos(random.nextLong(60_000_000));
      election.close();
      assertEquals(Role.CLOSED, election.status().role());
      assertNothingLeft(election);
    }
    assertEquals(0, transport.calls());
    assertEquals(0, transport.open());
  }

  @Test
  @DisplayName("A listener can close its own member, and still receives the remaining events")
  void closedFromListener() {
    AtomicReference<Optional<Election>> self = new AtomicReference<>(Optional.empty());
    Recorder recorder = new Recorder();
    Election election =
        member(new HangingTransport(), "from-listener")
            .listener((at, event) -> {
              if (event instanceof LeadershipGained) {
                Await.until("the member is known", () -> self.get().isPresent());
                self.get().orElseThrow().close();
              }
              recorder.onEvent(at, event);
            })
            .start();
    self.set(Optional.of(election));
    Await.until("it has stopped", () -> !recorder.events(Stopped.class).isEmpty());
    assertNothingLeft(election);
    assertEquals(1, recorder.events(LeadershipLost.class).size(), recorder::toString);
  }

  @Test
  @DisplayName("A task can close its own member, and close() does not wait for that task")
  void closedFromTask() {
    CountDownLatch returned = new CountDownLatch(1);
    Election election = member(new HangingTransport(), "from-task").start();
    election.whileLeader(leadership -> {
      election.close();
      returned.countDown();
    });
    Await.until("close() has returned to the task", () -> returned.getCount() == 0);
    Await.until("it is closed", () -> election.status().role() == Role.CLOSED);
    assertNothingLeft(election);
  }

  @Test
  @DisplayName("A member is closed when close() returns, even with a close timeout of 1 ms")
  void hasty() {
    for (int i = 0; i < 10; i++) {
      Election election =
          Clusters.configure(
                  member(new HangingTransport(), "hasty"),
                  quick(Duration.ZERO, Duration.ofMillis(1)))
              .start();
      Await.until("it leads", election::isLeader);
      election.close();
      assertEquals(Role.CLOSED, election.status().role());
      assertNothingLeft(election);
    }
  }

  @Test
  @DisplayName("A member that is closed several times and from several threads emits Stopped once")
  void closedByMany() throws Exception {
    Recorder recorder = new Recorder();
    Election election = member(new HangingTransport(), "many").listener(recorder).start();
    List<Thread> closing =
        List.of(1, 2, 3, 4).stream()
            .map(any -> Thread.startVirtualThread(election::close))
            .toList();
    for (Thread thread : closing) {
      thread.join();
    }
    election.close();
    assertNothingLeft(election);
    assertEquals(1, recorder.events(Stopped.class).size());
  }

  @Test
  @DisplayName(
      "close() returns within the close timeout even if a listener and a task ignore their"
          + " interrupts")
  void stubbornUserCode() {
    CountDownLatch release = new CountDownLatch(1);
    Recorder recorder = new Recorder();
    Election election =
        Clusters.configure(
                member(new HangingTransport(), "stubborn"),
                quick(Duration.ofMillis(50), Duration.ofMillis(400)))
            .listener(recorder)
            .listener((at, event) -> awaitStubbornly(release))
            .start();
    election.whileLeader(leadership -> awaitStubbornly(release));
    Await.until("it leads", election::isLeader);
    election.close();
    assertEquals(Role.CLOSED, election.status().role());
    assertFalse(election.isLeader());
    Await.until("the other listener is told", () -> !recorder.events(Stopped.class).isEmpty());
    release.countDown();
    assertNothingLeft(election);
  }

  private static void awaitStubbornly(CountDownLatch release) {
    boolean interrupted = false;
    while (release.getCount() > 0) {
      LockSupport.parkNanos(1_000_000);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  @DisplayName("close() returns within the close timeout even if the vote store hangs")
  void hangingStore() {
    TestStore store = new TestStore();
    Election election =
        Clusters.builder("hung", quick(Duration.ofMillis(50), Duration.ofMillis(300)))
            .member("hung", "hung")
            .transport(new HangingTransport())
            .voteStore(store)
            .minimumFounders(1)
            .start();
    Await.until("it leads", election::isLeader);
    store.hang();
    Thread resigning = Thread.startVirtualThread(() -> resignQuietly(election));
    Await.until("the next vote hangs", store::isHanging);
    election.close();
    assertEquals(Role.CLOSED, election.status().role());
    assertFalse(election.isLeader());
    store.fail();
    store.release();
    assertNothingLeft(election);
    Await.until("the caller is told", () -> !resigning.isAlive());
    // A write that ends after the end changes nothing any more.
    assertEquals(Role.CLOSED, election.status().role());
  }

  private static void resignQuietly(Election election) {
    assertThrows(Exception.class, () -> election.resign(PATIENCE));
  }

  @Test
  @DisplayName("A member fails if its vote cannot be made durable, and the process keeps running")
  void failingStore() {
    TestStore store = new TestStore();
    Recorder recorder = new Recorder();
    HangingTransport transport = new HangingTransport();
    Election election =
        Clusters.builder("failing", QUICK)
            .member("failing", "failing")
            .transport(transport)
            .voteStore(store)
            .minimumFounders(1)
            .listener(recorder)
            .start();
    Await.until("it leads", election::isLeader);
    store.fail();
    // The next term cannot be saved.
    IllegalStateException told =
        assertThrows(IllegalStateException.class, () -> election.resign(PATIENCE));
    assertTrue(told.getMessage().contains("no space left on the device"), told.getMessage());
    assertEquals(Role.FAILED, election.status().role());
    assertTrue(election.status().failure().orElseThrow().contains("no space left on the device"));
    assertFalse(election.isLeader());
    assertEquals(Optional.empty(), election.leader());
    Await.until("the last event has come", () -> !recorder.events(Stopped.class).isEmpty());
    // More than one on a machine so busy that it misses its own heartbeats.
    assertEquals(
        recorder.events(LeadershipGained.class).size(),
        recorder.events(LeadershipLost.class).size(),
        recorder::toString);
    assertThrows(IllegalStateException.class, () -> election.awaitLeader(PATIENCE));
    election.close();
    assertEquals(Role.FAILED, election.status().role());
    assertTrue(store.isClosed());
    assertNothingLeft(election);
  }

  @Test
  @DisplayName("If the first vote record cannot be saved, the start fails and leaves nothing open")
  void failingStoreAtStart() {
    TestStore store = new TestStore();
    store.fail();
    HangingTransport transport = new HangingTransport();
    Member self = Member.of("never", "127.0.0.1:1");
    ElectionPlan plan =
        TestPlan.of(QUICK)
            .members(self, List.of(self))
            .transport(transport)
            .storage(new ElectionPlan.Storage.Custom(store))
            .build();
    // On a real clock, the start would stop waiting for the write after an election timeout.
    CoreElectionEngine engine = new CoreElectionEngine(new HostRegistry(new ManualPlatform()));

    ElectionException refused = assertThrows(ElectionException.class, () -> engine.start(plan));
    assertTrue(refused.getMessage().contains("no space left"), refused.getMessage());
    assertTrue(store.isClosed());
    assertEquals(0, transport.open());
    Await.until(
        "all platform threads have ended", () -> platformThreads("election-never-").isEmpty());
  }

  @Test
  @DisplayName(
      "A start that fails before the state machine has started closes the member, and breaks no"
          + " invariant")
  void failingTransportAtStart() {
    HangingTransport transport = new HangingTransport();
    transport.failOnPeers(new NoClassDefFoundError("client"));
    Observed observed = new Observed();
    Member self = Member.of("early", "early");
    ElectionPlan plan =
        TestPlan.of(QUICK)
            .members(self, List.of(self, Member.of("peer", "peer")))
            .transport(transport)
            .storage(new ElectionPlan.Storage.Custom(new TestStore()))
            .observer(observed)
            .build();

    assertThrows(NoClassDefFoundError.class, () -> new CoreElectionEngine().start(plan));

    Await.until("the observer is closed", observed::isClosed);
    assertEquals(Role.CLOSED, observed.election().orElseThrow().status().role());
    assertEquals(0, transport.open());
  }

  @Test
  @DisplayName("Interrupting a caller never interrupts the thread that saves the member's votes")
  void interruptsDoNotReachTheStore() {
    TestStore store = new TestStore();
    try (Election election =
        Clusters.builder("calm", QUICK)
            .member("calm", "calm")
            .transport(new HangingTransport())
            .voteStore(store)
            .minimumFounders(1)
            .start()) {
      for (int i = 0; i < 20; i++) {
        Await.until("it leads", election::isLeader);
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> election.resign(PATIENCE));
        election.reset();
        assertFalse(Thread.interrupted() && store.sawInterrupt());
      }
      assertFalse(store.sawInterrupt());
      assertEquals(Optional.empty(), election.status().failure());
    }
  }

  @Test
  @DisplayName(
      "A closed member does not report a leader, and its operations throw an IllegalStateException"
          + " stating that the member is closed")
  void afterClose() {
    Election election = member(new HangingTransport(), "after").start();
    election.close();
    assertFalse(election.isLeader());
    assertEquals(Optional.empty(), election.leader());
    assertEquals(Role.CLOSED, election.status().role());
    List<Executable> uses =
        List.of(
            () -> election.awaitLeader(PATIENCE),
            () -> election.resign(PATIENCE),
            () -> election.transferTo("b", PATIENCE),
            () -> election.updateMembers(List.of(), PATIENCE),
            () -> election.syncMembers(List::of, PATIENCE),
            () -> election.whileLeader(leadership -> {}),
            () -> election.whileLeaderOnce(leadership -> {}),
            () -> election.addListener((at, event) -> {}),
            election::reset);
    for (Executable use : uses) {
      IllegalStateException told = assertThrows(IllegalStateException.class, use);
      assertEquals("member 'after' is closed", told.getMessage());
    }
  }

  @Test
  @DisplayName(
      "If the transport throws an Error during startup, start() rethrows the Error and closes the"
          + " transport")
  void errorAtStart() {
    HangingTransport broken = new HangingTransport();
    broken.failOnPeers(new NoClassDefFoundError("on purpose"));
    ElectionBuilder member =
        Election.builder("a").member("a", "a").transport(broken).volatileVotes();

    assertTimeoutPreemptively(
        Await.TIMEOUT, () -> assertThrows(NoClassDefFoundError.class, member::start));

    assertEquals(0, broken.open());
  }
}
