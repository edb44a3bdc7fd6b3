/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.replicas.explain.Caution;
import io.github.election4j.core.replicas.explain.Explanation;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.ReportDetails;
import io.github.election4j.core.replicas.facts.Silence;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Design, section 8 rule 3, and the outages that no rule can avoid. */
@DisplayName("Replicas before and during an outage")
class OutagesTest extends PlayedReplicas {

  private void member(char letter, Report.State state, int zone) {
    reports(
        letter,
        state,
        ORIGIN,
        Optional.of(member('a')),
        () -> new ReportDetails(HOUR, HOUR, wallMillis(), false, zone, Optional.empty()));
  }

  private List<Caution.Kind> kinds() {
    return cautions.stream().map(Caution::kind).toList();
  }

  @ParameterizedTest
  @CsvSource({
    // members, those that close, wanted
    "abc, '', bc",
    "abc, c, bc",
    "abcD, c, bd",
    "abcD, '', bcD",
    "aB, '', b",
    "abcde, '', bcde",
    "abc, bc, a"
  })
  @DisplayName(
      "When a leading replica closes, the other voters remain voters, unless all of them are"
          + " closing too")
  void keepsOtherVoters(String members, String closing, String wanted) {
    listed = members.toLowerCase(Locale.ROOT);
    closing.chars().forEach(letter -> member((char) letter, Report.State.LEAVING, 0));
    policy.leave();
    pass(1, time -> leading(members, listed.substring(1), time));
    assertEquals(wanted, wanted());
  }

  @Test
  @DisplayName("A leading replica that is closing replaces a voter that crashes during the close")
  void replacesCrashedVoter() {
    listed = "abcd";
    policy.leave();
    pass(5, time -> leading("abcD", "bd", time));
    assertEquals("bd", wanted());
    pass(1, time -> leading("abD", "bd", time));
    assertEquals("bd", wanted());
  }

  @Test
  @DisplayName(
      "A leading replica waits a second before it replaces an ineligible voter, because"
          + " that voter may be closing")
  void waitsForIneligibleVoter() {
    listed = "abcd";
    pass(2, time -> leading("abcD", "bcd", time));
    review(leading("abcD", "bcd", "c", now));
    assertEquals("", wanted());
    pass(2, time -> leading("abcD", "bcd", "c", time));
    assertEquals("abCd", wanted());
  }

  @Test
  @DisplayName(
      "A leading replica removes a closing voter before it promotes an observer to a voter")
  void removesClosingVoterFirst() {
    listed = "abcd";
    member('c', Report.State.LEAVING, 0);
    pass(1, time -> leading("abcD", "bcd", time));
    assertEquals("abD", wanted());
    pass(1, time -> leading("abc", "", time));
    assertEquals("ab", wanted());
  }

  @ParameterizedTest
  @CsvSource({"a, '', true", "aB, b, true", "abc, b, true", "abc, bc, false", "abcD, bcd, false"})
  @DisplayName(
      "A leading replica warns if a single further crash could leave the cluster without a leader")
  void warnsOfNextCrash(String members, String answering, boolean warns) {
    listed = members.toLowerCase(Locale.ROOT);
    pass(5, time -> leading(members, answering, time));
    assertEquals(warns ? List.of(Caution.Kind.NO_SPARE_VOTER) : List.of(), kinds());
  }

  @ParameterizedTest
  @CsvSource({"ab, Run at least three replicas.", "abc, Start the missing replicas."})
  @DisplayName(
      "The warning that another crash could leave the cluster leaderless advises adding replicas"
          + " only if fewer than three are listed")
  void advisesMoreReplicas(String list, String advice) {
    listed = list;
    pass(5, time -> leading("aB", "b", time));
    assertEquals(
        new Explanation(
            "Only 2 replicas are reachable.",
            "Another crash can leave the cluster without a leader. " + advice),
        cautions.getFirst().explanation());
  }

  @ParameterizedTest
  @CsvSource({"1, 2, false", "1, 1, true"})
  @DisplayName("A leading replica warns if a majority of the voters is in one zone")
  void warnsOfZone(int ofB, int ofC, boolean warns) {
    listed = "abc";
    member('b', Report.State.IN_CLUSTER, ofB);
    member('c', Report.State.IN_CLUSTER, ofC);
    pass(2, time -> leading("abc", "bc", time));
    assertEquals(warns ? List.of(Caution.Kind.ONE_FAILURE_DOMAIN) : List.of(), kinds());
  }

  @Test
  @DisplayName(
      "A leading replica warns about an address that stays on the replica list and never replies")
  void warnsOfSilentAddress() {
    listed = "abcz";
    member('b', Report.State.IN_CLUSTER, 1);
    member('c', Report.State.IN_CLUSTER, 2);
    pass(10, time -> leading("abc", "bc", time));
    assertEquals(List.of(), kinds());
    pass(3, time -> leading("abc", "bc", time));
    assertEquals(List.of(Caution.Kind.SILENT_ADDRESS), kinds());
    assertTrue(cautions.getFirst().message().contains("z (connection refused)"));
    listed = "abc";
    pass(2, time -> leading("abc", "bc", time));
    assertEquals(List.of(), kinds());
  }

