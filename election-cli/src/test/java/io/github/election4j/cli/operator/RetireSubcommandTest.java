/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The election retire subcommand")
class RetireSubcommandTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();

  @TempDir private Path folder;
  private Path state;

  @BeforeEach
  void recordGroups() throws Exception {
    state = folder.resolve("a");
    String address = FreePorts.nextAddress();
    Election.closeAll(
        Election.startAll(
            IntStream.rangeClosed(1, 8)
                .mapToObj(number ->
                    Election.builder("a")
                        .member("a", address)
                        .group("g" + number)
                        .transport("socket")
                        // A close that times out returns before the state directory is free.
                        .closeTimeout(Await.TIMEOUT)
                        .stateDirectory(state))
                .toList()));
  }

  private int retire(String... more) {
    output.reset();
    messages.reset();
    List<String> words = new ArrayList<>(List.of("retire", "--state", state.toString()));
    words.addAll(List.of(more));
    Terminal terminal = new Terminal(output, messages);
    return Commands.run(
        new CommandLine(List.of(new RetireSubcommand()), terminal, Map.of("ELECTION_GROUP", "g1")),
        words);
  }

  @Test
  @DisplayName(
      "election retire removes the given groups from the state directory, and reports any"
          + " groups that were not found")
  void given() throws Exception {
    Path file = Files.writeString(folder.resolve("groups"), "g3\ng4\ng9\n");
    assertEquals(0, retire("--group", "g2", "--groups", file.toString()), this::messages);
    assertWording("retire: done", output());

    assertWording("retire: unknown group", messages());
    assertEquals(0, retire("--group", "g2"));
    assertWording("retire: none", output());
    assertEquals(0, retire("--list"));
    assertEquals("g1\ng5\ng6\ng7\ng8\n", output());
  }

  @Test
  @DisplayName(
      "election retire --all-except removes all groups except the given groups, but removes"
          + " nothing if a given group is missing")
  void allExcept() throws Exception {
    assertEquals(1, retire("--all-except", "--group", "g1", "--group", "g22"));
    assertWording("retire: unknown group to keep", messages());
    assertEquals(0, retire("--all-except", "--group", "g1", "--group", "g2"), this::messages);
    assertTrue(output().contains(" 6 groups ('g3', 'g4', 'g5', 'g6', 'g7', ...)"), this::output);
    assertEquals(List.of("g1", "g2"), Election.groupsOnRecord(state));
  }

  @Test
  @DisplayName("election retire requires explicit groups, and ignores ELECTION_GROUP")
  void noDefault() throws Exception {
    assertEquals(2, retire());
    assertEquals(2, retire("--all-except"));
    assertEquals(2, retire("--list", "--group", "g1"));
    assertEquals(8, Election.groupsOnRecord(state).size());
  }

  @Test
  @DisplayName("election retire refuses a missing state directory, and does not create it")
  void noState() throws Exception {
    state = folder.resolve("mistyped");
    assertEquals(1, retire("--group", "g1"));
    assertWording("retire: no state", messages());
    assertEquals(0, retire("--list"));
    assertWording("retire: empty list", messages());
    assertFalse(Files.exists(state));
  }

  private String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  private String messages() {
    return messages.toString(StandardCharsets.UTF_8);
  }
}
