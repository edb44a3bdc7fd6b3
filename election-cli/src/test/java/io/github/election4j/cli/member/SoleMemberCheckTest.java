/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.cli.testkit.StallProof;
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
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("election run --check, for a member beyond loopback that lists only itself")
class SoleMemberCheckTest {

  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();

  @TempDir private Path folder;

  private int check(int groups, String... more) {
    List<String> words =
        new ArrayList<>(List.of("run", "--check", "--trusted-network", "--id", "a"));
    words.addAll(List.of("--member", "a=192.0.2.1:7400", "--state", state().toString()));
    IntStream.range(0, groups).forEach(group -> words.addAll(List.of("--group", "g" + group)));
    words.addAll(List.of(more));
    messages.reset();
    Terminal terminal = new Terminal(new ByteArrayOutputStream(), messages);
    return Commands.run(new CommandLine(List.of(new RunSubcommand()), terminal, Map.of()), words);
  }

  private Path state() {
    return folder.resolve("state");
  }

  private void assertRefused(int groups, String group) {
    assertEquals(2, check(groups));
    String text = messages.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
    assertTrue(text.contains("group '" + group + "', because it lists only itself"), text);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @DisplayName("A new member needs --joining or --minimum-founders 1")
  void newMember(int groups) {
    assertRefused(groups, "g0");
    assertEquals(0, check(groups, "--joining"), messages::toString);
    assertEquals(0, check(groups, "--minimum-founders", "1"), messages::toString);
    assertFalse(Files.exists(state()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @DisplayName("The groups of an existing state directory pass, but an added group is refused")
  void existingMember(int groups) {
    String address = FreePorts.nextAddress();
    List<Election> running =
        Election.startAll(
            IntStream.range(0, groups)
                .mapToObj(group -> StallProof.soleVoter("a").group("g" + group))
                .map(builder -> builder.member("a", address).stateDirectory(state()))
                .toList());
    try {
      Await.until("it leads", () -> running.stream().allMatch(Election::isLeader));
      assertEquals(0, check(groups), messages::toString);
    } finally {
      Election.closeAll(running);
    }

    assertEquals(0, check(groups), messages::toString);
    assertRefused(groups + 1, "g" + groups);
  }
}
