/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The members, voters and quorums of a Configuration")
final class ConfigurationTest {

  private static final ConfigurationMember A = member("a", true);
  private static final ConfigurationMember B = member("b", true);
  private static final ConfigurationMember C = member("c", false);
  private static final ConfigurationMember MEMBER =
      new ConfigurationMember("a", "host:1", 3, true, 77);

  @Test
  @DisplayName(
      "A configuration copies the member list that it is given, and sorts the members by id")
  void ordersMembers() {
    List<ConfigurationMember> given = new ArrayList<>(List.of(C, A, B));
    Configuration configuration = new Configuration(ConfigurationId.FIRST, given);
    given.clear();
    assertEquals(List.of(A, B, C), configuration.members());
    assertThrows(UnsupportedOperationException.class, () -> configuration.members().clear());
    assertEquals(configuration, new Configuration(ConfigurationId.FIRST, List.of(A, B, C)));
  }

  @Test
  @DisplayName("A configuration refuses a duplicate member id, or more than MAX_MEMBERS members")
  void refusesMembers() {
    assertEquals(WireLimits.MAX_MEMBERS, voters(WireLimits.MAX_MEMBERS).members().size());
    assertThrows(IllegalArgumentException.class, () -> voters(WireLimits.MAX_MEMBERS + 1));
    for (List<ConfigurationMember> members :
        List.of(List.of(A, A), List.of(A, B, A), List.of(B, A, member("a", false)))) {
      IllegalArgumentException thrown =
          assertThrows(
              IllegalArgumentException.class,
              () -> new Configuration(ConfigurationId.FIRST, members));
      assertTrue(thrown.getMessage().contains("'a'"), thrown.getMessage());
    }
  }

  @Test
  @DisplayName("A configuration finds each member by its id, and returns empty for an unknown id")
  void findsMembers() {
    for (int size = 0; size < 10; size++) {
      Configuration configuration = voters(size);
      for (ConfigurationMember member : configuration.members()) {
        assertEquals(Optional.of(member), configuration.member(member.id()));
        assertTrue(configuration.names(member.id()));
        assertEquals(member.voter(), configuration.isVoter(member.id()));
        assertEquals(Optional.empty(), configuration.member(member.id() + "x"));
        assertFalse(configuration.names(member.id() + "x"));
      }
      assertFalse(configuration.names(""));
      assertFalse(configuration.isVoter("zzz"));
    }
  }

  @Test
  @DisplayName("The voters of a configuration are a sorted, unmodifiable set")
  void votersAreASet() {
    Configuration configuration =
        new Configuration(ConfigurationId.FIRST, List.of(member("0", false), A, B, C));
    Set<String> voters = configuration.voters();
    assertEquals(Set.of("a", "b"), voters);
    assertEquals(List.of("a", "b"), List.copyOf(voters));
    assertTrue(voters.contains("a") && !voters.contains("c") && !voters.contains("x"));
    assertThrows(UnsupportedOperationException.class, () -> voters.remove("a"));
    assertThrows(UnsupportedOperationException.class, () -> voters.add("c"));
    assertTrue(Configuration.NONE.voters().isEmpty());
    assertThrows(NoSuchElementException.class, () -> Configuration.NONE.voters().iterator().next());
  }

  @Test
  @DisplayName("A quorum is more than half of the voters, and does not include observers")
  void quorumSizes() {
    int[] expected = {1, 1, 2, 2, 3, 3, 4, 4};
    for (int size = 0; size < expected.length; size++) {
      assertEquals(expected[size], voters(size).quorum());
    }
    Configuration two = new Configuration(ConfigurationId.FIRST, List.of(A, B, C));
    assertEquals(2, two.quorum());
    assertFalse(two.isQuorum(Set.of("a", "c")));
    assertFalse(two.isQuorum(Set.of("a", "x", "y")));
    assertTrue(two.isQuorum(Set.of("a", "b")));
    assertFalse(voters(1).isQuorum(Set.of()));
    assertFalse(Configuration.NONE.isQuorum(Set.of()));
    assertFalse(Configuration.NONE.isQuorum(Set.of("a")));
  }

  @Test
  @DisplayName(
      "Two quorums always overlap if their configurations are equal or differ by one voter"
          + " (design, section 5)")
  void quorumsOfNeighboursIntersect() {
    for (int size = 1; size <= 6; size++) {
      assertQuorumsIntersect(voters(size), voters(size));
      assertQuorumsIntersect(voters(size), voters(size + 1));
    }
  }

  @Test
  @DisplayName("Configuration ids are ordered by term, then by version")
  void idsAreOrdered() {
    ConfigurationId older = new ConfigurationId(1, 9);
    ConfigurationId newer = new ConfigurationId(2, 1);
    assertTrue(newer.isNewerThan(older));
    assertTrue(new ConfigurationId(2, 2).isNewerThan(newer));
    assertFalse(newer.isNewerThan(newer));
    assertFalse(older.isNewerThan(newer));
    assertTrue(ConfigurationId.FIRST.isNewerThan(ConfigurationId.NONE));
  }