  @ParameterizedTest
  @CsvSource({
    "FIXED_LIST, stop all replicas",
    "DNS_NAME, delete its pod",
    "SUPPLIER, make the supplier"
  })
  @DisplayName(
      "A waiting replica reports why each address is unreachable, and suggests a remedy that"
          + " suits the type of replica list")
  void namesWayOut(ReplicaSettings.Source source, String wayOut) {
    policy = policy(source, 1);
    listed = "abc";
    for (Configuration members : List.of(Configuration.NONE, cluster("abc"))) {
      pass(5, time -> without(members));
      assertTrue(progress.contains("b (connection refused), c (connection refused)"), progress);
      assertTrue(progress.contains(wayOut), progress);
    }
  }

  @ParameterizedTest
  @CsvSource({"UNLISTED, true", "NONE, false"})
  @DisplayName(
      "A joining replica reports the leader's replica list as the reason for waiting only if the"
          + " leader has reported the replica as unlisted")
  void namesObstacle(Inquiry.Notice notice, boolean blamesList) {
    listed = "b";
    reports('b', Report.State.IN_CLUSTER, Optional.of(member('b')));
    calls('b', true, notice, without(Configuration.NONE));
    search(1);
    assertEquals(blamesList, progress.contains("list"), progress);
  }

  @Test
  @DisplayName(
      "A replica retries a lookup that never returns, with a warning and a longer timeout"
          + " each time")
  void repeatsLookup() {
    List<Decision.Action> all = new ArrayList<>();
    for (; now < 40 * SECOND; now += STEP) {
      all.addAll(policy.review(without(Configuration.NONE), false, wallMillis(), now).actions());
    }
    // After 0, 5, 15 and 35 s.
    assertEquals(4, all.stream().filter(Decision.LookUp.class::isInstance).count());
    assertEquals(3, all.stream().filter(Decision.Warn.class::isInstance).count());
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  @DisplayName(
      "A replica that has guessed its own address joins a cluster only after the replica"
          + " list has included that address")
  void waitsAtGuessedAddress(boolean guessed, boolean joinsUnlisted) {
    policy = policy(ReplicaSettings.Source.DNS_NAME, 1, guessed);
    reports('b', Report.State.IN_CLUSTER, Optional.of(member('b')));
    listed = "b";
    search(3);
    assertEquals(joinsUnlisted, policy.accepts(cluster("Ab"), "b", without(Configuration.NONE)));
    listed = "ab";
    search(2);
    // A stale cache may omit the address again.
    listed = "b";
    search(20);
    assertTrue(policy.accepts(cluster("Ab"), "b", without(Configuration.NONE)));
  }

  @Test
  @DisplayName(
      "A replica does not join a cluster until the replica list includes a cluster member, even if"
          + " a leader sends an unknown notice")
  void waitsForList() {
    reports('b', Report.State.IN_CLUSTER, Optional.of(member('b')));
    PreVoteRequest plain =
        (PreVoteRequest)
            new Inquiry(member('b'), -'b', true, true, Inquiry.Notice.NONE).encode(sender('b'));
    Inquiry unknown =
        Inquiry.decode(new PreVoteRequest(plain.header(), 2, plain.configuration())).orElseThrow();
    calls('b', true, unknown.notice(), without(Configuration.NONE));
    search(5);
    assertEquals(List.of(), sentTo('b'));
    assertFalse(policy.accepts(cluster("Ab"), "b", without(Configuration.NONE)));
  }

  @Test
  @DisplayName(
      "A waiting replica's status message distinguishes a differently spelled address, an"
          + " unknown host and a refused connection")
  void namesEachReason() {
    policy = policy(ReplicaSettings.Source.FIXED_LIST, 1);
    listed = "abcd";
    search(3);
    reports('b', Report.State.EMPTY, Optional.empty());
    policy.onReply(member('b'), reports.get('b').get().encode(new Sender("b.", 1, 2), 0), now);
    policy.onInquiryFailed(member('c'), new Silence("c", "unknown host c", false));
    review(without(Configuration.NONE));

    assertTrue(
        progress.contains(
            "b (member 'b.' is at this address), c (unknown host c), d (connection refused)"),
        progress);
  }

  @Test
  @DisplayName(
      "A replica's first log line gives the cause of its failed calls, unless nothing listens")
  void firstLineHasCause() {
    listed = "ab";
    search(20);
    assertEquals("Waiting for 1 of 2 replicas to start: b.", firstLine);

    callFailure = Optional.of("HTTP status 403");
    search(5);

    assertEquals(
        "Waiting for 1 of 2 replicas to reply: b. No reply from b (HTTP status 403).", firstLine);
  }

  @Test
  @DisplayName("The survivor of two replicas also names the listed replica that had left before")
  void namesAllMissing() {
    listed = "abc";
    pass(20, time -> without(cluster("Ab")));

    assertEquals("Waiting for 2 of 3 replicas to reply: b, c.", firstLine);
  }
}
