/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.Options.Option;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests options files without starting a member. {@code RunProcessTest} covers starting a member
 * with an options file.
 */
@DisplayName("The validation of an options file by election run --check")
class RunConfigTest {

  private static final Path PAGE = Path.of("..", "module-info-docs", "reference/command.md");
  private static final Pattern OWN_KEYS = Pattern.compile("The command adds [^:]*");
  private static final Pattern KEY = Pattern.compile("`([^`]+)`");
  private static final Pattern FILE = Pattern.compile("(?s)\\.properties: \\|\\n(.*?)---");

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();

  @TempDir private Path folder;
  private Path file = Path.of("");

  @BeforeEach
  void name() {
    file = folder.resolve("member.properties");
  }

  @Test
  @DisplayName(
      "election run --check prints the effective settings and the source of each value, and does"
          + " not create the state directory")
  void listsSettings() throws Exception {
    Path state = folder.resolve("state");
    Files.writeString(
        file,
        """
        id = a
        member = a=10.0.0.1:7400, b=10.0.0.2:7400, c=10.0.0.3:7400
        state = %s
        heartbeat = 100ms
        restart = true
        trusted-network = true
        """
            .formatted(state));
    assertEquals(0, check(Map.of("ELECTION_GROUP", "g"), "--lease", "250ms", "--", "job", "x"));
    assertEquals("", messages.toString(StandardCharsets.UTF_8));
    assertWording("config: settings", output.toString(StandardCharsets.UTF_8));
    assertFalse(Files.exists(state));
  }

  @Test
  @DisplayName(
      "election run --check reports all errors in an options file at once, in order and with"
          + " their line numbers")
  void reportsAllFaults() throws Exception {
    Files.writeString(
        file,
        """
        id = a
        member = a=10.0.0.1:7400, b
        hartbeat = 50ms
        election-timeout = 300ms..150ms
        drift = 0.7
        priority = first
        minimum-quorum = 2
        grace = 1s
        """);
    assertEquals(2, check(Map.of(), "--activation", "now"));
    assertEquals("", output.toString(StandardCharsets.UTF_8));
    assertWording("config: all faults", messages.toString(StandardCharsets.UTF_8));
  }

  @Test
  @DisplayName(
      "Every option of election run is either listed in the settings table or documented in"
          + " command.md")
  void isDocumented() throws Exception {
    Matcher sentence = OWN_KEYS.matcher(Files.readString(PAGE));
    assertTrue(sentence.find());
    Set<String> listed = new TreeSet<>();
    KEY.matcher(sentence.group()).results().forEach(key -> listed.add(key.group(1)));
    Settings.ALL.stream()
        .filter(setting -> setting.kind() != Setting.Kind.LIBRARY)
        .forEach(setting -> listed.add(setting.key()));

    Set<String> known = new TreeSet<>();
    for (Option option : RunOptions.all().all()) {
      if (!Options.COMMON.all().contains(option)) {
        known.add(option.name());
      }
    }

    assertEquals(known, listed);
  }

  @Test
  @DisplayName("election run --check accepts the manual's options files for systemd and Kubernetes")
  void acceptsThePage() throws Exception {
    Path examples = Path.of("..", "module-info-docs", "examples");
    Matcher configMap =
        FILE.matcher(Files.readString(examples.resolve("kubernetes/persistent-command.yaml")));
    assertTrue(configMap.find());
    TestAuthority authority = TestAuthority.named("ours");
    Path trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority);
    Path own = authority.issue("election://nightly/*").write(folder.resolve("cluster.pem"));
    Files.copy(examples.resolve("systemd/nightly.properties"), file);
    Map<String, String> tls =
        Map.of("ELECTION_TLS_CERT", own.toString(), "ELECTION_TLS_CA", trusted.toString());
    assertEquals(0, check(tls, "--id", "a", "--", "job"), messages::toString);

