/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.Role;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Founders that were given no list: design, section 5 rule 16. */
@DisplayName("Initial members that discover each other")
class GatheringTest {

  private static final Configuration OURS = listOf("a", "b", "c");
  private static final Configuration OTHERS = listOf("a", "b", "d");

  private static Configuration listOf(String... ids) {
    return Configurations.discovered(MachineDriver.membersOf(ids));
  }

  private static MachineDriver looking(Optional<VoteRecord> record, Configuration given) {
    return new MachineDriver(
        MachineDriver.membersOf("a", "b", "c", "d"),
        given,
        MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1),
        record);
  }

  private static MachineDriver looking() {
    return looking(Optional.empty(), Configuration.NONE);
  }

  private static MachineDriver found(MachineDriver machine, String... ids) {
    machine.step(new Input.FoundersDiscovered(MachineDriver.membersOf(ids)));
    return machine;
  }

  private static Configuration begun(Configuration list, long term) {
    return list.withId(new ConfigurationId(term, 1));
  }

  private static PeerReply preVote(MachineDriver asked, String from, Configuration list) {
    return asked.request(new PreVoteRequest(asked.header(from, 0), 1, list));
  }

  private static PeerReply heartbeat(MachineDriver asked, String from, Configuration list) {
    return asked.request(
        new Heartbeat(
            asked.header(from, list.id().term()), 1_000_000, list.id(), Optional.of(list)));
  }

  @Test
  @DisplayName(
      "A discovered member list and a configured list of the same members identify different"
          + " clusters")
  void anotherOrigin() {
    assertFalse(
        Configurations.bootstrap(MachineDriver.membersOf("a", "b", "c")).origin() == OURS.origin());
    assertTrue(BootstrapState.isDiscovered(OURS));
  }

  @Test
  @DisplayName(
      "An initial member may replace its discovered member list until a leader has been"
          + " elected with that list")
  void replaced() {
    MachineDriver a = found(found(looking(), "a", "b", "d"), "a", "b", "c");
    assertEquals(OURS, a.configuration());

    heartbeat(a, "b", begun(OURS, 1));
    found(a, "a", "b", "d");

    assertEquals(begun(OURS, 1), a.configuration());
  }

  @Test
  @DisplayName(
      "A member drops its member list and becomes an observer if discovery no longer selects"
          + " it as an initial member")
  void joins() {
    MachineDriver a = found(looking(), "a", "b", "c");

    found(a, "b", "c", "d");

    assertEquals(Configuration.NONE, a.configuration());
    assertEquals(Role.OBSERVER, a.role());
  }

  @Test
  @DisplayName(
      "A member with a discovered member list becomes a candidate only after all listed"
          + " members have confirmed the list")
  void noCandidateBefore() {
    MachineDriver a = found(looking(), "a", "b", "c").untilPreCandidate();

    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());
    a.grantPreVote("c");

    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "With a discovered member list, each member must confirm the list again in every round of"
          + " pre-votes")
  void showItAgain() {
    MachineDriver a = found(looking(), "a", "b", "c").untilPreCandidate();
    a.grantPreVote("c");
    a.pass(2 * MachineDriver.MAX_ELECTION);

    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());
    a.refuse("c", a.lastCall("c", PreVoteRequest.class), Verdict.LEADER_ALIVE, 0);

    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName(
      "The first leader elected with a discovered member list becomes active only after all"
          + " listed members have stored the list")
  void activeWhenAllKeepIt() {
    MachineDriver a = found(looking(), "a", "b", "c").untilPreCandidate();
    a.grantPreVote("b");
    a.grantPreVote("c");
    a.grantVote("b", 0);
    for (int beats = 0; beats < 40; beats++) {
      a.acknowledge("b");
      a.pass(MachineDriver.HEARTBEAT);
    }
    assertFalse(a.isActive());

    a.acknowledge("c");

    assertEquals(Role.LEADER, a.role());
    assertTrue(a.isActive());
    assertEquals(2, a.configurationId().version());
  }

  @Test
  @DisplayName(
      "An initial member keeps voting even if a peer has discovered a different member list")
  void nobodyAside() {
    MachineDriver a = found(looking(), "a", "b", "c").pass(MachineDriver.MIN_ELECTION / 2 + 25);

    assertEquals(Verdict.FOUNDERS_DIFFER, preVote(a, "b", OTHERS).header().verdict());
    assertEquals(Verdict.GRANTED, preVote(a, "c", OURS).header().verdict());
    assertEquals("b", a.view().cluster().otherFounders().getFirst().member());
  }

  @Test
  @DisplayName(
      "A member discards its provisional, discovered member list when contacted by an elected"
          + " leader or a running cluster")
  void yields() {
    MachineDriver a = found(looking(), "a", "b", "c");

    assertTrue(heartbeat(a, "d", begun(OTHERS, 1)).granted());
    MachineDriver late = found(looking(), "a", "b", "c");
    preVote(late, "b", listOf("b", "c", "d").withId(new ConfigurationId(1, 2)));
    found(late, "a", "b", "c");

    assertEquals(begun(OTHERS, 1), a.configuration());
    assertEquals(Configuration.NONE, late.configuration());
  }

  @Test
  @DisplayName(
      "A member does not adopt a peer's discovered member list unless a leader has been elected"
          + " with that list")
  void noNews() {
    MachineDriver a = looking();

    assertEquals(Verdict.NOT_A_VOTER, preVote(a, "b", OURS).header().verdict());
    assertEquals(Configuration.NONE, a.configuration());
  }

  @Test
  @DisplayName(
      "Once a leader has been elected with a discovered member list, a member keeps that list,"
          + " even if restarted with another list")
  void keptForGood() {
    VoteRecord record =
        new VoteRecord(new VoteRecord.Ballot(1, Optional.empty()), begun(OURS, 1), 0, 7, 99);

    MachineDriver found = found(looking(Optional.of(record), Configuration.NONE), "a", "b", "d");
    MachineDriver given =
        looking(
            Optional.of(record), Configurations.bootstrap(MachineDriver.membersOf("a", "b", "d")));
    heartbeat(found, "d", begun(OTHERS, 2));

    assertEquals(begun(OURS, 1), found.configuration());
    assertEquals(begun(OURS, 1), given.configuration());
  }

  @Test
  @DisplayName("An initial member with a configured member list ignores discovered members")
  void others() {
    Configuration given = Configurations.bootstrap(MachineDriver.membersOf("a", "b", "d"));
    MachineDriver founder = found(looking(Optional.empty(), given), "a", "b", "c");

    assertEquals(given, founder.configuration());
    assertEquals(List.of(), founder.view().cluster().otherFounders());
  }
}
