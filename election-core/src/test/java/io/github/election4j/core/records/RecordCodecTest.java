/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.Envelope;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("RecordCodec")
class RecordCodecTest {
  private static final RecordMessage MESSAGE =
      new RecordMessage(
          RecordMessage.Kind.APPEND,
          7,
          1,
          3,
          new RecordMessage.Memory(2, 7),
          List.of(TestRecords.full("a", 7, 2), TestRecords.record("b")),
          0);

  @Test
  @DisplayName("RecordCodec encodes job records in the binary format that other releases expect")
  void golden() throws IOException {
    Envelope envelope = RecordCodec.encode("a", 5, MESSAGE);

    assertEquals(4, envelope.kind());
    assertEquals(
"""
0000000000000005
        000000000000000700000000000000010000000000000003000000000000000200000000000000070002
        000161000a65766572792050543153000000000000000700000000000000020000000000000007000000
        020100000000000000080000000201000000000000000700000002020100000000000000070000000200
        00000000000007000f424200016100000000000000070101000100000000000000070000000200000000
        004c4b40000162000a657665727920505431530000000000000000000000000000000000000000000000
        0000000000010000000000000001000000000000000000
"""
            .replaceAll("\\s", ""),
        HexFormat.of().formatHex(envelope.body()));
    assertEquals(MESSAGE, RecordCodec.decode(envelope));
  }

  @Test
  @DisplayName("RecordCodec refuses a message that is truncated or has extra bytes")
  void refusesWrongLength() {
    byte[] body = RecordCodec.encode("a", 5, MESSAGE).body();
    for (int length = 0; length <= body.length + 1; length++) {
      Envelope wrong = new Envelope("a", 4, Arrays.copyOf(body, length));
      if (length != body.length) {
        assertThrows(IOException.class, () -> RecordCodec.decode(wrong), wrong::toString);
      }
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "RecordCodec either refuses a corrupted message, or decodes records that can be stored and"
          + " sent again")
  void survivesChangedBytes() {
    Random random = new Random(1);
    int refused = 0;
    for (int round = 0; round < 20_000; round++) {
      byte[] body = RecordCodec.encode("a", 5, MESSAGE).body();
      body[random.nextInt(body.length)] = (byte) random.nextInt();
      try {
        RecordMessage read = RecordCodec.decode(new Envelope("a", 4, body));
        RecordStore store = new RecordStore(name -> false, RecordCodec.MAX_RECORDS_BYTES);
        read.records().forEach(store::merge);
        store.removeOutdated(read.term(), Instant.EPOCH);
        assertEquals(read, RecordCodec.decode(RecordCodec.encode("a", 5, read)));
      } catch (IOException expected) {
        refused++;
      }
    }
    assertTrue(refused > 2_000 && refused < 18_000, refused + " were refused");
  }

  @Test
  @DisplayName(
      "RecordCodec refuses a job record whose term is higher than the message's term, because no"
          + " leader could overwrite the record")
  void refusesLaterTerm() {
    Envelope envelope =
        RecordCodec.encode(
            "a",
            5,
            new RecordMessage(
                RecordMessage.Kind.APPEND,
                6,
                0,
                1,
                RecordMessage.Memory.NONE,
                MESSAGE.records(),
                0));

    assertEquals(
        "the records have the term 7; expected 0 to 6",
        assertThrows(IOException.class, () -> RecordCodec.decode(envelope)).getMessage());
  }

  @Test
  @DisplayName("RecordCodec refuses an unknown kind of message")
  void unknownKind() {
    assertThrows(IOException.class, () -> RecordCodec.decode(new Envelope("a", 8, new byte[0])));
  }

  @Test
  @DisplayName(
      "RecordCodec refuses a job record in which an optional field's presence flag is"
          + " neither 0 nor 1")
  void refusesInvalidFlag() {
    RecordMessage message =
        new RecordMessage(
            RecordMessage.Kind.APPEND,
            6,
            0,
            1,
            RecordMessage.Memory.NONE,
            List.of(JobRecord.of("job", "", Instant.EPOCH, Optional.empty())),
            0);
    byte[] body = RecordCodec.encode("a", 5, message).body();
    body[body.length - 1] = 2;
    Exception refusal =
        assertThrows(IOException.class, () -> RecordCodec.decode(new Envelope("a", 4, body)));
    assertTrue(refusal.getMessage().contains("flag"), refusal::getMessage);
  }

  @Test
  @DisplayName(
      "A follower's incarnation begins its reply, and ends an APPEND within the size limit")
  void incarnation() throws IOException {
    RecordMessage reply = RecordMessage.of(RecordMessage.Kind.APPENDED, 7, 3).withIncarnation(9);
    JobRecord record = TestRecords.full("\u8a08\0\u0080", 7, 2);
    RecordMessage append =
        new RecordMessage(RecordMessage.Kind.APPEND, 7, 1, 3, MESSAGE.memory(), List.of(record), 9);
    Envelope request = RecordCodec.encode("a", 5, append);

    assertEquals(9, RecordCodec.identityIn(RecordCodec.encode("b", 0, reply)));
    assertEquals(reply, RecordCodec.decode(RecordCodec.encode("b", 0, reply)));
    assertTrue(HexFormat.of().formatHex(request.body()).matches("0{15}5.*0{15}9"));
    assertEquals(append, RecordCodec.decode(request));
    assertEquals(
        RecordCodec.sizeOf(record) - 4, RecordCodec.maxRecordsBytes(request.body().length));
  }

  private static RecordMessage copyOf(JobRecord record) throws IOException {
    return RecordCodec.decode(
        RecordCodec.encode(
            "a",
            5,
            new RecordMessage(
                RecordMessage.Kind.APPEND, 7, 0, 1, MESSAGE.memory(), List.of(record), 0)));
  }

  @Test
  @DisplayName(
      "RecordCodec accepts each kind, and values at their limits, but refuses longer texts")
  void limits() throws IOException {
    for (RecordMessage.Kind kind : RecordMessage.Kind.values()) {
      RecordMessage empty = RecordMessage.of(kind, 1, 2);
      assertEquals(empty, RecordCodec.decode(RecordCodec.encode("a", 5, empty)));
    }
    JobRecord extreme =
        JobRecord.of(
            "x".repeat(256),
            "y".repeat(96),
            RecordCodec.clamp(Instant.MIN),
            Optional.of(RecordCodec.clamp(Instant.MAX)));
    assertEquals(List.of(extreme), copyOf(extreme).records());
    assertEquals(608, RecordCodec.maxSizeOf(extreme.name(), extreme.schedule()));
    for (JobRecord invalid :
        List.of(
            TestRecords.record("x".repeat(257)),
            extreme.with("y".repeat(97), extreme.plan()),
            extreme.started(
                new JobRecord.Start(Instant.EPOCH, Instant.EPOCH, "no id", 1, false)))) {
      assertThrows(IOException.class, () -> copyOf(invalid));
    }
  }

  @ParameterizedTest
  @CsvSource({"000f4242, 3b9aca00, an invalid time", "0701010001, 0701010401, an unknown outcome"})
  @DisplayName("RecordCodec refuses a time or an outcome that is just out of range")
  void refusesValue(String valid, String invalid, String cause) {
    String hex = HexFormat.of().formatHex(RecordCodec.encode("a", 5, MESSAGE).body());
    Envelope wrong = new Envelope("a", 4, HexFormat.of().parseHex(hex.replace(valid, invalid)));

    Exception refusal = assertThrows(IOException.class, () -> RecordCodec.decode(wrong));
    assertTrue(refusal.getMessage().contains(cause), refusal::getMessage);
  }
}
