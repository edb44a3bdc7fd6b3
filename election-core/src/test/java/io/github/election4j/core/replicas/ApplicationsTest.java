/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.replicas.explain.Caution;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.ReportDetails;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Design, section 8 rule 7. */
@DisplayName("Replicas whose list may include another application's processes")
class ApplicationsTest extends PlayedReplicas {

  private static final long OTHER = -8;

  private void leads(char letter, long origin, Supplier<ReportDetails> details) {
    reports(letter, Report.State.IN_CLUSTER, origin, Optional.of(member(letter)), details);
  }

  /** Whether it has asked to join, which must agree with whether it would take a configuration. */
  private boolean joins(char leader) {
    boolean asks = sentTo(leader).stream().anyMatch(Inquiry::wantsMembership);
    assertEquals(
        asks, policy.accepts(cluster("A" + leader), "" + leader, without(Configuration.NONE)));
    return asks;
  }

  @ParameterizedTest
  @CsvSource({
    // list, uptime of the leader b in seconds, whether b's list names both, result
    "b, 60, false, true",
    "ab, 1, true, true",
    "ab, 1, false, false",
    "b, 1, true, false",
    "ac, 60, true, false"
  })
  @DisplayName(
      "A replica joins a listed peer's cluster only if the peer has been up longer than a lookup"
          + " can be stale, or both list both addresses")
  void joinsOnEvidence(String list, long uptime, boolean listsBoth, boolean joins) {
    listed = list;
    leads('b', ORIGIN, () -> details(-uptime * SECOND, listsBoth));
    calls('b', true, Inquiry.Notice.NONE, without(Configuration.NONE));
    search(1);
    assertEquals(joins, joins('b'));
  }

  @ParameterizedTest
  @CsvSource({"60, true", "1, false"})
  @DisplayName(
      "A replica joins an unlisted leader only if the listed peer that reports the leader"
          + " has been up long enough to rule out a stale lookup")
  void followsOwnMember(long uptime, boolean joins) {
    listed = "b";
    reports(
        'b',
        Report.State.IN_CLUSTER,
        ORIGIN,
        Optional.of(member('z')),
        () -> details(-uptime * SECOND, false));
    leads('z', ORIGIN, () -> details(-HOUR, true));
    search(1);
    assertEquals(joins, joins('z'));
  }

  @Test
  @DisplayName(
      "A leading replica does not ask to join another cluster when it finds that cluster's leader"
          + " at a listed address")
  void stopsCallingOtherLeader() {
    listed = "abcz";
    leads('z', OTHER, () -> details(now, false));
    pass(2, time -> leading("abc", "bc", time));
    assertFalse(sentTo('z').getLast().wantsMembership());
  }

  @Test
  @DisplayName(
      "A replica that becomes leader looks up the replica list immediately, even if the last lookup"
          + " was recent")
  void looksUpAsNewLeader() {
    listed = "abc";
    review(without(Configuration.NONE));
    review(following('b', "abc"));
    review(leading("abc", "bc", now));
    assertEquals(2, count(Decision.LookUp.class));
  }

  @Test
  @DisplayName(
      "A replica refuses a bootstrap proposal from a process that is not on its replica list")
  void refusesUnlistedProposer() {
    listed = "ab";
    reports('b', Report.State.EMPTY, Optional.empty());
    search(1);
    Configuration proposal = cluster("aB").withId(ConfigurationId.FIRST);
    assertTrue(policy.accepts(proposal, "b", without(Configuration.NONE)));
    assertFalse(policy.accepts(proposal, "z", without(Configuration.NONE)));
  }

  @Test
  @DisplayName(
      "A replica excludes a newly started process from the bootstrap once that process's address is"
          + " no longer on the replica list")
  void foundsWithoutDroppedAddress() {
    listed = "ab";
    search(20);
    long started = now;
    reports(
        'b',
        Report.State.EMPTY,
        Configuration.UNKNOWN_ORIGIN,
        Optional.empty(),
        () -> details(started, false));
    search(9);
    listed = "a";
    search(2);
    assertEquals("", wanted());
    search(2);
    assertEquals("a", wanted());
  }

