/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compiles each page of the guide as its reader does, without the artifacts that have the scope
 * {@code runtime}. {@link SnippetsTest} has all artifacts, so it accepts a snippet that needs one.
 */
@DisplayName("The Java snippets of the guide")
@Tag("thorough")
class GuideSnippetsTest {

  private static final Path GUIDE = Project.MANUAL.resolve("guide");

  /** This module has no Spring. The projects in {@code system-tests} compile these pages' code. */
  private static final Set<Path> SPRING_PAGES =
      Set.of(GUIDE.resolve("nightly-job.md"), GUIDE.resolve("database-jobs.md"));

  /** The class that {@code kubernetes.md} tells its reader to copy. */
  private static final Path HEALTH =
      Project.MANUAL.resolve(
          "examples/programs/src/main/java/io/github/election4j/examples/Health.java");

  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "<artifactId>([\\w-]+)</artifactId>\\s*<version>[^<]*</version>\\s*(?:<scope>(\\w+)</scope>\\s*)?</dependency>");

  private static final Pattern SCOPE_IN_TEXT =
      Pattern.compile("`(election-[\\w-]+)`\\s+with\\s+the\\s+scope\\s+`(\\w+)`");

  private static final Pattern OWN_ARTIFACT =
      Pattern.compile("(?s)</parent>.*?<artifactId>(.*?)</artifactId>");

  @TempDir private Path folder;

  static List<Path> plainJavaPages() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (Path page : Project.pages()) {
      if (page.startsWith(GUIDE) && !SPRING_PAGES.contains(page) && !javaBlocks(page).isEmpty()) {
        pages.add(page);
      }
    }
    return pages;
  }

  @ParameterizedTest
  @MethodSource("plainJavaPages")
  @DisplayName("The snippets of a page compile with the scopes that the guide gives the artifacts")
  void compileWithScopes(Path page) throws IOException {
    List<String> snippets = javaBlocks(page).stream().map(MarkdownBlock::text).toList();
    Predicate<String> isDescriptor = Snippets.MODULE.asPredicate();
    Predicate<String> isTest = snippet -> snippet.startsWith("// src/test/");
    List<String> classes =
        new ArrayList<>(snippets.stream().filter(isDescriptor.negate()).toList());
    classes.add(Files.readString(HEALTH).replaceFirst("(?m)^package .*", "package snippets;"));

    compile(page, classes.stream().filter(isTest.negate()).toList(), Set.of("compile"));
    if (snippets.stream().anyMatch(isTest)) {
      compile(page, classes, Set.of("compile", "runtime", "test"));
    }
    if (snippets.stream().anyMatch(isDescriptor)) {
      compile(page, snippets.stream().filter(isDescriptor).toList(), Set.of("compile"));
    }
  }

  @Test
  @DisplayName(
      "Each snippet of a Spring page names its source file, with which PagesTest compares it")
  void springSnippetsHaveSources() throws IOException {
    for (Path page : SPRING_PAGES) {
      assertFalse(javaBlocks(page).isEmpty(), page::toString);
      javaBlocks(page).forEach(block -> assertTrue(block.note().endsWith(".java"), block::text));
    }
  }

  private void compile(Path page, List<String> snippets, Set<String> scopes) throws IOException {
    Map<String, String> scopeByArtifact = scopesOf(page);
    Predicate<String> inScope =
        artifact -> scopes.contains(scopeByArtifact.getOrDefault(artifact, ""));
    List<String> path = new ArrayList<>(List.of(Path.of("target", "test-classes").toString()));
    List<String> imports = new ArrayList<>();
    for (ModuleReference module : Project.modules()) {
      Path classes = Path.of(module.location().orElseThrow());
      if (inScope.test(artifactOf(classes))) {
        path.add(classes.toString());
        // A module's main package has the name of the module.
        Stream.of(module.descriptor().name())
            .filter(module.descriptor().packages()::contains)
            .forEach(name -> imports.add("import " + name + ".*;\n"));
      }
    }
    if (inScope.test("junit-jupiter")) {
      Stream.of(Snippets.path().split(File.pathSeparator))
          .filter(entry -> new File(entry).getName().startsWith("junit-"))
          .forEach(path::add);
    }
    Snippets.compile(
        Files.createTempDirectory(folder, "snippets"),
        snippets,
        String.join(File.pathSeparator, path),
        String.join("", imports));
  }

  /**
   * Returns the scope of each artifact. The scopes come from the page's POM, or else from the POM
   * of {@code getting-started.md}, and a sentence of the page overrides them.
   */
  private static Map<String, String> scopesOf(Path page) throws IOException {
    String text = Files.readString(page);
    Path withPom = text.contains("<project>") ? page : GUIDE.resolve("getting-started.md");
    String pom = MarkdownBlock.find(withPom, "<project>").text();
    Map<String, String> scopes = new HashMap<>();
    Stream.concat(DEPENDENCY.matcher(pom).results(), SCOPE_IN_TEXT.matcher(text).results())
        .forEach(found ->
            scopes.put(found.group(1), Objects.requireNonNullElse(found.group(2), "compile")));
    return scopes;
  }

  /** Returns the artifact that is built from the given folder {@code target/classes}. */
  private static String artifactOf(Path classes) throws IOException {
    String pom = Files.readString(classes.resolve("../../pom.xml").normalize());
    return OWN_ARTIFACT.matcher(pom).results().findFirst().orElseThrow().group(1);
  }

  private static List<MarkdownBlock> javaBlocks(Path page) throws IOException {
    return MarkdownBlock.read(page).stream()
        .filter(block -> block.language().equals("java"))
        .toList();
  }
}
