/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.ListedPod;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.replicas.facts.LookupFailure;
import io.github.election4j.core.replicas.facts.OwnPod;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.ReportDetails;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pod of the process at {@code b} has the UID {@code b1}. {@code b0} is an earlier pod. */
@DisplayName("Replicas that find each other by listing Kubernetes pods")
class PodsTest extends PlayedReplicas {

  private Optional<String> failure = Optional.empty();

  @BeforeEach
  void listPods() {
    policy =
        new ReplicaPolicy(
            new ReplicaSettings(
                member('a'),
                false,
                ReplicaSettings.Source.PODS,
                "the list",
                0,
                Optional.empty(),
                Optional.of(new OwnPod("a1", "pod-a1")),
                TestSettings.withMinimumFounders(SETTINGS, 1)));
  }

  @Override
  void answerLookup() {
    if (failure.isPresent()) {
      policy.onLookupFailed(
          new LookupFailure.Thrown(failure.get(), failure.get().equals("401")), now + 1);
      return;
    }
    List<ListedPod> pods =
        Stream.of(listed.split(" ", -1))
            .filter(uid -> !uid.isEmpty())
            .map(uid -> new ListedPod(uid, "pod-" + uid, "node", member(uid.charAt(0))))
            .toList();
    policy.onListed(Listing.ofPods(pods), now + 1);
  }

  private void runs(String uid, Optional<Member> leader) {
    reports(
        uid.charAt(0),
        leader.isPresent() ? Report.State.IN_CLUSTER : Report.State.EMPTY,
        leader.isPresent() ? ORIGIN : Configuration.UNKNOWN_ORIGIN,
        leader,
        () -> new ReportDetails(HOUR, HOUR, wallMillis(), true, 0, Optional.of(uid)));
  }

  private boolean asksToJoin(char leader) {
    return sentTo(leader).stream().anyMatch(Inquiry::wantsMembership);
  }

