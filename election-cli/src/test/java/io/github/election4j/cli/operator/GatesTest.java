/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.awaitWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName(
    "election status --all, election health and election resign against running members of several"
        + " groups")
@Tag("thorough")
class GatesTest {

  private static final List<String> GROUPS = List.of("g", "h", "i");
  private static final String ALL = " --group g --group h --group i";
  private static final int PRIORITY = Member.DEFAULT_PRIORITY + 1;

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final CommandLine commandLine =
      new CommandLine(
          List.of(
              new StatusSubcommand(),
              new HealthSubcommand(),
              new MembersSubcommand(),
              AdminSubcommand.resign()),
          new Terminal(output, output),
          Map.of());

  private final Map<String, String> addresses = new LinkedHashMap<>();
  private final Map<String, Election> members = new LinkedHashMap<>();

  @TempDir private Path folder;

  @BeforeEach
  void choosePorts() throws Exception {
    for (String id : List.of("a", "b", "c")) {
      addresses.put(id, FreePorts.nextAddress());
    }
  }

  @AfterEach
  void end() {
    members.values().forEach(Election::close);
  }

  private ElectionBuilder builder(String id, String group, String disk) {
    ElectionBuilder builder = withoutMembers(id, group, disk);
    addresses.forEach(builder::member);
    return builder;
  }

  private ElectionBuilder withoutMembers(String id, String group, String disk) {
    return Election.builder(id)
        .group(group)
        .transport("socket")
        .stateDirectory(folder.resolve(disk))
        .priority(PRIORITY)
        .timing(ElectionSettings.Timing.LOCAL)
        .electionTimeout(Duration.ofMillis(800), Duration.ofMillis(1200))
        .lease(Duration.ofMillis(800));
  }

  private void startAll() throws Exception {
    for (String group : GROUPS) {
      addresses.keySet().forEach(id -> members.put(id + group, builder(id, group, id).start()));
    }
    await(0, "a", "status --all" + ALL);
  }

  @Test
  @DisplayName(
      "election status --all fails and reports a voter that is down, although election status"
          + " without --all succeeds")
  void voterIsDown() throws Exception {
    startAll();
    await(0, "a", "status" + ALL);
    assertTrue(text().contains(addresses.get("c")), this::text);

    GROUPS.forEach(group -> members.get("c" + group).close());

    await(0, "a", "status" + ALL);
    await(1, "a", "status --all" + ALL, "voter is down");
    await(1, "a", "status --all --group g --json");
    assertTrue(text().contains("\"missing\":[\"'c' "), this::text);
    assertEquals(1, run("c", "health" + ALL), this::text);
  }

  @Test
  @DisplayName(
      "election status --all warns that a member's initial member list could form a second"
          + " cluster, until that member restarts as joining")
  void outgrownFounder() throws Exception {
    for (String group : GROUPS) {
      members.put(
          "a" + group, withoutMembers("a", group, "a").member("a", addresses.get("a")).start());
      for (String id : List.of("b", "c")) {
        members.put(id + group, withoutMembers(id, group, id).joining(addresses.get(id)).start());
      }
    }
    await(0, "a", "status --all --json" + ALL);
    assertFalse(text().contains("bootstrap"), this::text);

    for (String id : List.of("b", "c")) {
      await(0, "a", "members add " + id + "=" + addresses.get(id) + ALL);
    }
    await(0, "a", "status --all" + ALL, "outgrown founder in groups");
    await(0, "a", "status --all --group g", "outgrown founder");
    await(0, "a", "status --all --json" + ALL);
    assertTrue(text().contains("\"missing\":[],\"cautions\":[\"'a' "), this::text);
    await(0, "a", "status --all --json --group g");
    assertTrue(text().contains("\"missing\":[],\"cautions\":[\"'a' "), this::text);
    assertTrue(text().contains("\"cautions\":[\"minority-bootstrap\"]"), this::text);

    members.get("cg").close();
    await(1, "a", "status --all --group g");
    assertTrue(text().contains("Caution: 'a' "), this::text);

    members.get("ah").close();
    members.put("ah", withoutMembers("a", "h", "a").joining(addresses.get("a")).start());
    await(0, "a", "status --all --json --group h");
    assertFalse(text().contains("bootstrap"), this::text);
  }

