/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Runs commands as the pages show them, with the command of the built image on the path. */
public final class Shell {

  /** The options of a JVM that lives for seconds, as all of the build's have them. */
  private static final Path QUICK = Path.of("..", ".mvn", "quick.options").toAbsolutePath();

  /**
   * The subcommands that query members, with a default timeout of a second: a busy machine may need
   * that for the first connection of a new process alone, each time that the command is repeated. A
   * second timeout would be refused.
   */
  private static final Pattern QUERY =
      Pattern.compile("\\belection (status|health|resign)\\b(?![^\\n;|]*--timeout)");

  private final Path folder;

  /** Runs them in a folder, where it leaves two files. */
  public Shell(Path folder) {
    this.folder = folder;
  }

  /** Runs a block of commands, all of which succeed, and gives what they write to their output. */
  public String run(String commands) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-eu", "-c", withLongTimeouts(commands));
    builder.directory(folder.toFile());
    String tools = Path.of(System.getProperty("java.home"), "bin").toString();
    String image = ElectionImage.image().resolve("bin").toString();
    builder.environment().merge("PATH", tools + ":" + image, (path, first) -> first + ":" + path);
    // The tools note that they have read this, but not on their output.
    builder.environment().put("JAVA_TOOL_OPTIONS", "'-XX:VMOptionsFile=%s'".formatted(QUICK));
    builder.redirectError(folder.resolve("messages").toFile());
    builder.redirectOutput(folder.resolve("output").toFile());
    Process process = builder.start();
    try {
      // A block may start a JVM in each line.
      long seconds = ElectionImage.TIMEOUT_SECONDS * commands.lines().count();
      assertTrue(process.waitFor(seconds, TimeUnit.SECONDS), commands);
      assertEquals(0, process.exitValue(), () -> commands + read("output") + read("messages"));
      return read("output");
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static String withLongTimeouts(String commands) {
    return QUERY.matcher(commands).replaceAll("$0 --timeout 30s");
  }

  private String read(String name) {
    try {
      return Files.readString(folder.resolve(name), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      return "(" + unreadable + ")";
    }
  }
}
