/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.Member;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ControlReply;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.MemberRole;
import io.github.election4j.wire.Message;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireCodec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Design, section 5 rule 17. */
@DisplayName("The limit that a transport puts on the member list")
class MessageLimitTest {

  private static int bytesFor(String... ids) {
    return MessageLimit.NONE.bytesFor(
        Configurations.bootstrap(MachineDriver.membersOf(ids)).members());
  }

  private static MachineDriver leaderOfThree(int maxBytes) {
    MachineSettings settings =
        TestSettings.withLimit(
            MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1),
            new MessageLimit(MessageLimit.NONE.group(), maxBytes, false));
    List<Member> members = MachineDriver.membersOf("a", "b", "c");
    return new MachineDriver(
            members, MachineDriver.bootstrapped(members), settings, Optional.empty())
        .elect("b", "c")
        .untilConfirmed();
  }

  private static boolean refuses(MachineDriver leader, String... ids) {
    Configuration before = leader.configuration();
    boolean refused =
        leader.step(new Input.MembersProposed(MachineDriver.membersOf(ids))).stream()
            .anyMatch(effect ->
                effect instanceof Effect.MembersProgress progress
                    && progress.outcome() == Effect.MembersOutcome.REFUSED);
    assertEquals(refused, before.equals(leader.configuration()));
    return refused;
  }

  @Test
  @DisplayName(
      "A leader accepts a list that just fits, and refuses a list that is one byte too large")
  void boundary() {
    int bytes = bytesFor("a", "b", "c", "d");
    assertFalse(refuses(leaderOfThree(bytes), "a", "b", "c", "d"));
    assertTrue(refuses(leaderOfThree(bytes - 1), "a", "b", "c", "d"));
  }

  @Test
  @DisplayName(
      "A leader refuses to replace a voter if the old and the new voter do not fit together")
  void replacement() {
    assertTrue(refuses(leaderOfThree(bytesFor("a", "b", "c")), "a", "b", "d"));
  }

  @Test
  @DisplayName("A stored list that is already too large may shrink")
  void shrinking() {
    assertFalse(refuses(leaderOfThree(bytesFor("a")), "a", "b"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("The computed size is that of the largest encoded message with the member list")
  void largestMessage(boolean ofReplicas) {
    Verdict verdict = ofReplicas ? Verdict.STALE_TERM : Verdict.STALE_INCARNATION;
    Optional<Long> incarnation = ofReplicas ? Optional.empty() : Optional.of(1L);
    String id = "x".repeat(100);
    Configuration list = Configurations.bootstrap(MachineDriver.membersOf("a", id));
    RequestHeader header = new RequestHeader(new Sender(id, 1, 1), 1, 1);
    PeerRequest.Release release = new PeerRequest.Release(id, 1);
    Hints hints = new Hints(Optional.of(new LeaderHint(1, id)), Optional.of(list), incarnation);
    ReplyHeader refusal = new ReplyHeader(header.sender(), 1, 1, verdict, hints);
    List<Message> messages =
        List.of(
            new PeerReply.HeartbeatReply(refusal, list.id()),
            new PeerReply.VoteReply(refusal, 1),
            new PeerRequest.PreVoteRequest(header, 2, list),
            new PeerRequest.VoteRequest(header, list, 1, Optional.of(release)),
            new PeerRequest.Heartbeat(header, 1, list.id(), Optional.of(list)),
            new PeerRequest.TimeoutNow(header, release, Optional.of(list.members())),
            new ControlRequest.UpdateMembersRequest(list.members(), list.id(), 1),
            new ControlReply.StatusReply(
                header.sender(), MemberRole.LEADER, 1, Optional.of(id), true, 1, list));
    WireCodec codec = new WireCodec(MessageLimit.NONE.group());

    assertEquals(
        messages.stream().mapToInt(each -> codec.encode(each).length).max().orElseThrow(),
        new MessageLimit(MessageLimit.NONE.group(), 0, ofReplicas).bytesFor(list.members()));
  }

  @ParameterizedTest
  @CsvSource({"false, STALE_TERM, 1180", "true, STALE_INCARNATION, 1189"})
  @DisplayName("A follower's refusal of a deposed leader's heartbeat has exactly the computed size")
  void refusalOfDeposedLeader(boolean hasRestarted, Verdict verdict, int bytes) {
    // A frame of 1,200 bytes carries a message of 1,175, so neither refusal fits.
    // A replica's id is its address. Only a persistent member restarts with the same identity.
    List<Member> ten =
        IntStream.range(10, 20)
            .mapToObj(n -> "h".repeat(34) + n + ":7400")
            .map(address -> Member.of(address, address))
            .toList();
    MachineDriver follower = MachineDriver.of(ten);
    String deposed = ten.get(1).id();
    PeerRequest late =
        new PeerRequest.Heartbeat(
            follower.header(deposed, 1), 1, follower.configurationId(), Optional.empty());
    if (hasRestarted) {
      follower.restartPeer(deposed);
    }
    Configuration newer =
        follower
            .configuration()
            .withMembers(new ConfigurationId(2, 3), follower.withIdentities(ten));
    follower.request(
        new PeerRequest.Heartbeat(
            follower.header(ten.get(2).id(), 2), 1, newer.id(), Optional.of(newer)));
    follower.heartbeat(ten.get(hasRestarted ? 1 : 2).id(), 3);

    PeerReply refusal = follower.request(late);

    assertEquals(verdict, refusal.header().verdict());
    assertEquals(bytes, new WireCodec("default").encode(refusal).length);
    assertEquals(
        Optional.empty(), new MessageLimit("default", bytes, !hasRestarted).fault(newer.members()));
    assertTrue(
        new MessageLimit("default", bytes - 1, !hasRestarted).fault(newer.members()).isPresent());
  }
}
