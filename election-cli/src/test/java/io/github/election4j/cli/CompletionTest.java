/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.member.RunSubcommand;
import io.github.election4j.cli.operator.StatusSubcommand;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.internal.settings.Settings;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the bash completion script. The fish and zsh scripts are tested too if those shells are
 * installed.
 */
@DisplayName("Shell completion of the election command")
class CompletionTest {

  private static final List<Subcommand> SUBCOMMANDS = Main.subcommands();

  /** The scripts that make each shell print the completions for a given command line. */
  private static final String BASH =
      "compopt() { :; }; source \"$1\"; shift; COMP_WORDS=(\"$@\"); COMP_CWORD=$(($# - 1));"
          + " _election; printf '%s\\n"
          + "' \"${COMPREPLY[@]}\"";

  private static final String FISH = "source $argv[1]; complete -C \"$argv[2..-1]\"";

  /**
   * Replaces zsh's completion functions with stubs that print their arguments, because the real
   * functions work only in an interactive shell.
   */
  private static final String ZSH =
      "compdef() { }; _describe() { print -l -- $subcommands }; _arguments() { print -l -- \"$@\""
          + " }; source $1; shift; words=(\"$@\"); CURRENT=$#; _election";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "election st, status",
    "election run --stat, --state",
    "election run --tim, --timing",
    "election status --tim, --timeout",
    "election status --group g --js, --json",
    "election run -- --tim, ''",
    "election run --id --tim, ''",
    "election run --id = --tim, ''",
  })
  @DisplayName(
      "Bash completion offers subcommands and options, except where an option's value is"
          + " expected or after the -- separator")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs bash")
  void bash(String words, String completed) throws Exception {
    List<String> command = new ArrayList<>(List.of("bash", "-c", BASH, "bash", script("bash")));
    command.addAll(List.of(words.split(" ")));
    List<String> answer = run(command);
    assertEquals(completed.isEmpty() ? List.of("") : List.of(completed), answer);
  }

  @Test
  @DisplayName("The fish completion offers subcommands and options with their descriptions")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs fish")
  void fish() throws Exception {
    if (isInstalled("fish")) {
      assertEquals(
          List.of("status\t" + new StatusSubcommand().summary),
          run(List.of("fish", "-c", FISH, script("fish"), "election", "st")));
      List<String> states =
          run(List.of("fish", "-c", FISH, script("fish"), "election", "run", "--stat"));
      assertEquals(1, states.size(), states::toString);
      assertTrue(
          states.getFirst().startsWith("--state\t" + Settings.named("state").orElseThrow().help()),
          states::toString);
    }
  }

  @Test
  @DisplayName(
      "The zsh completion offers all subcommands, and the options of election run with their"
          + " descriptions")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs zsh")
  void zsh() throws Exception {
    if (isInstalled("zsh")) {
      List<String> names =
          run(List.of("zsh", "-f", "-c", ZSH, "zsh", script("zsh"), "election", "s"));
      assertEquals(
          SUBCOMMANDS.stream().map(Subcommand::name).toList(),
          names.stream().map(line -> line.replaceFirst(":.*", "")).toList());
      List<String> options =
          run(List.of("zsh", "-f", "-c", ZSH, "zsh", script("zsh"), "election", "run", "--s"));
      assertEquals(new RunSubcommand().options().all().size() + 1, options.size());
      assertTrue(options.getFirst().startsWith("--help["), options::toString);
      assertEquals("*::program:_normal", options.getLast());
    }
  }

  private String script(String shell) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    assertEquals(0, print(output, new ByteArrayOutputStream(), shell));
    return Files.write(folder.resolve("script"), output.toByteArray()).toString();
  }

  private static int print(
      ByteArrayOutputStream output, ByteArrayOutputStream messages, String shell) throws Exception {
    Subcommand completion = new CompletionSubcommand();
    return Commands.run(
        new CommandLine(List.of(completion), new Terminal(output, messages), Map.of()),
        List.of("completion", shell));
  }

  private static boolean isInstalled(String shell) {
    return Stream.of(System.getenv("PATH").split(":"))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, shell)));
  }

  private static List<String> run(List<String> words) throws Exception {
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(process.waitFor(ElectionImage.TIMEOUT_SECONDS, TimeUnit.SECONDS));
    return List.of(output.stripTrailing().split("\n"));
  }
}
