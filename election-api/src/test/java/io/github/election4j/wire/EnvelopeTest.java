/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Envelope")
class EnvelopeTest {
  private final WireCodec codec = new WireCodec("g");
  private final byte[] bytes = codec.encodeEnvelope(new Envelope("a", 258, new byte[] {9}));

  @Test
  @DisplayName(
      "An Envelope is encoded as the protocol documentation specifies, and cannot be confused with"
          + " another kind of message")
  void golden() throws WireFormatException {
    assertEquals(
        "45344a4d0141000167" + "000161" + "0102" + "00000001" + "09",
        HexFormat.of().formatHex(bytes));
    assertEquals(new Envelope("a", 258, new byte[] {9}), codec.decodeEnvelope(bytes));
    assertThrows(WireFormatException.class, () -> codec.decode(bytes));
    assertThrows(
        WireFormatException.class,
        () -> codec.decodeEnvelope(codec.encode(new ControlRequest.StatusRequest())));
  }

  @Test
  @DisplayName("WireCodec refuses an Envelope if it is truncated, too long, or for another group")
  void refused() {
    for (int length = 0; length <= bytes.length + 1; length++) {
      byte[] wrong = Arrays.copyOf(bytes, length);
      if (length != bytes.length) {
        assertThrows(WireFormatException.class, () -> codec.decodeEnvelope(wrong));
      }
    }
    assertThrows(WireFormatException.class, () -> new WireCodec("other").decodeEnvelope(bytes));
    for (int length : List.of(-1, Envelope.MAX_BODY_BYTES + 1, Integer.MAX_VALUE)) {
      byte[] wrong = ByteBuffer.wrap(bytes.clone()).putInt(bytes.length - 5, length).array();
      assertThrows(WireFormatException.class, () -> codec.decodeEnvelope(wrong));
    }
    assertThrows(
        IllegalArgumentException.class,
        () -> new Envelope("a", 1, new byte[Envelope.MAX_BODY_BYTES + 1]));
  }
}
