/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The election recover subcommand")
class RecoverSubcommandTest {

  private static final String CONSENT = "--yes-i-understand-this-can-split-the-cluster";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
  private final CommandLine commandLine =
      new CommandLine(List.of(new RecoverSubcommand()), new Terminal(output, messages), Map.of());

  private final List<String> gone = List.of(FreePorts.nextAddress(), FreePorts.nextAddress());

  @TempDir private Path folder;
  private Path state;
  private String a;
  private String b;

  @BeforeEach
  void chooseAddresses() throws Exception {
    a = FreePorts.nextAddress();
    b = FreePorts.nextAddress();
    state = folder.resolve("a");
  }

  /** Starts one of three initial members. The other two members never run. */
  private Election survivor() {
    return start(
        Election.builder("a")
            .member("a", a)
            .member("b", gone.getFirst())
            .member("c", gone.getLast()),
        "a");
  }

  private Election start(ElectionBuilder builder, String id) {
    return configure(builder, id).start();
  }

  /** A close that times out returns before the port and the state directory are free. */
  private ElectionBuilder configure(ElectionBuilder builder, String id) {
    return builder
        .transport("socket")
        .rehearse(false)
        .closeTimeout(Await.TIMEOUT)
        .stateDirectory(folder.resolve(id));
  }

  private int recover(String... more) {
    List<String> words = new ArrayList<>(List.of("recover", "--state", state.toString(), CONSENT));
    words.addAll(List.of(more));
    return Commands.run(commandLine, words);
  }

  @Test
  @DisplayName(
      "After election recover, the surviving member and a new member elect a leader whose term"
          + " exceeds all earlier terms")
  void recovers() throws Exception {
    survivor().close();
    assertEquals(0, recover("--members", "a=" + a + ",b=" + b, "--lease", "200ms"), this::messages);
    assertWording("recover: done", output());
    try (Election survivor = survivor();
        Election newcomer = start(Election.builder("b").joining(b), "b")) {
      Await.until("one leads", () -> survivor.isLeader() || newcomer.isLeader());
      assertTrue(survivor.status().term() > 1L << 40);
      assertEquals(2, survivor.status().members().size());
    }
  }

  @Test
  @DisplayName("election recover --json prints its result as JSON")
  void printsJson() throws Exception {
    survivor().close();
    assertEquals(0, recover("--members", "a=" + a, "--json"), this::messages);
    assertEquals(
        "{\"member\":\"a\",\"group\":\"default\",\"term\":1099511627776,\"configuration\":"
            + "\"1099511627776.2\",\"members\":[{\"id\":\"a\",\"address\":\""
            + a
            + "\"}]}\n",
        output());
    try (Election alone = survivor()) {
      Await.until("it leads alone", alone::isLeader);
    }
  }

  @Test
  @DisplayName(
      "After election recover --era N, the cluster uses terms above N * 2^40, and --era 0 is"
          + " rejected")
  void era() throws Exception {
    survivor().close();
    assertEquals(2, recover("--members", "a=" + a, "--era", "0"));
    assertTrue(messages().contains("--era"), this::messages);
    assertEquals(0, recover("--members", "a=" + a, "--era", "3"), this::messages);
    try (Election alone = survivor()) {
      Await.until("it leads alone", alone::isLeader);
      assertTrue(alone.status().term() > 3L << 40);
    }
  }

  @Test
  @DisplayName(
      "If a state directory contains several groups, election recover requires --group or"
          + " --all-groups to select the groups")
  void groups() throws Exception {
    List<ElectionBuilder> groups =
        Stream.of("mails", "orders", "sales")
            .map(group ->
                configure(Election.builder("a"), "a")
                    .member("a", a)
                    .member("b", gone.getFirst())
                    .group(group))
            .toList();
    Election.closeAll(Election.startAll(groups));
    assertEquals(1, recover("--members", "a=" + a));
    assertWording("recover: several groups", messages());
    messages.reset();
    assertEquals(1, recover("--members", "a=" + a, "--group", "mail"));
    assertWording("recover: unknown group", messages());
    assertEquals(2, recover("--members", "a=" + a, "--group", "mails", "--all-groups"));
    assertEquals("", output());
    assertEquals(0, recover("--members", "a=" + a, "--group", "mails", "--group", "sales"));
    assertEquals(2, output().lines().count(), this::output);
    assertEquals(0, recover("--members", "a=" + a, "--all-groups", "--json"), this::messages);
    assertEquals(5, output().lines().count(), this::output);
    List<Election> alone = Election.startAll(groups);
    Await.until("all lead", () -> alone.stream().allMatch(Election::isLeader));
    Election.closeAll(alone);
  }

  @Test
  @DisplayName("election recover refuses the state directory of a running member")
  void running() throws Exception {
    try (Election running = survivor()) {
      assertEquals(1, recover("--members", "a=" + a));
      assertWording("recover: in use", messages());
      assertEquals(3, running.status().members().size());
    }
  }

  @Test
  @DisplayName(
      "election recover rejects a missing or empty state directory, and does not create any files")
  void noState() throws Exception {
    assertEquals(1, recover("--members", "a=" + a));
    assertWording("recover: no state", messages().replace(state.toString(), "STATE"));
    Files.createDirectory(state);
    messages.reset();
    assertEquals(1, recover("--members", "a=" + a));
    assertWording("recover: no state", messages().replace(state.toString(), "STATE"));
    try (Stream<Path> files = Files.list(state)) {
      assertEquals(0, files.count());
    }
  }

  @Test
  @DisplayName(
      "election recover fails if the votes file is corrupt, or if the state path is a file instead"
          + " of a directory")
  void damaged() throws Exception {
    survivor().close();
    Files.write(state.resolve("votes"), new byte[4_096]);
    assertEquals(1, recover("--members", "a=" + a));
    assertEquals(1, messages().lines().count(), this::messages);
    assertTrue(messages().contains("votes"), this::messages);
    messages.reset();
    state = Files.createFile(folder.resolve("file"));
    assertEquals(1, recover("--members", "a=" + a));
    assertWording("recover: no state", messages().replace(state.toString(), "STATE"));
  }

  @Test
  @DisplayName(
      "election recover rejects a member list that omits the state directory's owner, and"
          + " reports the owner's id")
  void withoutOwner() throws Exception {
    survivor().close();
    assertEquals(1, recover("--members", "b=" + b));
    assertWording("recover: without the owner", messages());
    try (Election survivor = survivor()) {
      assertEquals(3, survivor.status().members().size(), "nothing was changed");
    }
  }

  private String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  private String messages() {
    return messages.toString(StandardCharsets.UTF_8);
  }
}
