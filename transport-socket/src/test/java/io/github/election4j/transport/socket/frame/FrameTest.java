/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.frame;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.socket.limit.ProtocolException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The encoding of frames")
class FrameTest {

  /** Reads it as it comes in one part, and byte by byte. */
  private static Frame read(byte[] bytes, int maxBodyBytes) throws IOException {
    Optional<Frame> whole = Frames.reader(maxBodyBytes).next(ByteBuffer.wrap(bytes));
    Frame inParts = Frames.read(new ByteArrayInputStream(bytes), maxBodyBytes);
    assertArrayEquals(inParts.toBytes(), whole.orElseThrow().toBytes());
    return inParts;
  }

  @Test
  @DisplayName("A frame is encoded in its fixed byte layout")
  void layoutIsStable() {
    byte[] bytes = new Frame(Frame.Kind.REQUEST, 0x0102030405060708L, new byte[] {9}).toBytes();
    assertEquals("0000000a01010203040506070809", HexFormat.of().formatHex(bytes));
    assertEquals(3, Frame.refused(0, "").toBytes()[4]);
  }

  @Test
  @DisplayName(
      "A frame whose length field exceeds the limit is refused before the frame's body is read")
  void rejectsAnOversizedLength() {
    byte[] length = {0x7F, -1, -1, -1};
    assertThrows(ProtocolException.class, () -> read(length, 1_000));
    byte[] oneTooMany = new Frame(Frame.Kind.REPLY, 1, new byte[11]).toBytes();
    assertThrows(ProtocolException.class, () -> read(oneTooMany, 10));
  }

  @Test
  @DisplayName("A frame whose length field is negative or too small is refused")
  void rejectsAnUndersizedLength() {
    assertThrows(ProtocolException.class, () -> read(new byte[] {-1, -1, -1, -1}, 1_000));
    assertThrows(ProtocolException.class, () -> read(new byte[] {0, 0, 0, 8}, 1_000));
  }

  @Test
  @DisplayName("A frame of an unknown kind is refused")
  void rejectsAnUnknownKind() {
    byte[] bytes = Frame.refused(1, "reason").toBytes();
    bytes[4] = 8;
    assertThrows(ProtocolException.class, () -> read(bytes, 1_000));
  }

  @Test
  @DisplayName(
      "The reason text in a refusal frame is truncated, and control characters in the text are"
          + " replaced")
  void reasonIsBoundedAndSanitized() throws Exception {
    Frame frame = read(Frame.refused(1, "\u001b[2J\nx" + "é".repeat(10_000)).toBytes(), 1_024);
    assertTrue(frame.reason().startsWith("?[2J?xé"), frame.reason());
    assertEquals(256, frame.reason().length());
  }
}
