/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Effect.MembersOutcome;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The leader is {@code a}. Each member begins at port 1, and moves to port 2. */
@DisplayName("Design, section 5: voters get new addresses one at a time")
class MoveTest {

  private static MachineDriver leader(String... ids) {
    MachineDriver a = MachineDriver.of(ids).elect("b");
    rounds(a, a.others().toArray(String[]::new));
    return a;
  }

  private static void move(MachineDriver a, String... ids) {
    List<String> movers = List.of(ids);
    a.step(
        new Input.MembersProposed(
            a.members().stream()
                .map(one ->
                    Member.of(one.id(), one.id() + (movers.contains(one.id()) ? ":2" : ":1")))
                .toList()));
  }

  private static void rounds(MachineDriver a, String... replying) {
    for (int round = 0; round < 8; round++) {
      a.pass(MachineDriver.HEARTBEAT);
      Stream.of(replying).forEach(a::acknowledge);
    }
  }

  private static List<String> moved(MachineDriver a) {
    return a.configuration().members().stream()
        .filter(member -> member.address().endsWith(":2"))
        .map(ConfigurationMember::id)
        .toList();
  }

  private static MembersOutcome outcome(MachineDriver a) {
    return a.effects(Effect.MembersProgress.class).getLast().outcome();
  }

  @Test
  @DisplayName("The next voter moves when the previous one has replied, and the leader moves last")
  void inOrder() {
    MachineDriver a = leader("a", "b", "c");

    move(a, "a", "b", "c");
    assertEquals(List.of("b"), moved(a));
    a.acknowledge("b");
    assertEquals(List.of("b", "c"), moved(a));
    rounds(a, "b", "c");

    assertEquals(List.of("a", "b", "c"), moved(a));
    assertEquals(MembersOutcome.DONE, outcome(a));
  }

  @Test
  @DisplayName("Wrong addresses cost only one voter, so the leader stays and can undo the change")
  void wrongAddresses() {
    MachineDriver a = leader("a", "b", "c");

    move(a, "a", "b", "c");
    rounds(a, "c");
    assertEquals(List.of("b"), moved(a));
    assertTrue(a.isActive());

    move(a);
    rounds(a, "c");
    assertEquals(List.of(), moved(a));
    assertEquals(MembersOutcome.DONE, outcome(a));
  }

  @Test
  @DisplayName("While one of three voters is down, it can move, but the other follower waits")
  void whileOneIsDown() {
    MachineDriver a = leader("a", "b", "c");
    rounds(a, "b");

    move(a, "b", "c");
    rounds(a, "b");
    assertEquals(List.of("c"), moved(a));

    rounds(a, "b", "c");
    assertEquals(List.of("b", "c"), moved(a));
  }

  @Test
  @DisplayName("Two voters can move, although a quorum needs both")
  void twoVoters() {
    MachineDriver a = leader("a", "b");

    move(a, "a", "b");
    rounds(a, "b");

    assertEquals(List.of("a", "b"), moved(a));
    assertEquals(MembersOutcome.DONE, outcome(a));
  }

  @Test
  @DisplayName("The leader publishes a new address before it sends the heartbeats that announce it")
  void publishesFirst() {
    MachineDriver a = leader("a", "b", "c").withSlowDisk();
    move(a, "b");

    a.diskAnswers();

    assertTrue(
        a.position(Effect.Publish.class) < a.position(Effect.Call.class),
        a.lastEffects()::toString);
  }
}
