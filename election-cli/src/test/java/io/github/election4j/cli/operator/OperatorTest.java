/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static io.github.election4j.cli.testkit.Golden.awaitWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The admin subcommands resign, transfer and reset")
class OperatorTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
  private final CommandLine commandLine =
      new CommandLine(
          List.of(AdminSubcommand.resign(), AdminSubcommand.transfer(), AdminSubcommand.reset()),
          new Terminal(output, messages),
          Map.of());

  @TempDir private Path folder;
  private String address;

  @BeforeEach
  void chooseAddress() throws Exception {
    address = FreePorts.nextAddress();
  }

  private Election start(AllowAdmin allowAdmin) throws Exception {
    Election election =
        StallProof.soleVoter("a")
            .member("a", address)
            .stateDirectory(folder)
            .allowAdmin(allowAdmin)
            .start();
    Await.until("it leads", election::isLeader);
    return election;
  }

  @Test
  @DisplayName(
      "election resign and election reset succeed against a running member and print the result")
  void done() throws Exception {
    try (Election election = start(AllowAdmin.LOOPBACK)) {
      long term = election.status().term();
      assertEquals(0, run("resign"), this::messages);
      assertWording("admin: resigned", output().replaceAll("\\d+", "N"));
      assertTrue(election.status().term() > term);

      output.reset();
      assertEquals(0, run("transfer", "--to", "a"), this::messages);
      assertWording("admin: transfer to the leader", output().replaceAll("\\d+", "N"));

      output.reset();
      assertEquals(0, run("reset", "--id", "a", "--json"));
      assertWording("admin: reset", output());
      assertEquals("", messages());
    }
  }

  @Test
  @DisplayName("election transfer moves the leadership to the given member")
  void transfers() throws Exception {
    String other = FreePorts.nextAddress();
    try (Election a = startOfTwo("a", other);
        Election b = startOfTwo("b", other)) {
      Await.until(
          "one leads, and the other follows", () -> a.health().ready() && b.health().ready());
      Election leader = a.isLeader() ? a : b;
      Election next = a.isLeader() ? b : a;
      // Returns when both voters have confirmed the last configuration of the bootstrap. Until
      // then, the leader refuses a transfer if the confirmation takes more than one heartbeat.
      leader.updateMembers(leader.status().members(), Await.TIMEOUT);
      assertEquals(
          0,
          run("transfer", "--to", next.status().memberId(), "--member", "b=" + other),
          this::messages);
      // The command returns when the successor is elected, which can be before it is active.
      Await.until("the successor is active", next::isLeader);
    }
  }

  private Election startOfTwo(String id, String addressOfB) {
    return StallProof.member(id)
        .member("a", address)
        .member("b", addressOfB)
        .stateDirectory(folder.resolve(id))
        .start();
  }

  @ParameterizedTest
  @EnumSource(
      value = AllowAdmin.class,
      names = {"NONE", "TLS"})
  @DisplayName(
      "An admin command prints the reason and exits with status 1 if the member does not"
          + " accept admin commands from the client")
  void refused(AllowAdmin allowAdmin) throws Exception {
    try (Election election = start(allowAdmin)) {
      long term = election.status().term();
      for (List<String> words :
          List.of(
              List.of("resign"), List.of("transfer", "--to", "a"), List.of("reset", "--id", "a"))) {
        messages.reset();
        assertEquals(1, run(words.toArray(String[]::new)));
        assertWording(
            "admin: not allowed by " + allowAdmin,
            messages().replace("election " + words.get(0), "COMMAND"));
      }
      assertEquals("", output());
      assertTrue(election.isLeader());
      assertEquals(term, election.status().term());
    }
  }

  @Test
  @DisplayName(
      "An admin command prints the reason and exits with status 1 if no member is reachable")
  void nobody() throws Exception {
    // Poll, because the command searches for the leader until the timeout expires, and reports a
    // different reason if a machine stall uses up the timeout.
    awaitWording(
        "admin: none reachable",
        () -> {
          messages.reset();
          assertEquals(1, run("resign", "--timeout", "500ms"));
          return withoutReason(messages());
        });

    assertTrue(messages.toString(StandardCharsets.UTF_8).lines().allMatch(this::fits), messages());
    messages.reset();
    assertEquals(1, run("reset", "--id", "a", "--json"));
    assertWording("admin: no answer", withoutReason(output()));

    assertEquals("", messages());
  }

  @Test
  @DisplayName(
      "An admin command for the wrong group prints a single error message that identifies the"
          + " option to correct")
  void otherGroup() throws Exception {
    try (Election election = start(AllowAdmin.LOOPBACK)) {
      assertEquals(1, run("resign", "--group", "other"));
      assertWording("admin: other group", messages());
      assertEquals(1, messages().lines().count(), messages());
      assertTrue(election.isLeader());
    }
  }

  @Test
  @DisplayName(
      "election reset for the group in ELECTION_GROUP is refused by a member of the group"
          + " 'default', and the message names the group")
  void otherGroupInEnvironment() throws Exception {
    CommandLine withVariable =
        new CommandLine(
            List.of(AdminSubcommand.reset()),
            new Terminal(output, messages),
            Map.of("ELECTION_GROUP", "orders"));
    try (Election election = start(AllowAdmin.LOOPBACK)) {
      assertEquals("default", election.status().group());
      long term = election.status().term();

      List<String> words = List.of("reset", "--id", "a", "--member", "a=" + address);
      assertEquals(1, Commands.runPatiently(withVariable, words), this::output);

      assertTrue(messages().contains("'orders'"), messages());
      assertWording("admin: other group in ELECTION_GROUP", messages());
      assertTrue(election.isLeader());
      assertEquals(term, election.status().term());
    }
  }

  /** Masks the reason for a refused connection, which differs between operating systems. */
  private static String withoutReason(String text) {
    return text.replaceAll("(member 'a': )[^;]*", "$1...");
  }

  private boolean fits(String line) {
    return line.length() <= 80;
  }

  private int run(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--member", "a=" + address));
    return Commands.runPatiently(commandLine, all);
  }

  private String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  /** Returns the messages with wrapped lines joined. */
  private String messages() {
    return messages.toString(StandardCharsets.UTF_8).replaceAll("\\n  +", " ");
  }
}
