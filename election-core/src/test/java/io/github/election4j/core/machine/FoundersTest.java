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
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.PeerRequest.VoteRequest;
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

/** The first election of a cluster: design, section 5 rule 12. */
@DisplayName("The bootstrap of a cluster")
class FoundersTest {

  /** The list that our member b was given. It has d in place of c. */
  private static final Configuration OTHERS = listOf("a", "b", "d");

  /** Two of three may bootstrap. {@link AllFoundersTest} covers the default. */
  static final MachineSettings SETTINGS =
      TestSettings.withMinimumFounders(MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1), 2);

  /** How long a founder with {@link #SETTINGS} waits for answers, in milliseconds. */
  static final long WAIT = 500 + 2 * MachineDriver.MIN_ELECTION;

  static final Optional<VoteRecord> NO_RECORD = Optional.empty();

  private static Configuration listOf(String... ids) {
    return Configurations.bootstrap(MachineDriver.membersOf(ids));
  }

  static MachineDriver founder(String... ids) {
    return founder(Activation.WHEN_EXCLUSIVE, Optional.empty(), ids);
  }

  static MachineDriver founder(Activation activation, Optional<VoteRecord> record, String... ids) {
    List<Member> members = MachineDriver.membersOf(ids);
    return new MachineDriver(
        members,
        listOf(ids),
        TestSettings.withMinimumFounders(MachineDriver.settings(activation, 1), 2),
        record);
  }

  private static Verdict preVote(MachineDriver asked, String from, Configuration list) {
    return asked.request(new PreVoteRequest(asked.header(from, 0), 1, list)).header().verdict();
  }

  private static void answer(
      MachineDriver asking, String from, Verdict verdict, Configuration shown) {
    PreVoteRequest request = asking.lastCall(from, PreVoteRequest.class);
    Hints hints = new Hints(Optional.empty(), Optional.of(shown), Optional.empty());
    asking.refuse(from, request, verdict, 0, hints);
  }

  static List<String> warnings(MachineDriver machine) {
    return machine.events(ElectionEvent.Warning.class).stream()
        .map(ElectionEvent.Warning::message)
        .toList();
  }

  // ---- answers

  @Test
  @DisplayName(
      "Even with pre-votes from a quorum, the first election waits for the last initial member to"
          + " confirm the same member list")
  void waitsForTheLastFounder() {
    MachineDriver a = founder("a", "b", "c").untilPreCandidate();
    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());

    a.grantPreVote("c");
    a.grantVote("b", 0);

    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "With minimumFounders 2, two of three initial members elect a leader after the contact wait")
  void twoOfThree() {
    MachineDriver a = founder("a", "b", "c").pass(WAIT - 1);
    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());

    a.pass(1).grantPreVote("b");
    a.grantVote("b", 0);

    assertTrue(a.isActive());
  }

  @Test
  @DisplayName(
      "An initial member waits for the other initial members before the first election, even"
          + " with Activation.WHEN_ELECTED")
  void waitsWhateverItsActivation() {
    MachineDriver a = founder(Activation.WHEN_ELECTED, NO_RECORD, "a", "b", "c");

    a.untilPreCandidate().grantPreVote("b");

    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "If all initial members reply, the first election completes without a delay or extra"
          + " requests")
  void costsNothingWhereAllAnswer() {
    MachineDriver a = founder("a", "b", "c").untilPreCandidate();
    List<String> preVotes = a.asked(PreVoteRequest.class);
    a.grantPreVote("b");
    a.grantPreVote("c");
    List<String> votes = a.asked(VoteRequest.class);
    a.grantVote("b", 0);

    assertTrue(a.isActive());
    List<List<String>> asked = List.of(preVotes, votes, a.asked(Heartbeat.class));
    assertEquals(List.of(List.of("b", "c"), List.of("b", "c"), List.of("b", "c")), asked);
    int atStart = 2;
    assertEquals(atStart + 6, a.effects(Effect.Call.class).size());
  }

  @Test
  @DisplayName(
      "In the first election, a pre-candidate asks the observers as well as the voters for their"
          + " member lists, and waits for the replies")
  void observersAreAsked() {
    MachineDriver a = founder("a", "b", "o:observer").untilPreCandidate();
    List<String> asked = a.asked(PreVoteRequest.class);
    a.grantPreVote("b");
    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());

    a.refuse("o", a.lastCall("o", PreVoteRequest.class), Verdict.NOT_A_VOTER, 0);
    a.grantPreVote("b");

    assertEquals(List.of("b", "o"), asked);
    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "A refusal from a peer that is unavailable, or has no member list, does not count as"
          + " agreement on the initial member list")
  void unavailableIsNoAnswer() {
    MachineDriver a = founder("a", "b", "c").untilPreCandidate();
    a.refuse("c", a.lastCall("c", PreVoteRequest.class), Verdict.UNAVAILABLE, 0);
    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());

    a = founder("a", "b", "c").untilPreCandidate();
    PreVoteRequest request = a.lastCall("c", PreVoteRequest.class);
    Sender anonymous = new Sender("c", 1, ConfigurationMember.UNKNOWN_IDENTITY);
    a.reply(
        request,
        new PeerReply.PreVoteReply(
            new ReplyHeader(
                anonymous, 0, request.header().round(), Verdict.NOT_A_VOTER, Hints.NONE)));
    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "A peer's request that carries the same initial member list counts as agreement on the"
          + " list, just as a reply does")
  void requestsShowTheList() {
    MachineDriver a = founder("a", "b", "c").untilPreCandidate();

    preVote(a, "c", listOf("a", "b", "c"));
    a.grantPreVote("b");

    assertEquals(Role.CANDIDATE, a.role());
  }

  // ---- different lists

  @Test
  @DisplayName(
      "An initial member abstains from the election after receiving a request with a different"
          + " member list")
  void askedWithAnotherList() {
    MachineDriver a = founder("a", "b", "c").pass(WAIT);

    PeerReply reply = a.request(new PreVoteRequest(a.header("b", 0), 1, OTHERS));

    assertEquals(Verdict.FOUNDERS_DIFFER, reply.header().verdict());
    assertEquals(Optional.of(a.configuration()), reply.header().hints().configuration());
    assertEquals(Verdict.UNAVAILABLE, preVote(a, "c", a.configuration()));
    assertEquals(Verdict.UNAVAILABLE, a.askVote("c", 1).header().verdict());
    assertEquals(Verdict.UNAVAILABLE, a.heartbeat("c", 1).header().verdict());
    assertEquals(0, a.term());
  }

  @Test
  @DisplayName(
      "An initial member warns once about a peer with a different member list, and publishes"
          + " the differences in its NodeView")
  void saysWhatDiffers() {
    MachineDriver a = founder("a", "b", "c");

    preVote(a, "b", OTHERS);
    preVote(a, "b", OTHERS);

    assertEquals(1, warnings(a).size());
    String warning = warnings(a).getFirst();
    assertTrue(warning.startsWith("This member and 'b' were given different members"), warning);
    String differences =
        "member 'c': voter at c:1 here, absent there; member 'd': absent here, voter at d:1 there";
    assertTrue(warning.contains(differences), warning);
    assertEquals(
        List.of(new NodeView.OtherFounders("b", differences)), a.view().cluster().otherFounders());
  }

  @Test
  @DisplayName(
      "An initial member abstains from the election after a peer replies with a different"
          + " member list")
  void toldByAnAnswer() {
    MachineDriver a = founder("a", "b", "c").pass(WAIT);

    answer(a, "b", Verdict.FOUNDERS_DIFFER, OTHERS);
    a.grantPreVote("c");

    assertEquals(Role.PRE_CANDIDATE, a.role());
    assertEquals(0, a.term());
    assertEquals(1, warnings(a).size());
  }

  @Test
  @DisplayName(
      "During the bootstrap, a candidate or a leader steps down when a peer presents a"
          + " different member list")
  void standsDown() {
    MachineDriver candidate = founder("a", "b", "c").pass(WAIT);
    candidate.grantPreVote("c");
    assertEquals(Role.CANDIDATE, candidate.role());
    MachineDriver leader = founder("a", "b", "c").pass(WAIT).elect("c");

    preVote(candidate, "b", OTHERS);
    preVote(leader, "b", OTHERS);
    candidate.grantVote("c", 0);

    assertEquals(Role.FOLLOWER, candidate.role());
    assertEquals(Role.FOLLOWER, leader.role());
    assertFalse(leader.isActive());
  }

  @Test
  @DisplayName(
      "An initial member keeps voting when a non-member presents an overlapping member list,"
          + " and replies with its own list")
  void strangerThatNamesUs() {
    MachineDriver a = founder("a", "b", "c").pass(WAIT);

    PeerReply reply = a.request(new PreVoteRequest(a.header("x", 0), 1, listOf("a", "x", "y")));

    assertEquals(Optional.of(a.configuration()), reply.header().hints().configuration());
    assertEquals(Verdict.GRANTED, preVote(a, "c", a.configuration()));
    assertTrue(warnings(a).getFirst().contains("'x' were given different"), warnings(a).getFirst());
  }

  @Test
  @DisplayName(
      "An initial member refuses a non-member that presents a completely different member list, but"
          + " continues to vote")
  void strangerThatDoesNot() {
    MachineDriver a = founder("a", "b", "c").pass(WAIT);

    PeerReply reply = a.request(new PreVoteRequest(a.header("x", 0), 1, listOf("w", "x", "y")));

    assertEquals(Verdict.FOUNDERS_DIFFER, reply.header().verdict());
    assertEquals(Hints.NONE, reply.header().hints());
    assertEquals(Verdict.GRANTED, preVote(a, "c", a.configuration()));
  }

  @Test
  @DisplayName(
      "An initial member ignores another member list in a reply whose verdict is not"
          + " FOUNDERS_DIFFER")
  void passedOn() {
    MachineDriver c = founder("c", "a", "b").untilPreCandidate();

    answer(c, "a", Verdict.UNAVAILABLE, listOf("a", "x", "y"));
    c.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, c.role());

    c.pass(WAIT).grantPreVote("b");
    assertEquals(Role.CANDIDATE, c.role());
  }

  @Test
  @DisplayName(
      "An initial member warns only once about a non-member with a different member list, even"
          + " if the non-member's requests are far apart")
  void strangerIsSaidOnce() {
    MachineDriver a = founder("a", "b", "c");

    for (int round = 0; round < 10; round++) {
      preVote(a, "x", listOf("a", "x", "y"));
      a.pass(3 * MachineDriver.MAX_ELECTION);
    }

    assertEquals(1, warnings(a).size());
  }

  @Test
  @DisplayName(
      "An initial member warns again if a member list conflict is resolved and later recurs")
  void saidAgainWhenItWasSettled() {
    MachineDriver a = founder("a", "b", "c");

    preVote(a, "b", OTHERS);
    preVote(a, "b", a.configuration());
    preVote(a, "b", OTHERS);

    assertEquals(2, warnings(a).size());
  }

  @Test
  @DisplayName(
      "A running cluster does not reveal its members' addresses to an initial member that has"
          + " a different member list")
  void addressesThatAreNotTold() {
    MachineDriver a = founder("a", "b", "c").untilPreCandidate();
    MachineDriver b = MachineDriver.of("b", "d");

    Configuration told =
        b.request(new PreVoteRequest(b.header("a", 0), 1, a.configuration()))
            .header()
            .hints()
            .configuration()
            .orElseThrow();
    answer(a, "b", Verdict.FOUNDERS_DIFFER, told);

    assertEquals(
        "member 'a': voter at a:1 here, absent there; member 'c': voter at c:1 here, absent there; "
            + "member 'd': absent here, voter there",
        a.view().cluster().otherFounders().getFirst().differences());
  }

  @Test
  @DisplayName(
      "Two initial member lists are treated as equal if they differ only in the spelling of"
          + " their addresses")
  void addressesInOtherWords() {
    List<Member> ours = List.of(Member.of("a", "[::1]:7400"), Member.of("b", "Host-b:7400"));
    List<Member> theirs =
        List.of(Member.of("a", "[0:0:0:0:0:0:0:1]:7400"), Member.of("b", "host-b:7400"));
    MachineDriver a = new MachineDriver(ours, Configurations.bootstrap(ours), SETTINGS, NO_RECORD);

    a.pass(2 * MachineDriver.HEARTBEAT);

    assertEquals(Verdict.GRANTED, preVote(a, "b", Configurations.bootstrap(theirs)));
    assertEquals(
        Verdict.FOUNDERS_DIFFER,
        preVote(
            a,
            "b",
            Configurations.bootstrap(List.of(theirs.get(0), Member.of("b", "host-b:7401")))));
    Configuration won = Configurations.bootstrap(theirs).withId(new ConfigurationId(1, 1));
    MachineDriver other =
        new MachineDriver(ours, Configurations.bootstrap(ours), SETTINGS, NO_RECORD);
    assertTrue(
        other
            .request(new Heartbeat(other.header("b", 1), 1_000_000, won.id(), Optional.of(won)))
            .granted());
    assertEquals(won, other.configuration());
  }

  // ---- founders that start late

  /** The configuration of a running cluster that was bootstrapped with another address for c. */
  private static Configuration running(Configuration list) {
    Configuration bootstrapped =
        Configurations.bootstrap(List.of(Member.of("a", "a:1"), Member.of("c", "c:7")));
    return bootstrapped.withMembers(new ConfigurationId(1, 3), list.members());
  }

  @Test
  @DisplayName(
      "An initial member can join the running cluster that lists it, even if the member's address"
          + " changed before its first start")
  void movedBeforeItTookPart() {
    MachineDriver c = founder("c", "a", "b").untilPreCandidate();
    Configuration running = running(c.configuration());

    answer(c, "a", Verdict.FOUNDERS_DIFFER, running);
    assertEquals(Role.OBSERVER, c.role());
    PeerReply reply =
        c.request(new Heartbeat(c.header("a", 1), 1_000_000, running.id(), Optional.of(running)));

    assertTrue(reply.granted());
    assertEquals(Role.FOLLOWER, c.role());
    assertEquals(running, c.configuration());
    assertEquals(1, warnings(c).size());
  }

  @Test
  @DisplayName(
      "An initial member that is not part of the running cluster logs a warning that advises"
          + " restarting as a joining member")
  void notNamed() {
    MachineDriver d = founder("d", "a", "b").untilPreCandidate();

    answer(d, "a", Verdict.FOUNDERS_DIFFER, running(listOf("a", "b", "c")));

    assertEquals(3, d.configuration().members().size());
    assertTrue(warnings(d).getFirst().contains("as a joining member"), warnings(d).getFirst());
  }

  // ---- resolving a disagreement

  @Test
  @DisplayName(
      "A disagreement about the initial member list is resolved when the peer later replies"
          + " with the same list")
  void settledByTheOther() {
    MachineDriver a = founder("a", "b", "c").untilPreCandidate();
    answer(a, "b", Verdict.FOUNDERS_DIFFER, OTHERS);

    a.pass(60_000).grantPreVote("b");

    assertEquals(Role.CANDIDATE, a.role());
    assertEquals(List.of(), a.view().cluster().otherFounders());
  }

  @Test
  @DisplayName(
      "An initial member abstains indefinitely if a listed peer has a different member list,"
          + " but not if a non-member does")
  void silence() {
    MachineDriver a = founder("a", "b", "c");
    preVote(a, "b", OTHERS);
    MachineDriver strange = founder("a", "b", "c").pass(WAIT);
    preVote(strange, "x", listOf("a", "x", "y"));

    a.pass(60_000);
    strange.pass(2 * MachineDriver.MAX_ELECTION);

    assertEquals(Verdict.UNAVAILABLE, preVote(a, "c", a.configuration()));
    assertEquals(Verdict.GRANTED, preVote(strange, "c", a.configuration()));
  }

  @Test
  @DisplayName(
      "An initial member that restarts during the bootstrap adopts its newly configured member"
          + " list, and keeps its term and vote")
  void settledByThisOne() {
    VoteRecord.Ballot ballot = new VoteRecord.Ballot(3, Optional.of("d"));
    VoteRecord kept = new VoteRecord(ballot, OTHERS, MachineDriver.PROMISE, 7, 99);

    MachineDriver a = founder(Activation.WHEN_EXCLUSIVE, Optional.of(kept), "a", "b", "c");

    VoteRecord now = a.durable().orElseThrow();
    assertEquals(listOf("a", "b", "c"), now.configuration());
    assertEquals(ballot, now.ballot());
    assertEquals(MachineDriver.PROMISE, now.longestPromiseNanos());
    assertEquals(99, now.identity());
  }

  @Test
  @DisplayName(
      "A restarted member keeps its stored member list if that list was confirmed, even if"
          + " another initial list is now configured")
  void confirmedListStays() {
    Configuration confirmed = OTHERS.withId(MachineDriver.BOOTSTRAPPED);
    VoteRecord kept = new VoteRecord(VoteRecord.Ballot.NONE, confirmed, 0, 7, 99);

    MachineDriver a = founder(Activation.WHEN_EXCLUSIVE, Optional.of(kept), "a", "b", "c");

    assertEquals(confirmed, a.configuration());
  }

  // ---- after the bootstrap

  @Test
  @DisplayName(
      "A peer with a different member list cannot depose the first leader once a quorum has"
          + " confirmed the leader's list")
  void disturbsNobodyAfterwards() {
    MachineDriver a = founder("a", "b", "c").pass(WAIT).elect("c");
    a.acknowledge("c");

    PeerReply reply = a.request(new PreVoteRequest(a.header("b", 0), 1, OTHERS));

    assertEquals(Verdict.FOUNDERS_DIFFER, reply.header().verdict());
    assertTrue(a.isActive());
    assertEquals(2, a.configurationId().version());
    assertEquals(1, warnings(a).size());
  }

  @Test
  @DisplayName(
      "An initial member clears its recorded member list conflicts when a leader sends it a"
          + " confirmed configuration")
  void overForAFollower() {
    MachineDriver b = founder("b", "a", "c");
    preVote(b, "c", OTHERS);
    Configuration confirmed = b.configuration().withId(MachineDriver.BOOTSTRAPPED);

    PeerReply reply =
        b.request(
            new Heartbeat(b.header("a", 1), 1_000_000, confirmed.id(), Optional.of(confirmed)));

    assertTrue(reply.granted());
    assertEquals(List.of(), b.view().cluster().otherFounders());
  }

  @Test
  @DisplayName(
      "A sole initial member advances its configuration to version 2 after the bootstrap, even"
          + " though there are no peer identities to record")
  void clusterOfOne() {
    MachineDriver a = founder("a").pass(WAIT + MachineDriver.HEARTBEAT);

    assertTrue(a.isActive());
    assertEquals(2, a.configurationId().version());
  }

  // ---- a founder whose disk was lost

  /** A later configuration of this founder's cluster, which records another identity for it. */
  static Configuration grown(MachineDriver founder, long term, String... ids) {
    return founder
        .changed(term, 8, ids)
        .mapMembers(member -> member.withIdentity(member.id().hashCode()));
  }

  static PeerReply heartbeat(MachineDriver to, String from, Configuration shown) {
    return to.request(new Heartbeat(to.header(from, 6), 1_000_000, shown.id(), Optional.of(shown)));
  }

  @Test
  @DisplayName(
      "An initial member that first starts after all other initial members were replaced"
          + " follows the current leader")
  void lateFounder() {
    MachineDriver a = founder("a", "b", "c");

    assertTrue(heartbeat(a, "d", a.changed(6, 8, "a", "d", "e")).granted());
  }

  // ---- the contact wait

  @Test
  @DisplayName("An initial member refuses pre-votes until its wait for a silent peer has timed out")
  void listensFirst() {
    MachineDriver a = founder("a", "b", "c").pass(WAIT - 1);
    assertEquals(Verdict.UNAVAILABLE, preVote(a, "b", a.configuration()));

    a.pass(1);

    assertEquals(Verdict.GRANTED, preVote(a, "b", a.configuration()));
  }

  /** A founder that gets a request from incarnation 5 of b, and then a refusal from the sender. */
  private static MachineDriver toldAfterALaterStart(Sender sender, long term, Configuration shown) {
    MachineDriver a = founder("a", "b", "c").pass(WAIT);
    PreVoteRequest asked = a.lastCall("b", PreVoteRequest.class);
    RequestHeader later = new RequestHeader(new Sender("b", 5, 1), 0, 1);
    a.request(new PreVoteRequest(later, 1, a.configuration()), new Input.Caller("b:1", true));
    Hints hints = new Hints(Optional.empty(), Optional.of(shown), Optional.empty());
    long round = asked.header().round();
    a.reply(
        asked,
        new PeerReply.PreVoteReply(
            new ReplyHeader(sender, term, round, Verdict.FOUNDERS_DIFFER, hints)));
    return a;
  }

  @Test
  @DisplayName(
      "An initial member ignores a different member list that comes from an earlier"
          + " incarnation of a peer")
  void earlierProcess() {
    assertEquals(List.of(), warnings(toldAfterALaterStart(new Sender("b", 4, 1), 0, OTHERS)));
  }

  @Test
  @DisplayName(
      "An initial member abstains when a running cluster presents a different member list,"
          + " even if the sender omits its incarnation")
  void startUntold() {
    Configuration bootstrapped = listOf("b", "d").withId(new ConfigurationId(1, 2));
    MachineDriver a = toldAfterALaterStart(new Sender("b", 0, 0), 1, bootstrapped);
    a.grantPreVote("c");

    assertEquals(1, warnings(a).size());
    assertEquals(Role.PRE_CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "A reply to a peer with a different member list does not contain the members' identities")
  void tellsNoIdentity() {
    Configuration confirmed =
        listOf("a", "b", "c")
            .withId(MachineDriver.BOOTSTRAPPED)
            .mapMembers(m -> m.withIdentity(41));
    MachineDriver a =
        founder(
            Activation.WHEN_EXCLUSIVE,
            Optional.of(new VoteRecord(VoteRecord.Ballot.NONE, confirmed, 0, 7, 41)),
            "a",
            "b",
            "c");

    PeerReply reply = a.request(new PreVoteRequest(a.header("b", 0), 1, OTHERS));

    Configuration shown = reply.header().hints().configuration().orElseThrow();
    assertTrue(shown.members().stream().noneMatch(member -> member.isIdentified()));
  }

  @Test
  @DisplayName(
      "A request without a member list does not count as agreement on the initial member list")
  void requestsWithoutAList() {
    MachineDriver a = founder("a", "b", "c");
    PeerRequest beat =
        new Heartbeat(a.header("c", 0), 1_000_000, a.configurationId(), Optional.empty());

    a.request(beat);

    assertEquals(
        Verdict.UNAVAILABLE, preVote(a.pass(MachineDriver.MAX_ELECTION), "b", a.configuration()));
  }
}
