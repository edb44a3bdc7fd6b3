/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.ElectionImage.Result;
import io.github.election4j.cli.testkit.Manual;
import io.github.election4j.cli.testkit.Shell;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the command lines from the manual's Compose files for replicas, with the environment
 * variables from those files. A process with its own loopback address replaces each container, and
 * a hosts file replaces Docker's DNS.
 */
@DisplayName("The manual's Docker Compose files for replicas")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs sh, openssl, and several loopback addresses")
class ComposeProcessTest {

  private static final Path TOOLS = Path.of(System.getProperty("java.home"), "bin");
  private static final List<String> HOSTS = List.of("127.0.0.2", "127.0.0.3", "127.0.0.4");

  private static final Pattern COMMAND = Pattern.compile("(?:command|entrypoint): \\[(.*)]");
  private static final Pattern VARIABLE = Pattern.compile("- (ELECTION_\\w+)=(.*)");

  private final List<Process> replicas = new ArrayList<>();

  @TempDir private Path folder;
  private String hostsOption;
  private String service;

  @BeforeEach
  void writeHosts() throws IOException {
    List<String> lines = HOSTS.stream().map(host -> host + " report").toList();
    hostsOption = "-Djdk.net.hosts.file=" + Files.write(folder.resolve("hosts"), lines);
  }

  @AfterEach
  void endReplicas() {
    for (Process replica : replicas) {
      List<ProcessHandle> children = replica.descendants().toList();
      replica.destroyForcibly().onExit().join();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  @DisplayName(
      "Three replicas that run a Java program as in the manual's Docker Compose file elect a"
          + " leader, with a bootstrap delay of 2.2 s")
  void program() throws Exception {
    String classPath =
        Stream.of("election-api", "election-core", "transport-socket", "election-cli")
            .map(module -> Path.of("..", module, "target", "classes").toAbsolutePath().toString())
            .collect(joining(":", "", ":" + folder));
    Path source = folder.resolve("Report.java");
    Files.writeString(source, Manual.block("guide/getting-started.md", "void main()"));
    run(new ProcessBuilder(TOOLS.resolve("javac").toString(), "-cp", classPath, "" + source));

    List<String> words = readService(Manual.block("guide/platforms.md", "eclipse-temurin:25-jre"));
    // Use the JDK's java launcher. The jlink image has a short DNS cache time by default, which
    // would hide a missing option in the Compose file.
    words.set(0, TOOLS.resolve("java").toString());
    words.set(words.indexOf("-cp") + 1, classPath);
    words.add(1, hostsOption);

    // Run 'election run --check' with the same JVM options to print the effective settings. Pass
    // the environment variables as options, because the command reads only some of the variables.
    List<String> check = new ArrayList<>(words.subList(0, words.indexOf("Report")));
    check.addAll(List.of(Main.class.getName(), "run", "--check"));
    variables().forEach((name, value) -> check.addAll(List.of(optionFor(name), value)));
    assertShortWait(container(check, HOSTS.getFirst(), Map.of()));
    assertElects(words);
  }

  @Test
  @DisplayName(
      "Three replicas that run the election command as in the manual's Docker Compose file elect a"
          + " leader, with a bootstrap delay of 2.2 s")
  void command() throws Exception {
    String script = "#!/bin/sh\necho begins a report\nexec tail -f /dev/null\n";
    Path report = Files.writeString(folder.resolve("report"), script);
    assertTrue(report.toFile().setExecutable(true));
    List<String> words = readService(Manual.read("examples/docker/replicas.yaml"));
    words.set(0, ElectionImage.image().resolve("bin/election").toString());
    words.set(words.lastIndexOf("report"), report.toString());

    List<String> check = new ArrayList<>(words);
    check.add(words.indexOf("run") + 1, "--check");
    assertShortWait(container(check, HOSTS.getFirst(), variables()));
    assertElects(words);
  }

  /**
   * Checks the settings that determine the bootstrap delay. That delay is the larger of {@code
   * replica-staleness} and the maximum lease, plus an allowance for clock drift.
   */
  private void assertShortWait(ProcessBuilder check) throws Exception {
    Result result = run(check);
    assertEquals(List.of(), result.messages(), "a raised staleness is a warning");
    for (String row : List.of("replica-staleness .* 2s", "stretch-up-to .* 2s", "drift .* 0\\.1")) {
      long rows = result.output().stream().filter(line -> line.strip().matches(row)).count();
      assertEquals(1, rows, () -> row + " in " + result);
    }
  }

  private void assertElects(List<String> words) throws Exception {
    for (String host : HOSTS) {
      ProcessBuilder container = container(words, host, variables()).redirectErrorStream(true);
      replicas.add(container.redirectOutput(folder.resolve(host).toFile()).start());
    }
    Await.until(
        "a leader works",
        () -> countLogsWith("begins a report") > 0,
        () -> HOSTS.stream().map(this::logOf).toList());
    assertEquals(0, countLogsWith("The staleness of"));
  }

  private long countLogsWith(String text) {
    return HOSTS.stream().filter(host -> logOf(host).contains(text)).count();
  }

  private String logOf(String host) {
    try {
      return Files.readString(folder.resolve(host));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Loads the service from a Compose file, and returns the service's command line as a list of
   * arguments.
   */
  private List<String> readService(String text) throws Exception {
    new Shell(folder).run(Manual.certificateCommand("report.shop"));
    service =
        text.replace(":7400", ":" + FreePorts.next())
            .replace("${COMPOSE_PROJECT_NAME}", "shop")
            .replace("/run/secrets", folder.toString());
    Matcher command = COMMAND.matcher(service);
    assertTrue(command.find(), service);
    return new ArrayList<>(List.of(command.group(1).replace("\"", "").split(", ")));
  }

  private Map<String, String> variables() {
    return VARIABLE.matcher(service).results().collect(toMap(it -> it.group(1), it -> it.group(2)));
  }

  private static String optionFor(String variable) {
    return variable.replace("ELECTION_", "--").replace('_', '-').toLowerCase(Locale.ROOT);
  }

  private ProcessBuilder container(List<String> words, String host, Map<String, String> variables) {
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().keySet().removeIf(name -> name.matches("ELECTION_.*|.*JAVA.*_OPTIONS"));
    builder.environment().putAll(variables);
    builder.environment().put("ELECTION_REPLICA_ADDRESS", host);
    if (words.getFirst().endsWith("bin/election")) {
      builder.environment().put("ELECTION_JAVA_OPTIONS", hostsOption);
    }
    return builder;
  }

  private static Result run(ProcessBuilder builder) throws Exception {
    try (ElectionImage process = ElectionImage.start(builder)) {
      Result result = process.awaitEnd();
      assertEquals(0, result.status(), result::toString);
      return result;
    }
  }
}
