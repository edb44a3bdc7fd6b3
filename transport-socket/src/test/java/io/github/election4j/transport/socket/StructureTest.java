/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The main code of the socket transport")
class StructureTest {

  private static final String PREFIX = SocketTransport.class.getPackageName() + ".";
  private static final Pattern DEPENDENCY = Pattern.compile("(?m)^\\s+(\\S+)\\s+-> (\\S+)");
  private static final Path SOURCES = Path.of("src", "main", "java", PREFIX.replace('.', '/'));

  /** These packages may use the real clock, threads and sockets. */
  private static final Set<String> UNSIMULATED = Set.of("io", "log", "tls");

  private static final Pattern SYSTEM_ACCESS =
      Pattern.compile(
          "System(\\.|::)nanoTime|new Thread|Thread\\.(of|start)|Executors|ThreadPoolExecutor"
              + "|ThreadLocalRandom|parkNanos|Turn\\.take|java\\.nio\\.channels");

  private static String runJdeps() throws Exception {
    Path classes =
        Path.of(SocketTransport.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "jdeps").toString());
    // The folder of the packages has no module descriptor, so jdeps needs no module path.
    command.addAll(List.of("-v", "-filter:none", classes.resolve("io").toString()));
    Process jdeps = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(jdeps.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, jdeps.waitFor(), output);
    return output;
  }

  /** The dependencies among the module's top-level classes, or among what they are mapped to. */
  private static Map<String, Set<String>> dependencies(String output, UnaryOperator<String> node) {
    Map<String, Set<String>> graph = new TreeMap<>();
    for (MatchResult edge : DEPENDENCY.matcher(output).results().toList()) {
      if (edge.group(1).startsWith(PREFIX) && edge.group(2).startsWith(PREFIX)) {
        String from = node.apply(edge.group(1).replaceFirst("\\$.*", ""));
        String to = node.apply(edge.group(2).replaceFirst("\\$.*", ""));
        if (!from.equals(to)) {
          graph.computeIfAbsent(from, absent -> new TreeSet<>()).add(to);
        }
      }
    }
    assertFalse(graph.isEmpty(), output);
    return graph;
  }

  /** Removes nodes without remaining dependencies. What is left is in a cycle, or leads to one. */
  private static void assertAcyclic(Map<String, Set<String>> graph) {
    boolean removed = true;
    while (removed) {
      removed = graph.values().removeIf(uses -> Collections.disjoint(uses, graph.keySet()));
    }
    assertEquals(Map.of(), graph);
  }

  @Test
  @Tag("thorough")
  @DisplayName("has no cycle among its classes, nor among its packages")
  void hasNoCycles() throws Exception {
    String output = runJdeps();
    assertAcyclic(dependencies(output, name -> name));
    assertAcyclic(dependencies(output, name -> name.substring(0, name.lastIndexOf('.'))));
  }

  @Test
  @DisplayName("reaches clocks, threads and channels only through the platform")
  void usesThePlatform() throws IOException {
    List<String> violations = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!UNSIMULATED.contains(file.getParent().getFileName().toString())) {
          SYSTEM_ACCESS
              .matcher(Files.readString(file))
              .results()
              .forEach(use -> violations.add(file + ": " + use.group()));
        }
      }
    }
    assertEquals(List.of(), violations);
  }
}
