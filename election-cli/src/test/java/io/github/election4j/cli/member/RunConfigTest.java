/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.Options.Option;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.settings.Setting;
import io.github.election4j.settings.Settings;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing is started here: {@code RunProcessTest} runs a member of a file. */
@DisplayName("election run --config FILE --check")
class RunConfigTest {

  private static final Path PAGE = Path.of("..", "module-info-docs", "command.md");
  private static final Path RECIPES = Path.of("..", "module-info-docs", "deployment.md");
  private static final Pattern OWN_KEYS = Pattern.compile("The command adds [^:]*");
  private static final Pattern KEY = Pattern.compile("`([^`]+)`");
  private static final Pattern FILE =
      Pattern.compile("(?s)(?:```properties\\n|\\.properties: \\|\\n)(.*?)(?:```|---)");

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();

  @TempDir private Path folder;
  private Path file = Path.of("");

  @BeforeEach
  void name() {
    file = folder.resolve("member.properties");
  }

  @Test
  @DisplayName("reports what would run, and where each value comes from")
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
        """
            .formatted(state));
    assertEquals(0, check(Map.of("ELECTION_GROUP", "g"), "--lease", "250ms", "--", "job", "x"));
    assertEquals("", messages.toString(StandardCharsets.UTF_8));
    assertEquals(
        """
        Member 'a' of group 'g' can be started with:
          id                line 1          a
          member            line 2          a=10.0.0.1:7400, b=10.0.0.2:7400,
                                            c=10.0.0.3:7400
          group             ELECTION_GROUP  g
          state             line 3          %s
          stretch-up-to     not given       300ms
          heartbeat         line 4          100ms
          election-timeout  not given       300ms..600ms
          lease             --lease         250ms
          drift             not given       0.1
          rpc-timeout       not given       300ms
          priority          not given       1
          minimum-quorum    not given       1
          activation        not given       exclusive
          allow-admin       not given       loopback
          restart           line 5          true
          program           --              job x
        """
            .formatted(state),
        output.toString(StandardCharsets.UTF_8));
    assertFalse(Files.exists(state));
  }

  @Test
  @DisplayName("reports all that is wrong at once, with the number of each line, in their order")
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
    assertEquals(
        """
        election run: FILE:2: member is 'b'; expected ID=HOST:PORT with a port from 1 to 65535, such \
        as a=10.0.0.1:7400
        election run: FILE:3: hartbeat is not an option; did you mean heartbeat?
        election run: FILE:4: election-timeout is '300ms..150ms'; expected a range of durations such \
        as 150ms..300ms, the shorter first
        election run: FILE:5: drift is 0.7; expected at least 0 and less than 0.5, a fraction: 0.1 is \
        10%
        election run: FILE:6: priority is 'first'; expected a whole number from 0 to 1000000
        election run: FILE:8: grace applies only to a program; add -- PROGRAM, or remove the option
        election run: --state is missing
        election run: --activation is 'now'; expected exclusive or elected (see election run --help)
        """,
        messages.toString(StandardCharsets.UTF_8).replace(file.toString(), "FILE"));
  }

  @Test
  @DisplayName("has no key beyond the table of settings that command.md does not name")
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
  @DisplayName("accepts the files that deployment.md shows for systemd and Kubernetes")
  void acceptsThePage() throws Exception {
    List<String> files =
        FILE.matcher(Files.readString(RECIPES)).results().map(found -> found.group(1)).toList();
    assertEquals(2, files.size());
    for (String text : files) {
      Files.writeString(file, text);
      String id = text.contains("report-0=") ? "report-0" : "a";
      assertEquals(0, check(Map.of(), "--id", id, "--", "job"), messages::toString);
    }
  }

  private int check(Map<String, String> environment, String... more) throws Exception {
    List<String> words = new ArrayList<>(List.of("run", "--config", file.toString(), "--check"));
    words.addAll(List.of(more));
    return new CommandLine(
            List.of(new RunSubcommand()), new Terminal(output, messages), environment)
        .run(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "state = \"/srv/votes\" | 1: state is '\"/srv/votes\"'; expected the path of a directory"
            + " without quotes: they are not removed here",
        "state = ~/votes | 1: state is '~/votes'; expected the path of a directory in full: ~ is"
            + " not expanded here",
        "state = ${HOME}/votes | 1: state is '${HOME}/votes'; expected the path of a directory in"
            + " full: variables are not expanded here",
        "state = C:\\election\\votes | 1: state is 'C:\\election\\votes'; write the path with /"
            + " instead of \\",
        "state = votes  # fast | 1: state is 'votes  # fast'; put a comment on its own line, or"
            + " escape that character of the value with \\",
        "bind = 0.0.0.0:0 | 1: bind is '0.0.0.0:0'; expected HOST:PORT with an address of this"
            + " machine and a port from 1 to 65535, such as 0.0.0.0:7400",
        "member = a=h:1; b=i:1 | 1: member is 'a=h:1; b=i:1'; expected commas between members, as"
            + " in a=10.0.0.1:7400,b=10.0.0.2:7400",
        "member = a=h:1, b=[::]:1 | 1: member is 'b=[::]:1', a wildcard address, which belongs in"
            + " --bind; expected an address that other members can connect to",
        "expect = 3 discover = web:1 | 1: expect is '3 discover = web:1'; expected a whole number"
            + " from 2 to 255",
      })
  @DisplayName("names what a file has that others than this command would replace or skip")
  void namesOtherForms(String line, String message) throws Exception {
    Files.writeString(file, line + "\n");
    assertEquals(2, check(Map.of(), "--id", "a"));
    String first = messages.toString(StandardCharsets.UTF_8).lines().findFirst().orElse("");
    assertEquals(
        "election run: " + file + ":" + message, first.replace(" (see election run --help)", ""));
  }

  @Test
  @DisplayName(
      "reads a file as Windows, web pages and generators write it, and shows paths in full")
  void readsOrdinaryFiles() throws Exception {
    Files.writeString(
        file,
        "\uFEFFstate = votes\r\nmember\u00a0= a=127.0.0.1:1, \\\r\n  b=127.0.0.1:2, \\\r\n\r\n");
    assertEquals(0, check(Map.of(), "--id", "a"), messages::toString);
    String text = output.toString(StandardCharsets.UTF_8);
    assertTrue(text.contains("a=127.0.0.1:1, b=127.0.0.1:2\n"), text);
    assertTrue(text.contains(Path.of("votes").toAbsolutePath().toString()), text);
  }

  @Test
  @DisplayName("refuses a file of another kind without showing its content")
  void keepsSecrets() throws Exception {
    Files.writeString(file, "SECRET0000000\n".repeat(3) + "s3\ns4\ns5\ns6\ns7\ns8\n");
    assertEquals(2, check(Map.of(), "--id", "a"));
    Files.writeString(file, "x".repeat(2_000_000));
    assertEquals(2, check(Map.of(), "--id", "a"));
    String text = messages.toString(StandardCharsets.UTF_8);
    assertFalse(text.contains("SECRET") || text.contains("xxx"), text);
    assertTrue(
        text.contains("lines that are not options") && text.contains("more than 1 MiB"), text);
  }

  @Test
  @DisplayName("accepts a grace of 15 minutes, and so does the library what follows from it")
  void longestGrace() throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = votes\ngrace = 15m\n");
    assertEquals(0, check(Map.of(), "--id", "a", "--", "job"), messages::toString);
  }

  @Test
  @DisplayName(
      "reports that nobody can send admin commands by TLS where there is none, and goes on")
  void adminWithoutTls() throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = votes\nallow-admin = tls\n");
    assertEquals(0, check(Map.of(), "--id", "a"));
    assertTrue(
        messages
            .toString(StandardCharsets.UTF_8)
            .contains(":3: allow-admin is tls, but TLS is off"),
        messages::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "state = /v ; votes | 1 | put a comment on its own line",
        "state = /v;votes | 1 | put a comment on its own line",
        "state = /v // votes | 1 | put a comment on its own line",
        "state = /v\t! votes | 1 | put a comment on its own line",
        "state = /v -- votes | 1 | put a comment on its own line",
        "state = /v REM votes | 1 | put a comment on its own line",
        "group = a, \\¶# b, \\¶c | 1 | put a comment on its own line",
        "; state = /v | 1 | only # and ! begin a comment",
        "REM state = /v | 1 | only # and ! begin a comment",
        "state = /v/%i | 1 | variables are not expanded",
        "state = /v/e-%i | 1 | variables are not expanded",
        "tls-ca = | 1 | expected a path",
        "tls-key = -----BEGIN PRIVATE KEY----- | 1 | is not a path; expected the path of a file",
        "state = /v/%H-votes | 1 | variables are not expanded",
        "state = %DATA%/v | 1 | variables are not expanded",
        "state = /v/$id | 1 | variables are not expanded",
        "state = file:///v | 1 | not a URL",
        "state = .\\temp\\new | 1 | / instead of \\",
        "state = /v\\¶json = true | 1 | makes the line of json a part of it",
        "group = a,\\¶ b\\¶ c | 2 | expected commas between names",
        "group = a,\\¶ b,\\ ¶ c | 2 | a space after the backslash",
        "group = [a, b] | 1 | not YAML or JSON",
        "state = /v¶[election] | 2 | not YAML, JSON, XML or sections",
        "#¶e.a=1¶e.b=1¶e.c=1¶e.d=1¶e.e=1¶e.f=1 | 2 | e.a is not an option; expected an option name",
        "state = /v¶member = a=http://h:1 | 2 | address of member 'a' in member is 'http://h:1'"
      })
  @DisplayName("refuses an entry that would be misread, with its line and the rule")
  void refusesMisreadings(String text, int line, String rule) throws Exception {
    Files.writeString(file, text.replace('¶', '\n'));
    assertEquals(2, check(Map.of(), "--id", "a"));
    String first = messages.toString(StandardCharsets.UTF_8).lines().findFirst().orElse("");
    assertTrue(first.contains(file + ":" + line + ": ") && first.contains(rule), first);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the backslash is the separator there")
  @DisplayName("refuses a path with an escaped backslash")
  void refusesBackslash() throws Exception {
    refusesMisreadings("state = .\\\\temp", 1, "/ ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/d/%D0%BA%D0%BE", "/srv/a{b}", "/srv/a\\x2db", "/srv/100%/v"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the backslash is the separator there")
  @DisplayName("takes paths with the characters of placeholders, in a file and as an option")
  void unusualPaths(String path) throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = " + path.replace("\\", "\\\\"));

    assertEquals(0, check(Map.of(), "--id", "a"), messages::toString);
    assertEquals(0, check(Map.of(), "--id", "a", "--state", path), messages::toString);
    assertEquals(0, check(Map.of(), "--id", "a", "--state", "/v/%i/{id}"), messages::toString);
    assertTrue(output.toString(StandardCharsets.UTF_8).contains(path));
  }

  @Test
  @DisplayName("refuses a list that ends with a comma after its only member, in each source")
  void cutList() throws Exception {
    Files.writeString(file, "state = v\nmember = a=127.0.0.1:1,\n");

    assertEquals(2, check(Map.of(), "--id", "a"));
    assertEquals(2, check(Map.of("ELECTION_MEMBERS", "a=127.0.0.1:2,"), "--id", "a"));
    assertEquals(2, check(Map.of(), "--id", "a", "--member", "a=127.0.0.1:3,"));
    assertEquals(
        0, check(Map.of(), "--id", "a", "--member", "a=127.0.0.1:1,", "--member", "b=127.0.0.1:2"));
  }

  @Test
  @DisplayName("warns of a variable that only the library reads")
  void unreadVariable() throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = v\n");

    assertEquals(0, check(Map.of("ELECTION_ALLOW_ADMIN", "none"), "--id", "a"));

    assertTrue(
        messages.toString(StandardCharsets.UTF_8).contains("use --allow-admin"),
        messages::toString);
  }

  @Test
  @DisplayName("names the option for another name of its setting")
  void otherNames() throws Exception {
    Files.writeString(file, "heartbeatInterval = 50ms\ntls.cert = a.pem\nALLOW_ADMIN = none\n");

    assertEquals(2, check(Map.of(), "--id", "a"));

    for (String key : List.of("heartbeat", "tls-cert", "allow-admin")) {
      assertTrue(messages.toString(StandardCharsets.UTF_8).contains("mean " + key + "?"), key);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0ms", "0s", "never"})
  @DisplayName("lets the command line switch yield-after off")
  void neverYields(String never) throws Exception {
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = 100%free/a%20b\nyield-after = 1ms\n");
    assertEquals(0, check(Map.of(), "--id", "a", "--yield-after", never), messages::toString);
  }

  @Test
  @DisplayName("takes group with groups, and says that ELECTION_GROUP is not used")
  void groupWithGroups() throws Exception {
    Path groups = Files.writeString(folder.resolve("groups.txt"), "g1\ng2\n");
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = v\ngroup = web\ngroups = " + groups);
    assertEquals(0, check(Map.of("ELECTION_GROUP", "x"), "--id", "a"), messages::toString);
    String table = output.toString(StandardCharsets.UTF_8);
    assertTrue(table.contains("of 3 groups") && !table.contains("ELECTION_GROUP"), table);
    assertTrue(table.contains("3 groups ('web', 'g1', 'g2')"), table);
    assertTrue(messages.toString(StandardCharsets.UTF_8).contains("ELECTION_GROUP ('x') is not"));
  }

  @Test
  @DisplayName("names the directory that a refused state leads to, if it exists")
  void namesExistingState() throws Exception {
    Path literal = Files.createDirectory(folder.resolve("\"q\""));
    Files.writeString(file, "member = a=127.0.0.1:1\nstate = " + literal);
    assertEquals(2, check(Map.of(), "--id", "a"));
    String text = messages.toString(StandardCharsets.UTF_8);
    assertTrue(text.contains("the existing directory " + literal), text);
  }

  /** With quadratic time, a line of this length would exceed the timeout of every test run. */
  @ParameterizedTest
  @ValueSource(strings = {" ", "\u00a0", "\\", "\"", "x", "%a", "$", "<a", ", "})
  @DisplayName("refuses a line of nearly 1 MiB")
  void longLines(String part) throws Exception {
    for (String key : List.of("group = a", "state = ~", "")) {
      Files.writeString(file, key + part.repeat(500_000) + "?");
      assertEquals(2, check(Map.of(), "--id", "a"));
    }
  }
}
