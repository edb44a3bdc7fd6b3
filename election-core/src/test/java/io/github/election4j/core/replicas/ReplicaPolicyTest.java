/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Leader;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.explain.Caution;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.ReportDetails;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Design, section 8 rules 2 to 5. */
@DisplayName("The policy of a replica")
class ReplicaPolicyTest extends PlayedReplicas {

  @Test
  @DisplayName("bootstraps a cluster with all listed processes, and only after the staleness")
  void bootstraps() {
    listed = "ab";
    reports('b', Report.State.EMPTY, Optional.empty());

    search(10);
    assertEquals("", wanted());
    search(2);
    assertEquals("aB", wanted());
  }

  @Test
  @DisplayName("bootstraps by a lookup that begins after the last report")
  void looksUpAgain() {
    listed = "ab";
    reports('b', Report.State.STARTING, Optional.empty());
    search(20);
    reports('b', Report.State.EMPTY, Optional.empty());
    for (long asked = count(Decision.Ask.class); count(Decision.Ask.class) == asked; now += STEP) {
      review(without(Configuration.NONE));
    }

    listed = "abc";
    search(5);

    assertEquals("", wanted());
  }

  @ParameterizedTest
  @CsvSource({
    "b, until the list includes this replica",
    "abc, Waiting for 1 of 3 replicas to start: c. No reply from c (connection refused).",
    "'', the result is empty"
  })
  @DisplayName("bootstraps none unless it is listed and all answer, and says what it waits for")
  void waits(String list, String reason) {
    listed = list;
    reports('b', Report.State.EMPTY, Optional.empty());

    search(60);

    assertEquals("", wanted());
    assertTrue(progress.contains(reason), progress);
  }

  @Test
  @DisplayName("waits for its own staleness, although a founder with a shorter one is empty")
  void waitsForAll() {
    listed = "ab";
    search(30);
    long started = now;
    reports(
        'b',
        Report.State.EMPTY,
        Configuration.UNKNOWN_ORIGIN,
        Optional.empty(),
        () -> details(started, false));
    search(10);
    assertEquals("", wanted());
    search(2);
    assertEquals("aB", wanted());
  }

  @Test
  @DisplayName("times a founder itself that reports no uptime")
  void timesReleasedFounder() {
    listed = "ab";
    search(30);
    reports(
        'b', Report.State.EMPTY, Configuration.UNKNOWN_ORIGIN, Optional.empty(), Optional::empty);
    search(10);
    assertEquals("", wanted());
    search(3);
    assertEquals("aB", wanted());
  }

  @Test
  @DisplayName("neither proposes nor takes fewer founders than its minimum")
  void needsFounders() {
    policy = policy(ReplicaSettings.Source.DNS_NAME, 3);
    listed = "ab";
    reports('b', Report.State.EMPTY, Optional.empty());
    search(30);
    assertEquals("", wanted());
    assertTrue(progress.contains("minimumFounders"), progress);
    assertFalse(
        policy.accepts(
            cluster("aB").withId(ConfigurationId.FIRST), "b", without(Configuration.NONE)));

    listed = "abc";
    reports('c', Report.State.EMPTY, Optional.empty());
    search(2);
    assertEquals("abc", wanted());
  }

  @ParameterizedTest
  @CsvSource({"DNS_NAME, a, true", "DNS_NAME, ab, false", "FIXED_LIST, a, false"})
  @DisplayName("warns of a cluster of one from a name")
  void warnsOfClusterOfOne(ReplicaSettings.Source source, String list, boolean warns) {
    policy = policy(source, 1);
    listed = list;
    reports('b', Report.State.EMPTY, Optional.empty());
    search(13);
    assertEquals(list.length(), wanted().length());
    pass(2, time -> leading(wanted(), list.substring(1), time));
    assertEquals(
        warns, cautions.stream().anyMatch(each -> each.message().contains("has only one replica")));
  }

  @ParameterizedTest
  @CsvSource({
    // hours by which the clocks of b and c are ahead of a's, founders, hours of the result
    "1, 0, abc, 0",
    "-1, 0, abc, 0",
    "1, 1, abc, 1",
    "-1, -1, abc, -1",
    "1, 0, aB, 0",
    "-1, 0, aB, -1"
  })
  @DisplayName("takes the first term from the median of the founders' clocks, and warns")
  void takesMedianClock(long ofB, long ofC, String founders, long median) {
    listed = "abc";
    long hourMillis = 3_600_000;
    Map.of('b', ofB, 'c', ofC)
        .forEach(
            (letter, hours) ->
                reports(
                    letter,
                    Report.State.STARTING,
                    Configuration.UNKNOWN_ORIGIN,
                    Optional.empty(),
                    () ->
                        Optional.of(
                            new ReportDetails(
                                0,
                                0,
                                wallMillis() + hours * hourMillis,
                                false,
                                false,
                                0,
                                Optional.empty()))));
    search(1);
    long offsetMillis = policy.firstTermMillis(cluster(founders), wallMillis(), now) - wallMillis();
    assertTrue(Math.abs(offsetMillis - median * hourMillis) <= 1, offsetMillis + " ms");
    assertEquals(
        List.of(Caution.Kind.CLOCKS_DIFFER), cautions.stream().map(Caution::kind).toList());
  }

