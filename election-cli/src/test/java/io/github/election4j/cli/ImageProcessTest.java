/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.testkit.FreePorts;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The jlink image of the election command")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class ImageProcessTest {

  @TempDir private Path folder;

  @Test
  @DisplayName(
      "The jlink image contains only java.base and the project modules that the election command"
          + " needs")
  void holdsNoOtherModule() throws Exception {
    String java = ElectionImage.image().resolve("bin/java").toString();
    try (ElectionImage command =
        ElectionImage.start(new ProcessBuilder(List.of(java, "--list-modules")))) {
      Set<String> modules =
          command.awaitEnd().output().stream()
              .map(line -> line.replaceFirst("@.*", ""))
              .collect(Collectors.toSet());
      Set<String> expected =
          Set.of(
              "java.base",
              "io.github.election4j",
              "io.github.election4j.cli",
              "io.github.election4j.core",
              "io.github.election4j.kubernetes",
              "io.github.election4j.transport.socket");
      assertEquals(expected, modules);
    }
  }

  @Test
  @DisplayName(
      "The jlink image caches DNS lookups for only one second, because members' addresses"
          + " can change")
  void forgetsNames() throws Exception {
    Properties security = new Properties();
    try (Reader file =
        Files.newBufferedReader(ElectionImage.image().resolve("conf/security/java.security"))) {
      security.load(file);
    }
    assertEquals("1", security.getProperty("networkaddress.cache.ttl"));
    assertEquals("1", security.getProperty("networkaddress.cache.negative.ttl"));
  }

  @Test
  @DisplayName("The jlink image of the election command is at most 44 MiB in size")
  void isSmall() throws Exception {
    try (Stream<Path> tree = Files.walk(ElectionImage.image())) {
      long bytes = 0;
      for (Path file :
          tree.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)).toList()) {
        bytes += Files.size(file);
      }
      long mebibytes = bytes / 1_048_576;
      assertTrue(bytes <= 44L * 1_048_576, () -> "more than " + mebibytes + " MiB");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"election.aot", "operator.aot", "tls.aot"})
  @DisplayName("The image has ahead-of-time caches that the JVM can load")
  void hasACache(String name) throws Exception {
    Path cache = ElectionImage.image().resolveSibling(name);
    assertTrue(Files.isReadable(cache), cache::toString);
    List<String> words = new ArrayList<>();
    words.add(ElectionImage.image().resolve("bin/java").toString());
    // In this mode, the JVM exits if it cannot use the cache.
    words.addAll(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache));
    words.addAll(
        List.of("--module", "io.github.election4j.cli/io.github.election4j.cli.Main", "--version"));
    ProcessBuilder builder = new ProcessBuilder(words);
    // The launcher removes these variables too, because the JVM reports them on standard error.
    builder
        .environment()
        .keySet()
        .removeAll(Set.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"));
    try (ElectionImage command = ElectionImage.start(builder)) {
      ElectionImage.Result result = command.awaitEnd();
      assertEquals(0, result.status(), result.messages()::toString);
      assertEquals(List.of(), result.messages());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "health, '', operator.aot",
    "run, '', election.aot",
    "health --tls-cert=cluster.pem, '', tls.aot",
    "health, cluster.pem, tls.aot",
    "run, cluster.pem, tls.aot"
  })
  @DisplayName(
      "The launcher takes the cache for TLS if an option or the variable has a certificate")
  void choosesCache(String words, String variable, String cache) throws Exception {
    String flag = flag("AOTCache", words, variable);

    assertTrue(flag.contains("/" + cache), flag);
  }

  @Test
  @DisplayName("The caches hold no machine code, which would crash on an older processor")
  void cachesNoMachineCode() throws Exception {
    String flag = flag("AOTAdapterCaching", "health", "");

    assertTrue(flag.contains("= false") && flag.contains("{jimage}"), flag);
  }

  /** Returns the JVM's line about a flag, when the launcher starts the help of a subcommand. */
  private static String flag(String name, String words, String certificate) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(ElectionImage.words(List.of((words + " --help").split(" "))));
    builder.environment().put("ELECTION_JAVA_OPTIONS", "-XX:+PrintFlagsFinal");
    builder.environment().put("ELECTION_TLS_CERT", certificate);
    try (ElectionImage command = ElectionImage.start(builder.redirectErrorStream(true))) {
      return command.awaitLine(line -> line.contains(" " + name + " "));
    }
  }

  @Test
  @DisplayName("A member starts without initializing the JDK classes that are slow to load")
  void startsWithoutSlowClasses() throws Exception {
    Path log = folder.resolve("classes");
    String member = "a=" + FreePorts.nextAddress();
    List<String> words =
        List.of(
            ElectionImage.image().resolve("bin/java").toString(),
            "-Xlog:class+init=info:file=" + log,
            "--module",
            "io.github.election4j.cli/io.github.election4j.cli.Main",
            "run",
            "--no-rehearsal",
            "--id",
            "a",
            "--member",
            member,
            "--state",
            folder.resolve("state").toString());
    try (ElectionImage command = ElectionImage.start(new ProcessBuilder(words))) {
      command.awaitLine(line -> line.contains("LEADS"));
    }
    // Ignore the classes that the logging thread initializes. A member's start-up does not wait for
    // the logging thread or for the JVM warm-up.
    String classes = Files.readString(log).replaceAll("(?m)^.*\"election-log\".*$", "");
    assertTrue(classes.contains("'io/github/election4j/core/machine/ElectionMachine'"), classes);
    for (String slow : List.of("java/math/BigDecimal", "java/lang/runtime/ObjectMethods")) {
      assertFalse(classes.contains("Initializing '" + slow + "'"), slow);
    }
  }

  @Test
  @DisplayName("The bin/election launcher works when it is invoked through symbolic links")
  void isStartedThroughALink() throws Exception {
    Path inner =
        Files.createSymbolicLink(
            folder.resolve("inner"), ElectionImage.image().resolve("bin/election"));
    Path outer = Files.createSymbolicLink(folder.resolve("outer"), inner.getFileName());
    try (ElectionImage command =
        ElectionImage.start(new ProcessBuilder(outer.toString(), "--version"))) {
      ElectionImage.Result result = command.awaitEnd();
      assertEquals(0, result.status(), result.messages()::toString);
      assertTrue(result.output().get(0).matches("election \\d.*"), result.output()::toString);
    } finally {
      Files.delete(outer);
      Files.delete(inner);
    }
  }

  @Test
  @DisplayName(
      "If ELECTION_JAVA_OPTIONS sets too small a heap, the election command exits with a message"
          + " that mentions that variable")
  void takesJavaOptions() throws Exception {
    Path groups =
        Files.write(
            folder.resolve("groups.txt"),
            IntStream.range(0, 10_000).mapToObj(n -> "g" + n).toList());
    String member = "--member=a=" + FreePorts.nextAddress();
    String state = "--state=" + folder.resolve("state");
    ProcessBuilder builder =
        new ProcessBuilder(
            ElectionImage.words(List.of("run", "--id=a", member, state, "--groups=" + groups)));
    // The ElectionBuilder instances for 10,000 groups are enough to fill this heap. Use the
    // parallel collector, because the serial collector would run hundreds of collections before
    // failing, which takes more than a minute on a busy machine.
    String givesUpEarly =
        "-XX:-UseSerialGC -XX:+UseParallelGC -XX:GCTimeLimit=10 -XX:GCHeapFreeLimit=50";
    builder.environment().put("ELECTION_JAVA_OPTIONS", "-Xms8m -Xmx8m " + givesUpEarly);
    try (ElectionImage command = ElectionImage.start(builder)) {
      ElectionImage.Result result = command.awaitEnd();
      String messages = String.join("\n", result.messages());
      assertEquals(3, result.status(), messages);
      assertTrue(messages.contains("ELECTION_JAVA_OPTIONS=-Xmx"), messages);
      assertFalse(result.output().toString().contains("OutOfMemory"), result.output()::toString);
    }
  }
}
