/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Member;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("New addresses for all voters, over sockets")
class MovesTest {

  private static final Duration POLL = Duration.ofMillis(50);

  private final List<Election> running = new ArrayList<>();
  private List<Member> members = List.of();
  private List<Election> leaders = List.of();

  @TempDir private Path folder;

  @AfterEach
  void closeAll() {
    Election.closeAll(running);
  }

  private void bootstrap(int voters, int groups) {
    members = atFreePorts(voters);
    for (Member member : members) {
      running.addAll(
          Election.startAll(
              IntStream.range(0, groups).mapToObj(group -> builder(member.id(), group)).toList()));
    }
    Await.until(
        "each group has a leader",
        () -> running.stream().filter(Election::isLeader).count() == groups);
    leaders = running.stream().filter(Election::isLeader).toList();
  }

  private ElectionBuilder builder(String id, int group) {
    return (members.size() == 1 ? StallProof.soleVoter(id) : StallProof.member(id))
        .group("g" + group)
        .members(members)
        .stateDirectory(folder.resolve(id));
  }

  private static List<Member> atFreePorts(int voters) {
    return Stream.of("a", "b", "c")
        .limit(voters)
        .map(id -> Member.of(id, FreePorts.nextAddress()))
        .toList();
  }

  /** Returns how many of the leader's members have their address of {@code list}. */
  private static long countAt(List<Member> list, Election leader) {
    List<String> addresses = list.stream().map(Member::address).toList();
    return leader.status().members().stream()
        .map(Member::address)
        .filter(addresses::contains)
        .count();
  }

  /** The leader notices the wrong address only after it has had the chance to move more voters. */
  private static void assertOnlyOneMoves(List<Member> mistyped, Election leader) {
    Await.until(
        "a moved voter is unreachable",
        () ->
            countAt(mistyped, leader) > 0
                && leader.status().peers().stream().anyMatch(peer -> peer.trouble().isPresent()),
        leader::status);
    assertEquals(1, countAt(mistyped, leader));
    assertTrue(leader.isLeader());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @DisplayName("After updateMembers() with mistyped ports, the leader can restore the addresses")
  void mistypedUpdate(int groups) throws Exception {
    bootstrap(3, groups);
    List<Member> mistyped = atFreePorts(3);

    for (Election leader : leaders) {
      assertThrows(
          TimeoutException.class, () -> leader.updateMembers(mistyped, Duration.ofSeconds(1)));
      assertOnlyOneMoves(mistyped, leader);

      leader.updateMembers(members, Await.TIMEOUT);
      assertEquals(3, countAt(members, leader));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @DisplayName("A cluster survives a supplier with mistyped ports, until the supplier is corrected")
  void mistypedSupplier(int groups) {
    bootstrap(3, groups);
    List<Member> mistyped = atFreePorts(3);
    AtomicReference<List<Member>> supplied = new AtomicReference<>(mistyped);

    running.forEach(member -> member.syncMembers(supplied::get, POLL));
    leaders.forEach(leader -> assertOnlyOneMoves(mistyped, leader));

    supplied.set(members);
    for (Election member : running) {
      Await.until(
          "it is well",
          () -> countAt(members, member) == 3 && member.health().ready(),
          member::status);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "3, 1", "1, 2", "2, 2", "3, 2"})
  @DisplayName("One, two or three voters can all be given other names for their addresses")
  void aliases(int voters, int groups) throws Exception {
    bootstrap(voters, groups);
    List<Member> renamed =
        members.stream()
            .map(old -> Member.of(old.id(), old.address().replace("127.0.0.1", "localhost")))
            .toList();

    for (Election leader : leaders) {
      assertEquals(0, countAt(renamed, leader));
      leader.updateMembers(renamed, Await.TIMEOUT);
      assertEquals(voters, countAt(renamed, leader));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @DisplayName("election members set refuses mistyped ports, and moves nobody")
  void commandRefuses(int groups) {
    bootstrap(3, groups);
    List<String> words = new ArrayList<>(List.of("members", "set"));
    atFreePorts(3).forEach(member -> words.add(member.id() + "=" + member.address()));
    members.forEach(
        member -> words.addAll(List.of("--member", member.id() + "=" + member.address())));
    IntStream.range(0, groups).forEach(group -> words.addAll(List.of("--group", "g" + group)));
    ByteArrayOutputStream text = new ByteArrayOutputStream();

    int status =
        Commands.runPatiently(
            new CommandLine(List.of(new MembersSubcommand()), new Terminal(text, text), Map.of()),
            words);

    assertEquals(1, status, () -> text.toString(StandardCharsets.UTF_8));
    leaders.forEach(leader -> assertEquals(3, countAt(members, leader)));
  }
}
