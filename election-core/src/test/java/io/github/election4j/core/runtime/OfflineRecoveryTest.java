/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionRecovery;
import io.github.election4j.Member;
import io.github.election4j.Recovered;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Recovery;
import io.github.election4j.core.store.FileVoteStore;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import io.github.election4j.wire.WireLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Offline recovery of a cluster that has permanently lost its majority")
class OfflineRecoveryTest {

  private static final long MILLISECOND = 1_000_000;

  @TempDir Path directory;

  private static VoteRecord record(String self) {
    List<ConfigurationMember> members =
        List.of(
            new ConfigurationMember("a", "h:1", 1, true, 11),
            new ConfigurationMember("b", "h:2", 1, true, 12),
            new ConfigurationMember("c", "h:3", 1, true, 13));
    return new VoteRecord(
        new Ballot(7, Optional.of(self)),
        new Configuration(new ConfigurationId(7, 4), 99, members),
        150 * MILLISECOND,
        5,
        11);
  }

  private void save(String self) throws IOException {
    try (FileVoteStore store = FileVoteStore.open(directory, "g", self)) {
      store.save(record(self));
    }
  }

  private VoteRecord load(String self) throws IOException {
    try (FileVoteStore store = FileVoteStore.open(directory, "g", self)) {
      return store.load().orElseThrow();
    }
  }

  @Test
  @DisplayName(
      "Offline recovery raises the term above every fencing token that the lost cluster has issued")
  void termIsRaised() throws IOException {
    save("a");
    Recovered recovered =
        ElectionRecovery.replaceMembers(
            directory, List.of(Member.of("a", "h:1"), Member.of("d", "h:4")), Duration.ZERO);
    assertEquals("a", recovered.memberId());
    assertEquals("g", recovered.group());
    VoteRecord record = load("a");
    assertTrue(record.ballot().term() >= 1L << 40, () -> "term " + record.ballot().term());
    assertEquals(recovered.term(), record.ballot().term());
    assertEquals(Optional.empty(), record.ballot().vote());
    assertEquals(
        List.of("a", "d"),
        record.configuration().members().stream().map(ConfigurationMember::id).toList());
    assertEquals(99, record.configuration().origin());
    assertEquals(11, record.identity());
  }

  @Test
  @DisplayName(
      "Offline recovery stores the longest lease that the lost cluster may have granted, so that"
          + " no new leader becomes active too early")
  void promiseIsRespected() throws IOException {
    save("a");
    List<Member> alone = List.of(Member.of("a", "h:1"));
    ElectionRecovery.replaceMembers(directory, alone, Duration.ofMillis(10));
    assertEquals(2_000 * MILLISECOND, load("a").longestPromiseNanos(), "the default ceiling");
    ElectionRecovery.replaceMembers(directory, alone, Duration.ofSeconds(9));
    assertEquals(9_000 * MILLISECOND, load("a").longestPromiseNanos());
    ElectionRecovery.replaceMembers(directory, alone, Duration.ofSeconds(3));
    assertEquals(9_000 * MILLISECOND, load("a").longestPromiseNanos(), "the survivor's own");
  }

  @Test
  @DisplayName(
      "Offline recovery with the same member list gives all survivors the same configuration")
  void survivorsAgree(@TempDir Path other) throws IOException {
    save("a");
    try (FileVoteStore store = FileVoteStore.open(other, "g", "b")) {
      store.save(record("b"));
    }
    List<Member> members = List.of(Member.of("a", "h:1"), Member.of("b", "h:2"));
    ElectionRecovery.replaceMembers(directory, members, Duration.ZERO);
    ElectionRecovery.replaceMembers(other, members, Duration.ZERO);
    try (FileVoteStore store = FileVoteStore.open(other, "g", "b")) {
      assertEquals(load("a").configuration(), store.load().orElseThrow().configuration());
    }
  }

