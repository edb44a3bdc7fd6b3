/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Sender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Design, section 8. Each letter is an address, and the policy is that of {@code a}. */
@DisplayName("The policy of a replica")
class ReplicaPolicyTest {

  private static final long SECOND = 1_000_000_000;
  private static final long STEP = SECOND / 10;
  private static final long STALENESS = 10 * SECOND;
  private static final MachineSettings SETTINGS =
      MachineSettings.of(ElectionSettings.DEFAULTS, Duration.ZERO);

  private final ReplicaPolicy policy =
      new ReplicaPolicy(member('a'), "the list", STALENESS, SETTINGS);

  /** What the process at an address reports. The others refuse the connection. */
  private final Map<Character, Report> reports = new HashMap<>();

  private final List<Decision.Action> actions = new ArrayList<>();
  private String listed = "";
  private String progress = "";
  private long now;

  private static Member member(int letter) {
    return Member.of(Character.toString(letter), Character.toString(letter));
  }

  private static Sender sender(int letter) {
    return new Sender(Character.toString(letter), 1, -letter);
  }

  private void reports(char letter, Report.State state, Optional<Member> leader) {
    reports.put(letter, new Report(-letter, state, true, 0, Configuration.UNKNOWN_ORIGIN, leader));
  }

  /** Members in lower case vote, and those in upper case observe. */
  private static Configuration cluster(String members) {
    return new Configuration(
        new ConfigurationId(5, 5),
        -7,
        members
            .chars()
            .mapToObj(
                letter -> {
                  String id = Character.toString(Character.toLowerCase(letter));
                  return new ConfigurationMember(
                      id, id, 1, Character.isLowerCase(letter), -id.charAt(0));
                })
            .toList());
  }

  private static NodeStatus without(Configuration configuration) {
    return new NodeStatus(
        sender('a'),
        5,
        configuration,
        Optional.empty(),
        true,
        false,
        SETTINGS.timing(),
        Optional.empty());
  }

  private static NodeStatus leading(String members, String answering, long nowNanos) {
    Map<String, NodeStatus.Follower> followers = new HashMap<>();
    answering
        .chars()
        .forEach(
            letter ->
                followers.put(Character.toString(letter), new NodeStatus.Follower(nowNanos, true)));
    return new NodeStatus(
        sender('a'),
        5,
        cluster(members),
        Optional.of(new Leader("a", "a", 5)),
        true,
        false,
        SETTINGS.timing(),
        Optional.of(new NodeStatus.Leading(followers, false, false, true, false)));
  }

  private void pass(long seconds, Function<Long, NodeStatus> status) {
    for (long end = now + seconds * SECOND; now < end; now += STEP) {
      review(status.apply(now));
    }
  }

  private void review(NodeStatus status) {
    Decision decision = policy.review(status, false, now);
    progress = decision.progress();
    actions.addAll(decision.actions());
    for (Decision.Action action : decision.actions()) {
      if (action instanceof Decision.LookUp) {
        policy.onListed(listed.chars().mapToObj(ReplicaPolicyTest::member).toList(), now + 1);
      } else if (action instanceof Decision.Ask ask) {
        char letter = ask.peer().id().charAt(0);
        policy.onResult(
            ask.peer(),
            Optional.ofNullable(reports.get(letter))
                .map(report -> report.encode(sender(letter), 0)),
            now + 1);
      }
    }
  }

  private void search(long seconds) {
    pass(seconds, time -> without(Configuration.NONE));
  }

  /**
   * The members that it has last asked for, written as for {@link #cluster}; empty text for none.
   */
  private String wanted() {
    List<ConfigurationMember> members = List.of();
    for (Decision.Action action : actions) {
      if (action instanceof Decision.Submit(Input.FoundersChosen chosen)) {
        members = chosen.founders();
      } else if (action instanceof Decision.Submit(Input.MembersChosen chosen)) {
        members = chosen.members();
      }
    }
    StringBuilder text = new StringBuilder();
    members.forEach(
        each ->
            text.append(
                each.voter() ? each.id().charAt(0) : Character.toUpperCase(each.id().charAt(0))));
    return text.toString();
  }

  private long count(Class<? extends Decision.Action> type) {
    return actions.stream().filter(type::isInstance).count();
  }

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
    "b, until the list names its own address",
    "abc, for a reply from c",
    "'', it is empty"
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
  @DisplayName("counts an address that a partial answer has named for the staleness")
  void remembersPartialAnswers() {
    reports('b', Report.State.EMPTY, Optional.empty());
    for (int round = 0; round < 10; round++) {
      listed = "ac";
      search(1);
      listed = "ab";
      search(8);
    }

    assertEquals("", wanted());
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

    assertFalse(policy.review(without(cluster("aB")), false, now).left());
    assertTrue(policy.review(without(cluster("aB")), false, now + 4 * SECOND).left());
  }

  @Test
  @DisplayName("does nothing while it follows a leader")
  void isIdle() {
    NodeStatus following =
        new NodeStatus(
            sender('a'),
            5,
            cluster("abc"),
            Optional.of(new Leader("b", "b", 5)),
            true,
            false,
            SETTINGS.timing(),
            Optional.empty());

    Decision decision = policy.review(following, false, now);

    assertEquals(List.of(), decision.actions());
    assertFalse(decision.delayNanos().isPresent());
  }
}
