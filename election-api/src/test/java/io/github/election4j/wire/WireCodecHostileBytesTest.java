/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Allocation;
import io.github.election4j.wire.WireFormatException.Fault;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("WireCodec with malformed input")
final class WireCodecHostileBytesTest {

  private static final int MUTATIONS = Integer.getInteger("codec.mutations", 2_000);
  private static final int HEADER_BYTES = 4 + 1 + 1 + 2 + "orders".length();
  private static final long ALLOCATION_BOUND = 16 * 1_024;

  private final WireCodec codec = new WireCodec("orders");
  private final Map<String, byte[]> frames = GoldenFramesTest.frames("message");

  @Test
  @DisplayName(
      "WireCodec refuses an incomplete message as TRUNCATED, and a message with extra bytes as"
          + " OVERSIZED")
  void lengths() {
    for (byte[] bytes : frames.values()) {
      for (int length = 0; length < bytes.length; length++) {
        assertEquals(Fault.TRUNCATED, faultOf(Arrays.copyOf(bytes, length)), "at " + length);
      }
      assertEquals(Fault.OVERSIZED, faultOf(Arrays.copyOf(bytes, bytes.length + 1)));
    }
    assertEquals(Fault.OVERSIZED, faultOf(new byte[WireLimits.MAX_MESSAGE_BYTES + 1]));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "After a change to any single byte, a message is either decoded or refused with a"
          + " WireFormatException")
  void singleByteMutations() {
    Map<Byte, byte[]> largest = new LinkedHashMap<>();
    for (byte[] frame : frames.values()) {
      largest.merge(frame[5], frame, (one, other) -> one.length < other.length ? other : one);
    }
    for (byte[] bytes : largest.values()) {
      for (int i = 0; i < bytes.length; i++) {
        for (int value : neighbours(bytes[i])) {
          WireFuzzTarget.message(with(bytes, i, value));
        }
      }
    }
  }

  /**
   * Returns replacement values for a byte: each single-bit flip, the original value plus and minus
   * one, and the extreme values that a malicious length field might contain.
   */
  private static int[] neighbours(byte value) {
    IntStream flipped = IntStream.range(0, 8).map(bit -> value ^ (1 << bit));
    IntStream others = IntStream.of(value - 1, value + 1, 0x00, 0x7f, 0x80, 0xff);
    return IntStream.concat(flipped, others).toArray();
  }

  @Test
  @DisplayName(
      "After random bytes are changed, removed or duplicated, a message is either decoded or"
          + " refused with a WireFormatException")
  void randomMutations() {
    Random random = new Random(42);
    List<byte[]> whole = List.copyOf(frames.values());
    byte[] bytes = new byte[0];
    for (int round = 0; round < MUTATIONS; round++) {
      if (round % 10 == 0) {
        bytes = whole.get(random.nextInt(whole.size()));
      }
      int at = random.nextInt(bytes.length);
      bytes = with(bytes, at, random.nextInt(256));
      if (random.nextBoolean()) {
        // Removes or duplicates up to eight bytes at this position.
        int from = Math.clamp(at + random.nextInt(-8, 9), 0, bytes.length - 1);
        byte[] moved = Arrays.copyOf(bytes, at + bytes.length - from);
        System.arraycopy(bytes, from, moved, at, bytes.length - from);
        bytes = moved;
      }
      WireFuzzTarget.message(bytes);
    }
  }

  @Test
  @DisplayName(
      "WireCodec reports each kind of invalid message header with a distinct error code, such as"
          + " BAD_MAGIC or WRONG_GROUP")
  void headerFaults() {
    byte[] bytes = codec.encode(new ControlRequest.StatusRequest());
    assertEquals(Fault.BAD_MAGIC, faultOf(with(bytes, 0, 'X')));
    assertEquals(Fault.BAD_MAGIC, faultOf("GET / HTTP/1.1".getBytes(StandardCharsets.US_ASCII)));
    assertEquals(Fault.UNKNOWN_VERSION, faultOf(with(bytes, 4, 2)));
    assertEquals(Fault.UNKNOWN_KIND, faultOf(with(bytes, 5, 0x7f)));
    assertEquals(Fault.UNKNOWN_KIND, faultOf(with(bytes, 5, 0)));
    assertEquals(Fault.WRONG_GROUP, faultOf(with(bytes, 8, 'X')));
    for (String group : List.of("other", "ordersX", "order")) {
      byte[] foreign = new WireCodec(group).encode(new ControlRequest.StatusRequest());
      WireFormatException thrown =
          assertThrows(WireFormatException.class, () -> codec.decode(foreign));
      assertEquals(Fault.WRONG_GROUP, thrown.fault());
      assertTrue(thrown.getMessage().contains("'" + group + "'"), thrown.getMessage());
      assertTrue(thrown.getMessage().contains("'orders'"), thrown.getMessage());
    }
  }

