/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.ElectionEvent.Stopped;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leadership;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.spi.ElectionPlan.UserThreads;
import io.github.election4j.wire.Configuration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What a node announces")
class AnnouncementsTest {

  private static final long FAR = Duration.ofHours(1).toNanos();

  private final ElectionThreads threads =
      new ElectionThreads(new Host(), MemberLog.beforeStart("g", "a"), UserThreads.VIRTUAL);
  private final SerialExecutor executor = new SerialExecutor(threads.host, threads.log);
  private final PublishedView views = new PublishedView(view(Role.FOLLOWER, 0, Lease.NONE));
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final TaskTracker tasks =
      new TaskTracker(threads, executor, Duration.ofHours(1), input -> {}, event -> {});
  private final EventDispatcher subscribers = new EventDispatcher(threads);
  private final Metrics announcements =
      new Metrics(
          views,
          tasks,
          subscribers,
          threads.log,
          Duration.ofHours(1),
          new LatencyWarnings(ElectionSettings.DEFAULTS, System::nanoTime, warning -> {}),
          Clock.SYSTEM);

  @BeforeEach
  void listen() {
    subscribers.add((at, event) -> log.add("event " + event));
  }

  private void announce(ElectionEvent event) {
    executor.execute(() -> announcements.announce(Instant.now(), event, Cause.NONE));
  }

  private void publish(NodeView view) {
    executor.execute(() -> announcements.publish(view));
  }

  private static NodeView view(Role role, long term, Lease lease) {
    return new NodeView(
        role,
        term,
        Optional.empty(),
        lease,
        new NodeView.Cluster(Configuration.NONE, Optional.empty()));
  }

  private static NodeView leading(long term) {
    long now = System.nanoTime();
    return view(Role.LEADER, term, new Lease(true, now, now + FAR));
  }

  @AfterEach
  void nothingIsLeft() {
    announce(new Stopped(9, Optional.empty()));
    threads.end();
    Await.until("all threads have ended", () -> threads.live().isEmpty(), threads::live);
  }

  private void awaitEvents(ElectionEvent... expected) {
    List<String> wanted = List.of(expected).stream().map(event -> "event " + event).toList();
    Await.until("the log is " + wanted, () -> log.equals(wanted), () -> log);
  }

  @Test
  @DisplayName("is one loss for each gain, also when the machine could not say so any more")
  void lossIsNeverDropped() {
    publish(leading(1));
    announce(new LeadershipGained(1));
    announce(new Stopped(2, Optional.of("the disk is full")));
    awaitEvents(
        new LeadershipGained(1),
        new LeadershipLost(1, "the disk is full"),
        new Stopped(2, Optional.of("the disk is full")));
  }

  @Test
  @DisplayName("is no loss without a gain, and none twice")
  void noLossWithoutGain() {
    announce(new LeadershipLost(1, "never gained"));
    announce(new LeadershipGained(2));
    announce(new LeadershipLost(2, "on purpose"));
    announce(new LeadershipLost(2, "again"));
    announce(new LeadershipGained(3));
    announce(new LeadershipLost(3, "on purpose"));
    awaitEvents(
        new LeadershipGained(2),
        new LeadershipLost(2, "on purpose"),
        new LeadershipGained(3),
        new LeadershipLost(3, "on purpose"));
  }

  @Test
  @DisplayName("says of a leadership that it is valid only in its own term and lease")
  void leadershipIsOfOneTerm() {
    Leadership first = views.leadership(1);
    assertFalse(first.isValid());
    publish(leading(1));
    assertEquals(true, first.isValid());
    assertEquals(1, Duration.ofNanos(FAR).compareTo(first.remaining()));
    publish(leading(2));
    assertFalse(first.isValid());
    assertEquals(Duration.ZERO, first.remaining());
    long now = System.nanoTime();
    publish(view(Role.LEADER, 1, new Lease(true, now - FAR, now - 1)));
    assertFalse(first.isValid());
    assertEquals(Duration.ZERO, first.remaining());
  }
}
