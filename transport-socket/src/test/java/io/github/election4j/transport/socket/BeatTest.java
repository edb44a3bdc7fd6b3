/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.connection.ConnectionInternals;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Runs in virtual time, because a repetition ends after 20 intervals without an echo. */
@DisplayName("Requests that the transport resends periodically in BEAT frames")
class BeatTest {

  private static final Duration INTERVAL = Duration.ofMillis(25);

  private final VirtualNetwork network = new VirtualNetwork(1);
  private final SocketProvider serverProcess = SocketProvider.on(network);
  private final List<Runnable> ends = new ArrayList<>();
  private final List<AtomicInteger> heard = new ArrayList<>();
  private Node client;
  private Member server;
  private Transport serving;

  /** Lets its reply to each request stand that is to be repeated. */
  private final class Agreeing implements RequestsOnly {

    @Override
    public Reply handle(Request request, Origin origin) {
      return Node.granted((Heartbeat) request);
    }

    @Override
    public void receive(Request request, Origin origin, Answer answer) {
      if (answer.isRepeated()) {
        AtomicInteger count = new AtomicInteger();
        heard.add(count);
        ends.add(answer.replyAgain(handle(request, origin), count::incrementAndGet));
      } else {
        answer.reply(handle(request, origin));
      }
    }
  }

  @BeforeEach
  void open() throws Exception {
    network.completeWrites();
    client =
        Node.serve(
            new SocketTransport(SocketProvider.on(network)), Member.of("client", "127.0.0.1:1"), 1);
    server = Member.of("server", "127.0.0.1:2");
    serving = serverProcess.open(new TransportContext(Node.GROUP, server, 1));
    serving.serve(new Agreeing());
  }

  @AfterEach
  void close() {
    serving.close();
    client.close();
  }

  private RepeatingReceiver send(long round) {
    RepeatingReceiver receiver = new RepeatingReceiver(INTERVAL);
    client.transport.send(server, Node.heartbeat(round), Node.TIMEOUT, receiver);
    return receiver;
  }

  private Reply call(Member to, long round) throws IOException, InterruptedException {
    ReplyFuture reply = new ReplyFuture();
    client.transport.send(to, Node.heartbeat(round), Node.TIMEOUT, reply);
    advanceUntil("the call has ended", () -> reply.state() != Future.State.RUNNING);
    return reply.await();
  }

