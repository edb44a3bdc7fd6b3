/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A fenced block of a page. */
record MarkdownBlock(String language, String note, String text) {

  private static final Pattern FENCE = Pattern.compile("(\\s*)```(\\w*)\\s*(.*?)\\s*");

  /** Those of all pages that are in a language. */
  static List<MarkdownBlock> all(String language) throws IOException {
    List<MarkdownBlock> blocks = new ArrayList<>();
    for (Path page : Project.pages()) {
      read(page).stream().filter(block -> block.language().equals(language)).forEach(blocks::add);
    }
    return blocks;
  }

  /** The only block of a page that contains the given text. */
  static MarkdownBlock find(Path page, String part) throws IOException {
    List<MarkdownBlock> found =
        read(page).stream().filter(block -> block.text().contains(part)).toList();
    assertEquals(1, found.size(), () -> "blocks of %s with %s".formatted(page, part));
    return found.getFirst();
  }

  /** Reads all blocks of a page, in order. */
  static List<MarkdownBlock> read(Path page) throws IOException {
    List<MarkdownBlock> blocks = new ArrayList<>();

    List<String> lines = Files.readAllLines(page);
    for (int index = 0; index < lines.size(); index++) {
      Matcher fence = FENCE.matcher(lines.get(index));
      if (fence.matches()) {
        int indentation = fence.group(1).length();
        StringBuilder text = new StringBuilder();
        for (index++; !FENCE.matcher(lines.get(index)).matches(); index++) {
          String line = lines.get(index);
          text.append(line, Math.min(indentation, line.length()), line.length()).append('\n');
        }
        blocks.add(new MarkdownBlock(fence.group(2), fence.group(3), text.toString()));
      }
    }
    return blocks;
  }
}
