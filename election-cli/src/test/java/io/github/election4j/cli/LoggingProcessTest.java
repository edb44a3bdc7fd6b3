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
    assertEquals(0, run(javac, "--release", "25", source.toString()).status());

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
    String address = FreePorts.nextAddress();
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 peers\n");
    // A staleness below the time of the JVM's address cache makes the builder warn.
    ProcessBuilder builder =
        new ProcessBuilder(
            ElectionImage.words(
                List.of(
                    "run",
                    "--replicas=" + address.replace("127.0.0.1", "peers"),
                    "--replica-address=" + address,
                    "--replica-staleness=0ms",
                    "--minimum-founders=1",
                    "--",
                    "true")));
    builder.environment().put("ELECTION_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
    ElectionImage.Result result = run(builder);
    for (String logger :
        List.of("WARNING io.github.election4j", "INFO io.github.election4j.core")) {
      assertTrue(
          result.messages().stream()
              .anyMatch(line -> line.matches("[\\d:.]+Z? +" + logger + ": .*")),
          result::toString);
    }
  }

  private static ElectionImage.Result run(String... words) throws Exception {
    return run(new ProcessBuilder(words));
  }

  private static ElectionImage.Result run(ProcessBuilder builder) throws Exception {
    try (ElectionImage process = ElectionImage.start(builder)) {
      return process.awaitEnd();
    }
  }
}