  private static void assertQuorumsIntersect(Configuration first, Configuration second) {
    for (Set<String> one : quorums(first)) {
      for (Set<String> other : quorums(second)) {
        Set<String> shared = new HashSet<>(one);
        shared.retainAll(other);
        assertFalse(shared.isEmpty(), () -> one + " and " + other);
      }
    }
  }

  private static List<Set<String>> quorums(Configuration configuration) {
    List<String> voters = List.copyOf(configuration.voters());
    List<Set<String>> quorums = new ArrayList<>();
    for (int bits = 0; bits < 1 << voters.size(); bits++) {
      Set<String> chosen = new HashSet<>();
      for (int i = 0; i < voters.size(); i++) {
        if ((bits & (1 << i)) != 0) {
          chosen.add(voters.get(i));
        }
      }
      if (configuration.isQuorum(chosen)) {
        quorums.add(chosen);
      }
    }
    return quorums;
  }

  private static Configuration voters(int count) {
    List<ConfigurationMember> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(member("m" + i, true));
    }
    return new Configuration(ConfigurationId.FIRST, members);
  }

  private static ConfigurationMember member(String id, boolean voter) {
    return new ConfigurationMember(id, "host:1", 1, voter, ConfigurationMember.UNKNOWN_IDENTITY);
  }

  @Test
  @DisplayName("A voter may lead, but a witness (priority 0) or an observer may not")
  void kinds() {
    ConfigurationMember voter = new ConfigurationMember("a", "h:1", 1, true, 0);
    assertEquals(MemberKind.VOTER, voter.kind());
    assertEquals("a", voter.describe());
    assertEquals("a (witness)", voter.withPriority(0).describe());
    assertEquals("a (observer)", voter.asVoter(false).describe());
    assertTrue(voter.mayLead());
    assertFalse(voter.withPriority(0).mayLead());
    assertFalse(voter.asVoter(false).mayLead());
  }

  @Test
  @DisplayName(
      "ConfigurationMember.isIdentified() is true once the member's identity is confirmed, with or"
          + " without a state directory")
  void identified() {
    assertFalse(MEMBER.withIdentity(ConfigurationMember.UNKNOWN_IDENTITY).isIdentified());
    assertFalse(MEMBER.withIdentity(ConfigurationMember.EXPECTED_IDENTITY).isIdentified());
    assertTrue(MEMBER.withIdentity(ConfigurationMember.VOLATILE_IDENTITY).isIdentified());
    assertTrue(MEMBER.isIdentified());
  }

  @Test
  @DisplayName(
      "The toString() output of a member, a sender or a vote record omits the secret"
          + " identity number, to keep the number out of logs")
  void identityIsSecret() {
    long identity = 0x1234_5678_9abc_def0L;
    ConfigurationMember member = new ConfigurationMember("a", "h:1", 1, true, identity);
    Configuration configuration = new Configuration(ConfigurationId.FIRST, List.of(member));
    VoteRecord record = new VoteRecord(VoteRecord.Ballot.NONE, configuration, 0, 1, identity);
    String shown = new Sender("a", 1, identity) + " " + record;
    assertFalse(shown.contains(Long.toString(identity)), shown);
    assertNotEquals(
        member.toString(), member.withIdentity(identity + 1).toString(), "told apart all the same");
  }

  @Test
  @DisplayName(
      "Copying a ConfigurationMember or a Configuration with one changed component preserves the"
          + " other components")
  void changes() {
    assertEquals(new ConfigurationMember("a", "host:1", 9, true, 77), MEMBER.withPriority(9));
    assertEquals(new ConfigurationMember("a", "host:1", 3, false, 77), MEMBER.asVoter(false));
    assertEquals(new ConfigurationMember("a", "host:1", 3, true, 78), MEMBER.withIdentity(78));
    Configuration both = new Configuration(ConfigurationId.FIRST, List.of(MEMBER, B));
    ConfigurationId id = new ConfigurationId(4, 2);
    assertEquals(new Configuration(id, both.members()), both.withId(id));
    assertEquals(
        new Configuration(
            ConfigurationId.FIRST, List.of(MEMBER.withIdentity(7), B.withIdentity(7))),
        both.mapMembers(member -> member.withIdentity(7)));
  }

  @Test
  @DisplayName(
      "ConfigurationMember.isAt() matches every spelling of the member's address, but does not"
          + " match other addresses")
  void spellingsOfAnAddress() {
    ConfigurationMember member = new ConfigurationMember("a", "[fd00::a]:7400", 1, true, 0);
    for (String same :
        List.of("[FD00:0:0:0:0:0:0:A]:7400", "[fd00::000a]:7400", "[fd00::0.0.0.10]:7400")) {
      assertTrue(member.isAt(same), same);
    }
    for (String other :
        List.of("[fd00::a0]:7400", "[fd00::a]:7401", "[fd00::a%2]:7400", "[:::]:7400", "")) {
      assertFalse(member.isAt(other), other);
    }
    assertTrue(new ConfigurationMember("a", "Host:1", 1, true, 0).isAt("host:1"));
  }
}
