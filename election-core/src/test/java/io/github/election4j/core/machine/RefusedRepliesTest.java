/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Activation;
import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireLimits;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Replies that a node refuses")
class RefusedRepliesTest {

  private final MachineDriver a = MachineDriver.of("a", "b", "c").identified("b");
  private final Sender b = new Sender("b", 5, a.peer("b").identity());

  private static void assertRefused(
      List<Refusal> expected, MachineDriver node, Sender sender, long term, Hints hints) {
    PreVoteRequest request =
        node.untilPreCandidate().lastCall(node.others().getFirst(), PreVoteRequest.class);
    ReplyHeader header =
        new ReplyHeader(sender, term, request.header().round(), Verdict.TERM_NOT_NEWER, hints);
    node.step(new Input.ReplyReceived("b", request, new PeerReply.PreVoteReply(header)));
    assertEquals(
        expected,
        node.every(Effect.ReplyRefused.class).stream().map(Effect.ReplyRefused::refusal).toList());
  }

  private void assertRefused(Refusal expected, Sender sender) {
    assertRefused(List.of(expected), a, sender, 0, Hints.NONE);
  }

  private void assertTaken(Sender sender) {
    assertRefused(List.of(), a, sender, 0, Hints.NONE);
  }

  private static Hints showing(Configuration configuration) {
    return new Hints(Optional.empty(), Optional.of(configuration), Optional.empty());
  }

  @Test
  @DisplayName(
      "A node refuses a reply that has another member's id or a wrong identity, but accepts"
          + " a reply that omits the identity")
  void others() {
    assertTaken(b);
    assertRefused(Refusal.OTHER_SPEAKER, new Sender("c", 5, b.identity()));
    assertRefused(Refusal.OTHER_DISK, new Sender("b", 5, b.identity() + 1));
    assertTaken(new Sender("b", 0, ConfigurationMember.UNKNOWN_IDENTITY));
  }

  @Test
  @DisplayName(
      "A node accepts a reply with an unexpected identity if the reply carries a newer"
          + " configuration that records that identity")
  void newerConfiguration() {
    Configuration newer =
        a.configuration()
            .withId(new ConfigurationId(0, 9))
            .mapMembers(member -> member.id().equals("b") ? member.withIdentity(78) : member);
    assertRefused(List.of(), a, new Sender("b", 5, 78), 0, showing(newer));
  }

  @Test
  @DisplayName(
      "A node refuses a reply from an earlier incarnation of a peer once it has seen a later"
          + " incarnation")
  void earlierStart() {
    assertTaken(b);
    assertRefused(Refusal.EARLIER_START, new Sender("b", 4, b.identity()));
  }

  @Test
  @DisplayName(
      "A node refuses a reply that carries a different initial member list, unless the node is"
          + " still discovering its own list")
  void otherFounders() {
    Hints others = showing(Configurations.bootstrap(MachineDriver.membersOf("b")));
    assertRefused(List.of(Refusal.OTHER_FOUNDERS), a, b, 0, others);
    List<Member> found = MachineDriver.membersOf("a", "b", "c");
    MachineDriver gathering =
        new MachineDriver(
            found,
            Configurations.discovered(found),
            MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1),
            Optional.empty());
    assertRefused(List.of(), gathering, b, 0, others);
  }

  @Test
  @DisplayName("A node refuses a reply whose term is implausibly high")
  void jump() {
    assertRefused(List.of(), a, b, 1_000, Hints.NONE);
    assertRefused(List.of(Refusal.IMPLAUSIBLE), a, b, WireLimits.MAX_TERM, Hints.NONE);
  }
}
