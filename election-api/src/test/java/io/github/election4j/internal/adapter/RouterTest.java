/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.adapter;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.ByteTransport.Caller;
import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.Speaker;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ControlReply;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The protocol of the ByteTransport adapter")
class RouterTest {

  private static final int LIMIT = ByteTransport.MIN_MESSAGE_BYTES;
  private static final Caller UNPROVED = Caller.at("somewhere");
  private static final Envelope ENVELOPE = new Envelope("b", 1, new byte[3]);

  private final Calls calls = new Calls("g", LIMIT, 7);
  private final Router router = new Router(LIMIT);
  private final List<Origin> origins = new ArrayList<>();
  private final List<CompletableFuture<Reply>> replies = new ArrayList<>();

  @BeforeEach
  void addMember() {
    router.tryAdd(
        "g",
        "a",
        new Router.Receiver() {
          @Override
          public CompletableFuture<Reply> onRequest(Request request, Origin origin) {
            replies.add(new CompletableFuture<>());
            return replies.getLast();
          }

          @Override
          public CompletableFuture<Envelope> onEnvelope(Envelope request, Origin origin) {
            origins.add(origin);
            return CompletableFuture.completedFuture(request);
          }
        });
  }

  private <T> T ask(Calls.Call<T> call, Caller caller) throws IOException {
    return call.decodeReply(router.answer(call.request(), caller).join());
  }

  private static OrderReply done(String detail) {
    return new OrderReply(ControlReply.Outcome.DONE, detail, Optional.empty());
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter encodes a request in the format that the manual documents")
  void format() throws IOException {
    byte[] request = calls.newCall(Optional.of("a"), new ControlRequest.StatusRequest()).request();

    assertEquals(
        "45344a42" + "00" + "0000000000000007" + "e8b7be43" + "0167" + "45344a4d0121000167",
        HexFormat.of().formatHex(request));
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter reports a caller as authenticated only if the transport has"
          + " authenticated the caller")
  void callers() throws IOException {
    for (Caller caller :
        List.of(
            UNPROVED,
            UNPROVED.asMember(),
            UNPROVED.asMember("b"),
            UNPROVED.asMember("c"),
            UNPROVED.asOperator().onThisMachine())) {
      assertEquals(ENVELOPE, ask(calls.newCall("a", ENVELOPE), caller));
    }

    assertEquals(
        List.of(
            new Origin("somewhere", false, new Speaker.Untold()),
            new Origin("somewhere", false, new Speaker.Proved(Set.of("b"), false)),
            new Origin("somewhere", false, new Speaker.Proved(Set.of("b"), false)),
            new Origin("somewhere", false, new Speaker.Proved(Set.of(), false)),
            new Origin("somewhere", true, new Speaker.Proved(Set.of(), true))),
        origins);
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter refuses a request for another member or group, and reports"
          + " whether the member or the group is wrong")
  void foreignRequests() throws IOException {
    Calls.Call<Envelope> toOtherMember = calls.newCall("z", ENVELOPE);
    Calls.Call<Envelope> toOtherGroup = new Calls("h", LIMIT, 1).newCall("a", ENVELOPE);

    assertFalse(
        assertThrows(ForeignPeerException.class, () -> ask(toOtherMember, UNPROVED))
            .isOfOtherGroup());
    assertTrue(
        assertThrows(ForeignPeerException.class, () -> ask(toOtherGroup, UNPROVED))
            .isOfOtherGroup());
    assertEquals(List.of(), origins);
  }

  @Test
  @DisplayName("The ByteTransport adapter refuses a reply that belongs to another call")
  void replyToAnotherCall() throws IOException {
    byte[] earlier = router.answer(calls.newCall("a", ENVELOPE).request(), UNPROVED).join();
    Calls.Call<Envelope> later = calls.newCall("a", ENVELOPE);

    assertThrows(IOException.class, () -> later.decodeReply(earlier));
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter executes a duplicated admin command once, and sends the same"
          + " reply for each copy")
  void duplicatedCommand() throws IOException {
    Calls.Call<Reply> call = calls.newCall(Optional.empty(), new ControlRequest.ResignRequest());
    CompletableFuture<byte[]> original = router.answer(call.request(), UNPROVED);
    CompletableFuture<byte[]> during = router.answer(call.request(), UNPROVED);
    replies.getFirst().complete(done("b leads"));

    assertEquals(done("b leads"), call.decodeReply(original.join()));
    assertEquals(done("b leads"), call.decodeReply(during.join()));
    assertEquals(done("b leads"), ask(call, UNPROVED));
    assertEquals(1, replies.size());
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter delivers a duplicated heartbeat only once, because the member"
          + " would refuse the duplicate")
  void duplicatedHeartbeat() throws IOException {
    RequestHeader header = new RequestHeader(new Sender("b", 1, 11), 1, 1);
    Request heartbeat =
        new PeerRequest.Heartbeat(header, 0, ConfigurationId.FIRST, Optional.empty());
    byte[] request = calls.newCall(Optional.of("a"), heartbeat).request();

    CompletableFuture<byte[]> original = router.answer(request, UNPROVED);
    CompletableFuture<byte[]> copy = router.answer(request, UNPROVED);
    replies.getFirst().complete(done("any reply"));

    assertArrayEquals(original.join(), copy.getNow(new byte[0]));
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter replaces an oversized reply with an error that states the size"
          + " limit")
  void oversizedReply() throws IOException {
    Calls.Call<Reply> call = calls.newCall(Optional.empty(), new ControlRequest.ResignRequest());
    CompletableFuture<byte[]> reply = router.answer(call.request(), UNPROVED);
    replies.getFirst().complete(done("x".repeat(LIMIT)));

    String reason =
        assertThrows(IOException.class, () -> call.decodeReply(reply.join())).getMessage();
    assertTrue(reason.contains("at most " + LIMIT), reason);
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter ignores an incoming message that is empty, oversized, or a reply"
          + " instead of a request")
  void unanswered() throws IOException {
    byte[] reply = router.answer(calls.newCall("a", ENVELOPE).request(), UNPROVED).join();
    byte[] oversized =
        new Calls("g", 2 * LIMIT, 1).newCall("a", new Envelope("b", 1, new byte[LIMIT])).request();

    for (byte[] bytes : List.of(reply, new byte[0], oversized)) {
      assertEquals(0, router.answer(bytes, UNPROVED).join().length);
    }
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter handles corrupted requests without throwing, and refuses"
          + " corrupted replies with an exception")
  void damagedBytes() throws IOException {
    Calls.Call<Envelope> call = calls.newCall("a", ENVELOPE);
    byte[] reply = router.answer(call.request(), UNPROVED).join();
    Random random = new Random(1);
    int refused = 0;

    for (int round = 0; round < 5_000; round++) {
      assertTrue(
          router.answer(damage(call.request(), random), UNPROVED).getNow(reply).length <= LIMIT);
      try {
        call.decodeReply(damage(reply, random));
      } catch (IOException | UnsupportedOperationException expected) {
        refused++;
      }
    }

    assertTrue(refused > 2_500, "refused: " + refused);
  }

  private static byte[] damage(byte[] bytes, Random random) {
    byte[] copy =
        Arrays.copyOf(bytes, random.nextBoolean() ? bytes.length : 1 + random.nextInt(60));
    copy[random.nextInt(copy.length)] = (byte) random.nextInt(random.nextBoolean() ? 8 : 256);
    return copy;
  }
}
