/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Calls from an application")
class UserCallsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final InMemoryNetwork network = new InMemoryNetwork();

  @AfterEach
  void closeNetwork() {
    network.close();
  }

  private ElectionBuilder only() {
    return Clusters.configure(Election.builder("only").member("only", "only"), Clusters.QUICK)
        .transport(network.transport())
        .volatileVotes();
  }

  @Test
  @DisplayName(
      "awaitLeader() accepts a timeout that overflows a long in nanoseconds, whether positive or"
          + " negative")
  void extremeDurations() throws Exception {
    try (Election election = only().start()) {
      assertTrue(election.awaitLeader(Duration.ofSeconds(Long.MAX_VALUE)).term() > 0);
      assertTrue(election.awaitLeader(Duration.ofSeconds(Long.MIN_VALUE)).term() > 0);
    }
  }

  @Test
  @DisplayName(
      "Tasks and listeners run on virtual threads by default, and on platform threads with"
          + " platformThreads()")
  void kindOfThreads() throws Exception {
    assertTrue(bodiesAreVirtual(only(), true));
    assertTrue(bodiesAreVirtual(only().platformThreads(), false));
  }

  private static boolean bodiesAreVirtual(ElectionBuilder builder, boolean expected)
      throws Exception {
    CountDownLatch task = new CountDownLatch(1);
    CountDownLatch listener = new CountDownLatch(1);
    AtomicBoolean asExpected = new AtomicBoolean(true);
    builder.listener((at, event) -> {
      asExpected.compareAndSet(true, Thread.currentThread().isVirtual() == expected);
      listener.countDown();
    });
    try (Election election = builder.start()) {
      election.whileLeader(leadership -> {
        asExpected.compareAndSet(true, Thread.currentThread().isVirtual() == expected);
        task.countDown();
      });
      assertTrue(task.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
      assertTrue(listener.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }
    return asExpected.get();
  }

  @Test
  @DisplayName(
      "In a task that close() has interrupted, isHandingOver() returns true and isValid() returns"
          + " false")
  void handingOver() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    AtomicBoolean before = new AtomicBoolean();
    AtomicBoolean whileEnding = new AtomicBoolean();
    AtomicBoolean valid = new AtomicBoolean();
    try (InMemoryCluster cluster = Clusters.calm(3)) {
      Election leader = cluster.member(Clusters.agreed(cluster).id());
      leader.whileLeaderOnce(leadership -> {
        before.set(leadership.isHandingOver());
        begun.countDown();
        try {
          new CountDownLatch(1).await();
        } finally {
          whileEnding.set(leadership.isHandingOver());
          valid.set(leadership.isValid());
          ended.countDown();
        }
      });
      assertTrue(begun.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
      leader.close();
    }
    assertTrue(ended.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    assertFalse(before.get());
    assertTrue(whileEnding.get());
    assertFalse(valid.get());
  }
}
