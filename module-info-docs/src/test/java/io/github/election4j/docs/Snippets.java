/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** Finds and compiles the Java snippets of the documentation. */
final class Snippets {

  /** What a snippet need not import. */
  private static final String IMPORTS =
      """
      import io.github.election4j.*;
      import io.github.election4j.docs.Surroundings;
      import io.github.election4j.spi.*;
      import java.nio.file.*;
      import java.time.*;
      import java.util.*;
      import java.util.concurrent.*;
      """;

  /** Further such imports, which compile only with all of this module's dependencies. */
  private static final String TRANSPORT_AND_TEST_IMPORTS =
      """
      import io.github.election4j.transport.inmemory.*;
      import io.github.election4j.transport.socket.*;
      import org.junit.jupiter.api.*;
      import static org.junit.jupiter.api.Assertions.*;
      """;

  static final Pattern MODULE = Pattern.compile("(?m)^module ");

  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ");
  private static final Pattern TYPE = Pattern.compile("(?m)^[a-z ]*(?:class|record|enum) (\\w+)");
  private static final Pattern IMPORT = Pattern.compile("(?m)^import .*;\\n");
  private static final Pattern MEMBER =
      Pattern.compile("(?:\\s|//.*\\n)*(@|(public|private|protected|static|void)\\s)[\\s\\S]*");

  /** The example in the comment of a type. */
  private static final Pattern COMMENT = Pattern.compile("(?s)\\{@snippet :\\n(.*?)\\n +\\* }\\n");

  private Snippets() {}

  /** Returns the snippets in the Javadoc of the API. */
  static List<String> inJavadoc() throws IOException {
    List<String> snippets = new ArrayList<>();
    for (Path source : Project.files(".java")) {
      if (source.startsWith(Project.ROOT.resolve("election-api/src/main"))) {
        COMMENT
            .matcher(Files.readString(source))
            .results()
            .forEach(
                found -> snippets.add(found.group(1).replaceAll("(?m)^ +\\* ?", "").stripIndent()));
      }
    }
    return snippets;
  }

  /**
   * Compiles the snippets, and returns the folder of their classes. A snippet that is not a whole
   * file becomes the subclass {@code snippets.SnippetN} of {@link Surroundings}, where N is its
   * index.
   */
  static Path compile(Path folder, List<String> snippets) throws IOException {
    return compile(folder, snippets, path(), TRANSPORT_AND_TEST_IMPORTS);
  }

  /**
   * Compiles the snippets with only {@code path}, which must include {@link Surroundings}. If a
   * snippet is a module descriptor, {@code path} is the module path.
   */
  static Path compile(Path folder, List<String> snippets, String path, String furtherImports)
      throws IOException {
    Path classes = folder.resolve("classes");
    boolean modular = snippets.stream().anyMatch(MODULE.asPredicate());
    List<String> words = new ArrayList<>(List.of("-proc:none", "-Xlint:none", "-d"));
    words.addAll(List.of(classes.toString(), modular ? "--module-path" : "-cp", path));
    for (int index = 0; index < snippets.size(); index++) {
      words.add(write(folder, "Snippet" + index, snippets.get(index), furtherImports).toString());
    }
    StringWriter said = new StringWriter();
    PrintWriter writer = new PrintWriter(said);
    ToolProvider compiler = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(0, compiler.run(writer, writer, words.toArray(String[]::new)), said::toString);
    return classes;
  }

  static String path() {
    return System.getProperty("jdk.module.path", "")
        + File.pathSeparator
        + System.getProperty("java.class.path", "");
  }

  /** A file as it stands; of anything less, what makes a file of it. */
  private static Path write(Path folder, String name, String text, String furtherImports)
      throws IOException {
    if (MODULE.matcher(text).find()) {
      return Files.writeString(folder.resolve("module-info.java"), text);
    }
    Matcher type = TYPE.matcher(text);
    if (PACKAGE.matcher(text).find() && type.find()) {
      Path place = Files.createDirectory(folder.resolve(name));
      return Files.writeString(place.resolve(type.group(1) + ".java"), text);
    }
    String imports =
        IMPORT.matcher(text).results().map(MatchResult::group).collect(Collectors.joining());
    String code = IMPORT.matcher(text).replaceAll("");
    return Files.writeString(
        folder.resolve(name + ".java"),
        "package snippets;\n%s%spublic class %s extends Surroundings {\n%s}\n"
            .formatted(
                IMPORTS + furtherImports,
                imports,
                name,
                MEMBER.matcher(code).matches()
                    ? code
                    : "protected void snippet() throws Exception {\n" + code + "\n}\n"));
  }
}
