/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Which senders a node accepts messages from: design, section 3 rule 1 and section 5. */
class SenderCheckTest {

  private static PeerRequest.VoteRequest voteOf(
      Sender sender, long term, Configuration configuration) {
    return new PeerRequest.VoteRequest(
        new RequestHeader(sender, term, 1), configuration, 1_000_000, Optional.empty());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: a node refuses requests from a sender that is not in its"
          + " configuration")
  void strangersAreNotHeard() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    NodeView before = a.view();

    assertEquals(Verdict.NOT_A_MEMBER, a.heartbeat("x", 9).header().verdict());
    assertEquals(Verdict.NOT_A_MEMBER, a.askVote("x", 9).header().verdict());
    assertEquals(before, a.view());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: a voter accepts an unknown but authenticated sender that presents"
          + " a newer configuration listing the sender")
  void strangerWithNewerConfiguration() {
    MachineDriver a = MachineDriver.of("a", "b", "c").identified("b");
    Configuration newer = a.changed(2, 5, "a", "b", "c", "d");
    assertEquals(Verdict.NOT_A_MEMBER, a.request(voteOf(a.peer("d"), 3, newer)).header().verdict());
    assertEquals(0, a.term());

    PeerReply reply =
        a.request(voteOf(a.peer("d"), 3, newer), new Input.Caller("192.0.2.1:7", true));

    assertTrue(reply.granted());
    assertEquals(newer, a.configuration());
    assertEquals(3, a.term());
  }

  @Test
  @DisplayName(
      "Design, section 5 rule 4: an outdated voter accepts a newer configuration from an"
          + " unknown sender that presents the voter's identity")
  void sleeperLearns() {
    MachineDriver a = MachineDriver.of("a", "b", "c").identified("b");
    Configuration guessed = a.changed(2, 5, "a", "d", "e");
    long identity = a.machine().sender().identity();
    Configuration known =
        guessed.mapMembers(
            member -> member.id().equals("a") ? member.withIdentity(identity) : member);

    assertEquals(
        Verdict.NOT_A_MEMBER, a.request(voteOf(a.peer("d"), 3, guessed)).header().verdict());
    assertTrue(a.request(voteOf(a.peer("d"), 3, known)).granted());
    assertEquals(known, a.configuration());
  }

  @Test
  @DisplayName(
      "Design, section 5 rule 4: a member that missed its own removal receives the current"
          + " configuration after proving its former membership")
  void removedWhileAway() {
    MachineDriver a = MachineDriver.of("a", "b", "c", "d").identified("a", "b", "c", "d");
    Configuration remembered = a.configuration();
    Configuration guessed = remembered.mapMembers(member -> member.withIdentity(666));
    Configuration current = a.changed(2, 5, "a", "b", "c");
    assertTrue(a.request(voteOf(a.peer("b"), 3, current)).granted());

    PeerReply toStranger = a.request(voteOf(a.peer("d"), 3, guessed));
    PeerReply toMember = a.request(voteOf(a.peer("d"), 3, remembered));

    assertEquals(Verdict.NOT_A_MEMBER, toStranger.header().verdict());
    assertEquals(Optional.empty(), toStranger.header().hints().configuration());
    assertEquals(Verdict.NOT_A_MEMBER, toMember.header().verdict());
    assertEquals(Optional.of(current), toMember.header().hints().configuration());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: a node does not install a newer configuration that does not list"
          + " the sender")
  void newerConfigurationWithoutItsSender() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    Configuration newer = a.configuration().withId(new ConfigurationId(2, 5));

    assertEquals(Verdict.NOT_A_MEMBER, a.request(voteOf(a.peer("d"), 3, newer)).header().verdict());
    assertEquals(MachineDriver.BOOTSTRAPPED, a.configurationId());
    assertEquals(0, a.term());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: a node ignores a reply from a non-member, even if the reply"
          + " has a higher term")
  void repliesOfStrangers() {
    MachineDriver a = MachineDriver.of("a", "b", "c").untilPreCandidate();
    PeerRequest.PreVoteRequest request = a.lastCall("b", PeerRequest.PreVoteRequest.class);

    a.step(
        new Input.ReplyReceived(
            "x",
            request,
            new PeerReply.PreVoteReply(a.answerHeader("x", request, Verdict.TERM_NOT_NEWER, 50))));

    assertEquals(0, a.term());
    assertEquals(Role.PRE_CANDIDATE, a.role());
    a.pass(MachineDriver.MAX_ELECTION).grantPreVote("c");
    assertEquals(1, a.term());
  }

  @Test
  @DisplayName(
      "Design, section 5 rule 4: a node accepts a newer configuration from a member whose"
          + " identity it has recorded")
  void knownMemberBringsOne() {
    MachineDriver a = MachineDriver.of("a", "b", "c").identified("b");
    Configuration newer = a.changed(2, 5, "a", "b", "c", "d");

    assertTrue(a.request(voteOf(a.peer("b"), 3, newer)).granted());
    assertEquals(newer, a.configuration());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: a node refuses a request from an earlier incarnation of a"
          + " peer, and does not warn of that single message")
  void earlierIncarnationOfARequest() {
    MachineDriver a = MachineDriver.of("a", "b", "c").identified("b");
    long identity = a.peer("b").identity();
    a.request(voteOf(new Sender("b", 5, identity), 1, a.configuration()));

    PeerReply reply = a.request(voteOf(new Sender("b", 4, identity), 2, a.configuration()));

    assertEquals(Verdict.STALE_INCARNATION, reply.header().verdict());
    assertEquals(1, a.term());
    assertEquals(0, a.events(ElectionEvent.Warning.class).size());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 1: a candidate does not count a vote from an earlier incarnation"
          + " of the voter")
  void earlierIncarnationOfAReply() {
    MachineDriver a = MachineDriver.of("a", "b", "c").identified("b").untilPreCandidate();
    a.grantPreVote("b");
    assertEquals(1, a.lastCall("b", PeerRequest.VoteRequest.class).header().term());
    a.request(
        new PeerRequest.PreVoteRequest(
            new RequestHeader(new Sender("b", 5, a.peer("b").identity()), 0, 1),
            1,
            a.configuration()));

    a.grantVote("b", 0);

    assertEquals(1, a.peer("b").incarnation());
    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 3 rule 6: a vote does not count unless it comes from the member that"
          + " was asked")
  void replyOfAnother() {
    MachineDriver a = MachineDriver.campaigning("a", "b", "c");
    PeerRequest.VoteRequest request = a.lastCall("b", PeerRequest.VoteRequest.class);

    a.step(
        new Input.ReplyReceived(
            "b",
            request,
            new PeerReply.VoteReply(a.answerHeader("c", request, Verdict.GRANTED), 0)));

    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 5: a member that returns with a different state directory is"
          + " refused, with one warning")
  void anotherStateDirectory() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    Configuration known =
        a.configuration()
            .withId(new ConfigurationId(0, 3))
            .mapMembers(member -> member.id().equals("b") ? member.withIdentity(41) : member);
    a.request(voteOf(a.peer("c"), 1, known));

    PeerReply wiped = a.request(voteOf(new Sender("b", 9, 42), 2, known));
    PeerReply again = a.request(voteOf(new Sender("b", 9, 42), 2, known));
    assertTrue(a.request(voteOf(new Sender("b", 9, 41), 2, known)).granted());
    assertEquals(Verdict.WRONG_IDENTITY, wiped.header().verdict());
    assertEquals(Verdict.WRONG_IDENTITY, again.header().verdict());
    assertEquals(1, a.events(ElectionEvent.Warning.class).size());
    assertTrue(
        a.events(ElectionEvent.Warning.class).getFirst().message().contains("state directory"));
  }

  @Test
  @DisplayName(
      "Design, section 5: a vote does not count if the voter's state directory is not the one"
          + " recorded in the configuration")
  void voteOfAnotherStateDirectory() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    Configuration known =
        a.configuration()
            .withId(new ConfigurationId(0, 3))
            .mapMembers(member -> member.id().equals("b") ? member.withIdentity(41) : member);
    a.request(new PeerRequest.PreVoteRequest(a.header("c", 0), 1, known));
    a.untilPreCandidate().pass(MachineDriver.MIN_ELECTION / 2).grantPreVote("c");
    PeerRequest.VoteRequest request = a.lastCall("b", PeerRequest.VoteRequest.class);

    a.grantVote("b", 0);
    assertEquals(Role.CANDIDATE, a.role());
    a.reply(
        request,
        new PeerReply.VoteReply(
            new ReplyHeader(
                new Sender("b", 1, 41), 1, request.header().round(), Verdict.GRANTED, Hints.NONE),
            0));

    assertEquals(Role.LEADER, a.role());
  }

  @Test
  @DisplayName(
      "Design, section 5: a node refuses requests from a cluster that was formed with"
          + " different initial members")
  void originsDiffer() {
    MachineDriver a = MachineDriver.of("a", "b", "c");
    Configuration theirs =
        MachineDriver.of("b", "a", "d")
            .configuration()
            .withMembers(new ConfigurationId(0, 3), a.configuration().members());

    assertEquals(
        Verdict.FOUNDERS_DIFFER, a.request(voteOf(a.peer("b"), 1, theirs)).header().verdict());
    String warning = a.events(ElectionEvent.Warning.class).getFirst().message();
    assertTrue(warning.contains("the initial members differed"), warning);
  }

  @Test
  @DisplayName(
      "Design, section 5: a node refuses a second process that has the node's own id, and"
          + " logs a warning")
  void sameId() {
    MachineDriver a = MachineDriver.of("a", "b", "c");

    assertFalse(a.askVote("a", 4).granted());
    assertEquals(0, a.term());
    assertTrue(
        a.events(ElectionEvent.Warning.class).getFirst().message().contains("A second process"));
  }

  @Test
  @DisplayName(
      "Design, section 5: a node installs a newer configuration that it receives in a reply")
  void newerConfigurationInAReply() {
    MachineDriver a = MachineDriver.of("a", "b", "c").untilPreCandidate();
    PeerRequest request = a.lastCall("b", PeerRequest.PreVoteRequest.class);
    Configuration newer = a.changed(4, 2, "b", "c");

    Hints hints = new Hints(Optional.empty(), Optional.of(newer), Optional.empty());
    a.refuse("b", request, Verdict.NOT_A_MEMBER, 4, hints);

    assertEquals(newer, a.configuration());
    assertEquals(Role.OBSERVER, a.role());
    assertEquals(4, a.term());
  }

  @Test
  @DisplayName(
      "Design, section 5: a joining node does not campaign, and receives its configuration"
          + " from the leader")
  void joiningNode() {
    MachineDriver d =
        MachineDriver.of(
            List.of(Member.of("d", "d:1")),
            MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1),
            Optional.of(new VoteRecord(VoteRecord.Ballot.NONE, Configuration.NONE, 0, 0, 5)));
    Configuration current =
        Configurations.bootstrap(MachineDriver.membersOf("a", "b", "d"))
            .withId(new ConfigurationId(3, 2));
    d.pass(10 * MachineDriver.MAX_ELECTION);
    assertEquals(Role.OBSERVER, d.role());

    PeerReply reply =
        d.request(
            new PeerRequest.Heartbeat(
                d.header("a", 3), 1_000_000, current.id(), Optional.of(current)));

    assertTrue(reply.granted());
    assertEquals(Role.FOLLOWER, d.role());
    assertEquals(current, d.configuration());
  }

  @Test
  @DisplayName(
      "Design, section 5: a node raises its incarnation number after a peer refuses the number as"
          + " stale, but only during the node's first start")
  void incarnationWithoutAClock() {
    MachineDriver fresh = MachineDriver.of("a", "b", "c");
    MachineDriver restarted = MachineDriver.restarted(3, Optional.empty(), "a", "b", "c");
    for (MachineDriver a : List.of(fresh, restarted)) {
      long own = a.durable().orElseThrow().incarnation();
      PeerRequest request = a.untilPreCandidate().lastCall("b", PeerRequest.PreVoteRequest.class);
      Hints hints = new Hints(Optional.empty(), Optional.empty(), Optional.of(own + 5));

      a.refuse("b", request, Verdict.STALE_INCARNATION, 0, hints);

      // A node with a vote record never raises its incarnation above another process with its id.
      long next = a == fresh ? own + 6 : own;
      assertEquals(next, a.durable().orElseThrow().incarnation());
      a.pass(MachineDriver.MAX_ELECTION);
      request = a.lastCall("b", PeerRequest.PreVoteRequest.class);
      assertEquals(next, request.header().sender().incarnation());
    }
  }
}
