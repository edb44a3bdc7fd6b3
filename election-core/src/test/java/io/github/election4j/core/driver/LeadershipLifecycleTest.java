/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static io.github.election4j.core.driver.TestWork.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.ElectionEvent.Stopped;
import io.github.election4j.JobCutShortException;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Role;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.driver.context.SerialExecutor;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.core.work.LeaderWork;
import io.github.election4j.core.work.ThreadTaskLauncher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The lifecycle of a Leadership object and its events")
class LeadershipLifecycleTest {

  private static final long FAR = Duration.ofHours(1).toNanos();

  private final TestThreads fixture = TestThreads.on(SystemPlatform.INSTANCE);
  private final Clock clock = SystemPlatform.INSTANCE;
  private final List<ElectionEvent> events = new ArrayList<>();
  private final List<Input> inputs = new CopyOnWriteArrayList<>();
  private final TestWork member =
      new TestWork(clock, fixture, Duration.ofHours(1), inputs::add, event -> {});
  private final SerialExecutor executor = member.executor;
  private final LeaderWork tasks = member.work;
  private final LeadershipLifecycle lifecycle =
      new LeadershipLifecycle(
          member.lease,
          tasks,
          (at, event, beforeListener) -> events.add(event),
          DriverParts.ignoringListener(),
          clock);

  private void announce(ElectionEvent event) {
    executor.execute(() -> lifecycle.announce(event));
  }

  private void publish(NodeView view) {
    executor.execute(() -> lifecycle.publish(view));
  }

  private static NodeView leading(long term) {
    long now = System.nanoTime();
    return view(Role.LEADER, term, new Lease(true, now, now + FAR));
  }

  @AfterEach
  void nothingIsLeft() {
    announce(new Stopped(9, Optional.empty()));
    fixture.shutdown();
  }

  private void assertEvents(ElectionEvent... expected) {
    assertEquals(List.of(expected), events);
  }

  @Test
  @DisplayName(
      "LeadershipGained is always followed by LeadershipLost, even if the state machine stops"
          + " without emitting LeadershipLost")
  void lossIsNeverDropped() {
    publish(leading(1));
    announce(new LeadershipGained(1));
    announce(new Stopped(2, Optional.of("the disk is full")));
    assertEvents(
        new LeadershipGained(1),
        new LeadershipLost(1, "the disk is full"),
        new Stopped(2, Optional.of("the disk is full")));
  }

  @Test
  @DisplayName(
      "LeadershipLost is never emitted without a preceding LeadershipGained, and never twice for"
          + " the same term")
  void noLossWithoutGain() {
    announce(new LeadershipLost(1, "never gained"));
    announce(new LeadershipGained(2));
    announce(new LeadershipLost(2, "on purpose"));
    announce(new LeadershipLost(2, "again"));
    announce(new LeadershipGained(3));
    announce(new LeadershipLost(3, "on purpose"));
    assertEvents(
        new LeadershipGained(2),
        new LeadershipLost(2, "on purpose"),
        new LeadershipGained(3),
        new LeadershipLost(3, "on purpose"));
  }

  @Test
  @DisplayName(
      "A Leadership object is valid only during its own term, and only until the lease expires")
  void leadershipIsOfOneTerm() {
    Leadership first = member.lease.leadership(1);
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

  @Test
  @DisplayName(
      "Losing leadership interrupts the job passed to runJobIfLeader(), even if LeadershipGained"
          + " was never emitted")
  void callWithoutGain() {
    publish(leading(1));
    LeadershipTask job =
        leadership -> {
          publish(view(Role.FOLLOWER, 1, Lease.NONE));
          new CountDownLatch(1).await(1, TimeUnit.MINUTES);
        };

    JobCutShortException cut =
        assertThrows(JobCutShortException.class, () -> tasks.calls().runJob("report", job));

    assertInstanceOf(InterruptedException.class, cut.getCause());
  }

  @Test
  @DisplayName(
      "runJobIfLeader() does not run its job if the member loses leadership just before the call is"
          + " registered")
  void releaseBeforeCallIsRegistered() throws Exception {
    publish(leading(1));
    assertEquals(
        Optional.empty(),
        tasks
            .calls()
            .begin(
                "report",
                run -> {
                  publish(view(Role.FOLLOWER, 1, Lease.NONE));
                  executor.execute(() -> tasks.reportEndOf(1));
                  return new ThreadTaskLauncher(fixture.threads()).borrow(run);
                }));
    assertEquals(List.of(new Input.TasksEnded(1)), inputs);
  }
}
