/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Member;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The commands that messages advise")
class AdvisedCommandsTest {

  private static final String LEADER = " --member LEADER=HOST:PORT";
  private static final Member W = Member.of("w", "h:1");

  private final AdvisedCommands plain = new AdvisedCommands("default");
  private final AdvisedCommands orders = new AdvisedCommands("orders");

  private static void assertCommand(String words, String command) {
    assertEquals("election members " + words + LEADER, command);
  }

  @Test
  @DisplayName("A command for an ordinary voter of the default group has no further option")
  void ordinary() {
    assertCommand("add w=h:1", plain.add(W));
    assertCommand("replace w w=h:1", plain.replace(W));
  }

  @Test
  @DisplayName("A command has the group, and the role if its verb accepts a role")
  void roleAndGroup() {
    assertCommand("add w=h:1 --priority 0 --group orders", orders.add(W.withPriority(0)));
    assertCommand(
        "replace w w=h:1 --priority 5 --observer --group orders",
        orders.replace(W.withPriority(5).asObserver()));
    assertCommand("move w=h:1 --group orders", orders.move(W.withPriority(0)));
    assertCommand(
        "set w=h:1 x=h:2 --group orders",
        orders.set(List.of(W.asObserver(), Member.of("x", "h:2"))));
    assertCommand(
        "add w=h:1 --priority 0", plain.addVoter(new ConfigurationMember("w", "h:1", 0, false, 7)));
  }

  @Test
  @DisplayName(
      "An address that a shell would expand is quoted, and a hidden address is a placeholder")
  void addresses() {
    assertCommand("add 'w=[::1]:7400'", plain.add(Member.of("w", "[::1]:7400")));
    assertCommand("add w=HOST:PORT", plain.add(Member.of("w", "")));
  }

  @Test
  @DisplayName("For several groups, one group's text ends before the clause of its first command")
  void withoutCommands() {
    String pointer = "for advice on all groups, see election status --all --groups FILE";
    String two = "It waits. It has moved. Run '%s'. Or run: %s";
    String plainText = "It is not a voter; see election members list";

    assertEquals(
        "It waits. It has moved; " + pointer,
        AdvisedCommands.withoutCommands(two.formatted(orders.move(W), orders.add(W))));
    assertEquals(
        "It waits. It has no vote; " + pointer,
        AdvisedCommands.withoutCommands("It waits. It has no vote; run: " + plain.replace(W)));
    assertEquals(plainText, AdvisedCommands.withoutCommands(plainText));
  }

  @Test
  @DisplayName("A command for many groups names --groups, and says that it spreads the priorities")
  void manyGroups() {
    AdvisedCommands many = AdvisedCommands.MANY_GROUPS;
    String rest =
        " --groups FILE"
            + LEADER
            + " (list only the affected groups in FILE; their priorities are spread again)";

    assertEquals(
        "election members add w=h:1 --priority 5 --observer" + rest,
        many.add(W.withPriority(5).asObserver()));
    assertEquals(
        "election members replace w w=h:1 --priority 0" + rest, many.replace(W.withPriority(0)));
    assertEquals("election members replace w w=h:1" + rest, many.replace(W.withPriority(3)));
    assertEquals(
        "election members add w=h:1" + rest,
        many.addVoter(new ConfigurationMember("w", "h:1", 3, false, 7)));
  }
}
