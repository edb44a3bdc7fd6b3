/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.awaitWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("election status against real members")
class StatusSubcommandTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final CommandLine commandLine =
      new CommandLine(
          List.of(new StatusSubcommand()),
          new Terminal(output, new ByteArrayOutputStream()),
          Map.of());

  private final Map<String, String> addresses = new LinkedHashMap<>();
  private final Map<String, Election> members = new LinkedHashMap<>();

  @BeforeEach
  void start() throws Exception {
    for (String id : List.of("a", "b", "c")) {
      addresses.put(id, FreePorts.nextAddress());
    }
    for (String id : addresses.keySet()) {
      members.put(id, builder(id).start());
    }
  }

  @Test
  @DisplayName("election status --watch exits when its output pipe has been closed by the reader")
  void endsUnread() throws Exception {
    OutputStream closed =
        new OutputStream() {
          @Override
          public void write(int oneByte) throws IOException {
            throw new IOException("Broken pipe");
          }
        };
    CommandLine unread =
        new CommandLine(
            List.of(new StatusSubcommand()),
            new Terminal(closed, new ByteArrayOutputStream()),
            Map.of());
    assertEquals(
        0,
        unread.run(
            List.of("status", "--member", "a=" + addresses.get("a"), "--watch", "--every=100ms")));
  }

  /**
   * Returns a builder with a short lease, because the tests wait for failovers. As a result, the
   * leader may change at any time.
   */
  private ElectionBuilder builder(String id) {
    ElectionBuilder builder =
        Election.builder(id)
            .transport("socket")
            .rehearse(false)
            .volatileVotes()
            // A close that times out returns before the port is free for a restart.
            .closeTimeout(Await.TIMEOUT)
            .timing(ElectionSettings.Timing.LOCAL)
            .electionTimeout(Duration.ofMillis(800), Duration.ofMillis(1200))
            .lease(Duration.ofMillis(800));
    addresses.forEach(builder::member);
    return builder;
  }

  @AfterEach
  void end() {
    members.values().forEach(Election::close);
  }

  @Test
  @DisplayName(
      "election status, given one member's address, reports the leader, the unreachable members, or"
          + " the reason why there is no leader")
  void judgesTheCluster() throws Exception {
    awaitLeader();
    Await.until(
        "all agree, and none reports a problem",
        () -> status("a") == 0 && isConfirmedBy(3) && text().lines().count() == 6,
        this::text);

    // The leader may change on a busy machine, so each step looks up the current leader.
    String dead = members.get("a").awaitLeader(Duration.ofMinutes(1)).id().equals("c") ? "b" : "c";
    members.get(dead).close();
    String missed = ": '%s' at %s: ".formatted(dead, addresses.get(dead));
    Await.until("the leader misses it", () -> status("a") == 0 && text().contains(missed));
    assertTrue(isConfirmedBy(2), text());

    members.get(dead.equals("b") ? "c" : "b").close();
    Await.until(
        "nobody leads, and it says why",
        () ->
            status("a") == 1
                && text().lines().anyMatch(line -> line.matches("a: .* 1 of 3 .* 2 .*")));
  }

  @Test
  @DisplayName(
      "With several groups, election status counts the groups that each member leads, and lists"
          + " the groups without a leader")
  void counts() throws Exception {
    awaitLeader();
    String all = String.join(",", addresses.entrySet().stream().map(Object::toString).toList());
    List<String> words = List.of("status", "--member", all, "--group=default", "--group=absent");
    awaitWording(
        "status: a group without a leader",
        () -> {
          output.reset();
          assertEquals(1, Commands.runPatiently(commandLine, words), this::text);
          // The members reply at different times, so two may report leading during a failover.
          long leaders = rows().stream().filter(row -> row.get(2).equals("1")).count();
          return leaders == 1 ? text().lines().toList().getLast() : text();
        });
    assertTrue(rows().stream().allMatch(row -> row.getLast().equals("1")), this::text);
  }

  private List<List<String>> rows() {
    return text().lines().skip(1).limit(3).map(line -> List.of(line.split(" +"))).toList();
  }

  @Test
  @DisplayName(
      "election status --watch prints a line for each change while a member stops and restarts")
  void watches() throws Exception {
    awaitLeader();
    Await.until("all agree", () -> status("a") == 0 && isConfirmedBy(3));
    output.reset();
    String target = "a=" + addresses.get("a");
    FutureTask<Integer> watch =
        new FutureTask<>(() ->
            commandLine.run(
                List.of("status", "--member", target, "--watch", "--every=100ms", "--timeout=1m")));
    Thread watching = Thread.ofVirtual().start(watch);
    try {
      Await.until("all are told of", () -> isConfirmedBy(3));
      members.get("a").close();
      Await.until("it dies", () -> text().contains("  a: unreachable: "));
      Await.until("others lead on", () -> isConfirmedBy(2));
      members.put("a", builder("a").eligible(false).start());
      Await.until(
          "it is back",
          () -> text().lastIndexOf("  a: follower of ") > text().indexOf("  a: unreachable: "));
    } finally {
      watching.interrupt();
      watching.join();
    }
    assertThrows(ExecutionException.class, watch::get);
  }

  /**
   * Waits for a leader. Polling the members directly uses far less processor time than running the
   * command repeatedly.
   */
  private void awaitLeader() {
    Await.until("one leads", () -> members.values().stream().anyMatch(Election::isLeader));
  }

  /**
   * Returns whether the output reports that {@code voters} of the three voters confirm the leader.
   * A member's diagnosis contains a voter count too, but the pattern does not match the diagnosis,
   * which has a colon after the member id.
   */
  private boolean isConfirmedBy(int voters) {
    return Pattern.compile("(?m)(^|  )[abc] \\w.* %d of 3".formatted(voters))
        .matcher(text())
        .find();
  }

  private int status(String target) {
    output.reset();
    return Commands.runPatiently(
        commandLine, List.of("status", "--member", target + "=" + addresses.get(target)));
  }

  /** Returns the output with wrapped lines joined. */
  private String text() {
    return output.toString(StandardCharsets.UTF_8).replaceAll("\\n  +", " ");
  }
}
