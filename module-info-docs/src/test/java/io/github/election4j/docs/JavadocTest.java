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
  private static final Pattern DEPRECATED = Pattern.compile("(?m)^ *@Deprecated\\b");

  /** The end of a comment whose tag has a link, with no other declaration after it. */
  private static final Pattern REPLACEMENT =
      Pattern.compile("@deprecated [^@]*\\{@link[^/]*/[^;{]*\\z");

  @Test
  @DisplayName(
      "The Javadoc of the API package and of Election begins with the README's example program")
  void firstExample() throws IOException {
    String program = MarkdownBlock.find(Project.ROOT.resolve("README.md"), "class App").text();
    for (String file : List.of("package-info.java", "Election.java")) {
      assertEquals(
          program, first(SNIPPET, API.resolve(file)).replaceAll("(?m)^ \\* {0,3}", ""), file);
    }
  }

  @Test
  @DisplayName("The Javadoc of each deprecated API element links to the element's replacement")
  void replacements() throws IOException {
    int checked = 0;
    for (Path file : Project.files(".java")) {
      String source = Files.readString(file);
      Matcher annotation = DEPRECATED.matcher(source);
      while (annotation.find()) {
        String before = source.substring(0, annotation.start());
        assertTrue(
            REPLACEMENT.matcher(before).find(),
            file + ":" + before.lines().count() + " needs a @deprecated tag with a link");
        checked++;
      }
    }
    assertTrue(checked > 0, "found no deprecated member");
  }

  private static String first(Pattern pattern, Path file) throws IOException {
    Matcher matcher = pattern.matcher(Files.readString(file).replace("\r\n", "\n"));
    assertTrue(matcher.find(), file + " has no example");
    return matcher.group(1);
  }
}
