/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A supervised program on unusually configured systems")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class LeaderProgramSystemProcessTest {

  private static final String NAME = "zürich-€";

  /** The exit status of a test script that cannot prepare its scenario on this machine. */
  private static final int NOT_HERE = 99;

  /** Gives the member's user its own control group, as systemd does with {@code Delegate=yes}. */
  private static final String DELEGATION =
      """
      own=$(sed -n 's/^0:://p' /proc/self/cgroup)
      group=$(mktemp -d "$(awk '$3 == "cgroup2" {print $2; exit}' /proc/mounts)$own/test-XXXXXX") || exit 99
      chown 65534 $group $group/cgroup.procs
      trap 'echo $$ > ${group%/*}/cgroup.procs; until rmdir $group; do sleep 0.05; done' EXIT
      echo $$ > $group/cgroup.procs || exit 99
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"", "C", "xx_XX.UTF-8"})
  @DisplayName(
      "election run preserves non-ASCII characters in program arguments and paths, regardless of"
          + " the locale")
  void locale(String locale) throws Exception {
    List<String> member = member("state-" + NAME);
    member.addAll(
        List.of("--", "sh", "-c", "printf '%s %s' \"$1\" \"${LC_ALL-none}\" > \"$2\"", "sh", NAME));
    member.add(inFolder(NAME));
    // Start the member through a shell, because this JVM's locale may be unable to encode the
    // arguments.
    List<String> words = new ArrayList<>(List.of("sh", "-c", script(locale, member)));
    try (ElectionImage election = ElectionImage.start(new ProcessBuilder(words))) {
      ElectionImage.Result result = election.awaitEnd();
      assertEquals(0, result.status(), result.messages()::toString);
    }
    byte[] written = output("sh", "-c", "cat " + escaped(inFolder(NAME)));
    assertEquals(
        NAME + " " + (locale.isEmpty() ? "none" : locale),
        new String(written, StandardCharsets.UTF_8));
    byte[] state = output("sh", "-c", "ls " + escaped(inFolder("state-" + NAME)));
    assertEquals("lock\nvotes\n", new String(state, StandardCharsets.US_ASCII));
  }

  /**
   * Returns the path of {@code name} in the test folder. The result is a string instead of a {@link
   * Path}, because this JVM's locale may be unable to encode the name.
   */
  private String inFolder(String name) {
    return folder + "/" + name;
  }

  /**
   * Returns a script that starts the member. All arguments are written as octal escapes, so that
   * the locale cannot affect them.
   */
  private static String script(String locale, List<String> member) {
    StringBuilder script = new StringBuilder("unset LANG LC_ALL LC_CTYPE; ");
    if (!locale.isEmpty()) {
      script.append("export LC_ALL=").append(locale).append("; ");
    }
    script.append("exec");
    ElectionImage.words(member).forEach(word -> script.append(' ').append(escaped(word)));
    return script.toString();
  }

  private static String escaped(String word) {
    StringBuilder octal = new StringBuilder("\"$(printf '");
    for (byte next : word.getBytes(StandardCharsets.UTF_8)) {
      octal.append("\\%03o".formatted(next & 0xff));
    }
    return octal.append("')\"").toString();
  }

  private static byte[] output(String... words) throws Exception {
    Process process = new ProcessBuilder(words).start();
    byte[] output = process.getInputStream().readAllBytes();
    assertTrue(process.waitFor(ElectionImage.TIMEOUT_SECONDS, TimeUnit.SECONDS));
    return output;
  }

  @Test
  @DisplayName(
      "The supervised program inherits JAVA_TOOL_OPTIONS and similar variables, but election"
          + " run's own JVMs ignore these variables")
  void javaOptions() throws Exception {
    Map<String, String> options =
        Map.of(
            "JAVA_TOOL_OPTIONS", "-javaagent:/absent.jar",
            "_JAVA_OPTIONS", "-Xmx1",
            "JDK_JAVA_OPTIONS", "--absent");
    List<String> member = member("state");
    member.addAll(List.of("--", "sh", "-c"));
    member.add("echo $JAVA_TOOL_OPTIONS $_JAVA_OPTIONS $JDK_JAVA_OPTIONS");
    ProcessBuilder builder = new ProcessBuilder(ElectionImage.words(member));
    builder.environment().putAll(options);
    try (ElectionImage election = ElectionImage.start(builder)) {
      ElectionImage.Result result = election.awaitEnd();
      assertEquals(0, result.status(), result.messages()::toString);
      assertEquals(List.of("-javaagent:/absent.jar -Xmx1 --absent"), result.output());
      assertFalse(
          result.messages().stream().anyMatch(line -> line.contains("Picked up")),
          result.messages()::toString);
    }
  }

  @Test
  @DisplayName(
      "When election run is PID 1 of a container, orphaned children of the supervised program do"
          + " not remain as zombies")
  void reaps() throws Exception {
    requireNamespaces();
    List<String> member = member("state");
    String count = "grep -l '^State:.Z' /proc/[0-9]*/status 2>/dev/null | wc -l";
    String untilNone = "until [ $(%s) = 0 ]; do sleep 0.05; done; ".formatted(count);
    member.addAll(List.of("--", "sh", "-c"));
    member.add("for i in 1 2 3; do (sleep 0.01 &); done; sleep 0.3; " + untilNone + "echo none");
    ElectionImage.Result result = inNamespace("exec \"$@\"", member);
    assertEquals(0, result.status(), result.messages()::toString);
    assertEquals(List.of("none"), result.output());
  }

  @ParameterizedTest
  @ValueSource(strings = {"chmod 4755", "setcap cap_net_raw+ep"})
  @DisplayName(
      "election run terminates a privileged child process of the supervised program even if /proc"
          + " hides that child")
  void endsHiddenChild(String rights) throws Exception {
    requireNamespaces();
    // The member can still send signals to this child process, because the child's real user id is
    // not root.
    String sleep = privileged("sleep", rights);
    List<String> member = member("state");
    // With a short grace period, a machine stall would make the member report the child as stuck.
    member.addAll(List.of("--grace", "30s", "--json", "--", "sh", "-c"));
    member.add(sleep + " 1001 & exec sleep 1001");
    ElectionImage.Result result = hidden("", member);
    assertEquals(0, result.status(), result.messages()::toString);
    assertPrints(result.output(), "program-ended");
    assertPrints(result.output(), "sleeping: 0");
  }

  @Test
  @DisplayName(
      "election run does not report the supervised program as ended while a child process that"
          + " switched to another user is still alive")
  void neverForgetsHiddenChild() throws Exception {
    requireNamespaces();
    ElectionImage.Result result = hidden("", memberWithForeignChild());
    assertEquals(4, result.status(), result.messages()::toString);
    assertFalse(result.notices().isEmpty(), result.messages()::toString);
    assertPrints(result.output(), "sleeping: 1");
    assertFalse(
        result.output().stream().anyMatch(line -> line.contains("program-ended")),
        result.output()::toString);
  }

  @Test
  @DisplayName(
      "With a cgroup, election run terminates the supervised program's child process even if"
          + " the child has switched to another user")
  @Tag("real-time") // The child must be gone within KILL_TIMEOUT after the grace period.
  void endsForeignChild() throws Exception {
    requireNamespaces();
    ElectionImage.Result result = hidden(DELEGATION, memberWithForeignChild());
    assumeTrue(result.status() != NOT_HERE, "no control group can be made here");
    assertEquals(0, result.status(), result.messages()::toString);
    assertPrints(result.output(), "program-ended");
    assertPrints(result.output(), "sleeping: 0");
    assertPrints(result.output(), "groups: 0");
  }

  @ParameterizedTest
  @CsvSource({
    "sh, while :; do echo >> work; sleep 0.05; done",
    // As PID 1, timeout reaps no orphans, so a zombie remains.
    "timeout 1000 sh, while :; do echo >> work; sleep 0.05; done",
    // timeout moves to a process group of its own.
    "sh, exec timeout 1000 sh -c \"while :; do echo >> work; sleep 0.05; done\"",
    // Each process is replaced so soon that a search can miss all of them.
    "sh, trap \"\" TERM; echo >> work; sh orphan &"
  })
  @DisplayName(
      "If the supervisor is killed, a member without a cgroup terminates an orphan of the program"
          + " and exits with status 1")
  void endsOrphanWithoutSupervisor(String firstProcess, String orphan) throws Exception {
    requireNamespaces();
    Files.writeString(folder.resolve("orphan"), orphan);
    Files.writeString(
        folder.resolve("test"),
        """
        setpriv --reuid=65534 --regid=65534 --clear-groups "$@" &
        until [ -s work ]; do sleep 0.05; done
        kill -s KILL $(cat supervisor)
        wait $!
        echo "status: $?"
        : > work
        sleep 0.5
        echo "later lines: $(wc -l < work)"
        """);
    List<String> member = member("state");
    member.addAll(List.of("--grace", "1s", "--", "sh", "-c"));
    member.add("echo $PPID > supervisor; (sh orphan &); exec sleep 1000");
    ElectionImage.Result result =
        inNamespace("cd %s; exec %s ./test \"$@\"".formatted(folder, firstProcess), member);
    assertEquals(
        List.of("status: 1", "later lines: 0"), result.output(), result.messages()::toString);
  }

  /** The ways in which a program ends: its last commands, and the member's exit status. */
  enum Ending {
    HAND_OVER("echo > hand-over; exec sleep 1000", 0),
    SUCCESS("exit 0", 0),
    FAILURE("exit 7", 7),
    CRASH("kill -s KILL $$", 137);

    private final String commands;
    private final String status;

    Ending(String commands, int status) {
      this.commands = commands;
      this.status = "status: " + status;
    }

    /** Returns the commands with which root causes this ending. {@code $!} is the member. */
    String cause() {
      return this == HAND_OVER ? "until [ -e hand-over ]; do sleep 0.05; done; kill $!" : "";
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("Without a cgroup, an orphan that lacks descriptor 9 is terminated at every end")
  void endsOrphan(Ending ending) throws Exception {
    ElectionImage.Result result = withOrphan("", "", ending.commands, ending.cause());
    assertEquals(
        List.of(ending.status, "orphan: stopped"), result.output(), result.messages()::toString);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("With a cgroup, an orphan that lacks descriptor 9 is terminated at every end")
  void endsOrphanInControlGroup(Ending ending) throws Exception {
    ElectionImage.Result result = withOrphan(DELEGATION, "", ending.commands, ending.cause());
    assumeTrue(result.status() != NOT_HERE, "no control group can be made here");
    assertEquals(
        List.of(ending.status, "orphan: stopped"), result.output(), result.messages()::toString);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "Without a cgroup, a process that lacks descriptor 9 survives every end if setsid -f started"
          + " it")
  void sparesOwnSession(Ending ending) throws Exception {
    ElectionImage.Result result = withOrphan("", "setsid -f", ending.commands, ending.cause());
    assertEquals(
        List.of(ending.status, "orphan: working"), result.output(), result.messages()::toString);
  }

  @Test
  @DisplayName("After a failure, a zombie in the program's process group does not delay the exit")
  void zombieAfterFailure() throws Exception {
    requireNamespaces();
    List<String> member = member("state");
    member.addAll(List.of("--grace", "10m", "--", "sh", "-c", "sleep 1000 & exit 7"));
    // As PID 1, timeout reaps no orphans.
    ElectionImage.Result result =
        inNamespace(
            "exec timeout 1000 setpriv --reuid=65534 --regid=65534 --clear-groups \"$@\"", member);
    assertEquals(7, result.status(), result.messages()::toString);
  }

  @Test
  @DisplayName(
      "If the processes cannot be listed after a program has failed, the supervisor repeats the"
          + " search and then reports the program's exit status")
  void repeatsFailedSearch() throws Exception {
    // The signal to the process group shows that the search has failed. The group is then empty,
    // and only a later search can find the worker, because timeout has its own process group.
    String witness = "sh -c 'trap \"echo > signalled; exit\" TERM; echo > ready; sleep 1000' &";
    ElectionImage.Result result =
        withOrphan(
            "",
            "",
            witness + " until [ -e unlisted ]; do sleep 0.05; done; exit 7",
            """
            until [ -e ready ]; do sleep 0.05; done
            chmod 711 /proc
            echo > unlisted
            until [ -e signalled ]; do sleep 0.05; done
            sleep 0.5
            chmod 555 /proc
            """);
    assertEquals(
        List.of("status: 7", "orphan: stopped"), result.output(), result.messages()::toString);
  }

  /**
   * Runs a member whose program reuses descriptor 9, starts a worker as an orphan with {@code
   * launcher}, and then runs {@code ending}. Root runs the commands {@code before} and {@code
   * meanwhile}. The member has no cgroup unless {@code before} delegates one. The output is the
   * member's exit status and the worker's state after that exit.
   */
  private ElectionImage.Result withOrphan(
      String before, String launcher, String ending, String meanwhile) throws Exception {
    requireNamespaces();
    Files.writeString(
        folder.resolve("program"),
        """
        pipe=$(readlink /proc/$$/fd/9)
        exec 9> lock
        # The supervisor's second write end would keep the pipe open, and so cause a search.
        while [ $(ls -l /proc/$PPID/fd | grep -cF "$pipe") -gt 1 ]; do sleep 0.05; done
        (%s timeout 1000 sh -c 'while :; do echo >> work; sleep 0.05; done' &)
        until [ -s work ]; do sleep 0.05; done
        %s
        """
            .formatted(launcher, ending));
    List<String> member = member("state");
    member.addAll(List.of("--grace", "1m", "--", "sh", "program"));
    String script =
        """
        cd %s
        %s
        setpriv --reuid=65534 --regid=65534 --clear-groups "$@" &
        %s
        wait $!
        echo "status: $?"
        grep -qsx timeout /proc/[0-9]*/comm && echo "orphan: working" || echo "orphan: stopped"
        """;
    return inNamespace(script.formatted(folder, before, meanwhile), member);
  }

  private List<String> memberWithForeignChild() throws Exception {
    String setpriv = privileged("setpriv", "chmod 4755");
    List<String> member = member("state");
    member.addAll(List.of("--grace", "100ms", "--json", "--", "sh", "-c"));
    member.add(setpriv + " --reuid=0 sleep 1001 & exec sleep 1001");
    return member;
  }

  private static void assertPrints(List<String> lines, String text) {
    assertTrue(lines.stream().anyMatch(line -> line.contains(text)), lines::toString);
  }

  /**
   * Runs a member as a user from whom /proc hides other users' processes. Sends SIGTERM once the
   * program and its child are both sleeping, and then counts the remaining processes as root.
   */
  private ElectionImage.Result hidden(String before, List<String> member) throws Exception {
    String script =
        """
        out=%s; > $out
        mount -o remount,hidepid=2 /proc || exit %d
        %s
        setpriv --reuid=65534 --regid=65534 --clear-groups "$@" > $out &
        member=$!
        sleeping() { grep -l '^sleep$' /proc/[0-9]*/comm 2>/dev/null | wc -l; }
        until grep -q program-started $out && [ $(sleeping) = 2 ] || ! kill -0 $member; do
          sleep 0.05
        done
        kill -s TERM $member
        wait $member
        status=$?
        echo "sleeping: $(sleeping)" >> $out
        [ -z "$group" ] || echo "groups: $(ls -d $group/*/ 2>/dev/null | wc -l)" >> $out
        exit $status
        """;
    Path output = folder.resolve("output");
    ElectionImage.Result result = inNamespace(script.formatted(output, NOT_HERE, before), member);
    return new ElectionImage.Result(result.status(), Files.readAllLines(output), result.messages());
  }

  private ElectionImage.Result inNamespace(String script, List<String> member) throws Exception {
    List<String> words =
        new ArrayList<>(List.of("unshare", "--pid", "--fork", "--mount", "--mount-proc"));
    words.addAll(List.of("--kill-child", "sh", "-c", script, "sh"));
    words.addAll(ElectionImage.words(member));
    try (ElectionImage election = ElectionImage.start(new ProcessBuilder(words))) {
      return election.awaitEnd();
    }
  }

  /**
   * Copies a system program, grants the copy extra privileges by running the command {@code
   * rights}, and returns the copy's path.
   */
  private String privileged(String program, String rights) throws Exception {
    Path original = Path.of("/usr/bin", program);
    assumeTrue(Files.isExecutable(original), program + " is missing");
    Path copy = Files.copy(original, folder.resolve(program));
    ProcessBuilder change = new ProcessBuilder("sh", "-c", rights + " " + copy);
    change.environment().merge("PATH", "/usr/sbin:/sbin", (path, system) -> path + ":" + system);
    assumeTrue(change.inheritIO().start().waitFor() == 0, "no such rights can be given here");
    return copy.toString();
  }

  private static void requireNamespaces() throws Exception {
    ProcessBuilder trial =
        new ProcessBuilder(
            "unshare",
            "--pid",
            "--fork",
            "--mount",
            "--mount-proc",
            "sh",
            "-c",
            "mount -o remount,hidepid=2 /proc && setpriv --reuid=65534 true");
    trial.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    int status;
    try {
      status = trial.start().waitFor();
    } catch (IOException missing) {
      status = 1;
    }
    assumeTrue(status == 0, "this user may make no name spaces");
  }

  private List<String> member(String state) throws Exception {
    // The member may run as another user, who must be able to create the state directory in this
    // folder.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    String address = FreePorts.nextAddress();
    List<String> member = new ArrayList<>(List.of("run", "--id", "only"));
    member.addAll(List.of("--member", "only=" + address));
    member.addAll(List.of("--state", inFolder(state)));
    return member;
  }
}