  @Test
  @DisplayName(
      "A replica that uses a pod list bootstraps a cluster only after waiting for the longest"
          + " possible lease to expire")
  void bootstraps() {
    listed = "a1 b1";
    runs("b1", Optional.empty());
    search(2);
    assertEquals("", wanted());
    search(1);
    assertEquals("aB", wanted());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a0", "b1", "a0 b1"})
  @DisplayName(
      "A replica does not bootstrap a cluster until the list of pods includes its own pod,"
          + " and reports that it is waiting")
  void waitsForOwnPod(String pods) {
    listed = pods;
    runs("b1", Optional.empty());
    search(20);
    assertEquals("", wanted());
    assertTrue(
        progress.contains("until the replica list includes this replica's pod, pod-a1, at a."),
        progress);
  }

  @ParameterizedTest
  @CsvSource({"a1 b1, true", "a0 a1 b0 b1, true", "a0 b1, false", "b1, false", "a1 b0, false"})
  @DisplayName(
      "A replica asks to join a cluster only if the list of pods includes both its own pod"
          + " and the pod of a member")
  void joins(String pods, boolean asks) {
    listed = pods;
    runs("b1", Optional.of(member('b')));
    search(5);
    assertEquals(asks, asksToJoin('b'));
    assertEquals(asks, policy.accepts(cluster("Ab"), "b", without(Configuration.NONE)));
  }

  @Test
  @DisplayName(
      "A replica that uses a pod list can join a cluster whose members use another type of"
          + " replica list")
  void joinsDuringUpdate() {
    listed = "a1 b1";
    reports('b', Report.State.IN_CLUSTER, Optional.of(member('b')));
    search(2);
    assertTrue(asksToJoin('b'));
  }

  @Test
  @DisplayName(
      "A replica does not bootstrap a cluster while a different pod than expected replies at a"
          + " listed address")
  void foundsWithoutStranger() {
    listed = "a1 b0";
    runs("b1", Optional.empty());
    search(20);
    assertEquals("", wanted());
    assertTrue(progress.contains("the pod that now responds at b"), progress);
  }

  @ParameterizedTest
  @CsvSource({"a1 b1, aB", "a1 b0, ''", "a1, ''"})
  @DisplayName("A leader that uses a pod list admits only the pods that are on the list")
  void admits(String pods, String wanted) {
    listed = pods;
    runs("b1", Optional.empty());
    pass(
        3,
        time -> {
          calls('b', true, Inquiry.Notice.NONE, leading("a", "", time));
          return leading("a", "", time);
        });
    assertEquals(wanted, wanted());
  }

  @ParameterizedTest
  @CsvSource({"true, aB", "false, ''"})
  @DisplayName(
      "While its pod lookups fail, a leader admits a pod only if that pod's own list includes both"
          + " the pod and the leader")
  void admitsWithoutList(boolean listsBoth, String wanted) {
    failure = Optional.of("403");
    reports(
        'b',
        Report.State.EMPTY,
        Configuration.UNKNOWN_ORIGIN,
        Optional.empty(),
        () -> new ReportDetails(HOUR, HOUR, wallMillis(), listsBoth, 0, Optional.of("b1")));
    pass(
        3,
        time -> {
          calls('b', true, Inquiry.Notice.NONE, leading("a", "", time));
          return leading("a", "", time);
        });
    assertEquals(wanted, wanted());
  }

  @Test
  @DisplayName("A replica does not contact other replicas until the pod list includes its own pod")
  void isSilentWithoutOwnPod() {
    listed = "b1 c1";
    search(5);
    assertEquals(0, count(Decision.Ask.class));
  }

  @Test
  @DisplayName(
      "A replica keeps polling the replica that would propose the bootstrap, however many"
          + " pods are listed")
  void asksProposer() {
    listed = "01 a1 b1 c1 d1 e1 f1 g1 h1 i1 j1 k1 l1 m1 n1 o1 p1";
    search(1);
    actions.clear();
    search(1);
    assertFalse(sentTo('0').isEmpty());
  }

  @Test
  @DisplayName(
      "If the pod list shows a replica's own pod at a different address, the replica reports"
          + " the listed address")
  void saysWhereItsPodIs() {
    review(without(Configuration.NONE));
    policy.onListed(
        Listing.ofPods(List.of(new ListedPod("a1", "pod-a1", "node", member('z')))), now + 1);
    String text =
        policy.review(without(Configuration.NONE), false, wallMillis(), now + 2).progress().text();
    assertTrue(
        text.contains("The replica list has that pod at z. Correct or remove replica-address"),
        text);
  }

  @Test
  @DisplayName(
      "Until the Kubernetes API server first replies, a replica reports that it is waiting for the"
          + " server instead of reporting a wrong selector")
  void waitsForFirstAnswer() {
    String text =
        policy.review(without(Configuration.NONE), false, wallMillis(), now).progress().text();
    assertTrue(text.endsWith("Waiting for the first answer of the API server."), text);
  }

  @Test
  @DisplayName(
      "A replica reports that it is waiting for a listed peer that has not yet found itself in the"
          + " pod list")
  void namesStartingReplica() {
    listed = "a1 b1";
    reports(
        'b',
        Report.State.STARTING,
        Configuration.UNKNOWN_ORIGIN,
        Optional.empty(),
        () -> new ReportDetails(HOUR, HOUR, wallMillis(), false, 0, Optional.of("b1")));
    search(5);
    assertTrue(progress.contains("for b to find its own pod"), progress);
  }

  @Test
  @DisplayName("A replica does not join a cluster while its pod lookups fail, and warns only once")
  void waitsForApiServer() {
    failure = Optional.of("the API server refuses");
    runs("b1", Optional.of(member('b')));
    pass(
        10,
        time -> {
          calls('b', true, Inquiry.Notice.NONE, without(Configuration.NONE));
          return without(Configuration.NONE);
        });

    assertFalse(asksToJoin('b'));
    assertEquals(1, count(Decision.Warn.class));
    assertTrue(progress.contains("lookup of the list: the API server refuses"), progress);
  }

  @Test
  @DisplayName(
      "A closing leader cancels the grace period of its running jobs as soon as its pod is no"
          + " longer listed")
  void closesWithoutPod() {
    listed = "a1";
    policy.leave();
    pass(5, time -> leading("a", "", time));
    assertEquals(0, count(Decision.EndGrace.class));

    listed = "";
    pass(20, time -> leading("a", "", time));

    assertTrue(count(Decision.EndGrace.class) > 0);
  }

  @Test
  @DisplayName("A leader resigns and restarts as a new member when its pod is no longer listed")
  void leavesWithoutPod() {
    listed = "a1";
    pass(1, time -> leading("a", "", time));
    listed = "";
    pass(20, time -> leading("a", "", time));
    assertTrue(actions.contains(new Decision.Submit(new Input.ResignRequested(Optional.empty()))));
    assertTrue(count(Decision.EndGrace.class) > 0);
    review(without(cluster("a")));
    assertEquals(1, count(Decision.Restart.class));
  }

  @Test
  @DisplayName(
      "An idle leader fetches the pod list three times a minute, and immediately when a new"
          + " pod contacts it")
  void restsAsLeader() {
    listed = "a1 b1 c1";
    pass(65, time -> leading("abc", "bc", time));
    assertEquals(4, count(Decision.LookUp.class));
    calls('d', true, Inquiry.Notice.NONE, leading("abc", "bc", now));
    review(leading("abc", "bc", now));
    assertEquals(5, count(Decision.LookUp.class));
  }

  @Test
  @DisplayName("A leader without other members fetches the pod list once a second")
  void doesNotRestAlone() {
    listed = "a1";
    pass(60, time -> leading("a", "", time));
    assertEquals(60, count(Decision.LookUp.class));
  }

  @ParameterizedTest
  @CsvSource({"9, a1, 10", "24, a1, 4", "99, a1, 1", "99, a0, 5"})
  @DisplayName(
      "A replica fetches the pod list less often as the list grows, but retries sooner while"
          + " its own pod is missing")
  void slowsDownWithSize(int others, String own, long requests) {
    listed =
        IntStream.range(0, others)
            .mapToObj(index -> Character.toString(0x4E00 + index) + "1")
            .collect(Collectors.joining(" ", "", " " + own));
    search(10);
    assertEquals(requests, count(Decision.LookUp.class));
  }

  @Test
  @DisplayName(
      "A replica whose pod is listed late waits a few more seconds for a leader before reporting"
          + " that it is stalled")
  void isNotStalledWhenListedLate() {
    listed = "b1";
    search(20);
    listed = "a1 b1";
    search(5);
    assertFalse(stalled);
    search(5);
    assertTrue(stalled);
  }

  @Test
  @DisplayName("A replica ignores the late result of a lookup that it has abandoned")
  void ignoresLateResult() {
    NodeStatus outside = without(Configuration.NONE);
    listed = "a1 b1";
    search(200);
    long lookups = count(Decision.LookUp.class);
    while (count(Decision.LookUp.class) == lookups) {
      now += STEP;
      actions.addAll(policy.review(outside, false, wallMillis(), now).actions());
    }
    now += 6 * SECOND;
    review(outside);
    review(following('b', "Ab"));
    policy.onLookupFailed(new LookupFailure.Thrown("late", false), now);
    policy.onListed(Listing.ofPods(List.of()), now);
    review(following('b', "Ab"));
    assertEquals(0, count(Decision.Restart.class));
  }

  private List<Optional<String>> successors() {
    return actions.stream()
        .flatMap(action ->
            action instanceof Decision.Submit(Input.ResignRequested resign)
                ? Stream.of(resign.successor())
                : Stream.empty())
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    // members, those that answer, failure, seconds, successor, wanted members
    "abc, bc, 401, 3, b, ''",
    "abc, c, 401, 3, c, ''",
    "aB, b, 401, 3, '', Ab",
    "a, '', 401, 30, '', ''",
    "abc, bc, 401, 2, '', ''",
    "abc, bc, 503, 30, '', ''"
  })
  @DisplayName(
      "A leader hands over if the Kubernetes API server rejects the leader's token for two seconds"
          + " and another member can lead")
  void handsOverWithoutToken(
      String members,
      String answering,
      String reason,
      int seconds,
      String successor,
      String wanted) {
    failure = Optional.of(reason);
    pass(seconds, time -> leading(members, answering, time));
    assertEquals(successor.isEmpty() ? List.of() : List.of(Optional.of(successor)), successors());
    assertEquals(wanted, wanted());
    assertEquals(0, count(Decision.Restart.class));
  }

