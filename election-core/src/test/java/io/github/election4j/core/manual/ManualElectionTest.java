/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionException;
import io.github.election4j.JobCutShortException;
import io.github.election4j.Leader;
import io.github.election4j.Leadership;
import io.github.election4j.Member;
import io.github.election4j.NotLeaderException;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("ManualElection: the test double for Election")
class ManualElectionTest {

  private final ManualElection election = new ManualElection("a");
  private final List<String> ends = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    election.close();
  }

  private void work(Leadership leadership) throws InterruptedException {
    try {
      new CountDownLatch(1).await();
    } finally {
      ends.add(leadership.term() + (leadership.isHandingOver() ? " flushed" : " dropped"));
    }
  }

  private static void fail(Leadership leadership) throws IOException {
    throw new IOException("in term " + leadership.term());
  }

  @Test
  @DisplayName(
      "A ManualElection's tasks have terminated by the time lose(), handOver() or close() returns")
  void endsTasks() {
    election.whileLeader(this::work);
    election.grant().lose();
    assertEquals(List.of("1 dropped"), ends);
    assertFalse(election.health().ready());
    election.grant().handOver();
    assertEquals(Optional.of(new Leader("other", "other", 3)), election.leader());
    assertThrows(NotLeaderException.class, election::handOver);
    election.grant().close();
    assertEquals(List.of("1 dropped", "2 flushed", "4 flushed"), ends);
    assertEquals(0, election.tasks().failures());
    assertFalse(election.health().live());
    assertThrows(IllegalStateException.class, election::grant);
  }

  @Test
  @DisplayName(
      "A ManualElection delivers events in order, even if a listener triggers the next event")
  void events() {
    List<ElectionEvent> seen = new CopyOnWriteArrayList<>();
    election.addListener((at, event) -> {
      if (event instanceof ElectionEvent.LeadershipGained) {
        election.close();
      }
    });
    election.addListener((at, event) -> seen.add(event));
    election.grant();
    assertEquals(
        List.of(
            new ElectionEvent.LeaderElected(1, Optional.of(new Leader("a", "a", 1))),
            new ElectionEvent.LeadershipGained(1),
            new ElectionEvent.LeadershipLost(1, "the member is closed"),
            new ElectionEvent.LeaderElected(1, Optional.empty()),
            new ElectionEvent.Stopped(1, Optional.empty())),
        seen);
  }

  @Test
  @DisplayName("A ManualElection leads only if grant() has been called and the member is eligible")
  void eligibility() throws Exception {
    election.whileLeader(this::work);
    election.eligible(false);
    assertFalse(election.grant().isLeader());
    assertThrows(TimeoutException.class, () -> election.awaitLeader(Duration.ZERO));
    election.eligible(true);
    election.eligible(false);
    assertEquals(List.of("1 flushed"), ends);
    election.eligible(true);
    assertEquals(2, election.awaitLeader(Duration.ZERO).term());
  }

  @Test
  @DisplayName(
      "A ManualElection does not restart a whileLeaderOnce() task, or a task whose registration"
          + " is closed")
  void registrations() {
    election.whileLeaderOnce(this::work);
    Registration registration = election.whileLeader(this::work);
    election.grant().lose();
    registration.close();
    election.grant().lose();
    assertEquals(List.of("1 dropped", "1 dropped"), ends);
  }

  @Test
  @DisplayName(
      "ManualElection.runJobIfLeader() runs the job only if the member is the leader, and does not"
          + " leave the caller interrupted")
  void runJobIfLeader() throws Exception {
    assertFalse(election.runJobIfLeader("report", this::work));

    election.grant();
    assertThrows(
        IOException.class, () -> election.runJobIfLeader("report", ManualElectionTest::fail));
    assertTrue(election.tasks().failing());
    assertTrue(election.runJobIfLeader("report", leadership -> election.resign(Duration.ZERO)));
    assertFalse(Thread.interrupted());

    election.grant();
    CountDownLatch begun = new CountDownLatch(1);
    FutureTask<Boolean> call =
        new FutureTask<>(() ->
            election.runJobIfLeader(
                "report",
                leadership -> {
                  begun.countDown();
                  work(leadership);
                }));
    Thread.ofPlatform().start(call);
    begun.await();
    election.lose();

    assertEquals(List.of("3 dropped"), ends);
    assertInstanceOf(
        JobCutShortException.class, assertThrows(ExecutionException.class, call::get).getCause());
  }

  @Test
  @DisplayName(
      "After a task fails, a ManualElection retries the task at the next grant() or resigns,"
          + " depending on the OnFailure policy")
  void policies() {
    election.whileLeaderOnce(ManualElectionTest::fail);
    election.whileLeader(ManualElectionTest::fail);
    election.grant();
    Await.until("both have failed", () -> election.tasks().failures() == 2);
    assertTrue(election.tasks().failing());
    election.grant();
    // The resignation would turn the exception of a retry that is still running into no failure.
    Await.until("the retry has failed", () -> election.tasks().failures() == 3);
    election.whileLeader(ManualElectionTest::fail, OnFailure.resign());
    Await.until("it has resigned", () -> election.status().term() == 2);
    assertTrue(election.tasks().failing());
    assertEquals(4, election.tasks().failures());
    assertEquals("in term 1", election.tasks().lastFailure().orElseThrow().getMessage());
  }

  @Test
  @DisplayName(
      "A ManualElection does not restart a task until the task's run from an earlier term has"
          + " ended")
  void oneRunAtATime() {
    election.whileLeader(leadership -> {
      if (leadership.term() == 1) {
        election.resign(Duration.ZERO);
        election.grant();
      }
      ends.add("term " + leadership.term());
    });
    election.grant();
    Await.until("it has run in both terms", () -> ends.equals(List.of("term 1", "term 3")));
  }

  @Test
  @DisplayName(
      "A ManualElection rejects a membership change if the member is not the leader or if the"
          + " member list is invalid")
  void members() {
    List<Member> both = List.of(Member.of("a", "a"), Member.of("b", "b"));
    assertThrows(NotLeaderException.class, () -> election.updateMembers(both, Duration.ZERO));
    election.grant();
    assertThrows(ElectionException.class, () -> election.updateMembers(List.of(), Duration.ZERO));
    election.syncMembers(both::reversed, Duration.ofSeconds(1));
    Await.until("the members have changed", () -> election.status().members().equals(both));
  }
}
