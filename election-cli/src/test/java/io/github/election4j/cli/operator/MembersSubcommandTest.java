/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static io.github.election4j.cli.testkit.Golden.awaitWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.Member;
import io.github.election4j.Role;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The election members subcommand")
class MembersSubcommandTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
  private final CommandLine commandLine =
      new CommandLine(List.of(new MembersSubcommand()), new Terminal(output, messages), Map.of());
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, Election> running = new TreeMap<>();

  @TempDir private Path folder;
  private AllowAdmin allowAdmin = AllowAdmin.LOOPBACK;
  private int minimumQuorum = 1;

  @BeforeEach
  void chooseAddresses() throws Exception {
    List.of("a", "b", "c", "d").forEach(id -> addresses.put(id, FreePorts.nextAddress()));
  }

  @AfterEach
  void closeAll() {
    Election.closeAll(List.copyOf(running.values()));
  }

  private void start(String id, ElectionBuilder builder) {
    running.put(
        id,
        builder
            .stateDirectory(folder.resolve(id))
            .allowAdmin(allowAdmin)
            .minimumQuorum(minimumQuorum)
            .start());
  }

  private void bootstrap(String... ids) {
    for (String id : ids) {
      start(id, founder(id));
    }
  }

  private ElectionBuilder founder(String id) {
    ElectionBuilder builder = StallProof.member(id);
    for (String member : List.of("a", "b", "c")) {
      builder.member(member, addresses.get(member));
    }
    // The higher priority makes member "a" the first leader.
    return builder.priority(id.equals("a") ? 9 : 2);
  }

  private void join(String id) {
    start(id, StallProof.member(id).joining(addresses.get(id)));
  }

  /** Waits until all running voters agree on the leader, and returns that leader. */
  private Election leader() {
    Await.until("one leads", () -> running.values().stream().anyMatch(this::isKnownLeader));
    return running.values().stream().filter(Election::isLeader).findFirst().orElseThrow();
  }

  private boolean isKnownLeader(Election election) {
    return election.isLeader()
        && running.values().stream()
            .filter(other -> !Set.of(Role.OBSERVER, Role.CLOSED).contains(other.status().role()))
            .allMatch(other -> other.leader().equals(election.leader()));
  }

  private static String id(Election election) {
    return election.status().memberId();
  }

  private static List<String> members(Election election) {
    return election.status().members().stream()
        .map(member -> member.id() + (member.voter() ? "" : " (observer)"))
        .toList();
  }

  private String text(String id) {
    return id + "=" + addresses.get(id);
  }

  @Test
  @DisplayName(
      "election members list prints the members in the leader's configuration, as a table or"
          + " as JSON")
  void lists() throws Exception {
    bootstrap("a", "b", "c");
    Election leader = leader();
    assertEquals(0, run("list"), this::messages);
    List<String> lines = output().lines().toList();
    assertEquals(List.of("ID", "ADDRESS", "KIND", "PRIORITY"), List.of(lines.get(0).split(" +")));
    assertTrue(lines.get(2).startsWith("b   " + addresses.get("b") + "  voter"), this::output);
    assertTrue(
        lines.get(4).matches(".* %s, .* %d".formatted(id(leader), leader.status().term())),
        this::output);

    output.reset();
    assertEquals(0, run("list", "--json"));
    assertTrue(output().startsWith("{\"leader\":\"" + id(leader) + "\",\"term\":"), this::output);
    assertTrue(output().contains("\"kind\":\"voter\""), this::output);
  }

  @Test
  @DisplayName(
      "election members can add an observer, promote the observer to a voter, and remove the"
          + " member again")
  void adds() throws Exception {
    bootstrap("a", "b", "c");
    join("d");
    Election leader = leader();
    assertEquals(0, run("add", text("d"), "--observer"), this::messages);
    assertEquals(List.of("a", "b", "c", "d (observer)"), members(leader));
    assertTrue(
        output()
            .lines()
            .reduce((one, next) -> next)
            .orElseThrow()
            .endsWith(": a, b, c, d (observer)"),
        this::output);
    Await.until("it follows, too", () -> running.get("d").leader().equals(leader.leader()));

    output.reset();
    refused("replace an observer", "replace", "d", text("d"));
    assertEquals(0, run("add", text("d"), "--priority", "7"), this::messages);
    assertEquals(List.of("a", "b", "c", "d"), members(leader));
    assertTrue(
        leader.status().members().contains(Member.of("d", addresses.get("d")).withPriority(7)));

    output.reset();
    assertEquals(0, run("remove", "d", "--json"), this::messages);
    assertEquals(List.of("a", "b", "c"), members(leader));
    assertTrue(
        output().lines().allMatch(line -> line.startsWith("{\"subcommand\":\"members\",")),
        this::output);
    assertTrue(output().contains("\"outcome\":\"done\""), this::output);
  }

  @Test
  @DisplayName(
      "election members remove can remove the leader, which hands over the leadership and becomes"
          + " an observer")
  void removesTheLeader() throws Exception {
    bootstrap("a", "b", "c");
    Election old = leader();
    assertEquals(0, run("remove", id(old)), this::messages);
    assertFalse(old.isLeader());
    // The new leader has confirmed the removal, but the old leader does not learn of the removal
    // until the next heartbeat.
    Await.until("it is an observer", () -> old.status().role() == Role.OBSERVER);
    assertFalse(members(leader()).contains(id(old)));
  }

  @Test
  @DisplayName(
      "election members replace assigns the old member's priority to the new member, even if both"
          + " have the same id")
  void replaces() throws Exception {
    bootstrap("a", "b", "c");
    join("d");
    Await.until(
        "c has its priority",
        () ->
            leader()
                .status()
                .members()
                .contains(Member.of("c", addresses.get("c")).withPriority(2)));
    for (String old : List.of("c", "c", "d")) {
      assertEquals(0, run("replace", old, text("d")), this::messages);
      assertEquals(List.of("a", "b", "d"), members(leader()));
      assertEquals(2, leader().status().members().getLast().priority());
    }
  }

  @Test
  @DisplayName(
      "election members set replaces the member list with the given list, and a member whose"
          + " address changes remains a voter")
  void sets() throws Exception {
    bootstrap("a", "b", "c");
    Election leader = leader();
    join("d");
    String moved = id(leader).equals("b") ? "c" : "b";
    String unused = FreePorts.nextAddress();
    assertEquals(0, run("set", text(id(leader)), moved + "=" + unused, text("d")), this::messages);
    assertEquals(3, members(leader).size());
    Member there =
        leader.status().members().stream()
            .filter(member -> member.id().equals(moved))
            .findFirst()
            .orElseThrow();
    assertEquals(unused, there.address());
    assertTrue(there.voter());
    assertTrue(members(leader).contains("d"));
    assertTrue(leader.isLeader());
  }

  @Test
  @DisplayName("election members move changes the address of one member and nothing else")
  void moves() throws Exception {
    bootstrap("a", "b", "c");
    Election leader = leader();
    String moved = id(leader).equals("b") ? "c" : "b";
    Await.until(
        "the record has the priority that each was given",
        () -> leader.status().members().stream().allMatch(member -> member.priority() > 1));
    List<Member> before = leader.status().members();
    String unused = FreePorts.nextAddress();
    assertEquals(0, run("move", moved + "=" + unused), this::messages);
    assertEquals(
        before.stream().map(each -> at(each, moved, unused)).toList(), leader.status().members());
    assertTrue(leader.isLeader());
  }

  @Test
  @DisplayName("election members refuses to move the voters that the leader's majority needs")
  void keepsMajorityInPlace() throws Exception {
    bootstrapLedByA();
    Election a = running.get("a");
    List<Member> before = a.status().members();

    refused("all voters move", "set", dead("a"), dead("b"), dead("c"));
    running.remove("c").close();
    Await.until("a misses c", () -> a.status().peers().getLast().trouble().isPresent());
    refused("a needed voter moves", "move", dead("b"));

    assertEquals(before, a.status().members());
    assertEquals(0, run("move", dead("c")), this::messages);
    assertTrue(a.isLeader());
  }

  @Test
  @DisplayName("election members can move a voter of a cluster with one or two voters")
  void movesInSmallCluster() throws Exception {
    bootstrapLedByA();
    Election a = running.get("a");
    assertEquals(0, run("remove", "c"), this::messages);
    // The name reaches the same process, as a new address does after --bind.
    String renamed = addresses.get("b").replace("127.0.0.1", "localhost");

    assertEquals(0, run("move", "b=" + renamed), this::messages);
    assertEquals(renamed, a.status().members().getLast().address());

    assertEquals(0, run("remove", "b"), this::messages);
    String unused = FreePorts.nextAddress();
    assertEquals(0, run("move", "a=" + unused), this::messages);
    assertEquals(unused, a.status().members().getFirst().address());
  }

  private static String dead(String id) {
    return id + "=" + FreePorts.nextAddress();
  }

  private static Member at(Member member, String moved, String address) {
    return member.id().equals(moved)
        ? Member.of(moved, address).withPriority(member.priority())
        : member;
  }

  @Test
  @DisplayName(
      "If a membership change times out, election members reports the current members and the"
          + " unreachable members")
  void unfinished() throws Exception {
    bootstrap("a", "b", "c");
    Election leader = leader();
    awaitRefusal("not finished", "add", text("d"));

    assertEquals(0, run("remove", "d"), this::messages);
    assertEquals(List.of("a", "b", "c"), members(leader));
  }

  /**
   * This test depends on real time: the command requests the removal if the leader's peer report
   * does not arrive within the timeout. {@link RemovalTest} tests the same rule without a clock.
   */
  @Test
  @Tag("real-time")
  @DisplayName(
      "election members does not request the removal of a voter if the remaining voters could not"
          + " form a reachable majority")
  void keepsMajority() throws Exception {
    bootstrapLedByA();
    running.get("b").close();
    Await.until("a misses b", () -> leader().status().peers().getFirst().trouble().isPresent());
    String kept = "no majority without c";
    awaitRefusal(kept, "replace", "c", text("c"));
    awaitRefusal(kept, "remove", "c");
    awaitRefusal(kept, "set", text("a"), text("b"));
    awaitRefusal(kept, "add", text("c"), "--observer");

    bootstrap("b");

    assertStays("a", "b", "c");
  }

  /**
   * This test depends on real time: the command queries the leader for the health of member {@code
   * c}, and requests the removal if no reply arrives within 2 s. {@link RemovalTest} tests the same
   * rule without a clock.
   */
  @Test
  @Tag("real-time")
  @DisplayName(
      "election members replace requests the removal of a healthy voter only after the replacement"
          + " has become a voter")
  void addsFirst() throws Exception {
    bootstrapLedByA();
    awaitRefusal("replacement is down", "replace", "c", text("d"));

    join("d");

    Await.until("d votes", () -> members(leader()).contains("d"));
    assertStays("a", "b", "c", "d");
    assertEquals(0, run("replace", "c", text("d")), this::messages);
    assertEquals(List.of("a", "b", "d"), members(leader()));
  }

  /**
   * This test depends on real time: if the leader takes longer than the timeout to begin the
   * request, the withdrawal overtakes the request, and the member is removed after all.
   */
  @Test
  @Tag("real-time")
  @DisplayName(
      "election members withdraws a request to remove a member if the leader does not complete the"
          + " removal before the timeout")
  void withdraws() throws Exception {
    bootstrapLedByA();
    awaitRefusal("withdrawn", "remove", "a");

    running.get("b").eligible(true);

    assertStays("a", "b", "c");
  }

  /**
   * Starts three members, and waits until member {@code a} leads. Members {@code b} and {@code c}
   * are not eligible to lead. The command's decisions depend on the leader's view of them, so this
   * method also waits until the leader has recorded their replies.
   */
  private void bootstrapLedByA() {
    for (String id : List.of("a", "b", "c")) {
      start(id, founder(id).eligible(id.equals("a")));
    }
    Election a = running.get("a");
    Await.until("a leads", a::isLeader);
    Await.until(
        "a has recorded the priorities of b and c",
        () -> a.status().members().stream().allMatch(member -> member.priority() > 1));
    Await.until(
        "all follow", () -> running.values().stream().allMatch(one -> one.health().ready()));
  }

  /**
   * Repeats the command until the expected error message is printed. Retries are needed because,
   * depending on the machine's load, a membership change may time out at a different step.
   */
  private void awaitRefusal(String entry, String... words) {
    String[] withTimeout =
        Stream.concat(Stream.of(words), Stream.of("--timeout", "1s")).toArray(String[]::new);
    awaitWording("members: " + entry, () -> refusal(withTimeout));
  }

  /**
   * Asserts that the member list stays equal to {@code ids} for a few heartbeats. This is long
   * enough, because a leader applies a pending change as soon as a heartbeat reply permits the
   * change.
   */
  private void assertStays(String... ids) {
    Await.until(
        "all follow", () -> running.values().stream().allMatch(one -> one.health().ready()));
    Election a = running.get("a");
    Await.holdsFor(
        StallProof.TIMING.heartbeatInterval().multipliedBy(6),
        "the members stay",
        () -> members(a).equals(List.of(ids)),
        a::status);
  }

  @Test
  @DisplayName(
      "election members refuses a change that conflicts with the current members or the minimum"
          + " quorum, and reports why")
  void nonsense() throws Exception {
    minimumQuorum = 3;
    bootstrap("a", "b", "c");
    Election leader = leader();
    refused("id in use", "add", "b=127.0.0.1:9");
    refused("address in use", "add", "e=" + addresses.get("b"));
    refused("address in use", "move", "c=" + addresses.get("b"));
    refused("unknown id", "remove", "x");
    refused("unknown id", "move", "x=127.0.0.1:9");
    refused("minimum quorum", "remove", "c");
    assertEquals(List.of("a", "b", "c"), members(leader));
    assertTrue(leader.isLeader());
  }

  /**
   * Runs the command, and returns the exit status and the messages, without the parts that differ
   * between runs and systems.
   */
  private String refusal(String... words) {
    messages.reset();
    return "exit %d: %s"
        .formatted(run(words), messages())
        .replaceAll("(?<![\\d.])\\d+\\.\\d+(?!\\.?\\d)", "N.N")
        .replaceAll("(member '.': )[^;\n]*", "$1...");
  }

  private void refused(String entry, String... words) {
    assertWording("members: " + entry, refusal(words));
    assertEquals("", output());
  }

  @Test
  @DisplayName(
      "If admin commands are disabled, membership changes are refused, but election members list"
          + " still succeeds")
  void notAllowed() throws Exception {
    allowAdmin = AllowAdmin.NONE;
    bootstrap("a", "b", "c");
    Election leader = leader();
    for (String change : List.of("remove c", "add " + text("d"), "set " + text("a"))) {
      output.reset();
      assertEquals(1, run((change + " --json").split(" ")));
      assertTrue(output().contains("\"outcome\":\"not-allowed\""), this::output);
    }

    assertEquals(3, members(leader).size());
    assertEquals(0, run("list"));
  }

  @Test
  @DisplayName(
      "Without a leader, election members exits with status 1, but election members list"
          + " still prints a reachable member's configuration")
  void noLeader() throws Exception {
    bootstrap("a");
    assertEquals(1, run("list"));
    assertWording("members: list without a leader", output());
    output.reset();

    awaitWording("members: no leader", () -> refusal("remove", "c", "--timeout", "300ms"));
    running.get("a").close();
    // Immediately after the member is closed, a connection may be reset instead of refused.
    awaitWording("members: none reachable", () -> refusal("list"));
    refused("none reachable", "remove", "c");
  }

  private int run(String... words) {
    List<String> all = new ArrayList<>(List.of("members"));
    all.addAll(List.of(words));
    all.addAll(List.of("--member", text("a")));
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
