/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.Member;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("election members with many groups")
@Tag("thorough")
class ManyGroupsTest {

  /** The JSON output for a refused change, up to the value of the field {@code detail}. */
  private static final String INVALID = "\"outcome\":\"invalid\",\"detail\":\"";

  private static final List<String> GROUPS =
      IntStream.rangeClosed(1, 12).mapToObj(number -> "shard-" + number).toList();

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Map<String, Member> members = new TreeMap<>();
  private final Map<String, List<Election>> running = new TreeMap<>();

  @TempDir private Path folder;
  private int disks;

  @BeforeEach
  void chooseAddresses() throws Exception {
    for (String id : List.of("a", "b", "c", "d")) {
      members.put(id, Member.of(id, FreePorts.nextAddress()));
    }
    Files.write(folder.resolve("groups"), GROUPS);
  }

  @AfterEach
  void closeAll() {
    Election.closeAll(running.values().stream().flatMap(List::stream).toList());
  }

  private List<Member> members(String... ids) {
    return Stream.of(ids).map(members::get).toList();
  }

  /** Starts a member in all groups. Each call uses a new, empty state directory. */
  private void start(String id, BiFunction<String, ElectionBuilder, ElectionBuilder> describe) {
    Path state = folder.resolve("disk-" + disks++);
    List<ElectionBuilder> builders = new ArrayList<>();
    for (String group : GROUPS) {
      builders.add(
          describe.apply(
              group,
              Election.builder(id)
                  .group(group)
                  .transport("socket")
                  .timing(StallProof.TIMING)
                  .stateDirectory(state)));
    }
    running.put(id, Election.startAll(builders));
  }

  private ElectionBuilder founder(String group, ElectionBuilder builder) {
    return builder.members(Member.rankedFor(group, members("a", "b", "c")));
  }

  private void bootstrap(BiFunction<String, ElectionBuilder, ElectionBuilder> adjust) {
    for (String id : List.of("a", "b", "c")) {
      start(id, (group, builder) -> adjust.apply(id, founder(group, builder)));
    }
    Await.until(
        "all members have confirmed each group",
        () -> running.values().stream().flatMap(List::stream).allMatch(ManyGroupsTest::isSettled));
  }

  private static boolean isSettled(Election election) {
    return election.leader().isPresent() && election.health().ready();
  }

  private void join(String id) {
    start(id, (group, builder) -> builder.joining(members.get(id).address()));
  }

  private String text(String id) {
    return id + "=" + members.get(id).address();
  }

  private void awaitMembers(Function<String, List<Member>> wanted) {
    for (Election election : running.get("a")) {
      Set<Member> expected = Set.copyOf(wanted.apply(election.status().group()));
      Await.until(
          "it has " + expected,
          () -> Set.copyOf(election.status().members()).equals(expected),
          election::status);
    }
  }

  private void awaitEven(List<Member> ranked, Member... explicit) {
    Map<String, List<Member>> even = Member.rankedEvenly(GROUPS, ranked);
    awaitMembers(group -> Stream.concat(even.get(group).stream(), Stream.of(explicit)).toList());
  }

  @Test
  @DisplayName(
      "election members replace gives the new member the top priority in its share of the"
          + " groups, even after a timed-out attempt")
  void replaces() throws Exception {
    bootstrap((id, builder) -> builder);
    String[] replace = {"replace", "c", text("d")};
    assertPrints(
        1, "\"outcome\":\"not-tried\"", "replace", "c", text("d"), "--timeout=1s", "--json");
    join("d");
    succeeds("replace", "c", text("d"), "--group", "shard-1");
    succeeds(replace);
    awaitEven(members("a", "b", "d"));

    assertPrints(0, "12 of 12 ", replace);
    assertPrints(0, "election members: 'c' ", "remove", "c");
    assertPrints(1, INVALID + "'x' ", "replace", "x", "e=127.0.0.1:9", "--json");
    assertPrints(0, members.get("d").address() + " voter 12 4 ", "list");
    assertPrints(0, "{\"group\":\"shard-12\",\"leader\":", "list", "--json");
    awaitEven(members("a", "b", "d"));
  }

