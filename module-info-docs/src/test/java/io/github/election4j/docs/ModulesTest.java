/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleDescriptor.Provides;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the modules with golden files, so a diff of those files between two tags shows what a
 * release has changed. The descriptors follow these rules:
 *
 * <ul>
 *   <li>Services are plain classes, listed both in the descriptor and in {@code META-INF/services},
 *       because the class path ignores {@code provider()} methods.
 *   <li>JFR and JMX have their own modules, because a linked image treats {@code requires static
 *       jdk.jfr} as absent.
 *   <li>There are no qualified exports to tests, because such exports break {@code -Xlint:all
 *       -Werror}. Tests are patched into the module instead.
 *   <li>There are no nullness annotations, because users would need them to compile. NullAway
 *       checks the main code.
 * </ul>
 */
@DisplayName("The library's modules")
class ModulesTest {

  private static final String UPDATE = "golden.update";

  @Test
  @DisplayName("The module descriptors match the golden file")
  void descriptors() throws IOException {
    String text =
        Project.modules().stream()
            .map(module -> describe(module.descriptor()))
            .collect(Collectors.joining("\n"));
    golden(Path.of("src", "test", "resources", "module-descriptors.txt"), text);
  }

  @Test
  @DisplayName("The exported API of each module matches its golden file in the 'api' directory")
  void api() throws Exception {
    Set<String> written = new TreeSet<>();
    List<URL> places = new ArrayList<>();
    for (ModuleReference module : Project.modules()) {
      places.add(module.location().orElseThrow().toURL());
    }
    try (URLClassLoader classes =
        new URLClassLoader(places.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      for (ModuleReference module : Project.modules()) {
        List<String> types = new ArrayList<>();
        for (String name : exported(module)) {
          Class<?> type = Class.forName(name, false, classes);
          if (ApiText.isVisible(type)) {
            types.add(ApiText.of(type));
          }
        }
        if (!types.isEmpty()) {
          Path file = Path.of("api", module.descriptor().name() + ".txt");
          golden(file, String.join("\n", types));
          written.add(file.toString());
        }
      }
    }
    // The starter is no module, so its own ApiTest checks this file.
    written.add(Path.of("api", "io.github.election4j.spring.txt").toString());
    try (Stream<Path> files = Files.list(Path.of("api"))) {
      assertEquals(written, files.map(Path::toString).collect(Collectors.toSet()));
    }
  }

  @Test
  @DisplayName(
      "Each module's META-INF/services files list the same providers as the module descriptor")
  void services() throws IOException {
    String looked =
        Files.readString(
            Project.ROOT.resolve(
                "election-api/src/main/java/io/github/election4j/internal/engine/MissingProvider.java"));
    for (ModuleReference module : Project.modules()) {
      Path folder = Path.of(module.location().orElseThrow()).resolve("META-INF/services");
      Set<String> services = new TreeSet<>();
      for (Provides provided : module.descriptor().provides()) {
        services.add(provided.service());
        assertEquals(provided.providers(), Files.readAllLines(folder.resolve(provided.service())));
        assertTrue(
            !provided.service().matches(".*(Engine|TransportProvider)")
                || looked.contains("\"" + provided.providers().getFirst() + "\""),
            provided::toString);
      }
      String[] files = folder.toFile().list();
      assertEquals(services, files == null ? Set.of() : new TreeSet<>(List.of(files)));
    }
  }

  @Test
  @DisplayName("javadoc.args includes every module in the Javadoc")
  void documented() throws IOException {
    String arguments = Files.readString(Path.of("javadoc.args")) + ",";
    for (ModuleReference module : Project.modules()) {
      String name = module.descriptor().name();
      assertTrue(arguments.contains("--module-source-path " + name + "="), name);
      assertTrue(arguments.replaceAll("\\s", ",").contains("," + name + ","), name);
    }
  }

  @Test
  @DisplayName(
      "Every module is in the root POM's dependency management, which election-bom publishes")
  void published() throws IOException {
    String list =
        Files.readString(Project.ROOT.resolve("pom.xml"))
            .replaceFirst("(?s).*?<dependencyManagement>(.*?)</dependencyManagement>.*", "$1");
    for (ModuleReference module : Project.modules()) {
      Path classes = Path.of(module.location().orElseThrow());
      String artifact =
          Files.readString(classes.resolve("../../pom.xml"))
              .replaceFirst("(?s).*?</parent>\\s*(<artifactId>.*?</artifactId>).*", "$1");
      assertTrue(list.contains(artifact), artifact);
    }
  }

  @Test
  @DisplayName(
      "The three modules that a member needs can be packaged as jars, and the test prints the"
          + " jars' total size")
  void size(@TempDir Path folder) throws IOException {
    long bytes = 0;
    for (String module : List.of("election-api", "election-core", "transport-socket")) {
      bytes += Files.size(jar(folder.resolve(module + ".jar"), module));
    }
    System.out.println("The three jars have %d KiB.".formatted(bytes / 1024));
    assertTrue(bytes > 0, "the jars are empty");
  }

  /** Makes the jar of what a folder of the project holds. */
  static Path jar(Path jar, String folder) {
    String classes = Project.ROOT.resolve(Path.of(folder, "target", "classes")).toString();
    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    String[] words = {"--create", "--file", jar.toString(), "-C", classes, "."};
    assertEquals(0, tool.run(System.out, System.err, words), folder);
    return jar;
  }

  /** The classes of exported packages, by name. */
  private static List<String> exported(ModuleReference module) throws IOException {
    Set<String> packages =
        module.descriptor().exports().stream()
            .filter(exports -> !exports.isQualified())
            .map(Exports::source)
            .collect(Collectors.toSet());
    try (ModuleReader reader = module.open()) {
      return reader
          .list()
          .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
          .map(file -> file.replace(".class", "").replace('/', '.'))
          .filter(type -> packages.contains(type.substring(0, type.lastIndexOf('.'))))
          .sorted()
          .toList();
    }
  }

  /** In the words of a declaration, each kind in the order of its names. */
  private static String describe(ModuleDescriptor module) {
    List<String> lines = new ArrayList<>();
    add(lines, "requires", module.requires());
    add(lines, "exports", module.exports().stream().map(ModulesTest::describe).toList());
    add(lines, "opens", module.opens());
    add(lines, "uses", module.uses());
    add(lines, "provides", module.provides());
    return (module.isOpen() ? "open " : "")
        + "%s {\n%s}\n".formatted(module.name(), String.join("", lines));
  }

  private static void add(List<String> lines, String word, Collection<?> values) {
    values.stream()
        .sorted()
        .map(value -> "  %s %s\n".formatted(word, value.toString().replaceAll("\\[|]| \\(@.*", "")))
        .forEach(lines::add);
  }

  /** Compares a file with what it should be, which the property writes first. */
  private static void golden(Path file, String expected) throws IOException {
    if (Boolean.getBoolean(UPDATE)) {
      Files.writeString(file, expected);
    }
    assertEquals(
        expected,
        Files.exists(file) ? Files.readString(file) : "",
        () ->
            "%s is stale. If the change is meant, write it again, from the root of the project: mvn"
                    .formatted(file)
                + " -pl module-info-docs -am verify -Dtest=ModulesTest"
                + " -Dsurefire.failIfNoSpecifiedTests=false -Dgolden.update");
  }

  /** The targets of a qualified export are a set, whose order differs from run to run. */
  private static String describe(Exports exports) {
    String targets = String.join(", ", new TreeSet<>(exports.targets()));
    return exports.source() + (exports.isQualified() ? " to " + targets : "");
  }
}