  @Test
  @DisplayName("takes a proposal only when it knows the clocks of two other founders")
  void needsClocks() {
    listed = "abc";
    Configuration proposal = cluster("abc").withId(ConfigurationId.FIRST);
    reports('b', Report.State.EMPTY, Optional.empty());
    search(1);
    assertFalse(policy.accepts(proposal, "b", without(Configuration.NONE)));
    reports('c', Report.State.EMPTY, Optional.empty());
    search(1);
    assertTrue(policy.accepts(proposal, "b", without(Configuration.NONE)));
    assertEquals(List.of(), cautions);
  }

  @Test
  @DisplayName("bootstraps with the processes of all partial answers")
  void bootstrapsFromPartialAnswers() {
    reports('b', Report.State.EMPTY, Optional.empty());
    reports('c', Report.State.EMPTY, Optional.empty());
    for (int round = 0; round < 2; round++) {
      listed = "ac";
      search(4);
      listed = "ab";
      search(4);
    }
    assertEquals("abc", wanted());
  }

  @Test
  @DisplayName(
      "is stalled after the bootstrap wait without a leader, and at once by a full cluster")
  void stalls() {
    listed = "b";
    search(30);
    assertFalse(stalled);
    pass(1, time -> following('b', "abc"));
    listed = "ab";
    search(15);
    assertFalse(stalled);
    search(2);
    assertTrue(stalled);
    pass(1, time -> following('b', "abc"));
    assertFalse(stalled);

    reports('b', Report.State.FULL, Optional.of(member('b')));
    search(2);
    assertTrue(stalled);
  }

  @Test
  @DisplayName("repeats a proposal that the machine has dropped only after a pause")
  void pausesBetweenProposals() {
    listed = "ab";
    reports('b', Report.State.EMPTY, Optional.empty());
    search(12);
    actions.clear();
    for (int i = 0; i < 100; i++) {
      review(without(Configuration.NONE));
    }
    assertTrue(count(Decision.Submit.class) <= 1, actions::toString);
  }

  @Test
  @DisplayName("counts an omitted address for the staleness if the answer may be cut off")
  void remembersPartialAnswers() {
    "bcdefgh"
        .chars()
        .forEach(letter -> reports((char) letter, Report.State.EMPTY, Optional.empty()));
    for (int round = 0; round < 10; round++) {
      listed = "abcdefgz";
      search(1);
      listed = "abcdefgh";
      search(8);
    }

    assertEquals("", wanted());
  }

  @Test
  @DisplayName("waits only for the lease once the list has dropped a silent address")
  void waitsForLeaseOfDroppedAddress() {
    listed = "ab";
    search(20);
    listed = "a";
    search(2);
    assertEquals("", wanted());
    assertTrue(
        progress.contains(
            "Replicas still wait for an address for 3 s after it has left the DNS name"),
        progress);
    search(1);
    assertEquals("a", wanted());
  }

  @Test
  @DisplayName("counts that lease from the answer, also if the lookups had long failed before it")
  void waitsForLeaseAfterOutage() {
    listed = "ab";
    search(20);
    listed = "";
    search(60);
    listed = "a";
    search(2);
    assertEquals("", wanted());
    search(1);
    assertEquals("a", wanted());
  }

  @Test
  @DisplayName("waits for the lease of a leader that had ended before its first answer")
  void waitsForLeaseAfterFirstAnswer() {
    search(20);
    listed = "a";
    search(2);
    assertEquals("", wanted());
    search(1);
    assertEquals("a", wanted());
  }

  @Test
  @DisplayName("keeps a dropped address whose process answers, and has a cluster")
  void keepsDroppedAddressThatAnswers() {
    reports(
        'b', Report.State.IN_CLUSTER, ORIGIN - 1, Optional.empty(), () -> details(-HOUR, false));
    listed = "ab";
    search(20);
    listed = "a";
    search(9);
    assertEquals("", wanted());
  }

  @Test
  @DisplayName("says how long the bootstrap wait still takes, and how to avoid it")
  void countsDown() {
    listed = "a";
    review(without(Configuration.NONE));
    review(without(Configuration.NONE));
    assertTrue(
        progress.contains("The bootstrap delay ends within 11 s. To avoid the wait, "), progress);
    search(2);
    assertTrue(progress.contains("The bootstrap delay ends within 10 s."), progress);
    assertTrue(progress.contains("kubernetes:SELECTOR:PORT"), progress);
  }

  @Test
  @DisplayName("asks an unlisted leader that refuses once in an interval, however often it reviews")
  void doesNotSpin() {
    listed = "ab";
    reports('b', Report.State.IN_CLUSTER, Optional.of(member('z')));
    search(1);
    actions.clear();

    for (int i = 0; i < 100; i++) {
      review(without(Configuration.NONE));
    }

    assertTrue(count(Decision.Ask.class) <= 2, actions::toString);
  }