  @Test
  @DisplayName(
      "Offline recovery and start() both complete on an interrupted thread, and preserve the"
          + " interrupt status")
  void interrupted() throws Exception {
    List<Member> alone = List.of(Member.of("a", "a"));
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      ElectionBuilder builder =
          Clusters.configure(Election.builder("a").members(alone), Clusters.QUICK)
              .transport(network.transport())
              .stateDirectory(directory);
      for (int round = 0; round < 5; round++) {
        Thread.currentThread().interrupt();
        Election election = builder.start();
        assertTrue(Thread.interrupted());
        election.awaitLeader(Duration.ofSeconds(20));
        election.close();
        Thread.currentThread().interrupt();
        ElectionRecovery.replaceMembers(directory, alone, Duration.ZERO);
        assertTrue(Thread.interrupted());
      }
    }
  }

  @Test
  @DisplayName(
      "Offline recovery refuses a member list that omits the state directory's owner, and reports"
          + " the missing member id")
  void ownerMustStay() throws IOException {
    save("a");
    VoteRecord before = load("a");
    ElectionException refused =
        assertThrows(
            ElectionException.class,
            () ->
                ElectionRecovery.replaceMembers(
                    directory, List.of(Member.of("d", "h:4")), Duration.ZERO));
    assertTrue(refused.getMessage().contains("'a'"), refused.getMessage());
    assertEquals(before, load("a"));
  }

  @Test
  @DisplayName("Offline recovery refuses a state directory that is in use or has no vote record")
  void directoryMustBeFreeAndUsed() throws IOException {
    List<Member> alone = List.of(Member.of("a", "h:1"));
    ConfigurationException blank =
        assertThrows(
            ConfigurationException.class,
            () -> ElectionRecovery.replaceMembers(Path.of(""), alone, Duration.ZERO));
    assertEquals("stateDirectory", blank.faults().get(0).setting());
    assertThrows(
        ElectionException.class,
        () -> ElectionRecovery.replaceMembers(directory, alone, Duration.ZERO));
    save("a");
    try (FileVoteStore running = FileVoteStore.open(directory, "g", "a")) {
      assertTrue(running.load().isPresent());
      assertThrows(
          ElectionException.class,
          () -> ElectionRecovery.replaceMembers(directory, alone, Duration.ZERO));
    }
  }

  @Test
  @DisplayName(
      "Offline recovery refuses a vote record with the highest possible term, unless the operator"
          + " specifies an era (a range of terms)")
  void lastTerm() throws IOException {
    List<Member> alone = List.of(Member.of("a", "h:1"));
    spoil(WireLimits.MAX_TERM, record("a").configuration(), 150 * MILLISECOND);
    VoteRecord before = load("a");
    ElectionException refused =
        assertThrows(
            ElectionException.class,
            () -> ElectionRecovery.replaceMembers(directory, alone, Duration.ZERO));
    assertTrue(refused.getMessage().contains("Specify the new era"), refused.getMessage());
    assertEquals(before, load("a"));
    Recovered recovered =
        ElectionRecovery.replaceMembersInEra(directory, alone, Duration.ofSeconds(3), 1);
    assertEquals(1L << 40, recovered.term());
    assertEquals(1L << 40, load("a").ballot().term());
    assertEquals(3_000 * MILLISECOND, load("a").longestPromiseNanos());
    assertEquals(11, load("a").identity());
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, ElectionRecovery.LAST_ERA + 1})
  @DisplayName("Offline recovery refuses an era (a range of terms) whose number is out of bounds")
  void noEra(int era) throws IOException {
    save("a");
    List<Member> alone = List.of(Member.of("a", "h:1"));
    ConfigurationException refused =
        assertThrows(
            ConfigurationException.class,
            () -> ElectionRecovery.replaceMembersInEra(directory, alone, Duration.ZERO, era));
    assertEquals("era", refused.faults().get(0).setting());
  }

  @Test
  @DisplayName(
      "ElectionRecovery.LAST_ERA matches the highest range of terms that the state machine"
          + " supports")
  void lastEra() {
    assertEquals(Recovery.LAST_ERA, ElectionRecovery.LAST_ERA);
  }

  @Test
  @DisplayName(
      "Offline recovery skips a group whose first start failed before a vote record was saved")
  void failedFirstStart() throws IOException {
    FileVoteStore.open(directory, "failed", "a").close();
    List<Member> alone = List.of(Member.of("a", "h:1"));
    ElectionException refused = assertThrows(ElectionException.class, () -> recoverAll(alone));
    assertTrue(refused.getMessage().contains("holds no vote record yet"), refused.getMessage());
    save("a");
    assertEquals(List.of("g"), recoverAll(alone).stream().map(Recovered::group).toList());
    assertEquals("g", ElectionRecovery.replaceMembers(directory, alone, Duration.ZERO).group());
  }

  @Test
  @DisplayName(
      "Offline recovery of several groups assigns member priorities per group, and keeps explicit"
          + " priorities, including priority 0")
  void ranks() throws IOException {
    List<String> groups = List.of("g1", "g2", "g3", "g4");
    for (String group : groups) {
      try (FileVoteStore store = FileVoteStore.open(directory, group, "a")) {
        store.save(record("a"));
      }
    }
    Member a = Member.of("a", "h:1");
    Member b = Member.of("b", "h:2");
    Member c = Member.of("c", "h:3");
    List<Member> withWitness = List.of(a, b, c.withPriority(0));
    for (List<Member> given : List.of(withWitness, List.of(a, b, c))) {
      recoverAll(given);
      for (String group : groups) {
        assertEquals(Set.copyOf(Member.rankedFor(group, withWitness)), membersOf(group));
      }
    }
    List<Member> explicit = List.of(a.withPriority(7), b, c);
    recoverAll(explicit);
    for (String group : groups) {
      assertEquals(Set.copyOf(explicit), membersOf(group));
    }
    recoverAll(List.of(a.withPriority(0), b));
    recoverAll(List.of(a));
    assertEquals(Set.of(a), membersOf("g1"), "a witness that survives alone must lead");
  }

  @Test
  @DisplayName("Offline recovery of one group keeps a witness, unless the caller sets priorities")
  void witnessOfOneGroup() throws IOException {
    Member a = Member.of("a", "h:1");
    Member b = Member.of("b", "h:2");
    Member d = Member.of("d", "h:4");
    spoil(3, Configurations.bootstrap(List.of(a, b.withPriority(0))), 0);

    ElectionRecovery.replaceMembers(directory, List.of(a, b, d), Duration.ZERO);
    assertEquals(Set.of(a, b.withPriority(0), d), membersOf("g"));

    ElectionRecovery.replaceMembers(directory, List.of(a.withPriority(2), b), Duration.ZERO);
    assertEquals(Set.of(a.withPriority(2), b), membersOf("g"));
  }

  @Test
  @DisplayName("Survivors that have recorded different witnesses adopt the later configuration")
  void witnessHasMoved() throws IOException {
    Member a = Member.of("a", "h:1");
    Member b = Member.of("b", "h:2");

    Configuration earlier = recoveredFrom(4, List.of(a, b.withPriority(0)), List.of(a, b));
    Configuration later = recoveredFrom(6, List.of(a.withPriority(0), b), List.of(a, b));

    assertEquals(List.of(a.withPriority(0), b), Configurations.of(later));
    assertTrue(later.id().compareTo(earlier.id()) > 0, later + " after " + earlier);
  }

  private Configuration recoveredFrom(long version, List<Member> recorded, List<Member> wanted)
      throws IOException {
    spoil(7, Configurations.bootstrap(recorded).withId(new ConfigurationId(7, version)), 0);
    ElectionRecovery.replaceMembers(directory, wanted, Duration.ZERO);
    return load("a").configuration();
  }

  private List<Recovered> recoverAll(List<Member> members) {
    return ElectionRecovery.replaceMembersOfGroups(
        directory, Set.of(), members, Duration.ZERO, OptionalInt.empty());
  }

  private Set<Member> membersOf(String group) throws IOException {
    try (FileVoteStore store = FileVoteStore.open(directory, group, "a")) {
      return Set.copyOf(Configurations.of(store.load().orElseThrow().configuration()));
    }
  }

  private void spoil(long term, Configuration configuration, long promise) throws IOException {
    try (FileVoteStore store = FileVoteStore.open(directory, "g", "a")) {
      store.save(new VoteRecord(new Ballot(term, Optional.empty()), configuration, promise, 5, 11));
    }
  }
}