  private void advanceUntil(String what, BooleanSupplier condition) {
    long end = network.nanoTime() + Node.TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(network.nanoTime() < end, () -> "waited in vain for: " + what);
      network.advance(Duration.ofMillis(1));
    }
  }

  private void awaitRepetitions(RepeatingReceiver receiver, int count) {
    advanceUntil("%d repetitions".formatted(count), () -> receiver.sentNanos.size() >= count);
  }

  @Test
  @DisplayName(
      "A periodically resent request reaches the handler each time, and each confirmation reports"
          + " when the request was resent")
  void isConfirmedAtEachBeat() throws Exception {
    long before = network.nanoTime();
    RepeatingReceiver receiver = send(1);
    awaitRepetitions(receiver, 5);

    assertEquals(List.of("repeated"), receiver.news);
    assertTrue(heard.getFirst().get() >= 5);
    List<Long> sent = new ArrayList<>(receiver.sentNanos);
    assertEquals(sent.stream().distinct().sorted().toList(), sent);
    assertTrue(sent.getFirst() - before > 0 && network.nanoTime() - sent.getLast() > 0);
  }

  @Test
  @DisplayName(
      "When the receiver cancels a periodic request, the transport stops resending the request and"
          + " notifies the sender")
  void stopsWhenTheServerEndsIt() throws Exception {
    RepeatingReceiver receiver = send(1);
    awaitRepetitions(receiver, 1);

    ends.getFirst().run();
    ends.getFirst().run();

    advanceUntil("it is told", () -> receiver.news.contains("no more"));
    int count = receiver.sentNanos.size();
    awaitRepetitions(send(2), 3);
    assertEquals(count, receiver.sentNanos.size());
    assertEquals(List.of("repeated", "no more"), receiver.news);
  }

  @Test
  @DisplayName(
      "A periodically resent request no longer reaches the handler after the sender has cancelled"
          + " the request")
  void stopsWhenTheClientEndsIt() throws Exception {
    RepeatingReceiver receiver = send(1);
    awaitRepetitions(receiver, 1);

    receiver.end.run();
    receiver.end.run();

    Reply answered = call(server, 2);
    int count = heard.getFirst().get();
    awaitRepetitions(send(3), 3);
    assertEquals(Node.granted(Node.heartbeat(2)), answered);
    assertEquals(count, heard.getFirst().get());
    assertEquals(List.of("repeated"), receiver.news);
  }

  @Test
  @DisplayName(
      "Cancelling one periodically resent request does not cancel a later periodic request to the"
          + " same member")
  void endingOneLeavesALaterOneRunning() throws Exception {
    RepeatingReceiver first = send(1);
    awaitRepetitions(first, 1);
    RepeatingReceiver second = send(2);
    awaitRepetitions(second, 1);

    ends.getFirst().run();

    advanceUntil("it is told", () -> first.news.contains("no more"));
    int count = heard.getLast().get();
    awaitRepetitions(second, second.sentNanos.size() + 3);
    assertEquals(List.of("repeated"), second.news);
    // An answer that was under way belongs to a beat that was heard before the count.
    advanceUntil("it is still heard", () -> heard.getLast().get() - count >= 3);
  }

  @Test
  @DisplayName("The transport stops resending a periodic request when the connection is closed")
  void stopsWhenTheConnectionCloses() throws Exception {
    RepeatingReceiver receiver = send(1);
    awaitRepetitions(receiver, 1);

    serving.close();

    advanceUntil("it is told", () -> receiver.news.contains("no more"));
  }

  @Test
  @DisplayName(
      "Periodic requests from different groups between the same two processes are resent together"
          + " in one frame")
  void groupsShareBeats() throws Exception {
    try (Node other = Node.serve(client.provider, "other", client.member, 1)) {
      Transport otherServing = serverProcess.open(new TransportContext("other", server, 1));
      otherServing.serve(new Agreeing());
      RepeatingReceiver first = send(1);
      awaitRepetitions(first, 1);
      RepeatingReceiver second = new RepeatingReceiver(INTERVAL);
      other.transport.send(server, Node.heartbeat(1), Node.TIMEOUT, second);
      awaitRepetitions(second, 3);

      assertTrue(first.sentNanos.containsAll(second.sentNanos.subList(0, 2)));
      otherServing.close();
      advanceUntil("it is told", () -> second.news.contains("no more"));
      int count = first.sentNanos.size();
      awaitRepetitions(first, count + 2);
    }
  }

  @Test
  @DisplayName(
      "The transport keeps resending a periodic request after a call to another member at the"
          + " same address is refused")
  void survivesACallForAnotherMember() throws Exception {
    RepeatingReceiver receiver = send(1);
    awaitRepetitions(receiver, 1);

    Member replaced = Member.of("replaced", server.address());
    IOException refused = assertThrows(IOException.class, () -> call(replaced, 2));

    awaitRepetitions(receiver, receiver.sentNanos.size() + 5);
    int counted = receiver.sentNanos.size();
    assertTrue(counted <= heard.getFirst().get(), "the caller counts beats that nobody heard");
    assertEquals(List.of("repeated"), receiver.news);
    String expected = "member 'server' is at this address; expected member 'replaced'";
    assertTrue(refused.getMessage().endsWith(expected), refused::getMessage);
  }

  @Test
  @DisplayName(
      "A periodic request is resent at its own interval, even if an earlier periodic request has"
          + " a longer interval")
  void shorterIntervalReschedulesTheBeat() throws Exception {
    RepeatingReceiver slow = new RepeatingReceiver(Duration.ofDays(36_500));
    client.transport.send(server, Node.heartbeat(1), Node.TIMEOUT, slow);
    advanceUntil("its beat is scheduled", () -> slow.news.contains("repeated"));

    awaitRepetitions(send(2), 2);
  }

  @Test
  @DisplayName(
      "All periodically resent requests are confirmed, even if they do not fit into a single BEAT"
          + " frame")
  void manyCallsUseSeveralBeats() throws Exception {
    List<RepeatingReceiver> all = new ArrayList<>();
    for (int round = 0; round <= ConnectionInternals.MAX_CALLS_PER_BEAT; round++) {
      all.add(send(round));
    }

    awaitRepetitions(all.getLast(), 2);
    awaitRepetitions(all.getFirst(), all.getFirst().sentNanos.size() + 1);
    assertTrue(all.stream().noneMatch(each -> each.sentNanos.isEmpty()));
  }
}
