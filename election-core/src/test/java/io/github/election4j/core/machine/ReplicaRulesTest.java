/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.MachineDriver.MAX_ELECTION;
import static io.github.election4j.core.machine.MachineDriver.MILLISECOND;
import static io.github.election4j.core.machine.MachineDriver.PROMISE;
import static io.github.election4j.core.machine.MachineDriver.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** How replicas bootstrap, join and leave a cluster: design, section 8 rules 1, 4, 5 and 6. */
class ReplicaRulesTest {

  private static final long OTHER_IDENTITY = NodeIdentity.identityOf(1234);
  private static final long TERM = 5;

  private static Configuration proposal(MachineDriver node, String... words) {
    return Configurations.ofReplicas(node.withIdentities(words));
  }

  /** The same list, but with another process at the address of one member. */
  private static Configuration withOtherProcess(Configuration list, String id) {
    return Configurations.ofReplicas(
        list.mapMembers(each -> each.id().equals(id) ? each.withIdentity(OTHER_IDENTITY) : each)
            .members());
  }

  private static Verdict poll(MachineDriver node, String from, long term, Configuration list) {
    return node.request(new PreVoteRequest(node.header(from, term), term, list)).header().verdict();
  }

  /** A heartbeat of the leader of {@link #TERM}, with this version of a list. */
  private static PeerReply heartbeat(
      MachineDriver node, String from, Configuration list, long version) {
    Configuration sent = list.withId(new ConfigurationId(TERM, version));
    return node.request(
        new Heartbeat(
            node.header(from, TERM), PROMISE * MILLISECOND, sent.id(), Optional.of(sent)));
  }

  /** The replica c, which a's first heartbeat has bound to the founders a, c and d. */
  private static MachineDriver bound() {
    MachineDriver c = replica("c", "a", "d");
    heartbeat(c, "a", proposal(c, "a", "c", "d"), 1);
    return c;
  }

  // ---- proposals

  @Test
  @DisplayName(
      "A replica without a proposed initial member list neither sends requests nor campaigns")
  void waitsForAProposal() {
    MachineDriver a = replica("a", "b").pass(10 * MAX_ELECTION);
    assertEquals(Role.OBSERVER, a.role());
    assertEquals(List.of(), a.effects(Effect.Call.class));
    assertFalse(a.status().isMember());
  }

  @Test
  @DisplayName(
      "A replica that proposes a bootstrap immediately sends the proposed member list to all"
          + " members on that list")
  void spreadsItsProposal() {
    MachineDriver a = replica("a", "b", "c", "d:observer").propose();
    assertEquals(List.of("b", "c", "d"), a.asked(PreVoteRequest.class));
    assertEquals(
        proposal(a, "a", "b", "c", "d:observer"),
        a.lastCall("d", PreVoteRequest.class).configuration());
    assertTrue(a.status().isMember());
    assertTrue(a.status().isBootstrapping());
    assertFalse(a.status().hasCluster());
  }

  @Test
  @DisplayName(
      "A replica that has accepted a bootstrap proposal contacts the voters, but does not contact"
          + " the observers until it campaigns")
  void othersSpareTheObservers() {
    MachineDriver b = replica("b", "a", "c", "d:observer");
    b.step(new Input.EligibilityChanged(false));
    poll(b, "a", 0, proposal(b, "a", "b", "c", "d:observer"));
    b.pass(MAX_ELECTION);
    assertEquals(
        List.of("a", "c"),
        b.effects(Effect.Call.class).stream().map(Effect.Call::peer).distinct().toList());

    b.step(new Input.EligibilityChanged(true));
    assertEquals(List.of("a", "c", "d"), b.untilPreCandidate().asked(PreVoteRequest.class));
  }

  @Test
  @DisplayName(
      "A replica that proposes a bootstrap can replace the proposed member list, and can withdraw"
          + " the proposal even as a candidate")
  void replacesAndDropsItsProposal() {
    MachineDriver a = replica("a", "b", "c").propose();
    a.step(new Input.FoundersChosen(a.withIdentities("a", "b")));
    assertEquals(proposal(a, "a", "b"), a.configuration());
    a.untilPreCandidate().grantPreVote("b");
    assertEquals(Role.CANDIDATE, a.role());

    a.step(new Input.FoundersChosen(List.of()));
    assertEquals(List.of(), a.asked(PreVoteRequest.class));
    a.grantVote("b", 0);
    assertEquals(Configuration.NONE, a.configuration());
    assertEquals(Role.OBSERVER, a.role());
  }

