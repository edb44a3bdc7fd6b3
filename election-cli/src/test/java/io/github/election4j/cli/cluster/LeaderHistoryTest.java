/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.cluster.LeaderHistory.Failover;
import io.github.election4j.cli.cluster.LeaderHistory.Tenure;
import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("LeaderHistory, the demo's record of leader changes")
class LeaderHistoryTest {

  private static final Instant START = Instant.EPOCH;

  private final LeaderHistory history = new LeaderHistory();

  @Test
  @DisplayName(
      "LeaderHistory.leaderOf() returns a leader only if that leader is active and all the given"
          + " members follow it")
  void findsTheLeader() {
    accept("a", EventKind.LEADER_ELECTED, 1, "a");
    accept("b", EventKind.LEADER_ELECTED, 1, "a");
    assertEquals(Optional.empty(), history.leaderOf(Set.of("a", "b")), "not active yet");
    accept("a", EventKind.LEADERSHIP_GAINED, 1, "a");
    assertEquals(Optional.of(new Tenure("g", "a", 1, START)), history.leaderOf(Set.of("a", "b")));
    assertEquals(Optional.empty(), history.leaderOf(Set.of("a", "b", "c")), "c said nothing");
    accept("c", EventKind.LEADER_ELECTED, 0, "a");
    assertEquals(Optional.empty(), history.leaderOf(Set.of("a", "b", "c")), "c is in another term");
  }

  @Test
  @DisplayName(
      "LeaderHistory.leaderOf() returns an empty result after the leader has lost its leadership,"
          + " stopped or been killed")
  void forgetsTheLeader() {
    for (EventKind end : List.of(EventKind.LEADERSHIP_LOST, EventKind.STOPPED)) {
      accept("a", EventKind.LEADERSHIP_GAINED, 1, "a");
      accept("a", end, 1, "a");
      assertEquals(Optional.empty(), history.leaderOf(Set.of()));
    }
    accept("a", EventKind.LEADERSHIP_GAINED, 2, "a");
    assertTrue(history.knows("a"));
    history.forget("a");
    assertEquals(Optional.empty(), history.leaderOf(Set.of()));
    assertFalse(history.knows("a"));
  }

  @Test
  @DisplayName(
      "LeaderHistory keeps the current leader if the previous leader's LEADERSHIP_LOST event"
          + " arrives late")
  void keepsTheLeader() {
    accept("a", EventKind.LEADERSHIP_GAINED, 1, "a");
    accept("b", EventKind.LEADERSHIP_GAINED, 2, "b");
    accept("a", EventKind.LEADERSHIP_LOST, 2, "b");
    assertEquals(Optional.of(new Tenure("g", "b", 2, START)), history.leaderOf(Set.of("a", "b")));
    assertEquals(
        List.of(new Tenure("g", "a", 1, START), new Tenure("g", "b", 2, START)), history.tenures());
  }

  @Test
  @DisplayName(
      "Failover.isGood() returns true only if the killed leader is succeeded by exactly one leader,"
          + " which has a higher term")
  void judgesFailovers() {
    Tenure before = new Tenure("g", "a", 3, START);
    Instant killedAt = START.plusMillis(1_000);
    Tenure after = new Tenure("g", "b", 4, killedAt.plusMillis(182));
    Failover good = new Failover(before, killedAt, killedAt, List.of(after));
    assertTrue(good.isGood());
    assertEquals(182, good.gap().toMillis());
    assertFalse(new Failover(before, killedAt, killedAt, List.of()).isGood());
    assertFalse(
        new Failover(before, killedAt, killedAt, List.of(after, new Tenure("g", "c", 5, killedAt)))
            .isGood());
    assertFalse(
        new Failover(before, killedAt, killedAt, List.of(new Tenure("g", "b", 3, killedAt)))
            .isGood());
  }

  @Test
  @DisplayName(
      "LeaderHistory detects that a leader had already lost its leadership before its process was"
          + " killed")
  void countsLosses() {
    accept("a", EventKind.LEADERSHIP_GAINED, 1, "a");
    assertEquals(0, history.ended());
    accept("a", EventKind.LEADERSHIP_LOST, 1, "a");
    accept("b", EventKind.LEADERSHIP_GAINED, 2, "b");
    assertEquals(1, history.ended());
    Tenure lost = history.lastTenureOf("a").orElseThrow();
    assertTrue(history.after(lost, START.plusMillis(1)).endedBeforeKill());
    assertFalse(history.after(lost, START.minusMillis(1)).endedBeforeKill());
  }

  private void accept(String member, EventKind kind, long term, String leader) {
    history.accept(
        new EventLine(START, member, "g", kind, term, Optional.of(leader), "follower", Map.of()));
  }
}