  @ParameterizedTest
  @CsvSource({
    // members, those that answer, listed, wanted
    "aBC, bc, abc, abc",
    "abcDEFG, bcdefg, abcdefg, abcdeFG",
    "abcD, bd, abcd, abd",
    "abc, b, ab, aB",
    "abcD, bcd, abc, abc",
    "abc, b, abc, ''",
    "abcde, bcde, '', ''",
    "abcde, bcde, ab, ''",
    "abcde, bcde, x, ''",
    "abcdeFGHIJ, bcdefghij, abcdefgh, ''"
  })
  @Tag("thorough")
  @DisplayName("keeps an odd number of live voters, and does not shrink to a minority by a lookup")
  void keepsMembers(String members, String answering, String list, String wanted) {
    listed = list;

    pass(30, time -> leading(members, answering, time));

    assertEquals(wanted, wanted());
  }

  @ParameterizedTest
  @CsvSource({"a, true", "abc, false", "ab, false", "'', false", "x, false"})
  @DisplayName("starts again only if most voters are gone from a list that names it")
  void startsAgain(String list, boolean restarts) {
    listed = list;

    pass(30, time -> without(cluster("abc")));

    assertEquals(restarts, count(Decision.Restart.class) > 0);
  }

  @Test
  @DisplayName("does not shrink to a minority by one unlisted member at a time")
  void keepsMajority() {
    listed = "abc";
    pass(30, time -> leading("abcDE", "bcde", time));
    assertEquals("abc", wanted());
    actions.clear();

    listed = "ab";
    pass(30, time -> leading("abc", "bc", time));

    assertEquals("", wanted());
  }

  @Test
  @DisplayName("gives up as a first leader that a founder keeps from becoming active")
  void givesUpFounding() {
    listed = "ab";
    Configuration first =
        cluster("aB").withId(new ConfigurationId(5, ConfigurationId.FIRST.version()));
    NodeStatus waiting =
        new NodeStatus(
            sender('a'),
            5,
            first,
            Optional.of(new Leader("a", "a", 5)),
            true,
            false,
            SETTINGS.timing(),
            Optional.of(new NodeStatus.Leading(Map.of(), false, false, false, false)));
    Decision.Action resign = new Decision.Submit(new Input.ResignRequested(Optional.empty()));

    pass(2, time -> waiting);
    assertFalse(actions.contains(resign));
    pass(2, time -> waiting);
    assertTrue(actions.contains(resign));
    review(without(first));
    assertEquals(1, count(Decision.Restart.class));
  }

  @Test
  @DisplayName("closes without a leader once nobody has called for a while")
  void leavesAlone() {
    listed = "ab";
    policy.leave();

    assertFalse(policy.review(without(cluster("aB")), false, 0, now).left());
    assertTrue(policy.review(without(cluster("aB")), false, 0, now + 4 * SECOND).left());
  }

  @Test
  @DisplayName("does nothing while it follows a leader")
  void isIdle() {
    NodeStatus following = following('b', "abc");
    Decision decision = policy.review(following, false, 0, now);

    assertEquals(List.of(), decision.actions());
    assertFalse(decision.delayNanos().isPresent());
  }

  @Test
  @DisplayName("closes without being removed, if its leader has a majority without it")
  void leavesBusyLeader() {
    listed = "abc";
    reports('b', Report.State.LEAVING, Optional.of(member('b')));
    reports('c', Report.State.IN_CLUSTER, Optional.of(member('b')));
    policy.leave();

    pass(2, time -> following('b', "abc"));
    assertFalse(left);
    pass(3, time -> following('b', "abc"));
    assertTrue(left);
  }

  @Test
  @DisplayName("keeps its vote while it closes, and says why, if its leader has no other majority")
  void staysForBusyLeader() {
    listed = "abc";
    reports('b', Report.State.IN_CLUSTER, Optional.of(member('b')));
    reports('c', Report.State.LEAVING, Optional.of(member('b')));
    policy.leave();

    pass(30, time -> following('b', "abc"));

    assertFalse(left);
    assertTrue(progress.contains("would be interrupted without its vote"), progress);
  }

  @Test
  @DisplayName("gives no grace period as a leader that yields to another cluster")
  void yieldsWithoutGrace() {
    listed = "ab";
    pass(20, time -> leading("a", "", time));
    assertEquals(0, count(Decision.EndGrace.class));

    reports(
        'b',
        Report.State.IN_CLUSTER,
        ORIGIN - 1,
        Optional.of(member('b')),
        () -> details(-HOUR, true));
    pass(20, time -> leading("a", "", time));

    assertTrue(count(Decision.EndGrace.class) > 0);
  }

  @Test
  @DisplayName("does not wait for silent members to start, because they have")
  void waitsForFrozenVoters() {
    listed = "abc";

    pass(10, time -> without(cluster("abc")));

    assertTrue(progress.startsWith("Waiting for 2 of 3 replicas to reply"), progress);
  }
}
