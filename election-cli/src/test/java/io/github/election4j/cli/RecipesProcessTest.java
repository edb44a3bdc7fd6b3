/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.Manual;
import io.github.election4j.cli.testkit.Shell;
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the manual's operating procedures against one cluster. Each machine in the manual is
 * simulated by a local port and a directory.
 */
@DisplayName("The manual's operating procedures")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class RecipesProcessTest {

  private static final String OPERATIONS = "guide/operations.md";
  private static final String MEMBERS = "guide/persistent-members.md";

  /** Matches a shell command that Kubernetes runs in a pod. */
  private static final Pattern HOOK = Pattern.compile("\"/bin/sh\", \"-c\", \"([^\"]*)\"");

  private static final Pattern LEADER = Pattern.compile("\"leader\":\"\\w+\",\"term\":\\d+");
  private static final Pattern RECOVERY = Pattern.compile("`(election recover [^`]*)`");
  private static final Pattern ADDRESS = Pattern.compile("\\b10\\.0\\.0\\.(\\d):7400\\b");
  private static final Pattern STATE = Pattern.compile("--state \\S+");
  private static final Pattern ID = Pattern.compile("--id (\\w+)");

  private final List<ElectionImage> members = new ArrayList<>();

  @TempDir private Path folder;
  private Shell shell;
  private List<Integer> ports;

  @BeforeEach
  void choosePorts() throws Exception {
    shell = new Shell(folder);
    ports = FreePorts.next(5);
  }

  @AfterEach
  void endMembers() {
    members.forEach(ElectionImage::close);
  }

  @Test
  @DisplayName(
      "The manual's commands for starting a cluster, replacing a member and recovering from a lost"
          + " majority succeed on a real cluster")
  void work() throws Exception {
    follow(Manual.block(OPERATIONS, "election run"));
    follow(Manual.block(OPERATIONS, "until election status"));
    List<String> hooks = all(HOOK, Manual.read("examples/kubernetes/persistent-command.yaml"));
    assertFalse(hooks.isEmpty(), "no manifest has a command");
    String leader = leader();
    for (String hook : hooks) {
      // These members run without TLS. system-tests/kubernetes runs the probes unchanged.
      follow("POD_NAME=a; " + hook.replaceAll("/opt/election/bin/|--tls-cert \\S+ ", ""));
    }
    assertEquals(leader, leader(), "what Kubernetes runs in one pod concerns that pod alone");
    follow(Manual.block(MEMBERS, "members replace b"));

    endMembers();
    List<String> recoveries = all(RECOVERY, Manual.read(MEMBERS));
    assertEquals(1, recoveries.size());
    follow(recoveries.getFirst());
  }

  @Test
  @DisplayName(
      "The manual's rolling restart does not proceed to the next member while a member is down or"
          + " has lost its state directory")
  void restart() throws Exception {
    List<String> starts = Manual.block(OPERATIONS, "election run").lines().toList();
    String gate = Manual.block(OPERATIONS, "until election status --all");
    String once = here(gate.strip().replaceFirst("^until ([^;]*);.*", "$1")) + " || echo closed";
    follow(String.join("\n", starts));
    follow(gate);

    for (String start : starts) {
      stopOldest();
      assertTrue(shell.run(once).endsWith("closed\n"));
      follow(start);
      follow(gate);
    }

    stopOldest();
    Files.move(folder.resolve("a"), folder.resolve("lost"));
    follow(starts.getFirst());
    String remedy = "tr -s '[:space:]' ' ' | grep -q \"'a' .* members replace\"";
    shell.run("until { %s; } | %s; do sleep 0.5; done".formatted(once, remedy));
    assertTrue(shell.run(once).endsWith("closed\n"));
  }

  @Test
  @DisplayName("The manual's procedure for a lost state directory gives the member its vote again")
  void lostDirectory() throws Exception {
    String gate = Manual.block(OPERATIONS, "until election status --all");
    follow(Manual.block(OPERATIONS, "election run"));
    follow(gate);
    members.removeLast().close();
    Files.move(folder.resolve("c"), folder.resolve("lost"));

    follow(Manual.block(MEMBERS, "members replace c"));

    follow(gate);
    assertTrue(shell.run(here(gate.strip())).contains("3 of 3 voters"));
    assertEquals("witness", kindOf("c"));
  }

  @Test
  @DisplayName(
      "The manual's replacement of a machine keeps a witness, and its command changes a priority")
  void replacesWitness() throws Exception {
    follow(Manual.block(OPERATIONS, "election run"));
    follow(Manual.block(OPERATIONS, "until election status"));

    follow(Manual.block(MEMBERS, "members replace b").replace("replace b", "replace c"));
    assertEquals("witness", kindOf("d"));

    follow(Manual.block(OPERATIONS, "members add").replace("c=10.0.0.3", "b=10.0.0.2"));
    assertEquals("witness", kindOf("b"));
  }

  @Test
  @DisplayName(
      "The manual's growth gives five voters under the same leader, and the initial members keep"
          + " their votes when they restart with --joining")
  void grows() throws Exception {
    follow(Manual.block(OPERATIONS, "election run"));
    follow(Manual.block(OPERATIONS, "until election status"));
    String leader = leader();

    String growth = Manual.block(MEMBERS, "members add e");
    follow(growth);
    String fiveVoters = here(growth.lines().toList().getLast()) + " | grep -q '5 of 5 voters'";
    follow(fiveVoters);
    assertEquals(leader, leader());

    for (String member : List.of("a=10.0.0.1:7400", "b=10.0.0.2:7400", "c=10.0.0.3:7400")) {
      stopOldest();
      follow(
          "election run --id %s --joining --member %s --state DIR"
              .formatted(member.charAt(0), member));
      follow(fiveVoters);
    }
  }

  @Test
  @DisplayName("The manual's recovery keeps a witness")
  void recoversWitness() throws Exception {
    List<String> starts = Manual.block(OPERATIONS, "election run").lines().toList();
    follow(String.join("\n", starts));
    follow(Manual.block(OPERATIONS, "until election status"));
    while (!members.isEmpty()) {
      stopOldest();
    }
    String recovery =
        all(RECOVERY, Manual.read(MEMBERS)).getFirst().replace("d=10.0.0.4", "c=10.0.0.3");
    for (String survivor : List.of("a", "c")) {
      shell.run(
          here(recovery)
              .replace(folder.resolve("a").toString(), folder.resolve(survivor).toString()));
    }
    follow(starts.getFirst() + "\n" + starts.getLast());
    follow("election status --all --member a=10.0.0.1:7400 --member c=10.0.0.3:7400");

    assertEquals("witness", kindOf("c"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "Lost members that return after the manual's recovery form a second cluster, unless its step"
          + " has deleted their directories")
  void returnAfterRecovery(boolean deletes) throws Exception {
    List<String> starts = Manual.block(OPERATIONS, "election run").lines().toList();
    String gate = Manual.block(OPERATIONS, "until election status --all");
    follow(String.join("\n", starts));
    follow(gate);
    while (!members.isEmpty()) {
      stopOldest();
    }

    assertTrue(Manual.read(MEMBERS).contains("**Delete the lost members' state directories"));
    if (deletes) {
      shell.run("rm -r '%s' '%s'".formatted(folder.resolve("b"), folder.resolve("c")));
    }
    follow(all(RECOVERY, Manual.read(MEMBERS)).getFirst());
    follow(starts.getFirst());
    for (String member : List.of("d=10.0.0.4:7400", "b=10.0.0.2:7400", "c=10.0.0.3:7400")) {
      follow(
          "election run --id %s --joining --member %s --state DIR"
              .formatted(member.charAt(0), member));
    }

    if (deletes) {
      for (String member : List.of("b=10.0.0.2:7400", "c=10.0.0.3:7400")) {
        follow("election members add %s --member a=10.0.0.1:7400".formatted(member));
      }
      follow(gate);
    } else {
      String status = gate.strip().replaceFirst("^until ([^;]*);.*", "$1");
      follow(
          status
              + " | tr -s '[:space:]' ' ' | grep -q 'Separate clusters.*after election recover'");
    }
  }

  /** Returns the column KIND of {@code election members list}. */
  private String kindOf(String id) throws Exception {
    String list = shell.run(here("election members list --member a=10.0.0.1:7400 || true"));
    return list.lines()
        .map(line -> line.split(" +"))
        .filter(cells -> cells[0].equals(id))
        .findFirst()
        .orElseThrow()[2];
  }

  private void stopOldest() throws Exception {
    try (ElectionImage member = members.removeFirst()) {
      ElectionImage.signal("TERM", member.process().pid());
      member.awaitEnd();
    }
  }

  /** Returns the leader and its term from the output of {@code election status}. */
  private String leader() throws Exception {
    String status = shell.run("election status --json --member a=127.0.0.1:" + ports.getFirst());
    Matcher leader = LEADER.matcher(status);
    assertTrue(leader.find(), status);
    return leader.group();
  }

  private static List<String> all(Pattern pattern, String page) {
    return pattern.matcher(page).results().map(found -> found.group(1)).toList();
  }

  /**
   * Runs each line of {@code commands}. {@code election run} is started in the background. Any
   * other command is retried until it succeeds, just as an operator or Kubernetes would retry while
   * the cluster is briefly without a leader.
   */
  private void follow(String commands) throws Exception {
    for (String line : commands.lines().toList()) {
      String here = here(line);
      if (here.startsWith("election run ")) {
        List<String> words = new ArrayList<>(List.of(here.split("\\s+")));
        words.addAll(StallProof.OPTIONS);
        members.add(ElectionImage.start(words.stream().skip(1).toArray(String[]::new)));
      } else {
        shell.run("until { %s; }; do sleep 0.5; done".formatted(here));
      }
    }
  }

  /**
   * Rewrites a command line from the manual to use this test's local addresses and state directory.
   */
  private String here(String line) {
    Matcher id = ID.matcher(line);
    Path state = folder.resolve(id.find() ? id.group(1) : "a");
    String plain = line.replaceFirst("\\s+&?\\s*#.*", "");
    String local = ADDRESS.matcher(plain).replaceAll(this::address);
    return STATE
        .matcher(local.replace("127.0.0.1:7400", "127.0.0.1:" + ports.getFirst()))
        .replaceAll(Matcher.quoteReplacement("--state " + state));
  }

  private String address(MatchResult machine) {
    int number = Integer.parseInt(machine.group(1));
    assertTrue(number <= ports.size(), machine.group());
    return "127.0.0.1:" + ports.get(number - 1);
  }
}
