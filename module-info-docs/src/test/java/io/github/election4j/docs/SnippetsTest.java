/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

  @TempDir private Path folder;

  @Test
  @DisplayName("The Java snippets in the documentation and in the API's Javadoc compile")
  void compiles() throws IOException {
    List<String> snippets = new ArrayList<>();
    MarkdownBlock.all("java").stream()
        .filter(block -> block.note().isEmpty())
        .forEach(block -> snippets.add(block.text()));
    snippets.addAll(Snippets.inJavadoc());
    assertTrue(snippets.size() > 5, "the pages show no Java");
    Snippets.compile(folder, snippets);
  }
}
