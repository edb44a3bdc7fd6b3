/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;

/**
 * Text with which an attacker tries to forge a line in a log or on a terminal. The message classes
 * reject such text, so the text is inserted directly into the encoded message.
 */
final class ForgedText {

  private static final String LINE = "forged";
  private static final String HARMLESS = "~~";
  private static final String ESCAPE = "\u001b";

  /** An address with a harmless placeholder, which {@link #into} replaces. */
  static final String ADDRESS = "127.0.0.1:1" + HARMLESS + LINE;

  private ForgedText() {}

  /**
   * Replaces the placeholder of {@link #ADDRESS} in an encoded message with an escape character and
   * a line break.
   */
  static byte[] into(byte[] message) {
    return new String(message, StandardCharsets.ISO_8859_1)
        .replace(HARMLESS + LINE, ESCAPE + "\n" + LINE)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  static void expectNoneIn(String written) {
    assertFalse(written.contains(ESCAPE), written);
    assertTrue(written.lines().noneMatch(line -> line.startsWith(LINE)), written);
  }
}
