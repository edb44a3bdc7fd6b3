/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The formatting of text tables")
class TableTest {

  @Test
  @DisplayName(
      "Each column of a table is as wide as its widest cell, and no line has trailing spaces")
  void isAligned() {
    assertEquals(
        """
        ID    ROLE
        a     leader
        long  -     x
        b\
        """,
        new Table()
            .row("ID", "ROLE", "")
            .row("a", "leader")
            .row("long", "-", "x")
            .row("b")
            .toString());
  }

  @Test
  @DisplayName("A long cell at the end of a table row does not widen the column")
  void leavesTheLastCellAlone() {
    assertEquals(
        """
        a  unreachable: a long story
        b  leader  1\
        """,
        new Table().row("a", "unreachable: a long story").row("b", "leader", "1").toString());
  }

  @Test
  @DisplayName("A table without rows is printed as an empty string")
  void mayBeEmpty() {
    assertEquals("", new Table().toString());
  }

  @Test
  @DisplayName(
      "Table.fit() wraps a long line between words, and leaves a line of 80 characters unchanged")
  void breaks() {
    String fits = "x".repeat(39) + " " + "y".repeat(40);
    assertEquals(fits, Table.fit(fits));
    assertEquals(fits + "\nz", Table.fit(fits + " z"));
    assertEquals("  " + fits.replace(" ", "\n  "), Table.fit("  " + fits));
  }

  @Test
  @DisplayName(
      "When Table.fit() wraps a line that contains a name and a description, the"
          + " continuation line is aligned with the description")
  void indents() {
    assertEquals(
        "  the term    " + "x".repeat(65) + "\n              y z",
        Table.fit("  the term    " + "x".repeat(65) + " y z"));
  }

  @Test
  @DisplayName(
      "Table.fit() does not split a long word, and does not wrap a description that starts far to"
          + " the right")
  void leavesLongWordsAlone() {
    String word = "x".repeat(90);
    assertEquals(word, Table.fit(word));
    assertEquals("a\n" + word + "\nb", Table.fit("a " + word + " b"));
    String far = "x".repeat(70) + "  " + "y".repeat(20) + " z";
    assertEquals(far, Table.fit(far));
  }

  @Test
  @DisplayName(
      "Table.fitSynopsis() does not break a line between an option and its value, or inside"
          + " brackets")
  void keepsUnits() {
    String start = "election do " + "x".repeat(60);
    assertEquals(
        start + "\n    --member ID=HOST:PORT [--group G]",
        Table.fitSynopsis(start + " --member ID=HOST:PORT [--group G]"));
    assertEquals(start + "\n    [--group G]", Table.fitSynopsis(start + " [--group G]"));
  }
}
