/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.internal.report.MemberReport;
import io.github.election4j.internal.report.StatusFlag;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply.PeersReply;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.MemberRole;
import io.github.election4j.wire.PeerReport;
import io.github.election4j.wire.Sender;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.logging.Handler;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The checks of election status --all")
class VoterCheckTest {

  private final MemberAnswer a = Answers.leader("a", 4);
  private final MemberAnswer b = as("b", MemberRole.FOLLOWER, 4);
  private final MemberAnswer c = as("c", MemberRole.FOLLOWER, 4);

  private static MemberAnswer as(String id, MemberRole role, long term) {
    return Answers.answer(id, role, term, "a", 0);
  }

  private static MemberAnswer with(MemberAnswer answer, Configuration configuration) {
    StatusReply own = answer.status().orElseThrow();
    return MemberAnswer.reached(
        answer.member(),
        new StatusReply(
            own.sender(),
            own.role(),
            4,
            own.leader(),
            own.active(),
            own.leaseRemainingNanos(),
            configuration),
        Duration.ZERO);
  }

  private static String missing(MemberAnswer... answers) {
    return String.join(
        "|",
        VoterCheck.missing(
            new ClusterReport(new AdvisedCommands("default"), List.of(answers)), List.of()));
  }

  /**
   * Returns the status replies of a cluster whose leader is member {@code a}. {@code members} lists
   * ids with optional attributes, as in "a b:witness c:observer".
   */
  private static MemberAnswer[] cluster(String members) {
    List<ConfigurationMember> all =
        Stream.of(members.split(" "))
            .map(word ->
                new ConfigurationMember(
                    word.substring(0, 1),
                    "h:" + word.charAt(0),
                    word.contains("witness") ? 0 : 1,
                    !word.contains("observer"),
                    0))
            .toList();
    Configuration configuration = new Configuration(new ConfigurationId(4, 1), all);
    return Stream.of(members.split(" "))
        .map(word -> answer(word, configuration))
        .toArray(MemberAnswer[]::new);
  }

  private static MemberAnswer answer(String word, Configuration configuration) {
    String id = word.substring(0, 1);
    MemberRole role = configuration.isVoter(id) ? MemberRole.FOLLOWER : MemberRole.OBSERVER;
    MemberAnswer answer =
        flagged(
            with(id.equals("a") ? Answers.leader(id, 4) : as(id, role, 4), configuration),
            word.contains("ineligible") ? StatusFlag.INELIGIBLE : StatusFlag.ELIGIBLE);
    Map<String, Long> counters =
        word.contains("ineligible") ? Map.of("not-eligible-application", 1L) : Map.of();
    return word.contains("remote")
        ? answer
        : answer.with(new PeersReply(id, Optional.empty(), List.of(), counters));
  }

  @Test
  @DisplayName("The advice for a witness on an old copy of its state keeps its priority and group")
  void oldCopy() {
    MemberAnswer[] answers = cluster("a b c:witness");
    answers[0] = withRestartOfC(answers[0], 2);
    answers[1] = withRestartOfC(answers[1], 2);
    assertEquals("", missing(answers));

    answers[1] = withRestartOfC(answers[1], 3);

    assertWording(
        "--all: old copy",
        String.join(
            "|",
            VoterCheck.missing(
                new ClusterReport(new AdvisedCommands("orders"), List.of(answers)), List.of())));
  }

  private static MemberAnswer withRestartOfC(MemberAnswer answer, long number) {
    Map<String, Long> counters = Map.of(MemberReport.restartKey("c"), number);
    return answer.with(new PeersReply(answer.member().id(), Optional.empty(), List.of(), counters));
  }

