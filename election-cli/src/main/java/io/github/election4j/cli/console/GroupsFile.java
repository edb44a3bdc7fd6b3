/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.cli.console.Arguments.Source;
import io.github.election4j.internal.settings.WrittenText;
import io.github.election4j.spi.PropertyValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a file that contains one group name per line, or a single list of names. An ambiguous line
 * is rejected, because a misread name would create an unintended group, whose state would remain in
 * the state directory.
 */
final class GroupsFile {

  private static final String EXPECTED = "a name on each line";

  private static final String SEPARATOR = "[,;\t]";

  /**
   * Matches the # that starts a comment. A # that directly follows a name is treated as part of the
   * name, which makes the name invalid.
   */
  private static final Pattern COMMENT = Pattern.compile("(?:^\"?|(?<=[\\s\\p{Z},;]))#");

  private static final Pattern FOREIGN_COMMENT =
      Pattern.compile("(?:^|[\\s\\p{Z}])(?:;|//|/\\*|!|--|REM(?:\\s|$))");

  private static final Pattern HEADER =
      Pattern.compile("(?i)(?:group|shard|cluster|election|partition|tenant)?[-_]?(?:name|id)?s?");

  /** Spreadsheets put a cell in quotes. */
  private static final Pattern QUOTED = Pattern.compile("^[\"'](.*)[\"']$");

  /** A line of the file, with any comment removed. */
  private record Row(int number, String text, List<String> cells) {

    boolean goesOn() {
      return text.endsWith(",") || text.endsWith(";");
    }
  }

  private GroupsFile() {}

  /** Returns the group names in file order, including duplicates. Blocks while reading the file. */
  static List<String> read(Source option, Path file, Consumer<String> warnings)
      throws UsageException {
    List<Row> rows = rows(TextFile.lines(option, file, EXPECTED));
    if (rows.isEmpty()) {
      throw new UsageException(
          "%s: %s has no names; expected %s".formatted(option, file, EXPECTED));
    }
    List<String> names = new ArrayList<>();
    List<String> faults = new ArrayList<>();
    boolean table = isTable(rows);
    for (int index = 0; index < rows.size(); index++) {
      Row row = rows.get(index);
      boolean wrapped = row.goesOn() || (index > 0 && rows.get(index - 1).goesOn());
      try {
        check(row, rows.size() == 1 || (wrapped && !table));
        names.addAll(row.cells());
      } catch (IllegalArgumentException wrong) {
        faults.add("%s:%d: %s".formatted(file, row.number(), wrong.getMessage()));
      }
      if (faults.size() > TextFile.MAX_FAULTS) {
        throw new UsageException(
            "%s; %d or more other lines are wrong too"
                .formatted(faults.getFirst(), TextFile.MAX_FAULTS));
      }
    }
    if (!faults.isEmpty()) {
      throw new UsageException(faults);
    }
    if (rows.size() > 1 && HEADER.matcher(names.getFirst()).matches()) {
      warnings.accept(
          "%s:%d: '%s' is read as a group name; if it is a header, put a # before it"
              .formatted(file, rows.getFirst().number(), names.getFirst()));
    }
    return names;
  }

  private static List<Row> rows(List<String> lines) {
    List<Row> rows = new ArrayList<>();
    for (int index = 0; index < lines.size(); index++) {
      String line = WrittenText.strip(lines.get(index));
      Matcher comment = COMMENT.matcher(line);
      String text = comment.find() ? WrittenText.strip(line.substring(0, comment.start())) : line;
      List<String> cells = new ArrayList<>();
      for (String cell : text.split(SEPARATOR, -1)) {
        String name = WrittenText.strip(QUOTED.matcher(WrittenText.strip(cell)).replaceFirst("$1"));
        if (!name.isEmpty()) {
          cells.add(name);
        }
      }
      if (!cells.isEmpty()) {
        rows.add(new Row(index + 1, text, cells));
      }
    }
    return rows;
  }

  /**
   * Returns whether the rows form a table. In a table, a trailing separator marks an empty column,
   * whereas in a list it means that the list continues on the next line. The rows form a table if
   * they have a header, or if they look like a spreadsheet export: the same number of separators on
   * each line, and no space after a separator.
   */
  private static boolean isTable(List<Row> rows) {
    List<String> first = rows.getFirst().cells();
    return (first.size() > 1 && HEADER.matcher(first.getFirst()).matches())
        || (rows.stream().map(row -> row.text().split(SEPARATOR, -1).length).distinct().count() == 1
            && rows.stream()
                .noneMatch(row -> row.text().contains(", ") || row.text().contains("; ")));
  }

  private static void check(Row row, boolean inList) {
    String text = row.text();
    List<String> cells = row.cells();
    if (FOREIGN_COMMENT.matcher(text).find()) {
      throw refusal(text, "only a group name; a comment must begin with #");
    }
    checkName(cells.getFirst());
    if (cells.size() > 1 && !inList) {
      throw new IllegalArgumentException(
          "%s has a second column, %s; expected %s, without a header or other columns; if all columns are group names, put each name on its own line"
              .formatted(quote(text), quote(cells.get(1)), EXPECTED));
    }
    if (text.startsWith(",")) {
      throw refusal(text, "a name in the first column");
    }
    cells.forEach(GroupsFile::checkName);
  }

  private static void checkName(String cell) {
    try {
      PropertyValues.name(cell);
    } catch (IllegalArgumentException noName) {
      throw refusal(cell, EXPECTED + ": " + noName.getMessage());
    }
    if (cell.endsWith(":")) {
      throw refusal(cell, "a name that does not end with a colon, or a # before a title");
    }
  }

  private static IllegalArgumentException refusal(String found, String expected) {
    return new IllegalArgumentException(quote(found) + "; expected " + expected);
  }

  /**
   * Quotes a line for an error message. Omits everything after an equals sign, which may be a
   * secret if the file actually contains environment variables.
   */
  private static String quote(String text) {
    int equals = text.indexOf('=');
    return TextFile.quote(equals < 0 ? text : text.substring(0, equals) + "=...");
  }
}