    // The manifest mounts its certificate from a Secret, and names no group.
    authority.issue("election://default/*").write(own);
    Files.writeString(file, configMap.group(1));
    assertEquals(0, check(tls, "--id", "report-0", "--", "job"), messages::toString);
  }

  private int check(Map<String, String> environment, String... more) throws Exception {
    List<String> words = new ArrayList<>(List.of("run", "--config", file.toString(), "--check"));
    words.addAll(List.of(more));
    return Commands.run(
        new CommandLine(List.of(new RunSubcommand()), new Terminal(output, messages), environment),
        words);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "state = \"/srv/votes\"",
        "state = ~/votes",
        "state = ${HOME}/votes",
        "state = C:\\election\\votes",
        "state = C:\\users\\votes",
        "state = votes  # fast",
        "bind = 0.0.0.0:0",
        "member = a=h:1; b=i:1",
        "member = a=h:1, b=[::]:1",
        "expect = 3 discover = web:1"
      })
  @DisplayName(
      "election run --check explains a malformed entry in an options file, such as a path"
          + " with quotes, a tilde or a trailing comment")
  void namesOtherForms(String line) throws Exception {
    Files.writeString(file, line + "\n");
    assertEquals(2, check(Map.of(), "--id", "a"));
    String first = messages.toString(StandardCharsets.UTF_8).lines().findFirst().orElse("");
    assertWording("config: " + line, first);
  }

  @Test
  @DisplayName(
      "election run --check accepts an options file with a byte order mark, CRLF line endings and"
          + " non-breaking spaces")
  void readsOrdinaryFiles() throws Exception {
    Files.writeString(
        file,
        "\uFEFFstate = votes\r\nmember\u00a0= a=127.0.0.1:1, \\\r\n  b=127.0.0.1:2, \\\r\n\r\n");
    assertEquals(0, check(Map.of(), "--id", "a"), messages::toString);
    String text = output.toString(StandardCharsets.UTF_8);
    assertTrue(text.contains("a=127.0.0.1:1, b=127.0.0.1:2\n"), text);
    // The table wraps a long path at its spaces.
    String path = Path.of("votes").toAbsolutePath().toString();
    assertTrue(text.replaceAll("\\s+", " ").contains(path.replaceAll("\\s+", " ")), text);
  }

  @Test
  @DisplayName(
      "election run --check refuses a file that is not an options file, and does not print"
          + " the file's content")
  void keepsSecrets() throws Exception {
    Files.writeString(file, "SECRET0000000\n".repeat(3) + "s3\ns4\ns5\ns6\ns7\ns8\n");
    assertEquals(2, check(Map.of(), "--id", "a"));
    Files.writeString(file, "x".repeat(2_000_000));
    assertEquals(2, check(Map.of(), "--id", "a"));
    String text = messages.toString(StandardCharsets.UTF_8);
    assertFalse(text.contains("SECRET") || text.contains("xxx"), text);
    assertWording("config: file of another kind", text);
  }

  @Test
  @DisplayName(
      "election run --check accepts a grace period of 15 minutes for the supervised program")
  void longestGrace() throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = votes\ngrace = 15m\n");
    assertEquals(0, check(Map.of(), "--id", "a", "--", "job"), messages::toString);
  }

  @Test
  @DisplayName("election run --check warns, but succeeds, if allow-admin is tls while TLS is off")
  void adminWithoutTls() throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = votes\nallow-admin = tls\n");
    assertEquals(0, check(Map.of(), "--id", "a"));
    assertWording("config: admin commands without TLS", messages.toString(StandardCharsets.UTF_8));
  }

  @Test
  @DisplayName("election run does not warn of allow-admin=tls over a transport other than sockets")
  void adminOverOtherTransport() throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = votes\nallow-admin = tls\n");
    check(Map.of(), "--id", "a", "--transport", "pigeon");
    assertFalse(messages.toString(StandardCharsets.UTF_8).contains("TLS"), messages::toString);
    check(Map.of(), "--id", "a", "--transport", "socket");
    assertTrue(messages.toString(StandardCharsets.UTF_8).contains("TLS"), messages::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "state = /v ; votes | 1",
        "state = /v;votes | 1",
        "state = /v // votes | 1",
        "state = /v\t! votes | 1",
        "state = /v -- votes | 1",
        "state = /v REM votes | 1",
        "group = a, \\¶# b, \\¶c | 1",
        "; state = /v | 1",
        "REM state = /v | 1",
        "state = /v/%i | 1",
        "state = /v/e-%i | 1",
        "tls-ca = | 1",
        "tls-key = -----BEGIN PRIVATE KEY----- | 1",
        "state = /v/%H-votes | 1",
        "state = %DATA%/v | 1",
        "state = /v/$id | 1",
        "state = file:///v | 1",
        "state = .\\temp\\new | 1",
        "state = /v\\¶json = true | 1",
        "group = a,\\¶ b\\¶ c | 2",
        "group = a,\\¶ b,\\ ¶ c | 2",
        "group = [a, b] | 1",
        "state = /v¶[election] | 2",
        "#¶e.a=1¶e.b=1¶e.c=1¶e.d=1¶e.e=1¶e.f=1 | 2",
        "state = /v¶member = a=http://h:1 | 2"
      })
  @DisplayName(
      "election run --check rejects an options file entry that would be misinterpreted, and"
          + " reports the line number and expected format")
  void refusesMisreadings(String text, int line) throws Exception {
    Files.writeString(file, text.replace('¶', '\n'));
    assertEquals(2, check(Map.of(), "--id", "a"));
    String first = messages.toString(StandardCharsets.UTF_8).lines().findFirst().orElse("");
    assertTrue(first.contains(file + ":" + line + ": "), first);
    assertWording("config: " + text, first);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the backslash is the separator there")
  @DisplayName(
      "On systems other than Windows, election run --check rejects a Windows-style path with an"
          + " escaped backslash")
  void refusesBackslash() throws Exception {
    refusesMisreadings("state = .\\\\temp", 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/d/%D0%BA%D0%BE", "/srv/a{b}", "/srv/a\\x2db", "/srv/100%/v"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the backslash is the separator there")
  @DisplayName(
      "election run --check accepts ordinary paths with percent signs, braces or backslashes, in a"
          + " file and as an option")
  void unusualPaths(String path) throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = " + path.replace("\\", "\\\\"));

    assertEquals(0, check(Map.of(), "--id", "a"), messages::toString);
    assertEquals(0, check(Map.of(), "--id", "a", "--state", path), messages::toString);
    assertEquals(0, check(Map.of(), "--id", "a", "--state", "/v/%i/{id}"), messages::toString);
    assertTrue(output.toString(StandardCharsets.UTF_8).contains(path));
  }

  @Test
  @DisplayName(
      "A member list that consists of one member and a trailing comma is rejected in a file,"
          + " an environment variable or an option")
  void cutList() throws Exception {
    Files.writeString(file, "state = v\nmember = a=127.0.0.1:1,\n");

    assertEquals(2, check(Map.of(), "--id", "a"));
    assertEquals(2, check(Map.of("ELECTION_MEMBERS", "a=127.0.0.1:2,"), "--id", "a"));
    assertEquals(2, check(Map.of(), "--id", "a", "--member", "a=127.0.0.1:3,"));
    assertEquals(
        0, check(Map.of(), "--id", "a", "--member", "a=127.0.0.1:1,", "--member", "b=127.0.0.1:2"));
  }

  @Test
  @DisplayName(
      "election run refuses an environment variable, such as ELECTION_ALLOW_ADMIN, that the library"
          + " reads but the command does not")
  void unreadVariable() throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = v\n");

    assertEquals(2, check(Map.of("ELECTION_ALLOW_ADMIN", "none"), "--id", "a"));

    assertWording("config: unread variable", messages.toString(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource({"ELECTION_GROUPS, --groups", "ELECTION_RESTART, --restart", "ELECTION_JSON, --json"})
  @DisplayName("election run refuses the variable of an option that only the command has")
  void variableOfOwnOption(String variable, String option) throws Exception {
    Files.writeString(file, "id = a\nmember = a=127.0.0.1:1\nstate = v\n");

    assertEquals(2, check(Map.of(variable, "x")));

    String text = messages.toString(StandardCharsets.UTF_8);
    assertTrue(text.contains(variable) && text.contains(option), text);
  }

  @Test
  @DisplayName("election run refuses ELECTION_CONFIG, instead of starting without that file")
  void configVariable() throws Exception {
    CommandLine command =
        new CommandLine(
            List.of(new RunSubcommand()),
            new Terminal(output, messages),
            Map.of("ELECTION_CONFIG", file.toString()));
    List<String> words = List.of("run", "--check", "--replicas=127.0.0.1:1,127.0.0.1:2");

    assertEquals(2, Commands.run(command, words));

    String text = messages.toString(StandardCharsets.UTF_8);
    assertTrue(text.contains("ELECTION_CONFIG") && text.contains("--config"), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"one", "one,two"})
  @DisplayName("With ELECTION_JOINING, election run starts no member, and names each such variable")
  void joiningVariable(String groups) throws Exception {
    Path state = folder.resolve("state");
    Map<String, String> environment = Map.of("ELECTION_JOINING", "true", "ELECTION_LEASE", "5s");
    CommandLine command =
        new CommandLine(List.of(new RunSubcommand()), new Terminal(output, messages), environment);
    String member = "--member=a=" + FreePorts.nextAddress();

    assertEquals(
        2,
        Commands.run(
            command, List.of("run", "--id=a", member, "--state=" + state, "--group=" + groups)));

    String text = messages.toString(StandardCharsets.UTF_8);
    assertTrue(environment.keySet().stream().allMatch(text::contains), text);
    assertFalse(Files.exists(state));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ELECTION_ID=b ELECTION_GROUP=g ELECTION_TERM=7",
        "ELECTION_JAVA_OPTIONS=-Xmx128m ELECTION_KEPT_LC_ALL=C",
        "ELECTION_SERVICE_HOST=10.0.0.1 ELECTION_SERVICE_PORT=7400 ELECTION_SERVICE_PORT_PEER=7400",
        "ELECTION_PORT=tcp://10.0.0.1:7400 ELECTION_PORT_7400_TCP_ADDR=10.0.0.1",
        "ELECTION_STATE_PORT=tcp://10.0.0.1:7400 ELECTION_TRANS_PORT=tcp://10.0.0.1:7400",
        "ELECTION_VERSION=0.1.0",
        "ELECTION_CONFIG=member.properties",
        "ELECTION_JOINING=",
        "ELECTION_LEASE=5s"
      })
  @DisplayName(
      "election run accepts the variables of a leader's program and of a Kubernetes Service, a"
          + " blank variable, and a variable that an option overrides")
  void harmlessVariables(String assignments) throws Exception {
    Files.writeString(file, "id = a\nmember = a=127.0.0.1:1\nstate = v\n");
    Map<String, String> environment = new HashMap<>();
    for (String assignment : assignments.split(" ")) {
      String[] parts = assignment.split("=", 2);
      environment.put(parts[0], parts[1]);
    }

    assertEquals(0, check(environment, "--lease", "2s"), messages::toString);
    assertEquals("", messages.toString(StandardCharsets.UTF_8));
  }

  @Test
  @DisplayName(
      "election run --check suggests the correct key if an options file uses a different spelling,"
          + " such as tls.cert for tls-cert")
  void otherNames() throws Exception {
    Files.writeString(file, "heartbeatInterval = 50ms\ntls.cert = a.pem\nALLOW_ADMIN = none\n");

    assertEquals(2, check(Map.of(), "--id", "a"));

    for (String key : List.of("heartbeat", "tls-cert", "allow-admin")) {
      assertTrue(messages.toString(StandardCharsets.UTF_8).contains(" " + key + "?"), key);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0ms", "0s", "never"})
  @DisplayName(
      "A --yield-after value of 0 or 'never' on the command line overrides the value in the options"
          + " file")
  void neverYields(String never) throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = 100%free/a%20b\nyield-after = 1ms\n");
    assertEquals(0, check(Map.of(), "--id", "a", "--yield-after", never), messages::toString);
    String table = output.toString(StandardCharsets.UTF_8);
    assertTrue(
        table
            .lines()
            .map(line -> List.of(line.strip().split(" +")))
            .toList()
            .contains(List.of("yield-after", "--yield-after", never)),
        table);
    // The yield-after value in the file is too short to be valid, so the check above passed only
    // because the option overrode that value.
    assertEquals(2, check(Map.of(), "--id", "a"));
  }

  @Test
  @DisplayName(
      "election run --check merges the 'group' and 'groups' entries of an options file, and warns"
          + " that ELECTION_GROUP is ignored")
  void groupWithGroups() throws Exception {
    Path groups = Files.writeString(folder.resolve("groups.txt"), "g1\ng2\n");
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = v\ngroup = web\ngroups = " + groups);
    assertEquals(0, check(Map.of("ELECTION_GROUP", "x"), "--id", "a"), messages::toString);
    String table = output.toString(StandardCharsets.UTF_8);
    assertTrue(table.contains("3 groups") && !table.contains("ELECTION_GROUP"), table);
    assertTrue(table.contains("3 groups ('web', 'g1', 'g2')"), table);
    assertWording("config: unused ELECTION_GROUP", messages.toString(StandardCharsets.UTF_8));
  }

  static List<String> repeatedParts() {
    return List.of(" ", "\u00a0", "\\", "\"", "x", "%a", "$", "<a", ", ");
  }

  @ParameterizedTest
  @MethodSource("repeatedParts")
  @DisplayName(
      "election run --check rejects a very long invalid line in an options file without a stack"
          + " overflow")
  void longLines(String part) throws Exception {
    assertRefusesLinesWith(part.repeat(20_000));
  }

  /** If parsing took quadratic time, a line of this length would make the test time out. */
  @ParameterizedTest
  @MethodSource("repeatedParts")
  @Tag("thorough")
  @DisplayName(
      "election run --check rejects an invalid line of up to 1 MB in an options file without taking"
          + " quadratic time")
  void hugeLines(String part) throws Exception {
    assertRefusesLinesWith(part.repeat(500_000));
  }

  private void assertRefusesLinesWith(String text) throws Exception {
    for (String key : List.of("group = a", "state = ~", "")) {
      Files.writeString(file, key + text + "?");
      assertEquals(2, check(Map.of(), "--id", "a"));
    }
  }
}
