/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import io.github.election4j.wire.Verdict;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The order of events when a member gains and loses leadership")
class LossOrderTest {

  private final CountDownLatch release = new CountDownLatch(1);

  /** A channel that waits when it is closed, as one to a disk that hangs does. */
  private final class StuckChannel extends AbstractInterruptibleChannel {

    void read() {
      begin();
      awaitRelease();
    }

    @Override
    protected void implCloseChannel() {
      awaitRelease();
    }
  }

  private void awaitRelease() {
    while (release.getCount() > 0) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Test
  @DisplayName(
      "When leadership is lost, the Leadership object is invalidated first, then tasks are"
          + " interrupted, and finally listeners are notified")
  void order() {
    CompletableFuture<Thread> task = new CompletableFuture<>();
    CountDownLatch running = new CountDownLatch(3);
    List<String> told = new CopyOnWriteArrayList<>();
    try (InMemoryNetwork network = new InMemoryNetwork();
        Election election =
            Clusters.configure(Election.builder("only").member("only", "only"), Clusters.QUICK)
                .transport(network.transport())
                .volatileVotes()
                .platformThreads()
                .listener((at, event) -> {
                  if (event instanceof LeadershipLost) {
                    told.add("interrupted: " + task.join().isInterrupted());
                  }
                })
                .start()) {
      // Interrupts that hang, as these do, keep neither the third one nor the news waiting.
      for (int i = 0; i < 2; i++) {
        election.whileLeaderOnce(leadership -> {
          running.countDown();
          new StuckChannel().read();
        });
      }
      election.whileLeaderOnce(leadership -> {
        task.complete(Thread.currentThread());
        running.countDown();
        while (!Thread.currentThread().isInterrupted()) {
          LockSupport.parkNanos(1_000_000);
        }
        told.add("valid: " + leadership.isValid());
        awaitRelease();
      });
      Await.until("all tasks run", () -> running.getCount() == 0);
      election.reset();
      Await.until("both are told", () -> told.size() == 2, () -> told);
      release.countDown();
      // Each entry proves one step of the order. The entries themselves may come in either order,
      // because a listener waits only briefly for a task to notice its interrupt.
      assertEquals(Set.of("valid: false", "interrupted: true"), Set.copyOf(told));
    } finally {
      release.countDown();
    }
  }

  @Test
  @DisplayName(
      "The timestamp of LeadershipLost is later than the timestamp of LeadershipGained, even if"
          + " the process paused before both events")
  void times() {
    try (HandDrivenGroup member = new HandDrivenGroup(new TestStore())) {
      member.campaign();
      member.pauseInStep(HandDrivenGroup.LONGER_THAN_THE_LEASE);
      member.answer("b", VoteRequest.class, Verdict.GRANTED);
      member.pass(Duration.ZERO);
      member.awaitEvent(LeadershipLost.class);
      Instant gained = member.recorder.moment(LeadershipGained.class);
      Instant lost = member.recorder.moment(LeadershipLost.class);
      assertTrue(gained.isBefore(lost), member.recorder::toString);
    }
  }

  @Test
  @DisplayName("Event timestamps never decrease while a member is becoming leader")
  void neverBack() {
    try (HandDrivenGroup member = new HandDrivenGroup(new TestStore())) {
      member.campaign();
      member.answer("b", VoteRequest.class, Verdict.GRANTED);
      member.awaitEvent(LeadershipGained.class);
      List<Instant> told = member.recorder.moments();
      assertEquals(told.stream().sorted().toList(), told, member.recorder::toString);
    }
  }
}
