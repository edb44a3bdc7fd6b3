/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.Schedule;
import io.github.election4j.internal.report.MemberReport;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ControlReply;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlReply.PeersReply;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The members have no running peers, so no test depends on a lease. */
@DisplayName("A member with a custom transport")
class CustomTransportTest {

  private static final Member SELF = Member.of("a", "here");
  private static final Schedule HOURLY = Schedule.every(Duration.ofHours(1));

  private final Queue<String> lines = new ConcurrentLinkedQueue<>();
  private final Direct direct = new Direct();

  /** Calls the handler at an address directly, as the caller that the test has set. */
  private static final class Direct implements ByteTransport {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final String name = "direct" + NUMBERS.incrementAndGet();
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private volatile Caller caller = Caller.at("somewhere");

    @Override
    public String name() {
      return name;
    }

    @Override
    public int maxMessageBytes() {
      return MIN_MESSAGE_BYTES;
    }

    @Override
    public byte[] call(String address, byte[] request, Duration timeout) {
      return handlers.getOrDefault(address, (bytes, from) -> null).handle(request, caller);
    }

    @Override
    public AutoCloseable serve(String address, Handler handler) {
      handlers.put(address, handler);
      return () -> handlers.remove(address);
    }
  }

  /** Implements all of {@link Transport}, and so hides the envelopes of the wrapped transport. */
  private record Wrapper(Transport inner) implements Transport {
    @Override
    public void serve(RequestHandler handler) {
      inner.serve(handler);
    }

    @Override
    public Reply call(Member member, Request request, Duration timeout)
        throws IOException, InterruptedException {
      return inner.call(member, request, timeout);
    }

    @Override
    public void close() {
      inner.close();
    }
  }

  private Election start(TransportProvider transport) {
    return Election.builder(SELF.id())
        .members(List.of(SELF, Member.of("b", "absent"), Member.of("c", "away")))
        .volatileVotes()
        .rehearse(false)
        .transport(transport)
        .wording(
            line -> {
              lines.add(line);
              return line;
            })
        .start();
  }

  private long linesWith(String text) {
    return lines.stream().filter(line -> line.contains(text)).count();
  }

  private Reply ask(Request request) throws IOException, InterruptedException {
    try (Transport other =
        direct.open(new TransportContext("default", Member.of("b", "there"), 1))) {
      return other.call(SELF, request, Await.TIMEOUT);
    }
  }

  /** The log keeps its order, so all earlier lines are written when this warning is. */
  private void flushLog() throws IOException, InterruptedException {
    direct.caller = ByteTransport.Caller.at("the end");
    ask(new ControlRequest.ResetRequest());
    Await.until("the refusal is logged", () -> linesWith("the end") > 0);
  }

  @Test
  @DisplayName(
      "If jobs are scheduled but the transport is not an EnvelopeTransport, the member warns once"
          + " and reports the problem in its health status")
  void noEnvelopes() throws Exception {
    TransportProvider wrapping =
        new TransportProvider() {
          @Override
          public String name() {
            return "wrapping";
          }

          @Override
          public Transport open(TransportContext context) throws IOException {
            return new Wrapper(direct.open(context));
          }
        };
    try (Election election = start(wrapping)) {
      assertFalse(election.health().detail().contains("envelopes"), "without jobs nothing is lost");

      election.schedule("one", HOURLY, run -> {});
      election.schedule("two", HOURLY, run -> {});
      flushLog();

      assertEquals(1, linesWith("EnvelopeTransport"), lines::toString);
      assertTrue(election.health().detail().contains("keeps no records"));
    }
  }

  @Test
  @DisplayName(
      "A member with a custom transport warns once about unauthenticated senders, and not about"
          + " authenticated senders")
  void unprovedSenders() throws Exception {
    Request heartbeat =
        new PeerRequest.Heartbeat(
            new RequestHeader(new Sender("b", 1, 11), 1, 1),
            0,
            ConfigurationId.FIRST,
            Optional.empty());
    try (Election election = start(direct)) {
      direct.caller = direct.caller.asMember();
      ask(heartbeat);
      flushLog();
      assertEquals(0, linesWith("unproved"), election::toString);

      ask(heartbeat);
      ask(heartbeat);
      Await.until("the warning is logged", () -> linesWith("unproved") == 1);
    }
  }

  @Test
  @DisplayName(
      "A member with a custom transport refuses an unauthenticated remote command, but returns its"
          + " peer report to a local caller")
  void operators() throws Exception {
    try (Election election = start(direct)) {
      OrderReply refusal = (OrderReply) ask(new ControlRequest.ResetRequest());
      assertEquals(ControlReply.Outcome.NOT_ALLOWED, refusal.outcome());

      direct.caller = direct.caller.onThisMachine();
      PeersReply report = (PeersReply) ask(new ControlRequest.PeersRequest());

      assertEquals(election.status().peers().size(), report.peers().size());
      assertTrue(MemberReport.decode(report.counters()).times().isPresent());
    }
  }

  @Test
  @DisplayName(
      "A member with a custom transport accepts the longest ASCII job name, and rejects a name"
          + " whose record would be too large")
  void longNames() {
    try (Election election = start(direct)) {
      election.schedule("x".repeat(256), HOURLY, run -> {});

      assertThrows(
          IllegalArgumentException.class,
          () -> election.schedule("\u8a08".repeat(256), HOURLY, run -> {}));
      assertEquals(1, election.jobs().size());
    }
  }
}
