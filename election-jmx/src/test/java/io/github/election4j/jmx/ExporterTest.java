/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jmx;

import io.github.election4j.Election;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The JMX exporter for Prometheus, with the manual's configuration")
@Tag("thorough")
class ExporterTest {

  private static final Path RECIPE =
      Path.of("..", "module-info-docs", "examples", "prometheus", "jmx-exporter.yaml");

  /** A program of one member, which ends with its input. */
  static final class Program {

    private Program() {}

    public static void main(String... words) throws IOException {
      Election election =
          Election.builder("a")
              .group("orders:eu")
              .member("a", "a")
              .transport("inmemory")
              .volatileVotes()
              .start();
      System.in.transferTo(OutputStream.nullOutputStream());
      election.close();
    }
  }

  @Test
  @DisplayName(
      "With the manual's configuration, the JMX exporter for Prometheus serves the values of a"
          + " member's MXBean")
  void scrape(@TempDir Path folder) throws Exception {
    Files.copy(RECIPE, folder.resolve("exporter.yaml"));
    int port = FreePorts.next();
    String member = "{group=\"orders:eu\",member=\"a\"";
    List<String> wanted =
        List.of(
            "election_active" + member + "} 1.0",
            "election_term" + member + "} 1.0",
            "election_count" + member + ",of=\"elections.won\"} 1.0");
    Path messages = folder.resolve("messages");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-javaagent:%s=localhost:%d:exporter.yaml".formatted(agent(), port),
                "-cp",
                classPath(),
                Program.class.getName())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(messages.toFile())
            .start();
    try {
      Await.until(
          "the exporter serves " + wanted,
          () -> scraped(port).lines().toList().containsAll(wanted),
          () -> scraped(port) + "\n" + outputOf(messages));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static String outputOf(Path messages) {
    try {
      return Files.readString(messages);
    } catch (IOException unreadable) {
      return unreadable.toString();
    }
  }

  private static String scraped(int port) {
    try (InputStream body =
        URI.create("http://localhost:" + port + "/metrics").toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException notYet) {
      return notYet.toString();
    }
  }

  private static Path agent() throws Exception {
    Class<?> agent =
        Class.forName("io.prometheus.jmx.JavaAgent", false, ClassLoader.getSystemClassLoader());
    return Path.of(agent.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  /** Without modules: so the services are found as they are in most programs. */
  private static String classPath() {
    Stream<String> modules =
        ModuleLayer.boot().configuration().modules().stream()
            .filter(module -> module.name().startsWith("io.github.election4j"))
            .map(module -> Path.of(module.reference().location().orElseThrow()).toString());
    Path tests = Path.of("target", "test-classes").toAbsolutePath();
    return Stream.concat(Stream.of(tests.toString()), modules)
        .collect(Collectors.joining(File.pathSeparator));
  }
}