  private static MemberAnswer[] replicas(String members) {
    return Stream.of(cluster(members)).map(MemberAnswer::asReplica).toArray(MemberAnswer[]::new);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a",
        "a b",
        "a b:observer",
        "a b:witness c:witness",
        "a b c:witness:ineligible",
        "a b c:ineligible",
        "a b:remote c:remote",
        "a:remote b c:ineligible",
        "a:remote b:ineligible c:remote",
        "a b c d:observer:ineligible"
      })
  @DisplayName(
      "election status --all accepts a cluster that is as fault-tolerant as possible, given"
          + " its size and its priority-0 members")
  void survivesAsFarAsPossible(String members) {
    assertEquals("", missing(cluster(members)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a b:ineligible",
        "a b:ineligible c:ineligible",
        "a b:ineligible c:witness",
        "a b:ineligible c:witness d:observer",
        "a:remote b:ineligible:remote c:witness:remote"
      })
  @DisplayName(
      "If a follower is not eligible to lead, election status --all fails unless another follower"
          + " is eligible")
  void needsSuccessor(String members) {
    String missing = missing(cluster(members));
    assertWording("--all: " + members, missing);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b c:observer", "a b:observer c:observer"})
  @DisplayName(
      "election status --all fails if a cluster of three members has fewer than three voters")
  void needsSpareVoter(String members) {
    assertWording("--all: " + members, missing(cluster(members)));

    assertWording("--all: replicas " + members, missing(replicas(members)));
  }

  @Test
  @DisplayName(
      "In a cluster of replicas, election status --all counts an eligible observer as a"
          + " possible next leader, since observers can be promoted")
  void replicaMayFollow() {
    assertEquals("", missing(replicas("a b:ineligible c:ineligible d:observer")));
    assertWording("--all: ineligible replica", missing(replicas("a b:observer:ineligible")));
  }

  @Test
  @DisplayName(
      "election status --all fails if a member given by --member is not in the cluster's"
          + " configuration, whether or not that member replies")
  void needsGivenMembers() {
    MemberAnswer[] two = cluster("a b");
    for (MemberAnswer removed : List.of(c, Answers.unreachable("c"))) {
      ClusterReport report =
          new ClusterReport(new AdvisedCommands("default"), List.of(two[0], two[1], removed));
      assertWording(
          "--all: not a member",
          String.join("|", VoterCheck.missing(report, List.of(a.member(), removed.member()))));
    }
  }

  @Test
  @DisplayName(
      "election status --all warns if stopping one member would leave the cluster without a leader")
  void cautions() {
    assertEquals("", cautions("a b c:witness"));
    assertEquals("", cautions("a b:remote c:remote"));
    for (String members : List.of("a b", "a b:witness c:witness")) {
      assertWording("--all: caution for " + members, cautions(members));
    }
  }

  private static String cautions(String members) {
    return String.join(
        "|",
        VoterCheck.cautions(
            new ClusterReport(new AdvisedCommands("default"), List.of(cluster(members)))));
  }

  @Test
  @DisplayName(
      "election status --all succeeds if all voters follow the leader, even if a non-voting member"
          + " is down")
  void holds() {
    assertEquals("", missing(a, b, c, Answers.unreachable("d")));
  }

  @Test
  @DisplayName(
      "election status --all fails if there is no leader, or if any voter in the leader's"
          + " configuration has not replied")
  void needsAllVoters() {
    assertWording("--all: no leader", missing(Answers.unreachable("a"), b, c));
    assertWording("--all: not checked", missing(a, b));
  }

  @Test
  @DisplayName(
      "election status --all fails if a configured voter reports that it is an observer, has"
          + " failed, or is in an earlier term")
  void needsFollowers() {
    assertEquals(
        "'c' " + c.describeLostVote(new AdvisedCommands("default")),
        missing(a, b, as("c", MemberRole.OBSERVER, 4)));
    assertWording("--all: failed", missing(a, b, as("c", MemberRole.FAILED, 4)));
    assertWording("--all: earlier term", missing(a, b, as("c", MemberRole.FOLLOWER, 3)));
  }

  @Test
  @DisplayName(
      "election status --all fails during a membership change, and while a member is still joining")
  void needsOneConfiguration() {
    Configuration older =
        new Configuration(
            new ConfigurationId(4, 0), a.status().orElseThrow().configuration().members());
    assertWording("--all: older configuration", missing(a, b, with(c, older)));
    assertWording(
        "--all: joining",
        missing(a, b, c, with(as("d", MemberRole.OBSERVER, 4), Configuration.NONE)));
  }

  @Test
  @DisplayName(
      "election status --all fails if the leader or a voter reports that heartbeats are not"
          + " getting through")
  void needsHeartbeats() {
    PeerReport.Contact never = new PeerReport.Contact(OptionalLong.empty(), OptionalLong.empty());
    PeerReport unreached = new PeerReport("c", "h:c", never, Optional.of("timed out"), false);
    assertWording(
        "--all: not counted",
        missing(a.with(new PeersReply("a", Optional.empty(), List.of(unreached), Map.of())), b, c));
    assertWording(
        "--all: no heartbeats",
        missing(a, b, c.with(new PeersReply("c", Optional.of("unheard"), List.of(), Map.of()))));
  }

  private static MemberAnswer flagged(MemberAnswer answer, StatusFlag flag) {
    StatusReply own = answer.status().orElseThrow();
    return MemberAnswer.reached(
        answer.member(),
        new StatusReply(
            new Sender(own.sender().id(), flag.bitIf(true), 0),
            own.role(),
            own.term(),
            own.leader(),
            own.active(),
            own.leaseRemainingNanos(),
            own.configuration()),
        Duration.ZERO);
  }

  @ParameterizedTest
  @EnumSource(names = {"CANNOT_SAVE", "VOTER_UNCOUNTED", "NEEDS_ALL_VOTERS"})
  @DisplayName(
      "election status --all fails for a fault in the status, which remote clients see too")
  void failsForFlag(StatusFlag flag) {
    assertWording("--all: " + flag, missing(flagged(a, flag), b, c));
  }

  @Test
  @DisplayName(
      "The verdict names a failing task and an unreachable non-voter, although the check passes")
  void verdictAgreesWithTable() {
    MemberAnswer gone =
        MemberAnswer.unreachable(
            Member.of("d", "h:d"), new Client.NoAnswer("connection refused", Optional.empty()));
    ClusterReport report =
        new ClusterReport(
            new AdvisedCommands("default"),
            List.of(flagged(a, StatusFlag.WORK_FAILING), b, c, gone));

    assertEquals(List.of(), VoterCheck.missing(report, List.of()));
    assertTrue(report.toText().contains("a: a task or job is failing or stuck"), report::toText);
    assertWording(
        "--all: reservations",
        VoterCheck.verdict(List.of(), List.of(), VoterCheck.reservations(report)));
  }

  @Test
  @DisplayName(
      "election status --all fails if a voter answers the status request, but its peer report times"
          + " out")
  void lateReport() throws Exception {
    MemberAnswer[] answers = cluster("a b c:remote");
    assertEquals("", missing(answers));
    ByteTransport silent =
        new ByteTransport() {
          @Override
          public String name() {
            return "silent";
          }

          @Override
          public byte[] call(String address, byte[] request, Duration timeout) {
            return null;
          }

          @Override
          public AutoCloseable serve(String address, Handler handler) {
            return () -> {};
          }
        };
    Connections connections = new Connections(Optional.of(silent), Optional.empty());
    try (Client client =
        new Client(List.of(), Optional.empty(), "default", connections, Duration.ofSeconds(1))) {
      answers[2] = answers[2].withPeers(client);
    }
    assertWording("--all: late report", missing(answers).replaceAll("\\d+", "N"));
  }
}