  @Test
  @DisplayName(
      "A replica accepts a bootstrap proposal only from the first member on the proposed list")
  void takesAProposalFromTheProposer() {
    MachineDriver c = replica("c", "a", "b");
    Configuration list = proposal(c, "a", "b", "c");
    assertEquals(Verdict.NOT_A_VOTER, poll(c, "b", 0, list));
    assertEquals(Configuration.NONE, c.configuration());

    poll(c, "a", 0, list);
    assertEquals(list, c.configuration());
    assertEquals(Role.FOLLOWER, c.role());
  }

  @Test
  @DisplayName(
      "A replica never accepts a member list that records another process at the replica's address")
  void needsItsOwnIdentity() {
    MachineDriver c = replica("c", "a", "b");
    Configuration earlier = withOtherProcess(proposal(c, "a", "b", "c"), "c");
    assertEquals(Verdict.NOT_A_VOTER, poll(c, "a", 0, earlier));
    c.step(new Input.FoundersChosen(earlier.members()));
    assertFalse(heartbeat(c, "a", earlier, 1).granted());
    assertFalse(heartbeat(c, "a", earlier, 2).granted());

    assertEquals(Configuration.NONE, c.configuration());
    assertEquals(List.of(), c.effects(Effect.Call.class));
  }

  @Test
  @DisplayName(
      "Two member lists with different processes at the same addresses identify different clusters")
  void originCoversTheIdentities() {
    MachineDriver c = bound();
    Configuration later = withOtherProcess(proposal(c, "a", "c", "d"), "d");
    assertNotEquals(c.configuration().origin(), later.origin());
    assertEquals(Verdict.FOUNDERS_DIFFER, heartbeat(c, "a", later, 2).header().verdict());
  }

  @Test
  @DisplayName(
      "A replica accepts a later bootstrap proposal, even after voting, as long as it has not"
          + " committed to a member list")
  void replacesAProposal() {
    MachineDriver c = replica("c", "a", "b", "d");
    poll(c, "a", 0, proposal(c, "a", "c", "d"));
    assertTrue(c.askVote("a", 1).granted());

    poll(c, "b", 0, proposal(c, "b", "c", "d"));
    assertEquals(proposal(c, "b", "c", "d"), c.configuration());
    assertFalse(c.askVote("b", 1).granted());
  }

  @Test
  @DisplayName(
      "A replica that has committed to a member list refuses other bootstrap proposals, and"
          + " leaders with other member lists")
  void staysBound() {
    MachineDriver c = bound();
    Configuration before = c.configuration();
    assertTrue(c.status().hasCluster());
    assertTrue(c.status().isBootstrapping());
    c.pass(10 * MAX_ELECTION);

    assertEquals(Verdict.FOUNDERS_DIFFER, poll(c, "b", 0, proposal(c, "b", "c", "d")));
    assertFalse(heartbeat(c, "b", proposal(c, "b", "c", "d"), 1).granted());
    c.step(new Input.FoundersChosen(c.withIdentities("c")));
    assertEquals(List.of(), c.asked(PreVoteRequest.class));
    c.step(new Input.FoundersChosen(List.of()));

    assertEquals(before, c.configuration());
    assertEquals(List.of(), c.events(ElectionEvent.Warning.class));
  }

  @Test
  @DisplayName("A persistent member does not accept a bootstrap proposal from replicas")
  void onlyReplicasTakeProposals() {
    MachineDriver c =
        new MachineDriver(
            MachineDriver.membersOf("c", "a"),
            Configuration.NONE,
            replica("c").machine().settings(),
            Optional.empty());
    poll(c, "a", 0, proposal(c, "a", "c"));
    assertEquals(Configuration.NONE, c.configuration());
  }

  // ---- the first leader

