/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Parses every {@code election} command line in the documentation with the command's own parser.
 * The command lines are taken from shell blocks, systemd units, Kubernetes manifests and inline
 * code.
 */
@DisplayName("The command lines in the documentation")
class PagesUsageTest {

  private static final Path ROOT = Path.of("..");
  private static final Path MANUAL = ROOT.resolve("module-info-docs");

  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(sh|ini|yaml)$(.*?)^ *```$");
  private static final Pattern LIST = Pattern.compile("\\[([^\\]{]*)\\]");
  private static final Pattern WITHIN_SENTENCE = Pattern.compile("`(election [^`]*)`");

  /**
   * Matches the command's name, optionally preceded by a directory or by a systemd key such as
   * {@code ExecStart=}.
   */
  private static final Pattern COMMAND = Pattern.compile("(Exec\\w+=)?([\\w./-]*/)?election");

  /**
   * Matches a word that ends a shell command: the start of another command, of a comment or of a
   * redirection.
   */
  private static final Pattern END = Pattern.compile("[|&;<>)#].*|\\d?>.*");

  /** The ellipses that stand for omitted arguments in the documentation. */
  private static final Set<String> LEFT_OUT = Set.of("...", "…");

  @Test
  @DisplayName("Every election command line in the documentation is accepted by the option parser")
  void areUnderstood() throws IOException {
    List<String> refused = new ArrayList<>();
    int read = 0;
    for (Path page : pages()) {
      String text = asPage(page);
      List<List<String>> all = new ArrayList<>(commands(text));
      mentioned(text).forEach(words -> all.add(withValue(words)));
      for (List<String> words : all) {
        read++;
        try {
          parse(words);
        } catch (UsageException wrong) {
          refused.add("%s: %s: %s".formatted(page, String.join(" ", words), wrong.getMessage()));
        }
      }
    }
    assertEquals(List.of(), refused);
    assertTrue(read > 20, "command lines: " + read);
  }

  @Test
  @DisplayName(
      "PagesUsageTest extracts the command lines from inline code, shell blocks, systemd units and"
          + " Kubernetes manifests")
  void areFound() {
    String page =
        """
        Say `election status --json`, or see what `election run --expect` does.
        ```sh
        until election status --bogus > file; do sleep 1; done
        ```
        ```ini
        ExecStart=/opt/bin/election run --id a \\
            --member a=1.2.3.4:5
        ```
        ```yaml
        command: ["/bin/election", "resign",
                  "--json"]
        ```
        """;
    assertEquals(
        List.of(
            List.of("status", "--bogus"),
            List.of("run", "--id", "a", "--member", "a=1.2.3.4:5"),
            List.of("resign", "--json")),
        commands(page));
    assertEquals(List.of(List.of("status", "--json"), List.of("run", "--expect")), mentioned(page));
    assertEquals(List.of("run", "--expect", "1"), withValue(List.of("run", "--expect")));
    assertEquals(List.of("status", "--json"), withValue(List.of("status", "--json")));
    assertThrows(UsageException.class, () -> parse(List.of("status", "--bogus")));
  }

  private static void parse(List<String> words) throws UsageException {
    Subcommand subcommand =
        find(words.getFirst()).orElseThrow(() -> new UsageException("there is no such subcommand"));
    subcommand.options().parse(words.subList(1, words.size()), Map.of());
  }

  private static Optional<Subcommand> find(String name) {
    return Main.subcommands().stream().filter(known -> known.name().equals(name)).findFirst();
  }

  /**
   * Appends a dummy value if the last option needs a value, because the documentation may mention
   * an option without its value.
   */
  private static List<String> withValue(List<String> words) {
    String last = words.getLast();
    boolean lacksOne =
        find(words.getFirst()).stream()
            .flatMap(subcommand -> subcommand.options().all().stream())
            .anyMatch(option -> option.takesValue() && last.equals("--" + option.name()));
    List<String> complete = new ArrayList<>(words);
    if (lacksOne || last.equals("--")) {
      complete.add("1");
    }
    return complete;
  }

  /** Returns the arguments of each {@code election} command in the code blocks of a page. */
  private static List<List<String>> commands(String page) {
    List<List<String>> commands = new ArrayList<>();
    for (MatchResult block : BLOCK.matcher(page).results().toList()) {
      String text = block.group(2).replaceAll("\\\\\\n", " ");
      if (block.group(1).equals("yaml")) {
        LIST.matcher(text)
            .results()
            .map(list -> list.group(1).replaceAll("\"|,\\s", " "))
            .forEach(line -> addCommands(line, commands));
      } else {
        text.lines().forEach(line -> addCommands(line, commands));
      }
    }
    return commands;
  }

  /** Returns the arguments of each {@code election} command in the inline code of a page. */
  private static List<List<String>> mentioned(String page) {
    List<List<String>> commands = new ArrayList<>();
    WITHIN_SENTENCE.matcher(page).results().forEach(text -> addCommands(text.group(1), commands));
    return commands;
  }

  private static void addCommands(String line, List<List<String>> commands) {
    String plain = line.replaceAll("[\"']", "").replace(";", " ; ").strip();
    List<String> words = List.of(plain.split("\\s+"));
    for (int index = 0; index < words.size(); index++) {
      if (COMMAND.matcher(words.get(index)).matches()) {
        List<String> found =
            words.subList(index + 1, words.size()).stream()
                .takeWhile(word -> !END.matcher(word).matches())
                .filter(word -> !LEFT_OUT.contains(word))
                .toList();
        if (!found.isEmpty() && !found.getFirst().matches("help|version|[A-Z]+|--.*")) {
          commands.add(found);
        }
      }
    }
  }

  /**
   * Returns the pages in the repository root, and all pages, Kubernetes manifests and systemd units
   * of the manual.
   */
  private static List<Path> pages() throws IOException {
    // By name, because a visitor may keep notes in the root.
    Stream<Path> root =
        Stream.of(
                "CHANGELOG.md",
                "CONTRIBUTING.md",
                "README.md",
                "RELEASING.md",
                "SECURITY.md",
                "UPGRADING.md")
            .map(ROOT::resolve);
    try (Stream<Path> manual = Files.walk(MANUAL)) {
      return Stream.concat(root, manual)
          .filter(file -> !file.toString().matches(".*[/\\\\]target[/\\\\].*"))
          .filter(file -> file.toString().matches(".*\\.(md|yaml|service)"))
          .sorted()
          .toList();
    }
  }

  /** Returns the text of a page. A manifest or a systemd unit is wrapped in a code block. */
  private static String asPage(Path file) throws IOException {
    String name = file.toString();
    String text = Files.readString(file);
    return name.endsWith(".md")
        ? text
        : "```%s\n%s```\n".formatted(name.endsWith(".yaml") ? "yaml" : "ini", text);
  }
}
