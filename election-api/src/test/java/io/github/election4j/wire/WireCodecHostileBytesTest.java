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

@DisplayName("WireCodec: whatever the bytes are, there is a message or a typed fault")
final class WireCodecHostileBytesTest {

  private static final int MUTATIONS = Integer.getInteger("codec.mutations", 2_000);
  private static final int HEADER_BYTES = 4 + 1 + 1 + 2 + "orders".length();
  private static final long ALLOCATION_BOUND = 16 * 1_024;

  private final WireCodec codec = new WireCodec("orders");
  private final Map<String, byte[]> frames = GoldenFramesTest.frames("message");

  @Test
  @DisplayName("a message that ends early, at whichever byte, is truncated; a longer one oversized")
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
      "each byte with a bit flipped, one more or less, or at an end of its range gives a message or"
          + " a fault")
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

  /** The values that a fault of one bit or of one too many, and a hostile length, give a byte. */
  private static int[] neighbours(byte value) {
    IntStream flipped = IntStream.range(0, 8).map(bit -> value ^ (1 << bit));
    IntStream others = IntStream.of(value - 1, value + 1, 0x00, 0x7f, 0x80, 0xff);
    return IntStream.concat(flipped, others).toArray();
  }

  @Test
  @DisplayName("bytes changed, cut out and doubled at random give a message or a fault")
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
        // From there on, what lies up to eight bytes before or behind.
        int from = Math.clamp(at + random.nextInt(-8, 9), 0, bytes.length - 1);
        byte[] moved = Arrays.copyOf(bytes, at + bytes.length - from);
        System.arraycopy(bytes, from, moved, at, bytes.length - from);
        bytes = moved;
      }
      WireFuzzTarget.message(bytes);
    }
  }

  @Test
  @DisplayName("each fault of the header has its own name, and a wrong group is named with ours")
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
  @DisplayName("unknown codes, absurd terms and members out of order or twice are bad values")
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
  @DisplayName("text that is not UTF-8, no name or has control characters is a bad value")
  void badText() {
    byte[] name = codec.encode(new ControlRequest.TransferRequest("abcd"));
    int[][] malformed = {
      {0x80, 'b', 'c', 'd'}, // continues nothing
      {0xc0, 0x80, 'c', 'd'}, // longer than it need be
      {0xed, 0xa0, 0x80, 'd'}, // half a surrogate pair
      {0xf5, 0x80, 0x80, 0x80}, // beyond the last character
      {'a', 'b', 'c', 0xc3}, // ends within a character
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
  @DisplayName("a length beyond its bound or the bytes is refused, and nothing is allocated for it")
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
  @DisplayName("other bytes than those of a vote record are a fault, and each kind has its name")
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
    // A ballot below the term of its configuration.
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
