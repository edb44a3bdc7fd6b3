/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import io.github.election4j.wire.WireFormatException.Fault;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads big-endian fields from untrusted bytes. Before allocating memory for a field, the reader
 * checks that the field's length is within its limit and that enough bytes remain.
 */
final class WireReader {

  private static final VarHandle SHORTS = WireWriter.bigEndian(short[].class);
  private static final VarHandle INTS = WireWriter.bigEndian(int[].class);
  private static final VarHandle LONGS = WireWriter.bigEndian(long[].class);

  private final byte[] bytes;
  private final int end;
  private int position;

  WireReader(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.position = offset;
    this.end = offset + length;
  }

  /** Reads an unsigned byte (0 to 255). */
  int readByte() throws WireFormatException {
    return Byte.toUnsignedInt(bytes[advance(Byte.BYTES)]);
  }

  /** Reads a 0 or a 1; any other byte is refused, so that each message has one encoding. */
  boolean readBoolean() throws WireFormatException {
    int value = readByte();
    if (value > 1) {
      throw new WireFormatException(Fault.BAD_VALUE, "flag is " + value + "; expected 0 or 1");
    }
    return value == 1;
  }

  /** Reads an unsigned 16-bit number (0 to 65,535). */
  int readShort() throws WireFormatException {
    return Short.toUnsignedInt((short) SHORTS.get(bytes, advance(Short.BYTES)));
  }

  int readInt() throws WireFormatException {
    return (int) INTS.get(bytes, advance(Integer.BYTES));
  }

  long readLong() throws WireFormatException {
    return (long) LONGS.get(bytes, advance(Long.BYTES));
  }

  byte[] readBytes(int count) throws WireFormatException {
    int start = advance(count);
    return Arrays.copyOfRange(bytes, start, start + count);
  }

  /**
   * Reads a name, such as a member id. The message's constructor validates the name's characters.
   */
  String readName(String what) throws WireFormatException {
    return readBounded(what, WireLimits.MAX_NAME_BYTES);
  }

  /**
   * Reads human-readable text or an address. Refuses control characters, so that the text is safe
   * to print. A correct member never sends control characters.
   */
  String readText(String what, int maxBytes) throws WireFormatException {
    String text = readBounded(what, maxBytes);
    if (!PlainText.isLines(text)) {
      throw new WireFormatException(
          Fault.BAD_VALUE, what + " has control characters; expected only line breaks and tabs");
    }
    return text;
  }

  private String readBounded(String what, int maxBytes) throws WireFormatException {
    int length = readLength(what, maxBytes);
    int start = advance(length);
    for (int i = start; i < start + length; i++) {
      if (bytes[i] < 0) {
        return anyText(what, start, length);
      }
    }
    return new String(bytes, start, length, StandardCharsets.ISO_8859_1);
  }

  private String anyText(String what, int start, int length) throws WireFormatException {
    try {
      // Use a decoder, which reports malformed bytes; new String() would silently replace them.
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, start, length))
          .toString();
    } catch (CharacterCodingException malformed) {
      throw new WireFormatException(Fault.BAD_VALUE, what + " has invalid bytes; expected UTF-8");
    }
  }

  /** Reads a length or a count that must not exceed a bound. */
  int readLength(String what, int max) throws WireFormatException {
    int length = readShort();
    if (length > max) {
      throw new WireFormatException(
          Fault.OVERSIZED, "%s has length %d; expected at most %d".formatted(what, length, max));
    }
    return length;
  }

  /**
   * Skips the next string if it equals {@code expected}; otherwise leaves the position unchanged.
   */
  boolean skipText(byte[] expected) throws WireFormatException {
    int start = position;
    if (readShort() == expected.length && skipBytes(expected)) {
      return true;
    }
    position = start;
    return false;
  }

  /**
   * Skips the next bytes if they equal {@code expected}; otherwise leaves the position unchanged.
   */
  boolean skipBytes(byte[] expected) throws WireFormatException {
    for (int i = 0; i < expected.length; i++) {
      require(i + 1);
      if (bytes[position + i] != expected[i]) {
        return false;
      }
    }
    position += expected.length;
    return true;
  }

  /** Throws if fewer than {@code count} bytes are left. */
  void require(int count) throws WireFormatException {
    if (end - position < count) {
      throw new WireFormatException(
          Fault.TRUNCATED,
          "%d bytes are left; expected at least %d".formatted(end - position, count));
    }
  }

  void requireEnd() throws WireFormatException {
    if (position != end) {
      throw new WireFormatException(
          Fault.OVERSIZED, (end - position) + " bytes follow the last field; expected none");
    }
  }

  private int advance(int count) throws WireFormatException {
    require(count);
    int start = position;
    position += count;
    return start;
  }
}