  @Test
  @DisplayName(
      "With many groups, election members spreads the priorities evenly, but preserves priority 0"
          + " and explicitly set priorities")
  void keepsPriorities() throws Exception {
    Member witness = members.get("c").withPriority(0);
    bootstrap((id, builder) -> id.equals("c") ? builder.priority(0) : builder);
    succeeds("spread");
    awaitEven(members("a", "b"), witness);
    join("d");
    succeeds("add", text("d"), "--priority", "2");
    Member explicit = members.get("d").withPriority(2);
    awaitEven(members("a", "b"), witness, explicit);
    succeeds("set", text("a"), text("b"), text("c"), text("d"));
    awaitEven(members("a", "b"), witness, explicit);
    succeeds("remove", "c");
    awaitEven(members("a", "b"), explicit);
    succeeds("add", text("d"));
    awaitEven(members("a", "b"), explicit);
    succeeds("add", text("d"), "--priority", "1");
    succeeds("spread");
    awaitEven(members("a", "b", "d"));
  }

  @Test
  @DisplayName("With many groups, election members set refuses to move a majority of the voters")
  void refusesToMoveAll() throws Exception {
    bootstrap((id, builder) -> builder);
    String[] set = {"set", dead("a"), dead("b"), dead("c"), "--json"};

    assertPrints(1, INVALID + "'a', 'b', 'c' ", set);

    awaitMembers(group -> Member.rankedFor(group, members("a", "b", "c")));
    Election.closeAll(running.remove("c"));
    succeeds("move", dead("c"));
  }

  private static String dead(String id) {
    return id + "=" + FreePorts.nextAddress();
  }

  @Test
  @DisplayName(
      "With many groups, election members replace can replace a member with itself to"
          + " restore the member's vote after a disk loss")
  void readmits() throws Exception {
    bootstrap((id, builder) -> id.equals("c") ? builder.priority(0) : builder);
    Election.closeAll(running.get("c"));
    start("c", (group, builder) -> founder(group, builder).priority(0));
    String taken = members.get("b").address();
    assertPrints(1, INVALID + taken, "replace", "c", "c=" + taken, "--json");
    succeeds("remove", "c", "--group", "shard-1");
    succeeds("replace", "c", text("c"));
    awaitEven(members("a", "b"), members.get("c").withPriority(0));

    Election.closeAll(running.remove("b"));
    Await.until(
        "a leads with the vote of c", () -> running.get("a").stream().allMatch(Election::isLeader));
  }

  @Test
  @DisplayName(
      "With many groups, election members fails if the leaders refuse admin commands, unless no"
          + " group needs a change")
  void notAllowed() throws Exception {
    bootstrap((id, builder) -> builder.allowAdmin(AllowAdmin.NONE));
    assertPrints(1, "--allow-admin tls", "remove", "c");
    assertPrints(0, "12 of 12 ", "move", text("c"));
    assertPrints(1, "\"outcome\":\"not-allowed\"", "spread", "--json");
  }

  @Test
  @DisplayName(
      "With many groups, election members replace does not remove a member that is replaced"
          + " with itself and is still a voter")
  void skipsFinishedGroups() throws Exception {
    // A minimum quorum of 3 makes each leader refuse to remove a member.
    bootstrap((id, builder) -> builder.minimumQuorum(3));
    succeeds("spread");
    awaitEven(members("a", "b", "c"));
    Await.until("it needs no removal", () -> run("replace", "c", text("c")) == 0, () -> output);
    assertPrints(1, INVALID, "remove", "c", "--json");
  }

  private void succeeds(String... words) throws Exception {
    assertPrints(
        0,
        "",
        Stream.concat(Stream.of(words), Stream.of("--timeout", "60s")).toArray(String[]::new));
  }

  private void assertPrints(int status, String part, String... words) {
    int actual = run(words);
    String text = output.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
    assertEquals(status, actual, text);
    assertTrue(text.contains(part), text);
  }

  private int run(String... words) {
    output.reset();
    List<String> all = new ArrayList<>(List.of("members"));
    all.addAll(List.of(words));
    all.addAll(List.of("--member", text("a")));
    if (!all.contains("--group")) {
      all.addAll(List.of("--groups", folder.resolve("groups").toString()));
    }
    return Commands.run(
        new CommandLine(List.of(new MembersSubcommand()), new Terminal(output, output), Map.of()),
        all);
  }
}
