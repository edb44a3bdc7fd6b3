/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.cli.testkit.Golden;
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Compares the command's interface with a recorded transcript: subcommands, options, variables,
 * exit statuses, event lines, JSON fields and messages. Scripts and people rely on this interface,
 * so any change to {@code command.txt} is visible to users.
 */
@DisplayName("The options and output of the election command")
class GoldenTest {

  /**
   * The command lines to run. A line may set environment variables before the word {@code
   * election}. No other variables are set.
   */
  private static final String WORDS =
      """
      help
      -h
      help ecko
      help completion
      completion -h
      completion bash --help
      version --help
      --version
      completion --version
      elect
      stat
      status --members a=h:1
      status -x
      status word
      status --json=yes
      status --timeout
      status --timeout 1s --timeout 2s --member a=h:1
      status --timeout soon --member a=h:1
      status -- job
      status --every 50ms --watch --member a=h:1
      status --every 1s --member a=h:1
      status
      status --member a=h:1 --member a=h:2
      status --member a=h:1 --group -
      status --member a=h:1 --transport pigeon
      election status --replicas h:1,h:1
      ELECTION_GROUP=- election status --member a=h:1
      ELECTION_MEMBERS=a election status
      ELECTION_MEMBERS=a=h:1,b=h:2 election health
      ELECTION_MEMBERS=a=h:1,b=h:2 ELECTION_ID=c election health
      health
      transfer --member a=h:1
      transfer --to a
      reset --member a=h:1
      reset --member a=h:1 --id b
      members
      members --member a=h:1
      members ad b=h:2 --member a=h:1
      members rename b --member a=h:1
      members list b --member a=h:1
      members add --member a=h:1
      members add b --member a=h:1
      members add b=h:2 --priority x --member a=h:1
      members remove - --member a=h:1
      members remove a --observer --member a=h:1
      members set --member a=h:1
      members set a=h:1 a=h:2 --member a=h:1
      members add a=h:1 b=h:2 --member a=h:1
      members move b --member a=h:1
      members replace b --member a=h:1
      members spread --member a=h:1
      members list --timeout never --member a=h:1
      recover
      recover --state s
      recover --state s --members a
      recover --state s --members a=h:1
      recover --state s --members a=h:1 --era 0
      recover --state s --members a=h:1,a=h:2
      recover --state s --members a=h:1,b=h:1
      recover --state s --members a=h:1 --lease 2h
      recover --state s --members a=h:1 --yes
      recover --state s --members a=h:1 all
      recover --state ~/s --members a=h:1
      completion
      completion csh
      demo --members 2
      demo --kills x
      demo --heartbeat never
      draw --to
      run
      run --id a
      run --idd a
      run --id -
      run --id a --member b=h:1 --state s
      run --id a --member a=h:1 --member b=h:2 --joining --state s
      run --id a --member a=h:1 --state s --expect 3
      run --id a --member a=h:1 --state s --expect 3 --discover web:1
      run --id a --state s --expect 1 --discover web
      run --id a --member a=h:1 --state s --timing fast --heartbeat 1 --election-timeout 1s --lease 2h
      run --id a --member a=h:1 --state s --heartbeat 90ms --election-timeout 150ms..300ms --check
      run --id a --member a=h:1 --state s --drift 2 --rpc-timeout x --priority -1 --minimum-quorum 0
      run --id a --member a=h:1 --state s --activation now --allow-admin all --bind h
      run --id a --member a=h:1 --state s --grace 1s --restart
      run --id a --member a=h:1 --state s --grace 16m --refused-means-dead -- job
      run --id a --member a=h:1 --state s --restart --
      run --id a --member a=h:1 --state s --grace 0s -- job x\uFFFDy
      run --id a --member a=127.0.0.1:1 --state /s --activation elected --allow-admin none --check
      run --id a --member a=h:1 --state s --config none.properties
      run --id a --member a=127.0.0.1:1 --state /s --check --heartbeat 60ms --restart -- job x
      run --id a --member a=h:1 --state /s --check --timing wide --bind 127.0.0.1:1 --priority 0
      ELECTION_MEMBERS=a=h:1,b=h:2 ELECTION_GROUP=g election run --id a --state /s --check --activation elected
      run --id 10.0.0.1 --expect 3 --discover web:1 --state /s --trusted-network --check
      run --id a --joining --member a=h:1 --state /s --check --json --stop-on-eof --no-rehearsal
      run --replicas 127.0.0.1:1,127.0.0.1:2 --check
      run --replicas 127.0.0.1:1 --replica-staleness 5s --group g --group h --check -- job
      run --replicas 127.0.0.1:1 --id a --member a=h:1 --state s --joining --priority 2
      run --replicas 3
      run --replicas 127.0.0.1:1 --replica-address 127.0.0.1:2 --replica-staleness soon
      run --replicas 127.0.0.1:1,127.0.0.1:2 --bind 0.0.0.0:2 --trusted-network
      run --replicas localhost:1 --replica-address 0.0.0.0
      run --id a --member a=h:1 --state s --replica-address h:1
      ELECTION_REPLICAS=h:1,h:2 ELECTION_REPLICA_ADDRESS=h:2 ELECTION_MINIMUM_FOUNDERS=2 ELECTION_REPLICA_ZONE=west election run --check
      ELECTION_MEMBERS=a=h:1 election run --replicas 127.0.0.1:1 --check
      ELECTION_REPLICAS=3 ELECTION_REPLICA_ADDRESS=h:2 ELECTION_MINIMUM_FOUNDERS=2 ELECTION_REPLICA_ZONE=west election run --id a --member a=127.0.0.1:1 --state /s --first-term-from-clock --check
      status --replicas 3
      status --replicas h:1 --member a=h:1
      health --replicas 127.0.0.1:1,127.0.0.1:2
      health --member a=h:1 --replica-address h:1
      health --member a=h:1 --ready-or-stalled --ready
      health --member a=h:1 --ready-or-stalled --voter
      transfer --replicas 127.0.0.1:1,127.0.0.1:2 --to b
      members add b=h:2 --replicas h:1
      ELECTION_REPLICAS=h:1 election members remove b
      recover --replicas h:1
      retire --replicas h:1
      completion bash
      completion zsh
      completion fish
      """;

