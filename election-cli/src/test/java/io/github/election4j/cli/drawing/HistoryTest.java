/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.drawing.History.Arrow;
import io.github.election4j.cli.drawing.History.Gap;
import io.github.election4j.cli.drawing.History.Lane;
import io.github.election4j.cli.drawing.History.Look;
import io.github.election4j.cli.drawing.History.Stretch;
import io.github.election4j.cli.drawing.History.Tenure;
import io.github.election4j.cli.event.EventKind;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The history that election draw reconstructs from a log")
class HistoryTest {

  /**
   * Returns a log in which member {@code a} is elected with member {@code b}'s vote, and becomes
   * the active leader of term 1 at 30 ms.
   */
  private static Logs aLeads() {
    return new Logs()
        .event(0, "a", EventKind.STARTED, 0, "follower")
        .event(0, "b", EventKind.STARTED, 0, "follower")
        .event(10, "a", EventKind.ROLE_CHANGED, 1, "candidate")
        .event(20, "a", EventKind.ROLE_CHANGED, 1, "leader")
        .with("votes", "a b x")
        .event(20, "a", EventKind.LEADER_ELECTED, 1, "leader of a")
        .event(30, "a", EventKind.LEADERSHIP_GAINED, 1, "leader of a")
        .with("lease", "120ms")
        .event(35, "b", EventKind.LEADER_ELECTED, 1, "follower of a");
  }

  @Test
  @DisplayName(
      "election draw divides a member's timeline into one segment for each role, in chronological"
          + " order")
  void roles() throws IOException {
    assertEquals(
        List.of(
            new Stretch(0, 10_000, Look.FOLLOWER),
            new Stretch(10_000, 20_000, Look.CANDIDATE),
            new Stretch(20_000, 30_000, Look.INACTIVE),
            new Stretch(30_000, 35_000, Look.ACTIVE)),
        lane(aLeads().history(), "a").stretches());
  }

  @Test
  @DisplayName(
      "election draw shows one arrow from a voter to the leader for the vote, and another"
          + " arrow for the first lease grant")
  void arrows() throws IOException {
    List<Arrow> arrows = aLeads().history().arrows();
    assertEquals(
        2, arrows.size(), "neither the candidate's own vote, nor that of a member without a log");
    Arrow vote = arrows.get(0);
    assertTrue(vote.vote());
    assertEquals("b a", vote.giver() + " " + vote.receiver());
    assertEquals(List.of(10_000L, 20_000L), List.of(vote.requested(), vote.to()));
    Arrow promise = arrows.get(1);
    assertEquals("b a", promise.giver() + " " + promise.receiver());
    assertEquals(35_000, promise.to());
    assertWording("draw: promise", promise.text());
  }

  @Test
  @DisplayName(
      "election draw marks a leaderless period before the first leader is active, and after each"
          + " loss of leadership")
  void gaps() throws IOException {
    History history =
        aLeads()
            .event(100, "a", EventKind.LEADERSHIP_LOST, 1, "leader of a")
            .event(150, "b", EventKind.LEADERSHIP_GAINED, 2, "leader of b")
            .with("lease", "120ms")
            .event(200, "b", EventKind.STOPPED, 2, "closed")
            .event(210, "a", EventKind.WARNING, 2, "follower")
            .history();
    assertEquals(
        List.of(new Gap(0, 30_000), new Gap(100_000, 150_000), new Gap(200_000, 210_000)),
        history.gaps());
  }

  @Test
  @DisplayName(
      "election draw shows a former leader's lease until the lease expires or another leader"
          + " becomes active")
  void leases() throws IOException {
    History history =
        aLeads()
            .event(100, "a", EventKind.LEADERSHIP_LOST, 1, "leader of a")
            .event(150, "b", EventKind.LEADERSHIP_GAINED, 2, "leader of b")
            .with("lease", "120ms")
            .event(400, "b", EventKind.LEADERSHIP_LOST, 2, "leader of b")
            .event(600, "a", EventKind.LEADERSHIP_GAINED, 3, "leader of a")
            .event(700, "a", EventKind.WARNING, 3, "leader of a")
            .history();
    List<Long> over = history.tenures().stream().map(Tenure::leaseOver).toList();
    assertEquals(List.of(150_000L, 520_000L, 700_000L), over);
    assertTrue(history.tenures().getLast().lease().isEmpty(), "a log need not say it");
  }

  @Test
  @DisplayName(
      "If a leader stops logging events, election draw shows the leader as active until"
          + " another member starts an election")
  void leaderWithoutEvents() throws IOException {
    History history =
        aLeads()
            .event(100, "b", EventKind.ROLE_CHANGED, 1, "pre-candidate of a")
            .event(110, "b", EventKind.ROLE_CHANGED, 2, "candidate")
            .event(200, "b", EventKind.LEADERSHIP_GAINED, 2, "leader of b")
            .event(300, "a", EventKind.STARTED, 1, "follower")
            .history();
    assertEquals(List.of(new Gap(0, 30_000), new Gap(100_000, 200_000)), history.gaps());
    List<Stretch> stretches = lane(history, "a").stretches();
    assertEquals(
        List.of(
            new Stretch(30_000, 100_000, Look.ACTIVE), new Stretch(100_000, 300_000, Look.SILENT)),
        stretches.subList(3, stretches.size()));
  }

  @Test
  @DisplayName(
      "If two members report that they are the active leader at the same time, election draw shows"
          + " both as active")
  void hidesNoFault() throws IOException {
    History history =
        aLeads()
            .event(100, "b", EventKind.LEADERSHIP_GAINED, 1, "leader of b")
            .event(200, "a", EventKind.LEADERSHIP_LOST, 1, "leader of a")
            .history();
    assertEquals(
        List.of(new Stretch(30_000, 200_000, Look.ACTIVE)),
        lane(history, "a").stretches().subList(3, 4));
    assertEquals(Look.ACTIVE, lane(history, "b").stretches().getLast().look());
  }

  @Test
  @DisplayName(
      "election draw ends a member's timeline when the member's process is killed, even if"
          + " the log has a later event from that member")
  void killed() throws IOException {
    String kill =
        "{\"at\":\"2026-01-31T09:05:00.050000Z\",\"group\":\"g\",\"event\":\"demo-killed\","
            + "\"member\":\"a\",\"term\":1}\n";
    Logs late = aLeads().event(51, "a", EventKind.WARNING, 1, "leader of a");
    History history =
        Logs.read(kill + late.event(90, "b", EventKind.WARNING, 1, "follower of a").text())
            .histories()
            .getFirst();
    assertEquals(
        new Stretch(30_000, 50_000, Look.ACTIVE), lane(history, "a").stretches().getLast());
    assertEquals(new Gap(50_000, 90_000), history.gaps().getLast());
    assertEquals(1, lane(history, "a").marks().stream().filter(History.Mark::processEnded).count());
  }

  @Test
  @DisplayName(
      "election draw omits long periods without events from its diagrams, but never omits a"
          + " leaderless period")
  void scenes() throws IOException {
    History history =
        aLeads()
            .event(60_000, "a", EventKind.LEADERSHIP_LOST, 1, "leader of a")
            .event(62_000, "b", EventKind.LEADERSHIP_GAINED, 2, "leader of b")
            .history();
    assertEquals(
        List.of("09:05:00.000000", "09:06:00.000000"),
        history.scenes().stream().map(History.Scene::title).toList());
  }

  private static Lane lane(History history, String member) {
    return history.lanes().stream()
        .filter(lane -> lane.member().equals(member))
        .findFirst()
        .orElseThrow();
  }
}