  @Test
  @DisplayName(
      "A leader whose pod lookups fail hands over if a joining replica's pod list does not include"
          + " the leader")
  void handsOverForApplicant() {
    failure = Optional.of("503");
    reports(
        'd',
        Report.State.EMPTY,
        Configuration.UNKNOWN_ORIGIN,
        Optional.empty(),
        () -> new ReportDetails(HOUR, HOUR, wallMillis(), false, 0, Optional.of("d1")));
    pass(
        3,
        time -> {
          calls('d', true, Inquiry.Notice.NONE, leading("abc", "bc", time));
          return leading("abc", "bc", time);
        });
    assertEquals(List.of(Optional.of("b")), successors());
  }

  @Test
  @DisplayName(
      "After a slow lookup has failed, a replica allows the next lookup more than twice as"
          + " much time before it retries")
  void outlastsGrowingDeadline() {
    NodeStatus outside = without(Configuration.NONE);
    var _ = policy.review(outside, false, wallMillis(), now);
    now += 4 * SECOND;
    policy.onLookupFailed(new LookupFailure.Thrown("no list within 4 s", false), now);
    List<Decision.Action> later = new ArrayList<>();
    for (long end = now + 9 * SECOND; now < end; now += STEP) {
      later.addAll(policy.review(outside, false, wallMillis(), now).actions());
    }
    assertEquals(1, later.stream().filter(Decision.LookUp.class::isInstance).count());
  }

