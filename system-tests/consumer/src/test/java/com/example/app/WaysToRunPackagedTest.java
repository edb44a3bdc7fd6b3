/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder of jars holds the application and what it needs to run, as Maven resolved it. */
@DisplayName("A packaged application, run with the socket transport and with a custom transport")
class WaysToRunPackagedTest {

  static final Path TOOLS = Path.of(System.getProperty("java.home"), "bin");
  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final String JARS = TARGET.resolve("jars").toString();

  /** For a class path. */
  static final String ALL_JARS = JARS + File.separator + "*";

  private static final String MODULE = "com.example.app";
  private static final String MAIN = MODULE + ".Main";
  private static final String PROVIDERS =
      "io.github.election4j.core,io.github.election4j.transport.socket";

  @Test
  @DisplayName("The packaged application elects a leader on the module path")
  void modulePath() throws Exception {
    elects(
        TOOLS, "--module-path", JARS, "--add-modules", PROVIDERS, "--module", MODULE + "/" + MAIN);
  }

  @Test
  @DisplayName("The packaged application elects a leader on the class path")
  void classPath() throws Exception {
    elects(TOOLS, "--class-path", ALL_JARS, MAIN);
  }

  @Test
  @DisplayName("The packaged application elects a leader as a single jar with merged service files")
  void oneJar() throws Exception {
    elects(TOOLS, "--class-path", TARGET.resolve("one.jar").toString(), MAIN);
  }

  @Test
  @DisplayName("The packaged application elects a leader in a jlink image")
  void image(@TempDir Path folder) throws Exception {
    String image = folder.resolve("image").toString();
    run(
        List.of(
            TOOLS.resolve("jlink").toString(),
            "--module-path",
            JARS,
            "--add-modules",
            MODULE + "," + PROVIDERS,
            "--output",
            image));
    elects(Path.of(image, "bin"), "--module", MODULE + "/" + MAIN);
  }

  private static void elects(Path tools, String... options) throws Exception {
    List<String> command = new ArrayList<>(List.of(tools.resolve("java").toString()));
    command.addAll(List.of(options));
    command.addAll(List.of("socket", "direct"));
    assertEquals(
        List.of("a leader over socket", "a leader over direct"), run(command).lines().toList());
  }

  static String run(List<String> command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command);
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(process.waitFor(2, TimeUnit.MINUTES), () -> "does not end: " + command);
      assertEquals(0, process.exitValue(), () -> command + ": " + output);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
