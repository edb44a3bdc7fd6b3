/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Support for native images")
class NativeImageTest {

  private static final List<ModuleReference> LIBRARY =
      Project.modules().stream().filter(it -> !it.descriptor().name().endsWith(".cli")).toList();

  @Test
  @DisplayName("Each jar's native-image metadata lists the jar's services and service providers")
  void providers() throws IOException {
    int providers = 0;
    for (ModuleReference module : LIBRARY) {
      for (ModuleDescriptor.Provides service : module.descriptor().provides()) {
        assertNames(module, "resource-config.json", "META-INF/services/" + service.service());
        for (String provider : service.providers()) {
          providers++;
          assertNames(
              module, "reflect-config.json", provider + "\", \"methods\": [{\"name\": \"<init>\"");
        }
      }
    }
    assertTrue(providers >= 5, "providers: " + providers);
  }

  private static void assertNames(ModuleReference module, String file, String text)
      throws IOException {
    try (Stream<Path> files = Files.walk(folderOf(module).resolve("META-INF/native-image"))) {
      Path found = files.filter(path -> path.endsWith(file)).findAny().orElseThrow();
      assertTrue(Files.readString(found).contains(text), () -> found + " lacks " + text);
    }
  }

  /** A number from the clock, the heap or the processors differs between the two JVMs. */
  @Test
  @Tag("thorough")
  @DisplayName(
      "Initializing all classes at build time, as native-image does, neither starts a thread nor"
          + " captures process-specific state")
  void staticState(@TempDir Path folder) throws Exception {
    List<String> small = staticStateWith(folder, "-Xmx32m", "-XX:ActiveProcessorCount=1");
    List<String> large = staticStateWith(folder, "-Xmx1g", "-XX:ActiveProcessorCount=3");

    assertTrue(small.size() > 200, "values: " + small.size());
    assertEquals(
        List.of(),
        small.stream()
            .filter(it -> it.startsWith(StaticState.FROZEN) || !large.contains(it))
            .toList());
  }

  private static List<String> staticStateWith(Path folder, String... options) throws Exception {
    List<String> classPath = new ArrayList<>(List.of(Path.of("target", "test-classes").toString()));
    List<String> classes = new ArrayList<>();
    for (ModuleReference module : LIBRARY) {
      classPath.add(folderOf(module).toString());
      try (ModuleReader reader = module.open();
          Stream<String> files = reader.list()) {
        files
            .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
            .forEach(file -> classes.add(file.replace(".class", "").replace('/', '.')));
      }
    }
    Path state = folder.resolve("state.txt");
    Path log = folder.resolve("log.txt");
    List<String> command = new ArrayList<>(List.of(options));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-verbose:class", "-cp", String.join(File.pathSeparator, classPath)));
    command.add(StaticState.class.getName());
    command.add(Files.write(folder.resolve("classes.txt"), classes).toString());
    command.add(state.toString());
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(log.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES));
      assertEquals(0, process.exitValue());
    } finally {
      process.destroyForcibly();
    }
    // A text from a socket or from the name service is equal in both JVMs, but loads such a class.
    for (String used : List.of("sun.nio.ch.Net ", "java.net.InetAddress$Cached")) {
      assertFalse(Files.readString(log).contains(used), used);
    }
    return Files.readAllLines(state);
  }

  private static Path folderOf(ModuleReference module) {
    return Path.of(module.location().orElseThrow());
  }
}
