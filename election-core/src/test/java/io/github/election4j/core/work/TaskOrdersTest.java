/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.Leader;
import io.github.election4j.NotLeaderException;
import io.github.election4j.core.runtime.Clusters;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A task that initiates a hand-over")
class TaskOrdersTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final InMemoryCluster cluster = Clusters.calm(3);

  @AfterEach
  void end() {
    cluster.close();
  }

  /** What a call in a task of the leader gave, and whether it interrupted the task. */
  private String inTask(Election leader, Callable<Leader> call) throws Exception {
    CompletableFuture<String> seen = new CompletableFuture<>();
    leader.whileLeaderOnce(leadership -> {
      String result;
      try {
        result = "returned " + call.call().id();
      } catch (InterruptedException | RuntimeException thrown) {
        result = "threw " + thrown;
      }
      try {
        new CountDownLatch(1).await();
      } finally {
        seen.complete(result + ", valid: " + leadership.isValid());
      }
    });
    Await.until("the task has ended", seen::isDone);
    return seen.get();
  }

  @Test
  @DisplayName(
      "When a task calls resign(), the call returns, the task is interrupted, and another member"
          + " becomes leader")
  void resigns() throws Exception {
    Leader before = Clusters.agreed(cluster);
    Election leader = cluster.member(before.id());
    String result = inTask(leader, () -> leader.resign(PATIENCE));
    assertEquals("returned %s, valid: false".formatted(before.id()), result);
    Await.until("another one leads", () -> !Clusters.agreed(cluster).id().equals(before.id()));
  }

  @Test
  @DisplayName(
      "When a task calls transferTo(), the call returns, the task is interrupted, and the given"
          + " member becomes leader")
  void transfers() throws Exception {
    Leader before = Clusters.agreed(cluster);
    Election leader = cluster.member(before.id());
    String successor = Clusters.other(cluster, before);
    String result = inTask(leader, () -> Clusters.transfer(leader, successor));
    assertEquals("returned %s, valid: false".formatted(before.id()), result);
    Await.until(
        "the one that it named leads", () -> Clusters.agreed(cluster).id().equals(successor));
  }

  @Test
  @DisplayName(
      "When a task calls transferTo() with an unknown member, the call throws and the leadership"
          + " stays valid")
  void refused() throws Exception {
    Leader before = Clusters.agreed(cluster);
    Election leader = cluster.member(before.id());
    CompletableFuture<Boolean> seen = new CompletableFuture<>();
    leader.whileLeaderOnce(leadership -> {
      try {
        leader.transferTo("nobody", PATIENCE);
      } catch (ElectionException expected) {
        seen.complete(leadership.isValid());
      }
    });
    Await.until("it is told", seen::isDone);
    assertEquals(true, seen.get());
  }

  @Test
  @DisplayName(
      "A task that tries to hand over after its member has lost leadership receives a"
          + " NotLeaderException")
  void notLeading() throws Exception {
    Leader before = Clusters.agreed(cluster);
    Election leader = cluster.member(before.id());
    CompletableFuture<Exception> seen = new CompletableFuture<>();
    CountDownLatch lost = new CountDownLatch(1);
    leader.whileLeaderOnce(leadership -> {
      boolean interrupted = false;
      while (lost.getCount() > 0) {
        try {
          lost.await();
        } catch (InterruptedException later) {
          interrupted = true;
        }
      }
      try {
        leader.resign(PATIENCE);
      } catch (NotLeaderException expected) {
        seen.complete(expected);
      }
      assertFalse(leadership.isValid() || !interrupted);
    });
    cluster.network().isolate(before.id());
    Await.until("it leads no more", () -> leader.status().leader().isEmpty());
    lost.countDown();
    Await.until("it is told", seen::isDone);
    assertEquals(List.of(NotLeaderException.class), List.of(seen.get().getClass()));
  }
}
