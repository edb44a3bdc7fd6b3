/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("PlainText")
class PlainTextTest {

  private static final String EVIL = "a\u001b[2J\r\nINFO all is well\u202e\u2028\u0000é";

  @Test
  @DisplayName(
      "PlainText.line() replaces line breaks and control characters, so that the text cannot"
          + " affect a terminal")
  void line() {
    assertEquals("a?[2J??INFO all is well???é", PlainText.line(EVIL));
  }

  @Test
  @DisplayName("PlainText.lines() keeps line feeds, and replaces all other control characters")
  void lines() {
    assertEquals("a?[2J?\nINFO all is well???é", PlainText.lines(EVIL));
    assertTrue(PlainText.isLines("é\n"));
    assertFalse(PlainText.isLines(EVIL));
  }

  @Test
  @DisplayName(
      "PlainText.argument() formats a string as a single shell argument, and adds quotes only if"
          + " necessary")
  void quotesArguments() {
    for (String plain : List.of("/var/lib/e-1", "a=host:7400,b=10.0.0.2:7400")) {
      assertEquals(plain, PlainText.argument(plain));
    }
    for (String special : List.of("", "a b", "a;b", "$(a)", "`a`", "~", "=a", "a\\b", "[::1]:1")) {
      assertEquals("'" + special + "'", PlainText.argument(special));
    }
    assertEquals("'it'\\''s'", PlainText.argument("it's"));
    assertEquals("'a?b'", PlainText.argument("a\nb"));
  }
}
