/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.operator.StatusSubcommand;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.SocketTransport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A member that would listen beyond loopback without TLS")
class TrustedNetworkTest {

  /** Reserved for documentation, so that a member that is not refused fails to bind it. */
  private static final String REMOTE = "192.0.2.1:7400";

  private static final String VARIABLE = "ELECTION_TRUSTED_NETWORK";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--id a --member a=192.0.2.1:7400 --minimum-founders 1",
        "--id a --member a=192.0.2.1:7400,b=192.0.2.2:7400 --group one --group two",
        "--id a --member a=192.0.2.1:7400 --joining",
        "--id a --member a=127.0.0.1:7400 --bind 0.0.0.0:7400",
        "--id 192.0.2.1 --expect 3 --discover localhost:7400",
        "--replicas 192.0.2.1:7400,192.0.2.2:7400 --replica-address 192.0.2.1:7400"
      })
  @DisplayName(
      "election run --check refuses it, unless an option, a key or a variable trusts the network")
  void check(String member) throws IOException {
    Path file = Files.writeString(folder.resolve("member.properties"), "trusted-network = true");

    assertEquals(2, check(Map.of(), member));
    assertEquals(List.of("--trusted-network"), refusedSettings());
    assertEquals(0, check(Map.of(), member, "--trusted-network"), messages::toString);
    assertEquals(0, check(Map.of(), member, "--config", file.toString()), messages::toString);
    assertEquals(0, check(Map.of(VARIABLE, "true"), member), messages::toString);
    assertEquals(2, check(Map.of(VARIABLE, "false"), member, "--config", file.toString()));
    assertEquals(List.of(VARIABLE), refusedSettings());
  }

  @Test
  @DisplayName("The command's refusal names both remedies")
  void wording() {
    assertEquals(2, check(Map.of(), "--id a --member a=" + REMOTE));

    assertWording("run: no TLS beyond loopback", messages.toString(StandardCharsets.UTF_8));
  }

  @Test
  @DisplayName("election run --check shows the variable's value, and refuses an invalid one")
  void variable() {
    String member = "--id a --member a=127.0.0.1:7400";

    assertEquals(0, check(Map.of(VARIABLE, "false"), member));
    assertTrue(output.toString(StandardCharsets.UTF_8).matches("(?s).*" + VARIABLE + " +false.*"));
    assertEquals(2, check(Map.of(VARIABLE, "maybe"), member));
    assertEquals(List.of(VARIABLE), refusedSettings());
    assertEquals(2, check(Map.of(VARIABLE, "maybe"), "--id a --member a=" + REMOTE));
    assertEquals(List.of(VARIABLE), refusedSettings());
  }

  @Test
  @DisplayName("Other subcommands ignore the variable")
  void otherSubcommands() {
    run(Map.of(VARIABLE, "maybe"), List.of("status", "--member", "a=" + FreePorts.nextAddress()));

    assertFalse(messages.toString(StandardCharsets.UTF_8).contains(VARIABLE), messages::toString);
  }

  @Test
  @DisplayName("TLS needs no further setting, and an unusable certificate is the only error")
  void withTls() throws Exception {
    TestAuthority authority = TestAuthority.named("ours");
    String trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority).toString();
    String own = authority.issue("election://default/a").write(folder.resolve("a.pem")).toString();
    String member = "--id a --minimum-founders 1 --member a=" + REMOTE;

    assertEquals(0, check(Map.of(), member, "--tls-cert", own, "--tls-ca", trusted));
    assertEquals(2, check(Map.of(), member, "--tls-cert", own));
    assertEquals(List.of("--tls-cert:"), refusedSettings());
  }

  @Test
  @DisplayName("The builder refuses it before any group has opened its state directory")
  void builder() {
    SocketTransport trusting = SocketTransport.builder().trustedNetwork(true).build();
    List<ElectionBuilder> groups = List.of(member("one").transport(trusting), member("two"));

    assertEquals(
        List.of("trustedNetwork"),
        settingsOf(assertThrows(ConfigurationException.class, member("one")::start)));
    assertThrows(ConfigurationException.class, () -> Election.startAll(groups));
    assertFalse(Files.exists(folder.resolve("state")));
    assertTriesToBind(groups.getFirst());
  }

  @Test
  @DisplayName("A program that reads its environment is refused unless the variable is true")
  void environment() {
    Map<String, Object> variables = new HashMap<>();
    variables.put("ELECTION_ID", "a");
    variables.put("ELECTION_MEMBERS", "a=" + REMOTE);
    variables.put("ELECTION_STATE", folder.resolve("state"));

    ElectionBuilder plain = Election.builderFrom(variables, "election");
    assertEquals(
        List.of("trusted-network"),
        settingsOf(assertThrows(ConfigurationException.class, plain::start)));
    variables.put(VARIABLE, "true");
    assertTriesToBind(Election.builderFrom(variables, "election"));
  }

  private ElectionBuilder member(String group) {
    return Election.builder("a")
        .group(group)
        .member("a", REMOTE)
        .stateDirectory(folder.resolve("state"));
  }

  private static void assertTriesToBind(ElectionBuilder member) {
    assertInstanceOf(
        IOException.class, assertThrows(ElectionException.class, member::start).getCause());
  }

  private static List<String> settingsOf(ConfigurationException refused) {
    return refused.faults().stream().map(Fault::setting).toList();
  }

  /** Returns the first word of each error of the last command. */
  private List<String> refusedSettings() {
    return messages
        .toString(StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split(" ", -1)[2])
        .toList();
  }

  private int check(Map<String, String> environment, String member, String... more) {
    List<String> words = new ArrayList<>(List.of(("run --check " + member).split(" ", -1)));
    if (!member.startsWith("--replicas")) {
      words.addAll(List.of("--state", folder.resolve("state").toString()));
    }
    words.addAll(List.of(more));
    return run(environment, words);
  }

  private int run(Map<String, String> environment, List<String> words) {
    messages.reset();
    Terminal terminal = new Terminal(output, messages);
    return Commands.run(
        new CommandLine(
            List.of(new RunSubcommand(), new StatusSubcommand()), terminal, environment),
        words);
  }
}