  /**
   * The commands to run against a real leader. Numbers and column widths in their output are
   * masked, because they differ between runs.
   */
  private static final String ADMIN_COMMANDS =
      """
      status
      status --json
      health
      health --ready
      health --id a --ready
      members list
      members list --json
      members add a=ADDRESS --priority 3 --json
      members move b=h:1 --json
      transfer --to b --json
      resign --json
      reset --id a --json
      """;

  private final StringBuilder transcript = new StringBuilder();

  @Test
  @DisplayName(
      "The election command's help, messages, exit statuses and events match the expected output in"
          + " command.txt")
  void stays() throws Exception {
    for (var subcommand : Main.subcommands()) {
      run("%s --help".formatted(subcommand.name()), List.of(), false);
    }
    assertTrue(transcript.toString().lines().allMatch(line -> line.length() <= 80), "80 columns");
    for (String line : WORDS.lines().toList()) {
      run(line, List.of(), false);
    }
    events();
    adminCommands();
    assertWording(Golden.TRANSCRIPT, transcript.toString());
  }

  private void run(String line, List<String> more, boolean varies) throws Exception {
    Map<String, String> environment = new HashMap<>();
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    while (words.getFirst().startsWith("ELECTION_")) {
      String[] variable = words.removeFirst().split("=", 2);
      environment.put(variable[0], variable[1]);
    }
    if (words.getFirst().equals("election")) {
      words.removeFirst();
    }
    words.addAll(more);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int status =
        Commands.run(
            new CommandLine(Main.subcommands(), new Terminal(output, messages), environment),
            words);
    transcript.append("$ ").append(line).append("  => ").append(status).append('\n');
    for (ByteArrayOutputStream stream : List.of(output, messages)) {
      // The version is available only when the command runs as a module, so mask it.
      String text =
          stream
              .toString(StandardCharsets.UTF_8)
              .replaceAll("(?m)^election (\\(version unknown\\)|[0-9]\\S*)$", "election VERSION")
              // On Windows, the command prints the path /s with the current drive.
              .replace(Path.of("/s").toAbsolutePath().toString(), "/s");
      transcript.append(
          varies
              ? text.replaceAll("127.0.0.1:[0-9]+", "ADDRESS")
                  .replaceAll("[0-9]+(\\.[0-9]+)?", "N")
                  .replaceAll("\"(diagnosis|trouble|detail)\":(null|\"[^\"]*\")", "\"$1\":...")
                  .replaceAll("\"counters\":\\{[^}]*}", "\"counters\":...")
                  .replaceAll(" +", " ")
              : text);
    }
    transcript.append('\n');
  }

  private void events() {
    Map<String, String> details =
        Map.of("pid", "1", "status", "2", "count", "3", "reason", "why", "message", "\"text\"");
    for (EventKind kind : EventKind.values()) {
      EventLine line =
          new EventLine(Instant.EPOCH, "a", "g", kind, 4, Optional.of("b"), "follower", details);
      transcript.append(line.toJson()).append('\n').append(line.toSentence()).append("\n\n");
    }
  }

  private void adminCommands() throws Exception {
    String address = FreePorts.nextAddress();
    List<String> member = List.of("--member", "a=" + address, "--timeout", "1m");
    try (Election election =
        StallProof.soleVoter("a").member("a", address).volatileVotes().start()) {
      Await.until("it leads", election::isLeader);
      // Waits for the last step of the bootstrap, which members add would otherwise print.
      election.updateMembers(election.status().members(), Await.TIMEOUT);
      for (String line : ADMIN_COMMANDS.lines().toList()) {
        Await.until("it leads", election::isLeader);
        run(line.replace("ADDRESS", address), member, true);
      }
    }
  }
}
