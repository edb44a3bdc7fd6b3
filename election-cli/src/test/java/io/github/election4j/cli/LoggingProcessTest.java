/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Logging in an image that contains the election command")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class LoggingProcessTest {

  @TempDir private Path folder;

  @Test
  @DisplayName("An application in the command's image keeps its own logging")
  void application() throws Exception {
    Path source =
        Files.writeString(
            folder.resolve("App.java"),
            """
            public class App {
              public static void main(String[] words) {
                System.out.println(ModuleLayer.boot().findModule("io.github.election4j.cli").isPresent());
                System.getLogger("app").log(System.Logger.Level.INFO, "its own line");
              }
            }
            """);
    String javac = Path.of(System.getProperty("java.home"), "bin", "javac").toString();
    assertEquals(0, run(javac, "--release", "21", source.toString()).status());

    String java = ElectionImage.image().resolve("bin/java").toString();
    ElectionImage.Result result =
        run(java, "--add-modules", "io.github.election4j.cli", "-cp", folder.toString(), "App");
    assertEquals(List.of("true"), result.output());
    assertTrue(
        result.messages().stream().anyMatch(line -> line.endsWith("its own line")),
        result::toString);
  }

  @Test
  @DisplayName("The command writes the messages of the builder and of the core in its own format")
  void command() throws Exception {
    String member = "a=" + FreePorts.nextAddress();
    String state = folder.resolve("state").toString();
    // A heartbeat setting without a lease setting makes the builder warn.
    ElectionImage.Result result =
        ElectionImage.run(
            "run",
            "--id",
            "a",
            "--member",
            member,
            "--state",
            state,
            "--heartbeat",
            "50ms",
            "--",
            "true");
    for (String logger :
        List.of("WARNING io.github.election4j", "INFO io.github.election4j.core")) {
      assertTrue(
          result.messages().stream()
              .anyMatch(line -> line.matches("[\\d:.]+Z? +" + logger + ": .*")),
          result::toString);
    }
  }

  private static ElectionImage.Result run(String... words) throws Exception {
    try (ElectionImage process = ElectionImage.start(new ProcessBuilder(words))) {
      return process.awaitEnd();
    }
  }
}
