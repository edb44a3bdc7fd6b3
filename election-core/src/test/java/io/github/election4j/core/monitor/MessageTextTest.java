/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.PeerReport;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Truncation of strings in operator messages")
class MessageTextTest {

  private static final int MOST = PeerReport.MAX_TROUBLE_BYTES;

  @Test
  @DisplayName(
      "A string in an operator message is kept whole if it fits, and is otherwise truncated with an"
          + " ellipsis")
  void whole() {
    String text = "x".repeat(MOST);
    assertEquals(text, OperatorMessages.truncate(text, MOST));
    assertEquals("x".repeat(MOST - 3) + "…", OperatorMessages.truncate(text + "x", MOST));
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "é", "€", "😀", "a😀"})
  @DisplayName(
      "A long string in an operator message is truncated at a character boundary, as close to the"
          + " byte limit as possible")
  void cut(String character) {
    String clipped = OperatorMessages.truncate(character.repeat(MOST + 1), MOST);
    byte[] bytes = clipped.getBytes(StandardCharsets.UTF_8);
    assertTrue(bytes.length <= MOST, () -> bytes.length + " bytes");
    assertTrue(bytes.length > MOST - 4, () -> bytes.length + " bytes");
    assertEquals(clipped, new String(bytes, StandardCharsets.UTF_8));
    assertTrue(clipped.endsWith("…"), clipped);
  }
}