  @Test
  @DisplayName(
      "WireCodec refuses unknown enum codes, terms out of range, and unsorted or duplicate members"
          + " as BAD_VALUE")
  void badValues() {
    byte[] reply = frames.get("pre-vote-reply");
    int term = HEADER_BYTES + 2 + 1 + 8 + 8;
    int verdict = term + 4 + 8 + 8;
    assertEquals(Fault.BAD_VALUE, faultOf(with(reply, verdict, Verdict.values().length)));
    assertEquals(Fault.BAD_VALUE, faultOf(with(reply, verdict + 1, 2)));
    assertEquals(Fault.BAD_VALUE, faultOf(with(reply, term, 0x41)));
    assertEquals(Fault.BAD_VALUE, faultOf(with(reply, term, 0xff)));
    byte[] order = frames.get("order-reply");
    assertEquals(Fault.BAD_VALUE, faultOf(with(order, HEADER_BYTES, 200)));
    byte[] update = frames.get("update-members-request");
    int first = HEADER_BYTES + 2 + 2;
    assertEquals('a', update[first]);
    assertEquals(Fault.BAD_VALUE, faultOf(with(update, first, 'b')));
    assertEquals(Fault.BAD_VALUE, faultOf(with(update, first, 'c')));
  }

  @Test
  @DisplayName(
      "WireCodec refuses malformed UTF-8, control characters and invalid names as BAD_VALUE")
  void badText() {
    byte[] name = codec.encode(new ControlRequest.TransferRequest("abcd"));
    int[][] malformed = {
      {0x80, 'b', 'c', 'd'}, // a continuation byte without a lead byte
      {0xc0, 0x80, 'c', 'd'}, // an overlong encoding
      {0xed, 0xa0, 0x80, 'd'}, // half a surrogate pair
      {0xf5, 0x80, 0x80, 0x80}, // above the highest code point
      {'a', 'b', 'c', 0xc3}, // a truncated character
    };
    for (int[] text : malformed) {
      assertEquals(
          Fault.BAD_VALUE, faultOf(with(name, HEADER_BYTES + 2, text)), Arrays.toString(text));
    }
    for (int character : new int[] {' ', '\n', 0x1b, '=', '/', '\'', 0x7f}) {
      assertEquals(Fault.BAD_VALUE, faultOf(with(name, HEADER_BYTES + 3, character)));
    }
    byte[] text =
        codec.encode(
            new ControlReply.OrderReply(ControlReply.Outcome.DONE, "abcd", Optional.empty()));
    for (int character : new int[] {0x1b, '\r', 0, 0x7f}) {
      assertEquals(Fault.BAD_VALUE, faultOf(with(text, HEADER_BYTES + 3, character)));
    }
  }

  @Test
  @DisplayName(
      "WireCodec refuses a length field that exceeds its limit or the message size, without"
          + " allocating memory for that length")
  void hugeLengths() {
    byte[] transfer = codec.encode(new ControlRequest.TransferRequest("abcd"));
    byte[] update = frames.get("update-members-request");
    assertRefusedCheaply(Fault.OVERSIZED, with(transfer, 6, 0xff, 0xff));
    assertRefusedCheaply(Fault.OVERSIZED, with(transfer, HEADER_BYTES, 0xff, 0xff));
    assertRefusedCheaply(Fault.OVERSIZED, with(update, HEADER_BYTES, 0xff, 0xff));
    assertRefusedCheaply(Fault.OVERSIZED, with(update, HEADER_BYTES, 0x01, 0x00));
    assertRefusedCheaply(Fault.TRUNCATED, with(update, HEADER_BYTES, 0x00, 0xff));
  }

  private void assertRefusedCheaply(Fault expected, byte[] bytes) {
    assertEquals(expected, faultOf(bytes));
    long allocated = Allocation.of(() -> faultOf(bytes));
    assertTrue(allocated < ALLOCATION_BOUND, () -> "allocated " + allocated);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "VoteRecordCodec refuses a malformed vote record with an error code that identifies the kind"
          + " of corruption")
  void voteRecords() {
    byte[] bytes = GoldenFramesTest.frames("record").get("voted");
    for (int i = 0; i < bytes.length; i++) {
      assertEquals(Fault.TRUNCATED, faultOfRecord(Arrays.copyOf(bytes, i)), "at " + i);
      for (int value = 0; value < 256; value++) {
        WireFuzzTarget.voteRecord(with(bytes, i, value));
      }
    }
    assertEquals(Fault.OVERSIZED, faultOfRecord(Arrays.copyOf(bytes, bytes.length + 1)));
    assertEquals(Fault.OVERSIZED, faultOfRecord(new byte[WireLimits.MAX_RECORD_BYTES + 1]));
    assertEquals(Fault.BAD_MAGIC, faultOfRecord(with(bytes, 3, 'M')));
    assertEquals(Fault.UNKNOWN_VERSION, faultOfRecord(with(bytes, 4, 2)));
    assertEquals(Fault.BAD_VALUE, faultOfRecord(with(bytes, 5, 0xff)));
    // Set the ballot's term below the term of the record's configuration.
    assertEquals(7, bytes[12]);
    assertEquals(Fault.BAD_VALUE, faultOfRecord(with(bytes, 12, 5)));
  }

  private static Fault faultOfRecord(byte[] bytes) {
    return assertThrows(WireFormatException.class, () -> VoteRecordCodec.decode(bytes)).fault();
  }

  private Fault faultOf(byte[] bytes) {
    return assertThrows(WireFormatException.class, () -> codec.decode(bytes)).fault();
  }

  private static byte[] with(byte[] bytes, int index, int... values) {
    byte[] changed = bytes.clone();
    for (int i = 0; i < values.length; i++) {
      changed[index + i] = (byte) values[i];
    }
    return changed;
  }
}
