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
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("election health against real members")
class HealthSubcommandTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
  private String first = "";
  private String second = "";

  @BeforeEach
  void findPorts() throws Exception {
    first = FreePorts.nextAddress();
    second = FreePorts.nextAddress();
  }

  private int health(String... options) {
    return health(Map.of(), options);
  }

  private int health(Map<String, String> environment, String... options) {
    output.reset();
    messages.reset();
    CommandLine commandLine =
        new CommandLine(
            List.of(new HealthSubcommand()), new Terminal(output, messages), environment);
    return Commands.runPatiently(
        commandLine, Stream.concat(Stream.of("health"), Stream.of(options)).toList());
  }

  private String line() {
    String text = output.toString(StandardCharsets.UTF_8);
    assertEquals(1, text.lines().count(), text);
    return text.strip();
  }

  private static Election start(String id, Map<String, String> members) {
    var builder = StallProof.soleVoter(id).volatileVotes();
    members.forEach(builder::member);
    return builder.start();
  }

  @Test
  @DisplayName(
      "election health reports that a leader is live and ready, and can read the members from the"
          + " environment")
  void leader() {
    try (Election member = start("a", Map.of("a", first))) {
      Await.until("it leads", member::isLeader);
      assertEquals(0, health("--member", "a=" + first, "--ready"), this::line);
      assertWording("health: ready", line());
      assertEquals(0, health("--member", "a=" + first));
      assertWording("health: live", line());

      String members = "a=%s,b=%s".formatted(first, second);
      Map<String, String> environment = Map.of("ELECTION_MEMBERS", members, "ELECTION_ID", "a");
      assertEquals(0, health(environment));
      assertEquals(2, health(Map.of("ELECTION_MEMBERS", members)));
      assertTrue(messages.toString(StandardCharsets.UTF_8).contains("--id"), messages::toString);
      assertTrue(member.health().ready());
    }
  }

  @Test
  @DisplayName(
      "election health reports a member without a leader as live but not ready, and prints the"
          + " reason")
  void noLeader() {
    try (Election member = start("a", Map.of("a", first, "b", second))) {
      assertEquals(0, health("--member", "a=" + first));
      assertEquals(1, health("--member", "a=" + first, "--ready"));
      assertTrue(line().matches("not ready: .*1 of 2.*"), line());
      assertEquals(1, health("--member", "a=" + first, "--ready-or-stalled"));
      assertFalse(member.namedCounters().byName().containsKey("replica-stalled"));
      assertTrue(member.health().live());
    }
  }

  @Test
  @DisplayName(
      "election health reports an unreachable or unresponsive member as not live, and a member that"
          + " rejects the request as live")
  void notLive() throws Exception {
    assertEquals(1, health("--member", "a=" + first));
    assertTrue(line().startsWith("not live: 'a': "), line());
    assertEquals(1, health("--member", "a=" + first, "--ready"));
    assertTrue(line().startsWith("not ready: 'a': "), line());
    try (Election other = start("b", Map.of("b", second))) {
      assertEquals(0, health("--member", "a=" + second));
      assertWording("health: other member", line());
      assertEquals(0, health("--member", "b=" + second, "--group", "other"));
      assertWording("health: other group", line());
      assertEquals(1, health("--member", "a=" + second, "--ready"));
      assertTrue(other.health().live());
    }
    try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      long start = System.nanoTime();
      String address = "a=127.0.0.1:" + mute.getLocalPort();
      assertEquals(1, health("--member", address, "--ready", "--timeout", "200ms"));
      assertTrue(System.nanoTime() - start >= Duration.ofMillis(200).toNanos());
      assertTrue(line().startsWith("not ready: 'a': "), line());
    }
  }

  @Test
  @DisplayName(
      "If the wrong group is given, election health still passes the liveness check, but"
          + " fails the --ready check")
  void groupOfTheEnvironment() {
    try (Election member = start("a", Map.of("a", first))) {
      Await.until("it leads", member::isLeader);
      assertEquals(0, health("--member", "a=" + first, "--ready"), this::line);
      assertEquals(0, health(Map.of("ELECTION_GROUP", "other"), "--member", "a=" + first));
      assertEquals(1, health("--ready", "--group", "other", "--member", "a=" + first));
      assertTrue(member.health().ready());
    }
  }
}