  @Test
  @DisplayName(
      "After a voter loses its state directory, election status --all fails until that voter is"
          + " removed and added again")
  void voterHasLostItsDisk() throws Exception {
    startAll();
    // The leader records a member's disk identity together with the member's priority, so wait
    // until the priority appears.
    Member recorded = Member.of("c", addresses.get("c")).withPriority(PRIORITY);
    Await.until(
        "all have the disk of c on record",
        () -> members.values().stream().allMatch(one -> one.status().members().contains(recorded)));
    members.get("ch").close();
    members.put("ch", builder("c", "h", "new").start());
    Await.until(
        "it has lost its vote",
        () -> members.get("ch").status().role() == Role.OBSERVER,
        members.get("ch")::health);

    ElectionHealth health = members.get("ch").health();
    assertTrue(health.live(), health::toString);
    assertFalse(health.ready(), health::toString);
    await(1, "c", "health --ready --group h", "probe without a vote");
    await(1, "c", "health --ready" + ALL, "one group not ready");
    await(1, "c", "health --voter --group h", "probe without a vote");
    await(0, "c", "health" + ALL, "live in all groups");
    await(1, "a", "status --all" + ALL, "lost disk");

    await(0, "a", "members remove c --group h");
    await(0, "a", "members add c=" + addresses.get("c") + " --group h");

    await(0, "a", "status --all" + ALL);
    await(0, "c", "health --ready" + ALL, "c ready in all groups");
  }

  @Test
  @DisplayName(
      "election health --ready succeeds for an observer, but election health --voter fails")
  void observer() throws Exception {
    startAll();
    await(0, "a", "members add c=" + addresses.get("c") + " --observer --group g");
    Await.until(
        "it is a ready observer",
        () -> run("c", "health --ready --group g") == 0 && text().contains("observer"),
        this::text);
    Await.until("it is ready", () -> members.get("cg").health().ready());

    await(1, "c", "health --ready --voter --group g", "probe of no voter");
    await(1, "a", "status --all --group g", "two voters of three");

    await(0, "a", "members remove c --group g");

    await(1, "c", "health --voter --group g", "probe of no voter");
    await(1, "c", "status --all --member a=" + addresses.get("a") + ALL, "removed member");
    await(0, "a", "status --all" + ALL, "two voters");
  }

  @Test
  @DisplayName(
      "election status --all fails while the leader is the only member that is eligible to lead")
  void nobodyElseIsEligible() throws Exception {
    startAll();
    members.get("bh").eligible(false);
    members.get("ch").eligible(false);

    await(1, "a", "status --all" + ALL, "not eligible");

    members.get("bh").eligible(true);

    await(0, "a", "status --all" + ALL);
  }

  @Test
  @DisplayName(
      "Without a leader, election health --voter succeeds only if the voter has previously"
          + " received a configuration from a leader")
  void voterWithoutLeader() throws Exception {
    members.put("new", builder("a", "new", "a").start());
    await(1, "a", "health --voter --group new", "no configuration");
    startAll();
    await(0, "a", "health --voter" + ALL, "a ready in all groups");

    members.get("bg").close();
    members.get("cg").close();

    Await.until("a knows no leader", () -> members.get("ag").leader().isEmpty());
    await(1, "a", "health --ready --group g");
    assertEquals(0, run("a", "health --voter --group g"), this::text);
  }

  @Test
  @DisplayName(
      "election resign waits until the next leader is active, even if that takes longer than the"
          + " member's close timeout")
  void resignWaits() throws Exception {
    addresses.keySet().retainAll(List.of("a"));
    members.put("a", builder("a", "default", "a").closeTimeout(Duration.ofMillis(100)).start());

    assertEquals(0, run("a", "resign"), this::text);

    assertTrue(members.get("a").isLeader(), this::text);
  }

  private void await(int status, String id, String words) {
    Await.until(words + " exits with " + status, () -> run(id, words) == status, this::text);
  }

  private void await(int status, String id, String words, String entry) {
    awaitWording(
        "gates: " + entry, () -> run(id, words) == status ? verdict() : "other status: " + text());
  }

  /**
   * Returns the output without the parts that differ between runs: the table, the leader, and the
   * operating system's error messages.
   */
  private String verdict() {
    List<String> lines = text().lines().toList();
    List<String> findings = lines.stream().filter(line -> line.matches("(- |Caution).*")).toList();
    return String.join("\n", findings.isEmpty() ? lines : findings)
        .replaceAll("('c' [^:\n]*: )[^;\n]*", "$1...");
  }

  private int run(String id, String words) {
    output.reset();
    String line = "%s --member %s=%s --timeout 1m".formatted(words, id, addresses.get(id));
    return Commands.run(commandLine, List.of(line.split(" ")));
  }

  /** Returns the output with wrapped lines joined. */
  private String text() {
    return output.toString(StandardCharsets.UTF_8).replaceAll("\\n  +", " ");
  }
}
