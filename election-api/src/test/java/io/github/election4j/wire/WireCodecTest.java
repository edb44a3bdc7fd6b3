/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Encoding and decoding with WireCodec")
final class WireCodecTest {

  private static final int ROUNDS = Integer.getInteger("codec.rounds", 200);

  private final WireCodec codec = new WireCodec("orders");

  @Test
  @DisplayName(
      "Every kind of message and every vote record is unchanged after encoding and decoding")
  void roundTrip() throws Exception {
    for (int seed = 0; seed < ROUNDS; seed++) {
      Message message = new RandomValues(seed).message(seed % RandomValues.MESSAGE_KINDS);
      byte[] bytes = codec.encode(message);
      assertEquals(message, codec.decode(bytes), "seed " + seed);
      // Check that the message has only one valid encoding, and that decoding from a buffer works.
      WireFuzzTarget.message(bytes);
    }
    for (int seed = 0; seed < ROUNDS; seed++) {
      VoteRecord voted = (VoteRecord) new RandomValues(seed).record(VoteRecord.class);
      assertEquals(voted, VoteRecordCodec.decode(VoteRecordCodec.encode(voted)), "seed " + seed);
    }
  }

  @Test
  @DisplayName("WireCodec does not decode a request as a reply, or a reply as a request")
  void expectedKind() throws Exception {
    for (int kind = 0; kind < RandomValues.MESSAGE_KINDS; kind++) {
      Message message = new RandomValues(kind).message(kind);
      byte[] bytes = codec.encode(message);
      if (message instanceof Request) {
        assertEquals(message, codec.decodeRequest(bytes));
        assertThrows(WireFormatException.class, () -> codec.decodeReply(bytes));
      } else {
        assertEquals(message, codec.decodeReply(bytes));
        assertThrows(WireFormatException.class, () -> codec.decodeRequest(bytes));
      }
    }
  }

  @Test
  @DisplayName(
      "WireCodec decodes a message from the middle of a buffer that is a slice of an array")
  void slice() throws Exception {
    Message message = new ControlRequest.StatusRequest();
    ByteBuffer buffer = ByteBuffer.allocate(100).slice(3, 90);
    buffer.position(2).put(codec.encode(message)).flip().position(2);
    assertEquals(message, codec.decode(buffer));
    assertEquals(2, buffer.position());
  }

  @Test
  @DisplayName("The largest possible messages fit into MAX_MESSAGE_BYTES")
  void largestMessagesFit() throws Exception {
    Configuration configuration = largestConfiguration();
    String name = "n".repeat(WireLimits.MAX_NAME_BYTES);
    Sender sender = new Sender(name, Long.MAX_VALUE, -1);
    ReplyHeader.Hints hints =
        new ReplyHeader.Hints(
            Optional.of(new ReplyHeader.LeaderHint(WireLimits.MAX_TERM, name)),
            Optional.of(configuration),
            Optional.of(Long.MAX_VALUE));
    ReplyHeader header =
        new ReplyHeader(
            sender, WireLimits.MAX_TERM, Long.MAX_VALUE, Verdict.STALE_INCARNATION, hints);
    List<Message> messages =
        List.of(
            new PeerReply.HeartbeatReply(header, configuration.id()),
            new ControlRequest.UpdateMembersRequest(
                configuration.members(), configuration.id(), WireLimits.MAX_PROMISE_NANOS),
            new OrderReply(
                Outcome.INVALID, "t".repeat(WireLimits.MAX_TEXT_BYTES), Optional.of(name)));
    WireCodec longName = new WireCodec("g".repeat(WireLimits.MAX_NAME_BYTES));
    for (Message message : messages) {
      byte[] bytes = longName.encode(message);
      assertTrue(bytes.length <= WireLimits.MAX_MESSAGE_BYTES, () -> "bytes: " + bytes.length);
      assertEquals(message, longName.decode(bytes));
    }
  }

  @Test
  @DisplayName("The largest possible vote record fits into MAX_RECORD_BYTES")
  void largestRecordFits() throws Exception {
    VoteRecord largest =
        new VoteRecord(
            new Ballot(WireLimits.MAX_TERM, Optional.of("v".repeat(WireLimits.MAX_NAME_BYTES))),
            largestConfiguration(),
            WireLimits.MAX_PROMISE_NANOS,
            Long.MAX_VALUE,
            -1);
    byte[] bytes = VoteRecordCodec.encode(largest);
    assertTrue(bytes.length <= WireLimits.MAX_RECORD_BYTES, () -> "bytes: " + bytes.length);
    assertEquals(largest, VoteRecordCodec.decode(bytes));
  }

  private static Configuration largestConfiguration() {
    List<ConfigurationMember> members = new ArrayList<>();
    for (int i = 0; i < WireLimits.MAX_MEMBERS; i++) {
      String id = "m".repeat(WireLimits.MAX_NAME_BYTES - 3) + (100 + i);
      String address = "a".repeat(WireLimits.MAX_ADDRESS_BYTES);
      members.add(new ConfigurationMember(id, address, WireLimits.MAX_PRIORITY, true, -1));
    }
    return new Configuration(
        new ConfigurationId(WireLimits.MAX_TERM, WireLimits.MAX_TERM), members);
  }
}