  @ParameterizedTest
  @CsvSource({"abc, a1 b1 c1, 1", "abc, a1 b1 c0 c1, 1", "Abc, a1 b1 c1, 0"})
  @DisplayName(
      "A voting follower fetches the pod list once to learn the pod names of new members, but an"
          + " observer never fetches the list")
  void restsAsFollower(String members, String pods, long requests) {
    listed = pods;
    pass(600, time -> following('b', members));
    assertEquals(requests, count(Decision.LookUp.class));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "A replica backs off to six pod lookups per minute while its bootstrap is blocked or its"
          + " lookups fail")
  void backsOff(boolean fails) {
    listed = "a1 b1";
    search(1);
    failure = Optional.of("no reply").filter(reason -> fails);
    if (fails) {
      runs("b1", Optional.empty());
    }
    search(120);
    assertTrue(count(Decision.LookUp.class) < 40);
    actions.clear();
    search(60);
    assertEquals(6, count(Decision.LookUp.class));
    assertEquals("", wanted());
  }

  @Test
  @DisplayName(
      "A replica in a cluster keeps pod names only for members, and never keeps a name for an"
          + " address that two pods share")
  void knowsNames() {
    listed = "a1 b1 c0 c1 d1";
    search(1);
    assertEquals(
        Map.of("a", "pod-a1", "b", "pod-b1", "d", "pod-d1"),
        policy.review(without(Configuration.NONE), false, wallMillis(), now).podNames());
    assertEquals(
        Map.of("a", "pod-a1", "b", "pod-b1"),
        policy.review(following('b', "Ab"), false, wallMillis(), now).podNames());
  }
}
