/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The JSON reader and writer of the election command")
class JsonTest {

  @Test
  @DisplayName(
      "A JSON object is written on one line, with its fields in the order in which they were added")
  void isWrittenInOrder() {
    String json =
        new Json()
            .put("b", 1)
            .put("a", "x")
            .put("none", Optional.empty())
            .put("some", Optional.of("y"))
            .put("yes", true)
            .put("list", List.of(new Json().put("i", 1), new Json()))
            .put("file", Path.of("z"))
            .toString();
    assertEquals(
        "{\"b\":1,\"a\":\"x\",\"none\":null,\"some\":\"y\",\"yes\":true,\"list\":[{\"i\":1},{}],"
            + "\"file\":\"z\"}",
        json);
  }

  @Test
  @DisplayName(
      "The JSON writer escapes only quotes, backslashes, control characters and unpaired"
          + " surrogates")
  void isEscaped() {
    assertEquals(
        "{\"q\\\"\":\"\\\\ \\u000a\\u0000\\u001f é 😀 \\ud83d! \\ude00\"}",
        new Json().put("q\"", "\\ \n\0\u001f é 😀 \ud83d! \ude00").toString());
  }

  @Test
  @DisplayName("The JSON reader returns the same values that the JSON writer wrote")
  void isReadBack() {
    StringBuilder all = new StringBuilder();
    for (char unit = 0; unit < 0x300; unit++) {
      all.append(unit);
    }
    all.append("😀 \ud83d \ude00");
    String json = new Json().put("text", all.toString()).put("term", Long.MAX_VALUE).toString();
    assertEquals(
        Map.of("text", all.toString(), "term", "9223372036854775807"), Json.readFlat(json));
  }

  @Test
  @DisplayName(
      "The JSON reader accepts white space and every escape sequence, and treats a null field as"
          + " absent")
  void isReadInEveryForm() {
    assertEquals(
        Map.of("a", "\"\\/\b\f\n\r\té", "b", "-1.5e+3", "c", "true"),
        Json.readFlat(
            " { \"a\" : \"\\\"\\\\\\/\\b\\f\\n"
                + "\\r"
                + "\\t\\u00e9\" ,\t\"b\":-1.5e+3,\"c\":true,\"d\":null } "));
    assertEquals(Map.of(), Json.readFlat("{}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "}",
        "[]",
        "{\"a\"}",
        "{\"a\":}",
        "{\"a\":1",
        "{\"a\":1,}",
        "{a:1}",
        "{\"a\":1}x",
        "{\"a\":\"x}",
        "{\"a\":\"\\x\"}",
        "{\"a\":\"\\u12\"}",
        "{\"a\":\"\\u12g4\"}",
        "{\"a\":\"\\",
        "{\"a\":{}}",
        "{\"a\":[1]}"
      })
  @DisplayName("The JSON reader rejects input that is malformed or is not a flat JSON object")
  void isRefused(String text) {
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> Json.readFlat(text));
    assertEquals(0, refused.getMessage().indexOf("expected "), refused.getMessage());
  }
}
