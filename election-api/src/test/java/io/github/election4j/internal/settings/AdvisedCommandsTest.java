/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.election4j.Member;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
  @DisplayName("One group's command becomes the command that is built for many groups")
  void forManyGroups() {
    AdvisedCommands many = plain.ofManyGroups();
    Member v6 = Member.of("w", "[::1]:1").withPriority(10);
    for (AdvisedCommands one : List.of(plain, orders)) {
      for (Member member : List.of(W, v6, v6.asObserver(), W.withPriority(0).asObserver())) {
        assertEquals(many.add(many.stored(member)), forAlike(one.add(member)));
        assertEquals(many.replace(member), forAlike(one.replace(member)));
        assertEquals(many.move(member), forAlike(one.move(member)));
      }
      assertEquals(many.set(List.of(v6)), forAlike(one.set(List.of(v6))));
    }
  }

  @Test
  @DisplayName("For many groups, each command of a text is changed, and its sentences are kept")
  void keepsSentences() {
    String two = "See election members list. If it has moved, run '%s'. Or run: %s";
    String move = "election members move w=h:1 --groups FILE" + LEADER;
    String plainText = "It is not a voter; see election members list --group orders";

    assertEquals(
        two.formatted(move, plain.ofManyGroups().add(W)),
        forAlike(two.formatted(orders.move(W), orders.add(W))));
    assertEquals(plainText, forAlike(plainText));
  }

  @Test
  @DisplayName("A command names a custom transport, for one group and for many")
  void customTransport() {
    AdvisedCommands broker = new AdvisedCommands("orders", Optional.of("mqtt"));

    assertEquals(orders.move(W) + " --transport mqtt", broker.move(W));
    assertEquals(broker.ofManyGroups().add(W), forAlike(broker.add(W)));
  }

  private static String forAlike(String text) {
    return AdvisedCommands.forManyGroups(text, "orders", true);
  }

  @Test
  @DisplayName(
      "For groups that need different commands, a text keeps its command and names its group")
  void differentGroups() {
    assertEquals(
        orders.add(W) + " (this repairs only group 'orders'; each group needs its own command)",
        AdvisedCommands.forManyGroups(orders.add(W), "orders", false));
    assertEquals("It waits.", AdvisedCommands.forManyGroups("It waits.", "orders", false));
  }

  @Test
  @DisplayName("Two groups' commands are the same change if only the group and the rank differ")
  void changes() {
    Set<String> change = AdvisedCommands.changesIn(plain.add(W));

    assertEquals(change, AdvisedCommands.changesIn("Run: " + orders.add(W.withPriority(3))));
    assertEquals(change, AdvisedCommands.changesIn(orders.add(W) + ". Or: " + orders.add(W)));
    assertNotEquals(change, AdvisedCommands.changesIn(orders.add(W.withPriority(0))));
    assertNotEquals(change, AdvisedCommands.changesIn(orders.add(W.asObserver())));
    assertNotEquals(change, AdvisedCommands.changesIn(orders.replace(W)));
    assertNotEquals(change, AdvisedCommands.changesIn(orders.add(Member.of("w", "h:2"))));
  }

  @Test
  @DisplayName("A command for many groups names --groups, and says that it spreads the priorities")
  void manyGroups() {
    AdvisedCommands many = plain.ofManyGroups();
    String rest =
        " --groups FILE"
            + LEADER
            + " (list only the affected groups in FILE; their priorities are spread again, so"
            + " repeat any --priority that you chose)";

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
