/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link TransportContract} that covers {@link Transport#exchange}. Extend {@link
 * TransportContract}, which includes these tests.
 */
public abstract class TransportEnvelopeContract extends TransportRepetitionContract {
  /**
   * The arguments of one {@link RequestHandler#exchange} call, and the future that the test
   * completes to reply.
   */
  private record Arrival(
      Envelope request, RequestHandler.Origin origin, CompletableFuture<Envelope> reply) {}

  private final LinkedBlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

  private final class CollectingHandler implements RequestHandler {
    @Override
    public Reply handle(Request request, Origin origin) {
      return granted(request);
    }

    @Override
    public CompletableFuture<Envelope> exchange(Envelope request, Origin origin) {
      Arrival arrival = new Arrival(request, origin, new CompletableFuture<>());
      arrivals.add(arrival);
      return arrival.reply();
    }
  }

  @Test
  @DisplayName("A transport declares its maximum message size, because scheduled jobs require it")
  void declaresSize() throws Exception {
    assertTrue(
        serveCaller().maxMessageBytes() <= largestMessageBytes(),
        "the transport must declare its limit of %d bytes in maxMessageBytes(), or the engine sends larger envelopes and no job runs"
            .formatted(largestMessageBytes()));
  }

  private Member serveAnswerer() throws IOException {
    Member member = Member.of("answerer", freshAddress());
    open(new TransportContext(GROUP, member, 1)).serve(new CollectingHandler());
    return member;
  }

  private Transport serveCaller() throws IOException {
    return serve("caller").transport();
  }

  /**
   * Waits until the envelope reaches the handler. If the exchange completes first, the test fails
   * and reports the result of the exchange.
   */
  private Arrival arrivalOf(Future<Envelope> reply) throws Exception {
    Await.until("the envelope has arrived or failed", () -> !arrivals.isEmpty() || reply.isDone());
    if (arrivals.isEmpty()) {
      fail("the handler was not called, and the reply is " + get(reply));
    }
    return arrivals.remove();
  }

  private static Envelope envelope(String sender, int kind, int length) {
    byte[] body = new byte[length];
    new Random(kind).nextBytes(body);
    return new Envelope(sender, kind, body);
  }

  private static void assertFails(Future<Envelope> reply) {
    assertThrows(ExecutionException.class, () -> get(reply));
  }

  @Test
  @DisplayName(
      "Transport.exchange() delivers envelopes and replies of any permitted size"
          + " unchanged, and identifies the caller")
  void envelopeArrives() throws Exception {
    Transport caller = serveCaller();
    Member answerer = serveAnswerer();
    int headerBytes = new WireCodec(GROUP).encodeEnvelope(envelope("answerer", 0, 0)).length;
    int limit = Math.min(largestMessageBytes(), caller.maxMessageBytes());
    int longest = Math.min(Envelope.MAX_BODY_BYTES, limit - headerBytes);

    for (int length : List.of(0, 1, longest / 3, longest)) {
      Future<Envelope> reply = caller.exchange(answerer, envelope("caller", 65_535, length), LONG);

      Arrival arrival = arrivalOf(reply);
      arrival.reply().complete(envelope("answerer", 0, length));

      assertEquals(envelope("caller", 65_535, length), arrival.request());
      assertEquals(speaker("caller"), arrival.origin().speaker());
      assertEquals(envelope("answerer", 0, length), get(reply));
    }
  }

  @Test
  @DisplayName(
      "An Envelope that is waiting for its reply does not delay other requests or envelopes")
  void envelopeDelaysNothing() throws Exception {
    Transport caller = serveCaller();
    Member answerer = serveAnswerer();
    Future<Envelope> first = caller.exchange(answerer, envelope("caller", 1, 9), LONG);
    Arrival waiting = arrivalOf(first);

    assertEquals(7, round(get(async(() -> caller.call(answerer, heartbeat(7), LONG)))));
    Future<Envelope> second = caller.exchange(answerer, envelope("caller", 2, 9), LONG);
    arrivalOf(second).reply().complete(envelope("answerer", 2, 9));
    assertEquals(2, get(second).kind());

    waiting.reply().complete(envelope("answerer", 1, 9));
    assertEquals(1, get(first).kind());
  }

  @Test
  @DisplayName(
      "Transport.exchange() fails if the peer refuses, does not reply in time or does not"
          + " exist, or if the transport is closed")
  void envelopeFails() throws Exception {
    Transport caller = serveCaller();
    Member answerer = serveAnswerer();
    Envelope request = envelope("caller", 1, 9);

    Future<Envelope> refused = caller.exchange(answerer, request, LONG);
    arrivalOf(refused).reply().completeExceptionally(new IOException("refused, for the test"));
    assertFails(refused);
    assertEquals(7, round(get(async(() -> caller.call(answerer, heartbeat(7), LONG)))));

    Future<Envelope> pending = caller.exchange(answerer, request, Duration.ofDays(1));
    assertEquals(request, arrivalOf(pending).request());
    assertFails(caller.exchange(answerer, request, SHORT));
    assertFails(caller.exchange(Member.of("nobody", freshAddress()), request, SHORT));

    caller.close();
    assertFails(pending);
    assertFails(caller.exchange(answerer, request, Duration.ofDays(1)));
  }
}
