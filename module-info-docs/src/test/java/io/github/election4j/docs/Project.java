/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the project consists of. */
final class Project {

  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  static final Path MANUAL = ROOT.resolve("module-info-docs");

  private static final Pattern GENERATED =
      Pattern.compile("/src/test/resources/|^benchmarks/results/");

  private static final Pattern MODULE = Pattern.compile("<module>([^./<][^/<]*)");

  /** The project's entries in the root that {@code pom.xml} does not name as modules. */
  private static final List<String> OTHER_ENTRIES =
      List.of(
          "benchmarks",
          "pom.xml",
          "CHANGELOG.md",
          "CONTRIBUTING.md",
          "README.md",
          "RELEASING.md",
          "SECURITY.md",
          "UPGRADING.md");

  private Project() {}

  /**
   * The project's own files and folders in {@code root}. A visitor may keep sources, projects and
   * notes beside them, such as the README's {@code App.java}, and no test must judge those.
   */
  private static Stream<File> ownEntries(Path root) {
    try {
      Stream<String> modules =
          MODULE
              .matcher(Files.readString(root.resolve("pom.xml")))
              .results()
              .map(it -> it.group(1));
      return Stream.concat(modules, OTHER_ENTRIES.stream())
          .distinct()
          .map(name -> root.resolve(name).toFile());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The modules for others as the build made them, in the order of their names. */
  static List<ModuleReference> modules() {
    Path[] built =
        ownEntries(ROOT)
            .map(folder -> folder.toPath().resolve(Path.of("target", "classes")))
            .filter(classes -> Files.exists(classes.resolve("module-info.class")))
            .toArray(Path[]::new);
    return ModuleFinder.of(built).findAll().stream()
        .sorted(Comparator.comparing(module -> module.descriptor().name()))
        .toList();
  }

  /** The files that people wrote whose names end so: not what the build makes, nor hidden ones. */
  static List<Path> files(String ending) {
    return files(ROOT, ending);
  }

  static List<Path> files(Path root, String ending) {
    return within(ownEntries(root)).filter(file -> file.toString().endsWith(ending)).toList();
  }

  private static Stream<Path> within(Stream<File> entries) {
    return entries
        .filter(file -> !file.getName().startsWith(".") && !file.getName().equals("target"))
        .sorted()
        .flatMap(file ->
            file.isDirectory()
                ? within(Stream.of(requireNonNull(file.listFiles())))
                : Stream.of(file.toPath()));
  }

  /** Every Markdown page at any depth, except those that a test or a benchmark generates. */
  static List<Path> pages() {
    return files(".md").stream().filter(file -> !GENERATED.matcher(relative(file)).find()).toList();
  }

  /** The path from the root, with {@code /} as the separator on every system. */
  static String relative(Path file) {
    return ROOT.relativize(file).toString().replace(File.separatorChar, '/');
  }
}
