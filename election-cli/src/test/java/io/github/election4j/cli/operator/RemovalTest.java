/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.Member;
import io.github.election4j.wire.ControlReply.PeersReply;
import io.github.election4j.wire.PeerReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The removal of a voter")
class RemovalTest {

  private static final MemberAnswer LEADER = Answers.leader("a", 4);

  @Test
  @DisplayName(
      "The removal of a healthy voter is postponed until the replacement member has become a voter")
  void addsFirst() {
    assertEquals(
        Optional.of(members("a", "b", "d", "c")),
        removalFor("a", "b", "d").preparation(leaderWith(Optional.empty())));
  }

  @Test
  @DisplayName("The removal of an unreachable voter does not wait for the replacement member")
  void unreachable() {
    assertEquals(
        Optional.empty(),
        removalFor("a", "b", "d").preparation(leaderWith(Optional.of("connection refused"))));
  }

  @Test
  @DisplayName(
      "The removal of a voter is not postponed if all remaining members are already voters")
  void nothingToAdd() {
    assertEquals(Optional.empty(), removalFor("a", "b").preparation(leaderWith(Optional.empty())));
  }

  @Test
  @DisplayName(
      "A move is left to a leader that withholds its peer report, which refuses the change")
  void moveWithoutReport() {
    List<Member> moved = Stream.of("a", "b", "c").map(id -> Member.of(id, "new:" + id)).toList();
    Removal removal = new Removal(LEADER.status().orElseThrow().configuration(), moved);
    assertThrows(
        IllegalArgumentException.class,
        () -> removal.requireMajorityInPlace(leaderWith(Optional.empty())));
    assertDoesNotThrow(() -> removal.requireMajorityInPlace(LEADER));
  }

  /**
   * Returns the {@code Removal} for a membership change from the voters {@code a}, {@code b} and
   * {@code c} to the members {@code wanted}.
   */
  private static Removal removalFor(String... wanted) {
    return new Removal(LEADER.status().orElseThrow().configuration(), members(wanted));
  }

  private static List<Member> members(String... ids) {
    return Stream.of(ids).map(id -> Member.of(id, "h:" + id)).toList();
  }

  private static MemberAnswer leaderWith(Optional<String> troubleOfC) {
    PeerReport.Contact recent = new PeerReport.Contact(OptionalLong.of(1), OptionalLong.of(1));
    List<PeerReport> peers =
        List.of(
            new PeerReport("b", "h:b", recent, Optional.empty(), false),
            new PeerReport("c", "h:c", recent, troubleOfC, false));
    return LEADER.with(new PeersReply("a", Optional.empty(), peers, Map.of()));
  }
}