  @Test
  @DisplayName(
      "A replica starts the first election only after all initial members have agreed, even if"
          + " a quorum has granted the pre-vote")
  void campaignNeedsAll() {
    MachineDriver a = replica("a", "b", "c").propose().untilPreCandidate();
    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());
    a.grantPreVote("c");
    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "The first leader of a replica cluster becomes active only after all initial members,"
          + " including observers, have stored the member list")
  void activeWhenAllAreBound() {
    MachineDriver a = replica("a", "b", "c", "d:observer").propose().electByAllFounders();
    a.acknowledge("b");
    a.acknowledge("c");
    assertEquals(Role.LEADER, a.role());
    assertFalse(a.isActive());
    assertTrue(a.status().isBootstrapping());

    a.acknowledge("d");
    assertTrue(a.isActive());
    assertFalse(a.status().isBootstrapping());
  }

  @Test
  @DisplayName(
      "A replica cluster's first leader does not accept a confirmation from a different process at"
          + " an initial member's address")
  void onlyTheFounderBindsItself() {
    MachineDriver a = replica("a", "b:observer").propose().electByAllFounders();
    Heartbeat sent = a.lastCall("b", Heartbeat.class);
    Sender other = new Sender("b", 2, OTHER_IDENTITY);
    ReplyHeader header =
        new ReplyHeader(other, a.term(), sent.header().round(), Verdict.GRANTED, Hints.NONE);
    a.reply(sent, new PeerReply.HeartbeatReply(header, sent.configurationId()));
    a.request(new PreVoteRequest(new RequestHeader(other, 0, 1), 0, a.configuration()));

    assertEquals(Role.LEADER, a.pass(10 * MAX_ELECTION).role());
    assertEquals(List.of(), a.events(ElectionEvent.LeadershipGained.class));
    assertEquals(List.of(), a.events(ElectionEvent.Warning.class));
  }

  @Test
  @DisplayName(
      "The first term of a replica cluster is higher than the wall-clock time in hundredths of"
          + " a second")
  void firstTermIsAboveTheClock() {
    MachineDriver a = replica("a", "b", "c").propose();
    assertTrue(a.machine().needsWallClock());
    a.step(new Input.WallClockRead(70_000));
    assertEquals(7_001, a.electByAllFounders().term());
    assertFalse(a.machine().needsWallClock());
  }

  @Test
  @DisplayName(
      "The first term of a replica cluster is higher than any term that an initial member has"
          + " sent in a reply or a request")
  void firstTermIsAboveTheFounders() {
    MachineDriver answered = replica("a", "b:observer").propose().untilPreCandidate();
    answered.refuse("b", answered.lastCall("b", PreVoteRequest.class), Verdict.NOT_A_VOTER, 9_000);
    assertEquals(9_001, answered.pass(2 * MAX_ELECTION).term());

    MachineDriver asked = replica("a", "b:observer").propose();
    poll(asked, "b", 9_000, asked.configuration());
    assertEquals(9_001, asked.pass(MAX_ELECTION).term());
  }

  // ---- members

  @Test
  @DisplayName(
      "A replica becomes a member when the leader's configuration records its identity, and stops"
          + " being a member when it is removed")
  void joinsAndIsRemoved() {
    MachineDriver c = replica("c", "a");
    Configuration joined = proposal(c, "a", "c:observer");
    assertTrue(heartbeat(c, "a", joined, 7).granted());
    assertTrue(c.status().isMember());
    assertEquals(Optional.of("a"), c.status().leader().map(leader -> leader.id()));

    heartbeat(c, "a", joined.withMembers(joined.id(), c.withIdentities("a")), 8);
    assertFalse(c.status().isMember());
    assertTrue(c.status().hasCluster());
  }

  @Test
  @DisplayName(
      "A replica becomes an observer, without a warning, if the configuration records another"
          + " process as the voter at its address")
  void isReplacedAtItsAddress() {
    MachineDriver c = bound();
    Configuration ours = c.configuration();
    heartbeat(c, "a", ours.withMembers(ours.id(), withOtherProcess(ours, "c").members()), 4);
    assertEquals(Role.OBSERVER, c.role());
    assertFalse(c.status().isMember());
    assertEquals(List.of(), c.events(ElectionEvent.Warning.class));
  }

  @Test
  @DisplayName(
      "The leader of a replica cluster records a new member's identity in the configuration"
          + " before that member has replied")
  void recordsChosenIdentities() {
    MachineDriver a = replica("a", "b:observer").propose().electByAllFounders().untilConfirmed();
    List<ConfigurationMember> chosen = a.withIdentities("a", "b:observer", "c:observer");
    a.step(new Input.MembersChosen(chosen));
    assertEquals(chosen, a.configuration().members());
  }

  @Test
  @DisplayName("A follower refuses a membership change with NOT_LEADER")
  void onlyLeadersChangeMembers() {
    MachineDriver c = bound();
    c.step(new Input.MembersChosen(c.withIdentities("c")));
    assertEquals(Effect.MembersOutcome.NOT_LEADER, c.only(Effect.MembersProgress.class).outcome());
  }

  // ---- starting again

  @Test
  @DisplayName(
      "A replica that restarts as a new member resets its identity, configuration and known leader,"
          + " but keeps its term")
  void restarts() {
    MachineDriver c = bound();
    c.step(new Input.Restarted(OTHER_IDENTITY));
    assertEquals(OTHER_IDENTITY, c.status().sender().identity());
    assertEquals(Configuration.NONE, c.configuration());
    assertEquals(Optional.empty(), c.view().leader());
    assertEquals(Role.OBSERVER, c.role());
    assertEquals(TERM, c.term());

    c.step(new Input.FoundersChosen(c.withIdentities("c")));
    assertTrue(c.pass(MAX_ELECTION).isActive());
    assertEquals(TERM + 1, c.term());
  }

  @Test
  @DisplayName(
      "A restarted replica refuses heartbeats from its old cluster until the configuration"
          + " records its new identity")
  void refusesItsOldCluster() {
    MachineDriver c = bound();
    Configuration old = c.configuration();
    c.step(new Input.Restarted(OTHER_IDENTITY));
    assertFalse(heartbeat(c, "a", old, 2).granted());
    assertEquals(Configuration.NONE, c.configuration());

    Configuration admitted = old.withMembers(old.id(), c.withIdentities("a", "c:observer", "d"));
    assertTrue(heartbeat(c, "a", admitted, 4).granted());
    assertTrue(c.status().isMember());
  }

  @Test
  @DisplayName(
      "A candidate replica that restarts as a new member does not count votes that were cast for"
          + " its former identity")
  void restartEndsACandidacy() {
    MachineDriver a = replica("a", "b").propose().untilPreCandidate();
    a.grantPreVote("b");
    assertEquals(Role.CANDIDATE, a.role());
    a.step(new Input.Restarted(OTHER_IDENTITY));
    a.grantVote("b", 0);
    assertEquals(Role.OBSERVER, a.role());
  }

  @Test
  @DisplayName("A persistent member and a leading replica both ignore the Restarted input")
  void ignoresARestart() {
    MachineDriver elected = replica("a", "b", "c").propose().electByAllFounders();
    MachineDriver active = replica("a", "b", "c").propose().electByAllFounders().untilConfirmed();
    for (MachineDriver node : List.of(elected, active, MachineDriver.following(1, "a", "b"))) {
      NodeStatus before = node.status();
      node.step(new Input.Restarted(OTHER_IDENTITY));
      assertEquals(before, node.status());
    }
  }

  // ---- moving

  private static Input moveTo(String address) {
    return new Input.Moved(NodeIdentity.ofReplica(Member.of(address, address), 99, 1234));
  }

  @Test
  @DisplayName(
      "A replica that moves to another address gets a new id, incarnation and identity, and"
          + " refuses an old bootstrap proposal")
  void moves() {
    MachineDriver c = replica("c", "a");
    Configuration old = proposal(c, "a", "c");
    c.step(moveTo("e"));
    assertEquals("e", c.status().sender().id());
    assertEquals(99, c.status().sender().incarnation());
    assertEquals(OTHER_IDENTITY, c.status().sender().identity());

    poll(c, "a", 0, old);
    assertEquals(Configuration.NONE, c.configuration());
  }

  @Test
  @DisplayName(
      "A request to move to another address is ignored by persistent members, and by replicas"
          + " with a bootstrap proposal or a cluster")
  void ignoresAMove() {
    MachineDriver proposer = replica("a", "b").propose();
    for (MachineDriver node : List.of(proposer, bound(), MachineDriver.following(1, "a", "b"))) {
      NodeStatus before = node.status();
      node.step(moveTo("e"));
      assertEquals(before, node.status());
    }
  }
}
