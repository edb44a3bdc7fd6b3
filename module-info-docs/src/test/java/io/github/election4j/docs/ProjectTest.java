/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The files that the tests of the checkout read")
class ProjectTest {

  @TempDir private Path root;

  @Test
  @DisplayName(
      "A new file in a module is checked, but a visitor's sources, projects and notes are not")
  void visitor() throws IOException {
    Files.copy(Project.ROOT.resolve("pom.xml"), root.resolve("pom.xml"));
    List<String> ours =
        List.of("benchmarks/New.java", "election-core/src/New.java", "system-tests/new/New.java");
    List<String> others =
        List.of("App.java", "election-demo/src/Main.java", "notes.md", "mine/README.md");
    for (Path file : Stream.concat(ours.stream(), others.stream()).map(root::resolve).toList()) {
      Files.createDirectories(file.getParent());
      Files.createFile(file);
    }

    assertEquals(ours.stream().map(root::resolve).toList(), Project.files(root, ".java"));
    assertEquals(
        List.of(),
        Project.files(root, ".md").stream()
            .filter(file -> file.endsWith("notes.md") || file.getParent().endsWith("mine"))
            .toList());
  }
}
