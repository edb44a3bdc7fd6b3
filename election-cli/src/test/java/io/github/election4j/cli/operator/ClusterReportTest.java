/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.internal.report.MemberReport;
import io.github.election4j.internal.report.StatusFlag;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.ControlReply.PeersReply;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.MemberRole;
import io.github.election4j.wire.PeerReport;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The cluster report of election status")
class ClusterReportTest {

  @Test
  @DisplayName(
      "election status reports the active leader if a majority of the voters agrees on that leader")
  void findsTheLeader() {
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(
                Answers.leader("a", 4), Answers.follower("b", 4, "a"), Answers.unreachable("c")));
    assertEquals(Optional.of("a"), leaderOf(report));
    assertWording("status: a leader", report.toText());
  }

  @Test
  @DisplayName("election status --json prints the leader, the term and the state of each member")
  void writesJson() {
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(Answers.leader("a", 4), Answers.unreachable("c")));
    assertEquals(
        "{\"leader\":null,\"members\":["
            + "{\"id\":\"a\",\"address\":\"h:a\",\"reachable\":true,\"role\":\"leader\",\"active\":true,\"term\":4,"
            + "\"leader\":\"a\",\"configuration\":\"4.1\",\"leaseRemainingMicros\":98765,\"roundTripMicros\":1250},{\"id\":\"c\",\"address\":\"h:c\",\"reachable\":false,\"reason\":\"connection"
            + " refused; start it\"}]}",
        report.toJson());
    ClusterReport agreed =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(Answers.leader("a", 4), Answers.follower("b", 4, "a")));
    assertEquals("{\"leader\":\"a\",\"term\":4,", agreed.toJson().substring(0, 23));
  }

  @Test
  @DisplayName(
      "election status does not report a leader if only a minority of the voters agrees on the"
          + " leader and its term")
  void wantsAMajority() {
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(
                Answers.leader("a", 4),
                Answers.follower("b", 3, "a"),
                Answers.follower("c", 4, "b")));
    assertEquals(Optional.empty(), leaderOf(report));
    assertWording("status: a minority", conclusion(report));
  }

  @Test
  @DisplayName(
      "election status reports a leader only if confirmed by a majority of all configured"
          + " voters, not just of the queried members")
  void countsVoters() {
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(Answers.leader("a", 4), Answers.follower("x", 4, "a")));
    assertEquals(Optional.empty(), leaderOf(report));
  }

  @Test
  @DisplayName(
      "election status does not report a leader if none of the reachable members is an active"
          + " leader")
  void wantsAnActiveLeader() {
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(
                Answers.follower("a", 4, "a"),
                Answers.follower("b", 4, "a"),
                Answers.unreachable("c")));
    assertEquals(Optional.empty(), leaderOf(report));
    assertWording("status: no active leader", remarks(report));
  }

  @Test
  @DisplayName(
      "During a hand-over, election status prints the job that the leader is waiting for, and does"
          + " not list the leader as ineligible")
  void handOver() {
    MemberAnswer plain = Answers.answer("a", MemberRole.LEADER, 4, "a", 0);
    StatusReply status =
        new StatusReply(
            new Sender("a", StatusFlag.HANDING_OVER.bitIf(true), 0),
            MemberRole.LEADER,
            4,
            Optional.of("a"),
            false,
            0,
            plain.status().orElseThrow().configuration());
    MemberAnswer leader =
        MemberAnswer.reached(plain.member(), status, plain.roundTrip())
            .with(
                new PeersReply(
                    "a",
                    Optional.of("waiting for job 'report'"),
                    List.of(),
                    Map.of("not-eligible-application", 1L)));
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(leader, Answers.answer("b", MemberRole.FOLLOWER, 4, "a", 0)));
    assertEquals(Optional.empty(), leaderOf(report));
    assertWording("status: a hand-over", report.toText());
  }

  @Test
  @DisplayName(
      "If no member replies, election status reports the leader as unknown and prints the same"
          + " advice only once")
  void noneReachable() {
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(Answers.unreachable("a"), Answers.unreachable("c")));
    assertWording("status: none reachable", remarks(report));
  }

  @Test
  @DisplayName(
      "election status reports the leader of the later term if it receives replies from before and"
          + " after a leader change")
  void takesTheLaterTerm() {
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(
                Answers.leader("a", 4),
                Answers.follower("b", 4, "a"),
                Answers.leader("c", 5),
                Answers.follower("a", 5, "c")));
    assertEquals(Optional.of("c"), leaderOf(report));
  }

  @Test
  @DisplayName("election status prints the lease of a sole voter as unlimited")
  void hasNoEnd() {
    MemberAnswer sole =
        Answers.answer("a", MemberRole.LEADER, 4, "a", WireLimits.MAX_PROMISE_NANOS);
    String row =
        new ClusterReport(new AdvisedCommands("default"), List.of(sole))
            .toText()
            .lines()
            .skip(1)
            .findFirst()
            .orElseThrow();
    assertWording("status: a sole voter", row);
  }

  @Test
  @DisplayName(
      "election status does not count a voter toward the majority if the leader reports that the"
          + " voter's disk was wiped")
  void countsVotesThatCount() {
    MemberAnswer a = Answers.leader("a", 4);
    MemberAnswer claim =
        a.with(
            new PeersReply(
                "a",
                Optional.empty(),
                List.of(
                    new PeerReport(
                        "b",
                        "h:b",
                        new PeerReport.Contact(OptionalLong.of(1_500_000), OptionalLong.empty()),
                        Optional.of("no vote: its disk was wiped"),
                        true)),
                Map.of("refused-other-disk", 4L, "requests-refused", 5L, "refused-no-member", 0L)));
    ClusterReport wiped =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(claim, Answers.follower("b", 4, "a"), Answers.follower("c", 4, "a")));
    assertEquals(Optional.of("a"), leaderOf(wiped));
    assertWording("status: a wiped disk", remarks(wiped));
    ClusterReport less =
        new ClusterReport(
            new AdvisedCommands("default"), List.of(claim, Answers.follower("b", 4, "a")));
    assertEquals(Optional.empty(), leaderOf(less));
  }

  private static Optional<String> leaderOf(ClusterReport report) {
    return report.leader().map(claim -> claim.claim().sender().id());
  }

  /** Returns the part of the report that follows the table of members. */
  private static String remarks(ClusterReport report) {
    return report
        .toText()
        .lines()
        .skip(1L + report.answers().size())
        .collect(Collectors.joining("\n"));
  }

  private static String conclusion(ClusterReport report) {
    return report.toText().lines().reduce((first, second) -> second).orElseThrow();
  }

  @Test
  @DisplayName(
      "election status prints the current timeouts only once for members that have the same"
          + " timeouts")
  void showsTimes() {
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(
                withTimes(Answers.leader("a", 4), 600_000),
                withTimes(Answers.follower("b", 4, "a"), 150_000),
                withTimes(Answers.follower("c", 4, "a"), 600_000)));
    assertWording("status: times", remarks(report));
  }

  private static MemberAnswer withTimes(MemberAnswer answer, long micros) {
    Duration promise = Duration.ofNanos(1_000 * micros);
    MemberReport.Times times =
        new MemberReport.Times(
            Duration.ofMillis(50), promise, promise.multipliedBy(2), promise, promise);
    Map<String, Long> counters =
        new MemberReport(Map.of(), Optional.of(times), List.of(), List.of())
            .encode(Integer.MAX_VALUE);
    return answer.with(new PeersReply(answer.member().id(), Optional.empty(), List.of(), counters));
  }

  @Test
  @DisplayName(
      "election status prints a member's warning even if there is no leader and the"
          + " warning's type is unknown")
  void unknownCaution() {
    PeersReply peers = new PeersReply("b", Optional.empty(), List.of(), Map.of("caution-new", 1L));
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"), List.of(Answers.follower("b", 4, "a").with(peers)));

    assertWording("status: an unknown caution", VoterCheck.cautionLines(report.memberCautions()));
  }

  @Test
  @DisplayName("election status marks a member that is not eligible to lead, and prints the reason")
  void notEligible() {
    MemberAnswer b = Answers.answer("b", MemberRole.FOLLOWER, 4, "a", 0);
    Map<String, Long> counters = Map.of("not-eligible-task-hangs", 1L);
    PeersReply peers = new PeersReply("b", Optional.empty(), List.of(), counters);
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"), List.of(Answers.leader("a", 4), b.with(peers)));

    assertWording("status: not eligible", report.toText());
    assertTrue(report.toJson().contains("\"notEligible\":[\"task-hangs\"]"), report::toJson);
  }

  @Test
  @DisplayName("A voter that has lost its state directory does not confirm a leader")
  void lostVoteDoesNotConfirm() {
    MemberAnswer wiped = Answers.answer("c", MemberRole.OBSERVER, 4, "a", 0);
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(Answers.leader("a", 4), Answers.follower("b", 4, "a"), wiped));
    assertEquals(Set.of("a", "b"), report.leader().orElseThrow().agreeing());
  }
}
