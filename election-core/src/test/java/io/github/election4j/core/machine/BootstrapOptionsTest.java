/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The check for bootstrap options that would let a minority form a second cluster")
class BootstrapOptionsTest {

  private static final String IDS = "abcdef";

  /** One letter for each member; a capital is an observer. */
  private static Configuration of(String letters) {
    return Configurations.bootstrap(
        letters
            .chars()
            .mapToObj(letter -> {
              String id = Character.toString(Character.toLowerCase(letter));
              return Character.isLowerCase(letter)
                  ? Member.of(id, id)
                  : new Member(id, id, 0, false);
            })
            .toList());
  }

  private static BootstrapOptions listed(String founders) {
    return new BootstrapOptions.Listed("a", of(founders), 1);
  }

  private static boolean allows(String founders, String current) {
    return listed(founders).allowMinorityBootstrap(of(current));
  }

  @Test
  @DisplayName(
      "A minority cannot bootstrap a second cluster from the initial member list as long as the"
          + " voters are unchanged")
  void unchanged() {
    for (String founders : List.of("a", "ab", "abc", "abcd", "abcde")) {
      assertFalse(allows(founders, founders), founders);
      assertFalse(allows(founders, founders + "XYZ"), founders);
    }
  }

  @Test
  @DisplayName(
      "A minority could bootstrap a second cluster once a quorum of the initial members is no"
          + " longer a majority of the current voters")
  void grown() {
    assertTrue(allows("a", "ab"));
    assertTrue(allows("a", "abc"));
    assertFalse(allows("ab", "abc"));
    assertTrue(allows("abc", "abcd"));
    assertFalse(allows("abcd", "abcde"));
  }

  @Test
  @DisplayName(
      "A minority could bootstrap a second cluster if the initial member list includes a former"
          + " voter that can complete a quorum")
  void replaced() {
    assertTrue(allows("abc", "acd"));
    assertTrue(allows("abc", "aBcd"));
    assertTrue(allows("abc", "bcd"));
    assertFalse(allows("abc", "a"));
  }

  @Test
  @DisplayName(
      "A minority could bootstrap a second cluster if a peer on the initial member list has moved"
          + " to another address")
  void moved() {
    assertTrue(listed("abc").allowMinorityBootstrap(at("a", "elsewhere")));
    assertFalse(listed("abc").allowMinorityBootstrap(at("elsewhere", "b")));
    BootstrapOptions spelled = new BootstrapOptions.Listed("a", at("a", "Host:7400"), 1);
    assertFalse(spelled.allowMinorityBootstrap(at("a", "host:7400")));
  }

  private static Configuration at(String ofA, String ofB) {
    return Configurations.bootstrap(
        List.of(Member.of("a", ofA), Member.of("b", ofB), Member.of("c", "c")));
  }

  @Test
  @DisplayName(
      "A member that is configured as an observer, or belongs to no cluster, is not considered"
          + " able to form a second cluster")
  void takesNoPart() {
    assertFalse(allows("Ab", "abcde"));
    assertFalse(allows("a", ""));
  }

  @Test
  @DisplayName(
      "allowMinorityBootstrap() agrees with a brute-force check of all quorums, for every"
          + " combination of initial and current voters")
  void allQuorums() {
    List<String> subsets = IntStream.range(1, 1 << IDS.length()).mapToObj(this::subset).toList();
    List<Set<String>> withA =
        subsets.stream().filter(ids -> ids.contains("a")).map(ids -> of(ids).voters()).toList();
    List<Configuration> lists = subsets.stream().map(BootstrapOptionsTest::of).toList();
    for (int minimum = 1; minimum <= 4; minimum++) {
      int least = minimum;
      for (Configuration founders : lists) {
        List<Set<String>> quorums =
            withA.stream()
                .filter(founders.voters()::containsAll)
                .filter(ids -> Quorum.isReached(founders, least, ids))
                .toList();
        for (Configuration current : lists) {
          assertEquals(
              !quorums.stream().allMatch(current::isQuorum),
              new BootstrapOptions.Listed("a", founders, least).allowMinorityBootstrap(current),
              () -> founders.voters() + " " + current.voters() + " " + least);
        }
      }
    }
  }

  private String subset(int bits) {
    return IntStream.range(0, IDS.length())
        .filter(index -> (bits >> index & 1) == 1)
        .mapToObj(index -> IDS.substring(index, index + 1))
        .collect(Collectors.joining());
  }

  @Test
  @DisplayName(
      "With member discovery, a minority could bootstrap a second cluster if the expected member"
          + " count is less than a majority of the voters")
  void discovered() {
    BootstrapOptions three = new BootstrapOptions.Discovered(3);
    assertFalse(three.allowMinorityBootstrap(Configuration.NONE));
    assertFalse(three.allowMinorityBootstrap(of("xyz")));
    assertFalse(three.allowMinorityBootstrap(of("abcde")));
    assertTrue(three.allowMinorityBootstrap(of("abcdef")));
  }

  @Test
  @DisplayName(
      "mayBeReplacingFounder() returns true only if the current voters are all but one of the"
          + " initial members")
  void replacing() {
    assertTrue(listed("abc").mayBeReplacingFounder(of("ab")));
    assertTrue(listed("abc").mayBeReplacingFounder(of("abC")));
    assertFalse(listed("abc").mayBeReplacingFounder(of("ad")));
    assertFalse(listed("abcde").mayBeReplacingFounder(of("abc")));
  }
}
