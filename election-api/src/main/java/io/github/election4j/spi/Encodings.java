/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Decodes UTF-8. If the input is not UTF-8, this class throws an exception whose message states the
 * probable encoding.
 */
final class Encodings {

  /**
   * The number of bytes that are examined to distinguish UTF-16, UTF-32 and binary data. The sample
   * starts just before the first zero byte.
   */
  private static final int SAMPLE = 64;

  private Encodings() {}

  static String decode(byte[] bytes) {
    String raw = new String(bytes, StandardCharsets.ISO_8859_1);
    if (raw.startsWith("\u00ff\u00fe\0\0") || raw.startsWith("\0\0\u00fe\u00ff")) {
      throw refusal("is in UTF-32");
    }
    if (raw.startsWith("\u00ff\u00fe") || raw.startsWith("\u00fe\u00ff")) {
      throw refusal("is in UTF-16");
    }
    // Zero bytes are valid UTF-8, so the decoder would accept UTF-16 without a byte-order mark.
    int zero = raw.indexOf(0);
    if (zero >= 0) {
      int from = Math.max(0, zero - 1);
      throw refusal(describeWide(raw.substring(from, Math.min(raw.length(), from + SAMPLE))));
    }
    ByteBuffer input = ByteBuffer.wrap(bytes);
    CharBuffer output = CharBuffer.allocate(bytes.length);
    if (StandardCharsets.UTF_8.newDecoder().decode(input, output, true).isError()) {
      throw refusal(
          "is not UTF-8 in line %d, probably Latin-1 (ISO-8859-1) or Windows-1252"
              .formatted(raw.substring(0, input.position() + 1).lines().count()));
    }
    String text = output.flip().toString();
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  /**
   * Describes the probable encoding of a sample that contains zero bytes. An ASCII character has
   * one zero byte in UTF-16, and three in UTF-32.
   */
  private static String describeWide(String sample) {
    long zeros = sample.chars().filter(value -> value == 0).count();
    long ascii =
        sample.chars().filter(c -> (c >= ' ' && c <= '~') || "\t\n\r".indexOf(c) >= 0).count();
    if (ascii == 0 || 3 * zeros < sample.length() || 10 * (zeros + ascii) < 9L * sample.length()) {
      return "contains binary data, like an archive or a spreadsheet";
    }
    return zeros > 2 * ascii ? "is in UTF-32" : "is in UTF-16";
  }

  private static IllegalArgumentException refusal(String found) {
    return new IllegalArgumentException(found + "; expected a text file saved in UTF-8");
  }
}
