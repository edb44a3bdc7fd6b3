/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The assignment of priorities by Member.rankedFor() and Member.rankedEvenly()")
class RankedMembersTest {

  private static final int GROUPS = 20_000;

  private static List<Member> members(int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> Member.of("node-" + number, "10.0.0." + number + ":7400"))
        .toList();
  }

  private static List<String> order(int group, List<Member> members) {
    return Member.rankedFor("orders-" + group, members).stream().map(Member::id).toList();
  }

  private static void assertEven(Map<String, Integer> shares, int members, double total) {
    assertEquals(members, shares.size());
    shares.forEach((member, share) ->
        assertTrue(Math.abs(share * members / total - 1) < 0.1, () -> "uneven: " + shares));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 7})
  @Tag("thorough")
  @DisplayName(
      "Member.rankedFor() distributes the leaders of many groups evenly to within 10%, even after"
          + " a member has failed")
  void shares(int count) {
    List<Member> members = members(count);
    Map<String, Integer> first = new HashMap<>();
    Map<String, Integer> heirs = new HashMap<>();
    for (int group = 0; group < GROUPS; group++) {
      List<String> order = order(group, members);
      first.merge(order.getFirst(), 1, Integer::sum);
      if (order.getFirst().equals("node-0")) {
        heirs.merge(order.get(1), 1, Integer::sum);
      }
    }
    assertEven(first, count, GROUPS);
    assertEven(heirs, count - 1, first.get("node-0"));
  }

  @Test
  @DisplayName(
      "Member.rankedFor() returns the same order on every JVM, regardless of the order of its"
          + " input")
  void sameEverywhere() {
    List<Member> members = members(3);
    assertEquals(List.of("node-0", "node-1", "node-2"), order(17, members));
    assertEquals(order(17, members), order(17, members.reversed()));
  }

  @Test
  @DisplayName(
      "Member.rankedFor() keeps priority 0 for a witness, and assigns distinct positive priorities"
          + " to the other members")
  void priorities() {
    List<Member> members =
        List.of(
            Member.of("a", "a:1"),
            Member.of("b", "b:1").withPriority(0),
            Member.of("c", "c:1").withPriority(9));
    Map<String, Integer> priorities = new HashMap<>();
    Member.rankedFor("g", members).forEach(each -> priorities.put(each.id(), each.priority()));
    assertEquals(0, priorities.get("b"));
    assertTrue(priorities.get("a") >= 1 && priorities.get("a") <= 3);
    assertTrue(priorities.get("c") >= 1 && priorities.get("c") <= 3);
    assertTrue(!priorities.get("a").equals(priorities.get("c")));
  }

  private static List<String> groups(int count) {
    return IntStream.range(0, count).mapToObj(number -> "shard-" + number).toList();
  }

  /**
   * Counts, for each member, the groups in which the member has the rank {@code place}. Asserts
   * that these counts differ by at most one.
   */
  private static void assertWithinOne(
      Collection<List<Member>> groups, int place, List<Member> among) {
    LongSummaryStatistics shares =
        among.stream()
            .mapToLong(member ->
                groups.stream()
                    .filter(ranked -> ranked.get(place).id().equals(member.id()))
                    .count())
            .summaryStatistics();
    assertEquals(groups.size(), shares.getSum());
    assertTrue(shares.getMax() - shares.getMin() <= 1, () -> shares + " in " + groups);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 7})
  @Tag("thorough")
  @DisplayName(
      "Member.rankedEvenly() spreads the first and second ranks evenly, so the members'"
          + " group counts differ by at most one")
  void evenShares(int count) {
    List<Member> members = members(count);
    for (int groups = 0; groups <= 60; groups++) {
      Collection<List<Member>> ranked = Member.rankedEvenly(groups(groups), members).values();
      assertEquals(groups, ranked.size());
      assertWithinOne(ranked, 0, members);
      assertWithinOne(ranked, 1, members);
      for (Member failed : members) {
        assertWithinOne(
            ranked.stream().filter(group -> group.getFirst().id().equals(failed.id())).toList(),
            1,
            members.stream().filter(member -> !member.equals(failed)).toList());
      }
    }
  }

  @Test
  @DisplayName(
      "Member.rankedEvenly() does not depend on the order of its input, and leaves witnesses and"
          + " observers unchanged")
  void evenInAnyOrder() {
    List<Member> members = new ArrayList<>(members(3));
    List<Member> others =
        List.of(Member.of("o", "o:1").asObserver(), Member.of("w", "w:1").withPriority(0));
    members.addAll(others);
    Map<String, List<Member>> ranked = Member.rankedEvenly(groups(12), members);
    assertEquals(ranked, Member.rankedEvenly(groups(12).reversed(), members.reversed()));
    for (List<Member> group : ranked.values()) {
      assertEquals(List.of(3, 2, 1), group.stream().limit(3).map(Member::priority).toList());
      assertEquals(others, group.subList(3, 5));
    }
  }

  @Test
  @DisplayName(
      "Member.rankedEvenly() chooses the same preferred leader as Member.rankedFor() in over 95%"
          + " of 1,000 groups")
  void evenMovesFewLeaders() {
    List<Member> members = members(3);
    long moved =
        Member.rankedEvenly(groups(1000), members).entrySet().stream()
            .filter(group ->
                !group
                    .getValue()
                    .getFirst()
                    .equals(Member.rankedFor(group.getKey(), members).getFirst()))
            .count();
    assertTrue(moved < 50, () -> moved + " leaders move");
  }
}
