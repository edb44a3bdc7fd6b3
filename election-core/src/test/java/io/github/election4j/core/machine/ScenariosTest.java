/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden scenarios. Each file holds commands, and indented beneath each command is what real
 * drivers do. {@code -Dgolden.update} rewrites the files; keep a change only if the design explains
 * every line of its diff. {@link ScenarioCommands} lists the commands.
 *
 * <p>The scenarios script the cases in which Raft elections fail in practice. They run on {@code
 * VirtualCluster}, as does {@code ConnectivityTest}. Single rules have their own tests, such as
 * {@code FoundersTest}, {@code ProofOfDeathTest}, {@code StretchTest}, {@code MembershipTest} and
 * {@code HandOverTest}.
 */
public class ScenariosTest {

  public static final Path FOLDER = Path.of("src", "test", "resources", "scenarios");
  private static final boolean UPDATE = Boolean.getBoolean("golden.update");
  private static final String COMMENT = "#";
  private static final String OUTPUT = "  ";

  @TestFactory
  @DisplayName("Each scenario script produces the expected output that is recorded in its file")
  Stream<DynamicTest> scenarios() throws IOException {
    return files().stream()
        .map(file -> dynamicTest(title(file), file.toUri(), () -> compare(file)));
  }

  @Test
  @DisplayName("There are at least 40 scenario scripts, and each begins with a descriptive comment")
  void enough() throws IOException {
    List<Path> files = files();

    assertTrue(files.size() >= 40, "scenarios: " + files.size());
    for (Path file : files) {
      assertTrue(
          title(file).length() > 10, file + " begins with a comment that says what it shows");
    }
  }

  private static void compare(Path file) throws IOException {
    String expected = Files.readString(file);
    String actual = play(expected);
    if (UPDATE) {
      Files.writeString(file, actual);
    }
    assertEquals(
        UPDATE ? actual : expected,
        actual,
        file.getFileName() + " goes otherwise; -Dgolden.update writes it anew, for review");
  }

  public static String play(String script) {
    ScenarioCommands commands = new ScenarioCommands();
    List<String> lines = new ArrayList<>();
    for (String line : script.split("\n", -1)) {
      if (line.isBlank() || line.startsWith(COMMENT)) {
        lines.add(line);
      } else if (!line.startsWith(OUTPUT)) {
        lines.add(line);
        commands.run(line).forEach(output -> lines.add(OUTPUT + output.strip()));
      }
    }
    return String.join("\n", lines);
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    }
  }

  private static String title(Path file) {
    try (Stream<String> lines = Files.lines(file)) {
      return lines
          .findFirst()
          .filter(line -> line.startsWith(COMMENT))
          .orElse("")
          .substring(1)
          .strip();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
