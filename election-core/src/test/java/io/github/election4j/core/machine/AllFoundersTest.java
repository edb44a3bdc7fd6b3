/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.FoundersTest.NO_RECORD;
import static io.github.election4j.core.machine.FoundersTest.WAIT;
import static io.github.election4j.core.machine.MachineDriver.membersOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** How many founders the first election needs: design, section 5 rule 12. */
@DisplayName("The first election with listed members")
class AllFoundersTest {

  private static final MachineSettings DEFAULTS =
      MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1);

  private static MachineDriver founder(MachineSettings settings, String... ids) {
    List<Member> members = membersOf(ids);
    return new MachineDriver(members, Configurations.bootstrap(members), settings, NO_RECORD);
  }

  private static boolean grants(MachineDriver voter, String candidate, String... list) {
    Configuration shown = Configurations.bootstrap(membersOf(list));
    return voter.request(new PreVoteRequest(voter.header(candidate, 0), 1, shown)).granted();
  }

  @Test
  @DisplayName("By default, a founder does not campaign until every voter has confirmed the list")
  void candidateWaitsForAllVoters() {
    MachineDriver a = founder(DEFAULTS, "a", "b", "w:0").pass(100 * WAIT);
    a.grantPreVote("b");
    assertEquals(Role.PRE_CANDIDATE, a.role());

    a.grantPreVote("w");
    a.grantVote("b", 0);
    assertTrue(a.isActive());
  }

  @Test
  @DisplayName("By default, a founder does not vote until every voter has confirmed the list")
  void voterWaitsForAllVoters() {
    MachineDriver b = founder(DEFAULTS, "b", "a", "c").pass(100 * WAIT);

    assertFalse(grants(b, "a", "a", "b", "c"));
    assertTrue(grants(b, "c", "a", "b", "c"));
    assertTrue(grants(b, "a", "a", "b", "c"));
  }

  @Test
  @DisplayName("A listed member that is joining confirms the list, and waits for the other voters")
  void joinerWaitsForAllVoters() {
    MachineDriver b = new MachineDriver(membersOf("b"), Configuration.NONE, DEFAULTS, NO_RECORD);
    b.pass(2 * WAIT);

    assertFalse(grants(b, "c", "a", "b", "c"));
    assertFalse(grants(b, "c", "a", "b", "c"));
    assertTrue(grants(b, "a", "a", "b", "c"));
  }

  @Test
  @DisplayName("A silent observer delays the first election only by the contact wait")
  void silentObserver() {
    MachineDriver a = founder(DEFAULTS, "a", "b", "c", "o:observer").pass(WAIT - 1);
    a.grantPreVote("b");
    a.grantPreVote("c");
    assertEquals(Role.PRE_CANDIDATE, a.role());

    a.pass(1).grantPreVote("b");
    a.grantPreVote("c");
    assertEquals(Role.CANDIDATE, a.role());
  }

  @Test
  @DisplayName("With four of five, three voters and an observer are too few, and four must wait")
  void betweenMajorityAndAll() {
    String[] list = {"a", "b", "c", "d", "e", "o:observer"};
    MachineDriver a = founder(TestSettings.withMinimumFounders(DEFAULTS, 4), list).pass(WAIT);
    assertFalse(grants(a, "o", list));
    assertFalse(grants(a, "b", list));
    assertFalse(grants(a, "c", list));
    assertTrue(grants(a, "d", list));

    MachineDriver early = founder(TestSettings.withMinimumFounders(DEFAULTS, 4), list);
    Stream.of("b", "c", "d").forEach(peer -> assertFalse(grants(early, peer, list)));
  }

  @Test
  @DisplayName("Once the list has had a leader, a new founder votes without the other voters")
  void laterElectionsNeedMajority() {
    MachineDriver c = founder(DEFAULTS, "c", "a", "b").pass(WAIT);
    Configuration led = MachineDriver.bootstrapped(membersOf("a", "b", "c"));

    assertTrue(c.request(new PreVoteRequest(c.header("b", 0), 1, led)).granted());
  }
}
