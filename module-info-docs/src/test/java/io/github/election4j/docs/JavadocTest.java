/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The Javadoc")
final class JavadocTest {

  private static final Path API =
      Project.ROOT.resolve("election-api/src/main/java/io/github/election4j");

  private static final Pattern SNIPPET = Pattern.compile("(?s)\\{@snippet :\n(.*?) \\* }\n \\*\n");

  @Test
  @DisplayName(
      "The Javadoc of the API package and of Election begins with the README's example program")
  void firstExample() throws IOException {
    String program = MarkdownBlock.find(Project.ROOT.resolve("README.md"), "void main()").text();
    for (String file : List.of("package-info.java", "Election.java")) {
      assertEquals(
          program, first(SNIPPET, API.resolve(file)).replaceAll("(?m)^ \\* {0,3}", ""), file);
    }
  }

  private static String first(Pattern pattern, Path file) throws IOException {
    Matcher matcher = pattern.matcher(Files.readString(file).replace("\r\n", "\n"));
    assertTrue(matcher.find(), file + " has no example");
    return matcher.group(1);
  }
}