  @ParameterizedTest
  @CsvSource({
    // list, uptime of c in seconds, whether it asks to join, wanted
    "abc, 60, true, aBC",
    "abc, 60, false, ''",
    "ab, 1, true, aBC",
    "ab, 60, true, ''"
  })
  @DisplayName(
      "A leader admits a process that asks to join if the process is on the replica list,"
          + " or is too new to be listed yet")
  void admits(String list, long uptime, boolean asks, String wanted) {
    listed = list;
    reports(
        'c',
        Report.State.STARTING,
        Configuration.UNKNOWN_ORIGIN,
        Optional.empty(),
        () -> details(-uptime * SECOND, false));
    pass(1, time -> leading("aB", "", time));
    calls('c', asks, Inquiry.Notice.NONE, leading("aB", "", now));
    pass(1, time -> leading("aB", "", time));
    assertEquals(wanted, wanted());
  }

  @ParameterizedTest
  @CsvSource({"abcz, true", "abc, false"})
  @DisplayName(
      "A leading replica abandons its cluster for a second cluster only if the second leader's"
          + " address is still on the replica list")
  void yieldsToOwnCluster(String later, boolean resigns) {
    listed = "abcz";
    pass(2, time -> leading("abc", "bc", time));
    long started = now;
    leads('z', OTHER, () -> details(started, false));
    pass(9, time -> leading("abc", "bc", time));
    Decision.Action resign = new Decision.Submit(new Input.ResignRequested(Optional.empty()));
    assertFalse(actions.contains(resign));

    listed = later;
    pass(20, time -> leading("abc", "bc", time));
    assertEquals(resigns, actions.contains(resign));
    assertEquals(resigns, hasCaution(Caution.Kind.SECOND_CLUSTER));
  }

  @Test
  @DisplayName(
      "A replica that becomes the leader does not contact addresses that have left the replica"
          + " list since the replica started")
  void forgetsFirstList() {
    listed = "abcz";
    search(1);
    pass(60, time -> following('b', "abc"));
    actions.clear();
    listed = "abc";
    pass(5, time -> leading("abc", "bc", time));
    assertEquals(List.of(), sentTo('z'));
  }

  @Test
  @DisplayName(
      "A leader notifies any member that is missing from the leader's replica list, and logs a"
          + " warning")
  void tellsUnlistedMembers() {
    listed = "ay";
    pass(9, time -> leading("abc", "bc", time));
    assertEquals(List.of(), cautions);
    pass(3, time -> leading("abc", "bc", time));
    assertTrue(sentTo('b').getLast().saysUnlisted());
    assertTrue(hasCaution(Caution.Kind.UNLISTED_MEMBER));
  }

  @ParameterizedTest
  @CsvSource({
    // list, whether the leader's list omits it, result
    "ay, true, true",
    "ay, false, false",
    "abc, true, false",
    "y, true, false",
    "a, true, false"
  })
  @DisplayName(
      "A replica leaves its cluster only if the replica and the leader are each missing from the"
          + " other's replica list")
  void leavesOtherCluster(String list, boolean unlisted, boolean leaves) {
    listed = list;
    leads('b', ORIGIN, () -> details(-HOUR, false));
    for (int second = 0; second < 3; second++) {
      calls(
          'b',
          true,
          unlisted ? Inquiry.Notice.UNLISTED : Inquiry.Notice.NONE,
          following('b', "abc"));
      pass(1, time -> following('b', "abc"));
    }
    assertEquals(leaves, count(Decision.Restart.class) > 0);
    assertEquals(unlisted, !cautions.isEmpty());
  }

  @Test
  @DisplayName(
      "A replica stays in its cluster if a leader reports the replica as unlisted but stops before"
          + " the replica has checked its own list")
  void staysAfterLeaderHasEnded() {
    listed = "abc";
    leads('b', ORIGIN, () -> details(-HOUR, false));
    calls('b', true, Inquiry.Notice.UNLISTED, following('b', "abc"));
    review(following('b', "abc"));
    now += STEP;
    review(following('b', "abc"));
    reports.remove('b');
    calls('b', true, Inquiry.Notice.NONE, following('c', "ac"));
    review(following('c', "ac"));
    listed = "ac";
    calls('b', true, Inquiry.Notice.UNLISTED, following('c', "ac"));
    pass(2, time -> without(cluster("ac")));
    assertEquals(0, count(Decision.Restart.class));
  }
}
