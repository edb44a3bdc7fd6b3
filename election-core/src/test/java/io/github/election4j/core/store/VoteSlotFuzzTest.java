/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import io.github.election4j.wire.VoteRecordCodec;
import io.github.election4j.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Fuzzing of vote files with valid checksums")
final class VoteSlotFuzzTest {

  private static final int HEADER_BYTES = 13;
  private static final VoteRecord RECORD =
      new VoteRecord(new Ballot(7, Optional.of("b")), Configuration.NONE, 1, 2, 3);

  private static VoteSlots.Save entry(long sequence) {
    return new VoteSlots.Save(sequence, "a", Map.of("orders", VoteRecordCodec.encode(RECORD)));
  }

  private static byte[] body(long sequence) {
    ByteBuffer save = entry(sequence).encode();
    byte[] body = new byte[save.remaining() - HEADER_BYTES];
    save.get(HEADER_BYTES, body);
    return body;
  }

  @Test
  @DisplayName(
      "A randomly changed vote file with valid checksums is either refused, or can be read and"
          + " written")
  void changed() {
    Random random = new Random(9);
    for (int round = 0; round < 300; round++) {
      byte[] first = body(2L * random.nextInt(3));
      byte[] second = body(1 + 2L * random.nextInt(3));
      byte[] input = new byte[1 + first.length + second.length];
      input[0] = (byte) first.length;
      System.arraycopy(first, 0, input, 1, first.length);
      System.arraycopy(second, 0, input, 1 + first.length, second.length);
      for (int change = random.nextInt(4); change > 0; change--) {
        input[random.nextInt(input.length)] = (byte) random.nextInt();
      }
      VoteSlotFuzzTarget.fuzzerTestOneInput(input);
    }
  }

  @Test
  @DisplayName("A slot of a vote file is refused if its sequence number is negative")
  void negativeSequence() {
    byte[] negative = VoteSlotFuzzTarget.completed(body(-3));
    WireFormatException refused =
        assertThrows(
            WireFormatException.class, () -> VoteSlots.Save.decode(ByteBuffer.wrap(negative)));
    assertEquals(WireFormatException.Fault.BAD_VALUE, refused.fault());
  }
}
