/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What stands in the staging folder is what everybody will get, for ever. */
@DisplayName("The staged release files")
class StagedFilesTest {

  private static final Path STAGED = Path.of(System.getProperty("staged"));
  private static final String VERSION = System.getProperty("staged.version");
  private static final String BOM = "election-bom";

  private static final Pattern MANAGED = Pattern.compile("<artifactId>(election-[a-z-]+)<");
  private static final Pattern DEPENDENCY =
      Pattern.compile("(?s)<dependency>\\s*<groupId>([^<]*)<.*?</dependency>");
  private static final Pattern DEVELOPER = Pattern.compile("<developer>\\s*<name>([^<]*)<");
  private static final Pattern MAIL = Pattern.compile("[\\w.-]+@[\\w.-]+\\.[a-z]{2,}");

  @Test
  @DisplayName(
      "The artifacts staged for release are exactly those in the BOM, and each has a jar,"
          + " sources, Javadoc and an SBOM")
  void complete() throws IOException {
    Set<String> managed =
        MANAGED.matcher(pom(BOM)).results().map(named -> named.group(1)).collect(toTreeSet());
    assertEquals(managed, artifacts());
    managed.remove(BOM);
    for (String artifact : managed) {
      for (String ending : List.of(".jar", "-sources.jar", "-javadoc.jar", "-cyclonedx.json")) {
        assertTrue(Files.exists(file(artifact, ending)), artifact + ending);
      }
    }
    assertTrue(Files.exists(file("election-api", "-tests.jar")), "the test kit");
    assertTrue(Files.exists(file("election-api", "-test-sources.jar")), "the test kit's sources");
  }

  @Test
  @DisplayName(
      "Each POM staged for release contains the metadata that a repository requires, but no build"
          + " configuration")
  void poms() throws IOException {
    for (String artifact : artifacts()) {
      String pom = pom(artifact);
      for (String element :
          List.of("name", "description", "url", "license", "connection", "developer")) {
        assertTrue(pom.contains("<" + element + ">"), artifact + ": " + element);
      }
      for (String leftover :
          List.of("<parent>", "<build>", "<profile", "junit", "SNAPSHOT", "${")) {
        assertFalse(pom.contains(leftover), artifact + ": " + leftover);
      }
      assertEquals(
          List.of("The Election4j Authors"),
          DEVELOPER.matcher(pom).results().map(developer -> developer.group(1)).toList());
    }
  }

  @Test
  @DisplayName(
      "The POMs staged for release have no third-party dependencies, except for the Spring Boot"
          + " starter's 'provided' dependencies")
  void noDependencies() throws IOException {
    Set<String> expecting = new TreeSet<>();
    for (String artifact : artifacts()) {
      for (MatchResult dependency : DEPENDENCY.matcher(pom(artifact)).results().toList()) {
        if (!dependency.group(1).equals("io.github.election4j")) {
          assertTrue(dependency.group().contains("<scope>provided</scope>"), dependency::group);
          expecting.add(artifact);
        }
      }
    }
    assertEquals(Set.of("election-spring-boot-starter"), expecting);
  }

  @Test
  @DisplayName("Each jar staged for release contains the LICENSE and NOTICE files")
  void licences() throws IOException {
    for (Path jar : files(".jar")) {
      Set<String> entries = new TreeSet<>();
      eachEntry(jar, (name, bytes) -> entries.add(name));
      assertTrue(
          entries.containsAll(List.of("META-INF/LICENSE", "META-INF/NOTICE")), jar.toString());
    }
  }

  @Test
  @DisplayName("The manifest of each library staged for release contains the version")
  void versions() throws IOException {
    for (String artifact : artifacts()) {
      if (!artifact.equals(BOM)) {
        try (JarFile jar = new JarFile(file(artifact, ".jar").toFile())) {
          assertEquals(
              VERSION,
              jar.getManifest().getMainAttributes().getValue("Implementation-Version"),
              artifact);
        }
      }
    }
  }

  @Test
  @DisplayName(
      "The command-line tool staged for release prints its version when it runs on the class path")
  void commandVersion() throws Exception {
    List<String> jars =
        Stream.of("election-cli", "election-api", "election-core", "election-transport-socket")
            .map(artifact -> file(artifact, ".jar").toString())
            .toList();
    Process command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                String.join(File.pathSeparator, jars),
                "io.github.election4j.cli.Main",
                "--version")
            .start();
    assertEquals("election " + VERSION, command.inputReader().readLine());
    assertEquals(0, command.waitFor());
  }

  @Test
  @DisplayName(
      "No file staged for release contains the path of the build directory, the user's home"
          + " directory or the JDK")
  void noMachine() throws IOException {
    List<String> own = new ArrayList<>(List.of(System.getProperty("staged.made.in")));
    own.add(System.getProperty("user.home") + "/");
    own.add(System.getProperty("java.home"));
    List<String> found = new ArrayList<>();
    BiConsumer<String, byte[]> look =
        (name, bytes) -> {
          String text = new String(bytes, StandardCharsets.ISO_8859_1);
          own.stream().filter(text::contains).forEach(word -> found.add(name + ": " + word));
        };
    for (Path file : files("")) {
      look.accept(file.toString(), Files.readAllBytes(file));
      if (file.toString().endsWith(".jar")) {
        eachEntry(file, (name, bytes) -> look.accept(file + "!" + name, bytes));
      }
    }
    assertEquals(List.of(), found);
  }

  @Test
  @DisplayName("No POM or JSON file staged for release contains a personal email address")
  void nobody() throws IOException {
    for (Path file : Stream.concat(files(".pom").stream(), files(".json").stream()).toList()) {
      List<String> addresses =
          MAIL.matcher(Files.readString(file))
              .results()
              .map(MatchResult::group)
              .distinct()
              .toList();
      assertTrue(List.of("git@github.com").containsAll(addresses), file + ": " + addresses);
    }
  }

  private static String pom(String artifact) throws IOException {
    return Files.readString(file(artifact, ".pom"));
  }

  private static Path file(String artifact, String ending) {
    return STAGED.resolve(Path.of(artifact, VERSION, artifact + "-" + VERSION + ending));
  }

  private static Set<String> artifacts() throws IOException {
    try (Stream<Path> folders = Files.list(STAGED)) {
      return folders.map(folder -> folder.getFileName().toString()).collect(toTreeSet());
    }
  }

  private static List<Path> files(String ending) throws IOException {
    try (Stream<Path> files = Files.walk(STAGED)) {
      return files.filter(Files::isRegularFile).filter(f -> f.toString().endsWith(ending)).toList();
    }
  }

  private static void eachEntry(Path jar, BiConsumer<String, byte[]> take) throws IOException {
    try (InputStream file = Files.newInputStream(jar);
        ZipInputStream entries = new ZipInputStream(file)) {
      for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
        take.accept(entry.getName(), entries.readAllBytes());
      }
    }
  }

  private static Collector<String, ?, Set<String>> toTreeSet() {
    return Collectors.toCollection(TreeSet::new);
  }
}
