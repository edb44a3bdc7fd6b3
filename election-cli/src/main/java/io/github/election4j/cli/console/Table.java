/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.internal.settings.ReplicaIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Formats text in aligned columns. The last cell of a row is wrapped to fit an 80-column terminal.
 */
public final class Table {

  private static final String GAP = "  ";
  private static final int WIDTH = 80;

  /**
   * The maximum indent of wrapped text. Text with a larger indent is not wrapped, because the
   * remaining width would be too small.
   */
  private static final int RIGHTMOST_INDENT = 56;

  /**
   * A no-break space, which temporarily replaces each space at which a line must not be wrapped.
   */
  private static final char TOGETHER = '\u00a0';

  /**
   * Matches the start of a glossary-style line: a term, followed by two or more spaces before the
   * description.
   */
  private static final Pattern TERM = Pattern.compile(" *\\S+(?: \\S+)* {2,}(?=\\S)");

  /**
   * Matches the parts of a synopsis that must stay on one line: an option with its value, or text
   * in brackets.
   */
  private static final Pattern UNIT = Pattern.compile("\\[[^\\[\\]]*]|-{1,2}[\\w-]+ [A-Z][^ ]*");

  private final List<List<String>> rows = new ArrayList<>();

  public Table row(Object... cells) {
    rows.add(Stream.of(cells).map(Object::toString).map(ReplicaIds::asAddresses).toList());
    return this;
  }

  @Override
  public String toString() {
    Map<Integer, Integer> widths = new HashMap<>();
    for (List<String> row : rows) {
      for (int column = 0; column < row.size() - 1; column++) {
        widths.merge(column, row.get(column).length(), Math::max);
      }
    }
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        String cell = row.get(column);
        line.append(cell);
        if (column < row.size() - 1) {
          line.append(" ".repeat(widths.getOrDefault(column, 0) - cell.length())).append(GAP);
        }
      }
      int last = line.length() - row.getLast().length();
      text.append(text.isEmpty() ? "" : "\n");
      text.append(fit(line.toString().stripTrailing(), last));
    }
    return text.toString();
  }

  /**
   * Wraps a line. Continuation lines keep the indent of the first line, or align with the
   * description if the line starts with a glossary term.
   */
  public static String fit(String line) {
    Matcher term = TERM.matcher(line);
    int blanks = line.length() - line.stripLeading().length();
    return fit(line, term.lookingAt() ? term.end() : blanks);
  }

  public static String fit(String line, int indent) {
    StringBuilder text = new StringBuilder();
    String rest = ReplicaIds.asAddresses(line);
    while (rest.length() > WIDTH && indent <= RIGHTMOST_INDENT) {
      int end = rest.lastIndexOf(' ', WIDTH);
      if (end <= indent) {
        end = rest.indexOf(' ', WIDTH);
      }
      if (end < 0) {
        break;
      }
      text.append(rest.substring(0, end).stripTrailing()).append('\n');
      rest = " ".repeat(indent) + rest.substring(end).stripLeading();
    }
    return text.append(rest).toString();
  }

  /**
   * Wraps a synopsis without breaking the line inside brackets or between an option and its value.
   */
  static String fitSynopsis(String line) {
    String whole =
        UNIT.matcher(line)
            .replaceAll(unit -> Matcher.quoteReplacement(unit.group().replace(' ', TOGETHER)));
    return fit(whole, 4).replace(TOGETHER, ' ');
  }
}
