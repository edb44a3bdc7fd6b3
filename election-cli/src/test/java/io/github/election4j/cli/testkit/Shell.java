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

/**
 * Runs shell commands from the manual, with the built image's {@code election} launcher on the
 * {@code PATH}.
 */
public final class Shell {

  /** The file with the JVM options that the build uses for short-lived JVMs. */
  private static final Path QUICK = Path.of("..", ".mvn", "quick.options").toAbsolutePath();

  /**
   * Matches a subcommand that queries members, so that a longer timeout can be added. The default
   * timeout is one second, and on a busy machine every new process may need that long just to
   * connect. A command that already has {@code --timeout} does not match, because a repeated option
   * would be refused.
   */
  private static final Pattern QUERY =
      Pattern.compile("\\belection (status|health|resign)\\b(?![^\\n;|]*--timeout)");

  private final Path folder;

  /**
   * Creates a shell that runs commands in {@code folder}, and writes the files {@code output} and
   * {@code messages} there.
   */
  public Shell(Path folder) {
    this.folder = folder;
  }

  /** Runs a block of commands and returns their standard output. Fails if any command fails. */
  public String run(String commands) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-eu", "-c", withLongTimeouts(commands));
    builder.directory(folder.toFile());
    String tools = Path.of(System.getProperty("java.home"), "bin").toString();
    String image = ElectionImage.image().resolve("bin").toString();
    builder.environment().merge("PATH", tools + ":" + image, (path, first) -> first + ":" + path);
    // Each JVM prints a "Picked up" notice for this variable, but only on standard error, so the
    // returned output is not affected.
    builder.environment().put("JAVA_TOOL_OPTIONS", "'-XX:VMOptionsFile=%s'".formatted(QUICK));
    builder.redirectError(folder.resolve("messages").toFile());
    builder.redirectOutput(folder.resolve("output").toFile());
    Process process = builder.start();
    try {
      // Scale the timeout by the number of lines, because each line may start a JVM.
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
