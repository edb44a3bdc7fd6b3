/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import java.io.File;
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

  private Project() {}

  /** The modules for others as the build made them, in the order of their names. */
  static List<ModuleReference> modules() {
    Path[] built =
        Stream.of(ROOT.toFile().listFiles())
            .map(folder -> folder.toPath().resolve(Path.of("target", "classes")))
            .filter(classes -> Files.exists(classes.resolve("module-info.class")))
            .toArray(Path[]::new);
    return ModuleFinder.of(built).findAll().stream()
        .sorted(Comparator.comparing(module -> module.descriptor().name()))
        .toList();
  }

  /** The files that people wrote whose names end so: not what the build makes, nor hidden ones. */
  static List<Path> files(String ending) {
    return below(ROOT.toFile()).filter(file -> file.toString().endsWith(ending)).toList();
  }

  private static Stream<Path> below(File folder) {
    return Stream.ofNullable(folder.listFiles())
        .flatMap(Stream::of)
        .filter(file -> !file.getName().startsWith(".") && !file.getName().equals("target"))
        .sorted()
        .flatMap(file -> file.isDirectory() ? below(file) : Stream.of(file.toPath()));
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
