/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionEvent.LeaderElected;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.ElectionEvent.RoleChanged;
import io.github.election4j.ElectionEvent.Started;
import io.github.election4j.ElectionEvent.Stopped;
import io.github.election4j.Leader;
import io.github.election4j.Role;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The test helper that checks the order of events")
class EventOrderTest {

  private static final Started STARTED = new Started(0, Role.FOLLOWER);
  private static final RoleChanged TO_LEADER =
      new RoleChanged(1, Role.FOLLOWER, Role.LEADER, "for the test");
  private static final LeadershipGained GAINED = new LeadershipGained(1);
  private static final LeadershipLost LOST = new LeadershipLost(1, "for the test");
  private static final Stopped STOPPED = new Stopped(1, Optional.empty());

  private final EventOrder.Cluster cluster = new EventOrder.Cluster();

  @Test
  @DisplayName(
      "The event order check accepts the normal events of a leader from its start to its stop")
  void rightOrder() {
    tell("a", STARTED, TO_LEADER, elected("a"), GAINED, LOST, STOPPED);
    assertEquals(List.of(), List.copyOf(cluster.violations));
    assertEquals(List.of(), cluster.unfinished());
    assertEquals(1, cluster.tenuresGained());
  }

  static Stream<Arguments> wrongOrders() {
    return Stream.of(
        wrong("the first event is not Started", TO_LEADER),
        wrong("Started twice", STARTED, STARTED),
        wrong("an event after Stopped", STARTED, STOPPED, elected("a")),
        wrong("was not lost before", STARTED, TO_LEADER, GAINED, new LeadershipGained(2)),
        wrong("the tenure held was", STARTED, TO_LEADER, GAINED, LOST, LOST),
        wrong("was gained before", STARTED, TO_LEADER, GAINED, LOST, GAINED),
        wrong("was not lost before the end", STARTED, TO_LEADER, GAINED, STOPPED),
        wrong("the term went back", STARTED, elected("a"), STARTED),
        wrong("the role was", STARTED, TO_LEADER, TO_LEADER),
        wrong("the role is", STARTED, GAINED),
        wrong("the member failed", STARTED, new Stopped(1, Optional.of("for the test"))));
  }

  private static Arguments wrong(String found, ElectionEvent... events) {
    return arguments(found, events);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("wrongOrders")
  @DisplayName("The event order check reports an invalid sequence of events")
  void wrongOrder(String found, ElectionEvent[] events) {
    tell("a", events);

    assertTrue(cluster.violations.stream().anyMatch(violation -> violation.contains(found)));
  }

  @Test
  @DisplayName(
      "The event order check reports two members that announce different leaders for the same term")
  void oneLeaderATerm() {
    tell("a", STARTED, elected("a"));
    tell("b", STARTED, elected("b"));
    assertTrue(cluster.violations.element().contains("the leader of term 1 was a"));
  }

  private static LeaderElected elected(String id) {
    return new LeaderElected(1, Optional.of(new Leader(id, id, 1)));
  }

  private void tell(String memberId, ElectionEvent... events) {
    EventOrder run = cluster.listener(memberId);
    for (ElectionEvent event : events) {
      run.onEvent(Instant.EPOCH, event);
    }
  }
}
