/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.JobCutShortException;
import io.github.election4j.Leader;
import io.github.election4j.TaskStatus;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.runtime.Clusters;
import io.github.election4j.core.runtime.HandDrivenGroup;
import io.github.election4j.core.runtime.TestStore;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.wire.PeerRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The thread that calls runJobIfLeader()")
class CallerJobTest {

  private static <T> FutureTask<T> inBackground(Callable<T> work) {
    FutureTask<T> result = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(result);
    return result;
  }

  private static <T> T resultOf(FutureTask<T> work) throws Exception {
    return work.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static Election leader(InMemoryCluster cluster) {
    return cluster.member(Clusters.agreed(cluster).id());
  }

  /** Starts a job that ignores its interrupt until it gets a permit. */
  private static FutureTask<Boolean> stubborn(Election election, Semaphore end) {
    FutureTask<Boolean> call =
        inBackground(() -> {
          try {
            return election.runJobIfLeader("report", leadership -> end.acquireUninterruptibly());
          } finally {
            assertFalse(Thread.interrupted(), "the caller has an interrupt");
          }
        });
    Await.until("it runs", end::hasQueuedThreads);
    return call;
  }

  @Test
  @DisplayName(
      "runJobIfLeader() runs its job only on the active leader, on the caller's thread and with the"
          + " current term")
  void onlyOnTheLeader() throws Exception {
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Leader leader = Clusters.agreed(cluster);
      List<Object> seen = new ArrayList<>();
      for (Election member : cluster.members()) {
        assertEquals(
            member.isLeader(),
            member.runJobIfLeader(
                "report",
                leadership -> seen.addAll(List.of(leadership.term(), Thread.currentThread()))));
      }
      Election closed = cluster.member(leader.id());
      closed.close();
      assertFalse(closed.runJobIfLeader("report", seen::add));
      assertEquals(List.of(leader.term(), Thread.currentThread()), seen);
    }
  }

  @Test
  @DisplayName(
      "runJobIfLeader() throws the job's exception to the caller, and counts one failure even for"
          + " nested calls")
  void fails() throws Exception {
    try (InMemoryCluster cluster = Clusters.quick(1)) {
      Election leader = leader(cluster);
      IOException failure = new IOException("on purpose");
      assertSame(
          failure,
          assertThrows(
              IOException.class,
              () ->
                  leader.runJobIfLeader(
                      "report",
                      outer ->
                          leader.runJobIfLeader(
                              "report",
                              inner -> {
                                throw failure;
                              }))));
      assertEquals(new TaskStatus(1, true, false, Optional.of(failure)), leader.tasks());
      assertTrue(leader.runJobIfLeader("report", leadership -> {}));
      assertFalse(leader.tasks().failing());
    }
  }

  @Test
  @DisplayName(
      "A runJobIfLeader() job can call resign() or close(), even in a nested call, and the caller's"
          + " thread is not left interrupted")
  void endsItsLeadership() throws Exception {
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Election first = leader(cluster);
      assertTrue(
          first.runJobIfLeader(
              "report",
              outer ->
                  first.runJobIfLeader(
                      "report",
                      inner -> {
                        assertEquals(inner.term(), first.resign(Await.TIMEOUT).term());
                      })));
      assertFalse(Thread.interrupted());
      Election second = leader(cluster);
      assertTrue(
          second.runJobIfLeader(
              "report",
              leadership -> {
                second.close();
              }));
      assertFalse(Thread.interrupted());
      assertEquals(
          List.of(TaskStatus.NONE, TaskStatus.NONE), List.of(first.tasks(), second.tasks()));
    }
  }

  @Test
  @DisplayName(
      "A hand-over releases the lease only after all concurrent runJobIfLeader() calls have"
          + " returned")
  void handOverWaits() throws Exception {
    try (HandDrivenGroup group = new HandDrivenGroup(new TestStore())) {
      group.lead();
      group.repeatTo("b", () -> {});
      List<Semaphore> ends = List.of(new Semaphore(0), new Semaphore(0));
      List<FutureTask<Boolean>> calls =
          ends.stream().map(end -> stubborn(group.election(), end)).toList();
      group.submit(new Input.ResignRequested(Optional.empty()));
      assertFalse(group.election().runJobIfLeader("report", leadership -> {}));
      for (int i = 0; i < calls.size(); i++) {
        group.elapse(Duration.ZERO);
        assertEquals(0, group.unanswered("b", PeerRequest.TimeoutNow.class));
        ends.get(i).release();
        assertTrue(resultOf(calls.get(i)));
      }
      Await.until(
          "the lease is released", () -> group.unanswered("b", PeerRequest.TimeoutNow.class) == 1);
    }
  }

  @Test
  @DisplayName(
      "A runJobIfLeader() job that exceeds its grace period is reported, and a closed member keeps"
          + " its port open until the job returns")
  void overruns() throws Exception {
    try (HandDrivenGroup group = new HandDrivenGroup(new TestStore())) {
      group.lead();
      Semaphore end = new Semaphore(0);
      FutureTask<Boolean> call = stubborn(group.election(), end);
      group.submit(new Input.ResetRequested());
      group.elapse(Duration.ofSeconds(2));
      group.awaitEvent(ElectionEvent.TaskOverrun.class);
      assertFalse(group.election().isEligible());
      group.submit(new Input.CloseRequested());
      assertFalse(group.driver().inactive().isDone());
      end.release();
      assertInstanceOf(
          JobCutShortException.class,
          assertThrows(ExecutionException.class, () -> resultOf(call)).getCause());
      assertTrue(group.driver().inactive().isDone());
    }
  }

  @Test
  @DisplayName(
      "During repeated hand-overs, runJobIfLeader() jobs on different members never overlap, and no"
          + " caller is left interrupted")
  void stress() throws Exception {
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      AtomicBoolean stop = new AtomicBoolean();
      AtomicInteger inside = new AtomicInteger();
      AtomicInteger runs = new AtomicInteger();
      List<FutureTask<Integer>> callers =
          cluster.members().stream()
              .map(member -> inBackground(() -> callUntil(stop, member, inside, runs)))
              .toList();
      try {
        for (int round = 0; round < 20; round++) {
          Election leader = leader(cluster);
          int before = runs.get();
          Await.until("the leader runs the job", () -> runs.get() > before);
          leader.resign(Await.TIMEOUT);
        }
      } finally {
        stop.set(true);
      }
      for (FutureTask<Integer> caller : callers) {
        assertEquals(0, resultOf(caller));
      }
    }
  }

  /** Returns the number of interrupts that came outside of a run. */
  private static int callUntil(
      AtomicBoolean stop, Election member, AtomicInteger inside, AtomicInteger runs)
      throws Exception {
    int stray = 0;
    while (!stop.get()) {
      boolean ran =
          member.runJobIfLeader(
              "report",
              leadership -> {
                assertEquals(1, inside.incrementAndGet());
                runs.incrementAndGet();
                LockSupport.parkNanos(20_000);
                inside.decrementAndGet();
              });
      LockSupport.parkNanos(ran ? 0 : 200_000);
      stray += Thread.interrupted() ? 1 : 0;
    }
    return stray;
  }
}
