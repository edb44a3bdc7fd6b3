/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each block that is marked {@code java} and nothing else. A note behind that word, such as {@code
 * java curator}, says whose code it is if it is not for this library.
 */
@DisplayName("The Java snippets in the documentation")
@Tag("thorough")
class SnippetsTest {

  /** What a snippet need not import. */
  private static final String IMPORTS =
      """
      import io.github.election4j.*;
      import io.github.election4j.spi.*;
      import io.github.election4j.transport.inmemory.*;
      import io.github.election4j.transport.socket.*;
      import java.nio.file.*;
      import java.time.*;
      import java.util.*;
      import java.util.concurrent.*;
      import org.junit.jupiter.api.*;
      import static org.junit.jupiter.api.Assertions.*;
      """;

  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ");
  private static final Pattern TYPE = Pattern.compile("(?m)^[a-z ]*(?:class|record|enum) (\\w+)");
  private static final Pattern IMPORT = Pattern.compile("(?m)^import .*;\\n");
  private static final Pattern MEMBER =
      Pattern.compile("(?:\\s|//.*\\n)*(@|(public|private|protected|static|void)\\s)[\\s\\S]*");

  /** The example in the comment of a type. */
  private static final Pattern COMMENT = Pattern.compile("(?s)\\{@snippet :\\n(.*?)\\n +\\* }\\n");

  @TempDir private Path folder;

  @Test
  @DisplayName("The Java snippets in the documentation and in the API's Javadoc compile")
  void compiles() throws IOException {
    List<String> snippets = new ArrayList<>();
    MarkdownBlock.all("java").stream()
        .filter(block -> block.note().isEmpty())
        .forEach(block -> snippets.add(block.text()));
    for (Path source : Project.files(".java")) {
      if (source.startsWith(Project.ROOT.resolve("election-api/src/main"))) {
        COMMENT
            .matcher(Files.readString(source))
            .results()
            .forEach(
                found -> snippets.add(found.group(1).replaceAll("(?m)^ +\\* ?", "").stripIndent()));
      }
    }
    assertTrue(snippets.size() > 5, "the pages show no Java");
    List<String> words = new ArrayList<>(List.of("-proc:none", "-Xlint:none", "-d"));
    words.addAll(List.of(folder.resolve("classes").toString(), "-cp", path()));
    for (String snippet : snippets) {
      words.add(write("Snippet" + words.size(), snippet).toString());
    }
    StringWriter said = new StringWriter();
    PrintWriter writer = new PrintWriter(said);
    ToolProvider compiler = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(0, compiler.run(writer, writer, words.toArray(String[]::new)), said::toString);
  }

  private static String path() {
    return System.getProperty("jdk.module.path", "")
        + File.pathSeparator
        + System.getProperty("java.class.path", "");
  }

  /** A file as it stands; of anything less, what makes a file of it. */
  private Path write(String name, String text) throws IOException {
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
        "package io.github.election4j.docs;\n%s%sabstract class %s extends Surroundings {\n%s}\n"
            .formatted(
                IMPORTS,
                imports,
                name,
                MEMBER.matcher(code).matches()
                    ? code
                    : "void snippet() throws Exception {\n" + code + "\n}\n"));
  }
}
