/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.limit.Limit;
import io.github.election4j.transport.socket.limit.ProtocolException;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.log.LineLogger;
import io.github.election4j.transport.socket.log.Log;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Connections that violate the protocol or exceed a limit")
class StrangersTest {

  private static final Hello PEER = new Hello(Node.GROUP, "x", 1);

  private final List<AutoCloseable> opened = new ArrayList<>();

  private Node serve(SocketTransport.Builder builder) throws IOException {
    Node node = Node.serve(builder.build(), Member.of("a", FreePorts.nextAddress()), 1);
    opened.add(node);
    return node;
  }

  private Node serve() throws IOException {
    return serve(Patient.builder());
  }

  private Node serve(TransportOptions limits) throws IOException {
    Node node = Node.serve(new SocketTransport(limits), Member.of("a", FreePorts.nextAddress()), 1);
    opened.add(node);
    return node;
  }

  private RawConnection keep(RawConnection stranger) {
    opened.add(stranger);
    return stranger;
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private static void expectTurnedAway(Node node, long count) throws Exception {
    Await.until(
        count + " are counted: " + node.provider.statistics(),
        () -> node.provider.statistics().turnedAway() == count);
  }

  /** One was turned away for this, and nobody for anything else. */
  private static void expectFault(Node node, ProtocolException.Fault fault) throws Exception {
    // The fault's counter rises after the total, so waiting for the total is not enough.
    String prefix = "connections-turned-away-";
    Await.until(
        fault + " is counted",
        () -> node.provider.rejections().counters().get(prefix + fault.counter()) > 0);
    expectTurnedAway(node, 1);
    Map<String, Long> counts = node.provider.rejections().counters();
    for (ProtocolException.Fault each : ProtocolException.Fault.values()) {
      String counter = prefix + each.counter();
      assertEquals(each == fault ? 1 : 0, counts.get(counter), counter);
    }
  }

  /** One limit was met so often, and no other. */
  private static void expectOverLimit(Node node, Limit limit, long count) throws Exception {
    Await.until(
        "%d are counted: %s".formatted(count, node.provider.rejections().counters()),
        () -> Resources.overLimit(node.provider.rejections(), limit) == count);
    for (Limit other : Limit.values()) {
      assertEquals(
          other == limit ? count : 0,
          Resources.overLimit(node.provider.rejections(), other),
          other.counter());
    }
  }

  /** The node still serves those who behave. */
  private void expectHealthy(Node node) throws Exception {
    Node peer = Node.serve("healthy");
    opened.add(peer);
    assertEquals(1, peer.call(node.member, 1));
  }

  @Test
  @DisplayName(
      "A client that sends an HTTP request to a member's port is disconnected and counted as"
          + " rejected")
  void rejectsAnotherProtocol() throws Exception {
    Node node = serve();
    RawConnection browser = keep(RawConnection.connect(node));
    browser.send("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    assertTrue(browser.readToTheEnd().orElse("").startsWith("frame has length 1195725856"));
    expectTurnedAway(node, 1);
    expectHealthy(node);
  }

  @Test
  @DisplayName(
      "A client whose first frame is not a hello frame is disconnected and counted as rejected")
  void rejectsAFirstFrameThatIsNoHello() throws Exception {
    Node node = serve();
    RawConnection stranger = keep(RawConnection.connect(node));
    stranger.send(new Frame(Frame.Kind.REQUEST, 1, new byte[20]));
    assertEquals(Optional.of("first frame is REQUEST; expected HELLO"), stranger.readToTheEnd());
    expectFault(node, ProtocolException.Fault.PROTOCOL);
  }

  @Test
  @DisplayName(
      "A handshake for another group is rejected and counted, and the reply does not reveal the"
          + " member's own group")
  void rejectsAnotherGroupWithoutNamingItsOwn() throws Exception {
    Node node = serve();
    RawConnection stranger = keep(RawConnection.greet(node, new Hello("other", "x", 1)));
    assertEquals(
        Optional.of("group is 'other'; expected another, which the log of the member here names"),
        stranger.readToTheEnd());
    expectFault(node, ProtocolException.Fault.GROUP);
  }

  @Test
  @DisplayName(
      "A handshake that claims the receiving member's own id is refused and counted as a rejected"
          + " connection")
  void rejectsItsOwnMemberId() throws Exception {
    Node node = serve();
    RawConnection stranger = keep(RawConnection.greet(node, new Hello(Node.GROUP, "a", 1)));
    assertTrue(stranger.readToTheEnd().orElse("").contains("have the member id"));
    expectFault(node, ProtocolException.Fault.IDENTITY);
  }

  @Test
  @DisplayName(
      "A handshake with a different protocol version is rejected and counted, and the reply states"
          + " the expected version")
  void rejectsAnotherVersion() throws Exception {
    Node node = serve();
    RawConnection stranger = keep(RawConnection.connect(node));
    byte[] hello = PEER.toFrame(0).toBytes();
    hello[18] = 9;
    stranger.send(hello);
    assertEquals(Optional.of("protocol version is 9; expected 1"), stranger.readToTheEnd());
    expectTurnedAway(node, 1);
  }

  @Test
  @DisplayName(
      "A client that announces an oversized hello frame is disconnected and counted as rejected")
  void rejectsAnOversizedHello() throws Exception {
    Node node = serve();
    RawConnection stranger = keep(RawConnection.connect(node));
    stranger.send(new byte[] {0, 0, 64, 0});
    assertTrue(stranger.readToTheEnd().isPresent());
    expectTurnedAway(node, 1);
  }

  @Test
  @DisplayName(
      "After the handshake, a client that announces a frame above the maximum message size is"
          + " disconnected and counted as rejected")
  void rejectsAnOversizedFrame() throws Exception {
    Node node = serve();
    RawConnection stranger = keep(RawConnection.greet(node, PEER));
    assertEquals(Frame.Kind.HELLO, stranger.read().kind());
    stranger.send(new byte[] {0, 16, 0, 0});
    assertEquals(Optional.empty(), stranger.readToTheEnd());
    expectTurnedAway(node, 1);
    expectHealthy(node);
  }

  @Test
  @DisplayName(
      "A client that sends a malformed request, or a reply in place of a request, is disconnected"
          + " and counted as rejected")
  void rejectsAMalformedRequest() throws Exception {
    Node node = serve();
    RawConnection first = keep(RawConnection.greet(node, PEER));
    first.send(new Frame(Frame.Kind.REQUEST, 1, new byte[20]));
    assertEquals(Optional.empty(), first.readToTheEnd());
    RawConnection second = keep(RawConnection.greet(node, PEER));
    byte[] reply = new WireCodec(Node.GROUP).encode(Node.granted(Node.heartbeat(1)));
    second.send(new Frame(Frame.Kind.REQUEST, 1, reply));
    assertEquals(Optional.empty(), second.readToTheEnd());
    RawConnection third = keep(RawConnection.greet(node, PEER));
    third.send(new Frame(Frame.Kind.REPLY, 1, reply));
    assertEquals(Optional.empty(), third.readToTheEnd());
    expectTurnedAway(node, 3);
    assertTrue(node.origins.isEmpty());
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "A client that sends its hello frame too slowly is disconnected when the handshake times"
          + " out, and is counted as rejected")
  void rejectsASlowHello() throws Exception {
    Node node = serve(Patient.builder().handshakeTimeout(Duration.ofMillis(200)));
    RawConnection slow = keep(RawConnection.connect(node));
    slow.drip(PEER.toFrame(0).toBytes());
    expectTurnedAway(node, 1);
    expectOverLimit(node, Limit.HANDSHAKE_TIME, 1);
  }

  @Test
  @DisplayName(
      "A connection beyond the limit for unauthenticated clients is rejected and counted, and the"
          + " open connections keep working")
  void rejectsConnectionsOverTheLimit() throws Exception {
    Node node =
        serve(
            Patient.OPTIONS
                .with(Limit.CONNECTIONS, 8)
                .with(Limit.CONNECTIONS_OF_STRANGERS, 3)
                .with(Limit.CONNECTIONS_OF_HOST, 8));
    List<RawConnection> inside = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      RawConnection peer = keep(RawConnection.greet(node, new Hello(Node.GROUP, "x" + i, 1)));
      assertEquals(Frame.Kind.HELLO, peer.read().kind());
      inside.add(peer);
    }
    RawConnection outside = keep(RawConnection.greet(node, PEER));
    assertEquals(
        Optional.of(
            "3 connections are already open, which is the limit for unauthenticated clients"),
        outside.readToTheEnd());
    expectTurnedAway(node, 1);
    expectOverLimit(node, Limit.CONNECTIONS_OF_STRANGERS, 1);
    byte[] request = new WireCodec(Node.GROUP).encode(Node.heartbeat(1));
    for (RawConnection peer : inside) {
      assertEquals(
          Frame.Kind.REPLY, peer.send(new Frame(Frame.Kind.REQUEST, 5, request)).read().kind());
    }
    assertEquals(3, node.provider.statistics().accepted());
  }

  @Test
  @DisplayName(
      "If too many handshakes are in progress, the oldest handshake is aborted, and members can"
          + " still connect")
  void evictsTheOldestHandshake() throws Exception {
    Node node = serve(Patient.builder().maxHandshakes(2).handshakeTimeout(Duration.ofMinutes(1)));
    RawConnection oldest = keep(RawConnection.connect(node));
    for (int i = 0; i < 8; i++) {
      keep(RawConnection.connect(node));
    }
    assertEquals(Optional.empty(), oldest.readToTheEnd());
    expectOverLimit(node, Limit.HANDSHAKES, 7);
    expectHealthy(node);
  }

  @Test
  @DisplayName(
      "Requests beyond maxRequestsInFlight are refused, and the other requests on the connection"
          + " are answered")
  void refusesRequestsOverTheLimit() throws Exception {
    Node node = serve(Patient.builder().maxRequestsInFlight(2));
    RawConnection eager = keep(RawConnection.greet(node, PEER));
    assertEquals(Frame.Kind.HELLO, eager.read().kind());
    byte[] held = new WireCodec(Node.GROUP).encode(Node.heartbeat(Node.HELD_ROUND));
    for (long id = 1; id <= 3; id++) {
      eager.send(new Frame(Frame.Kind.REQUEST, id, held));
    }
    Frame refused = eager.read();
    assertEquals(3, refused.correlation());
    assertTrue(
        refused.reason().startsWith("too many requests in progress on this"), refused.reason());
    node.gate.countDown();
    assertEquals(3, eager.read().correlation() + eager.read().correlation());
    assertEquals(1, node.provider.statistics().refusedRequests());
    assertEquals(0, node.provider.statistics().turnedAway());
  }

  @Test
  @DisplayName(
      "A client that connects and disconnects without sending anything is not counted as rejected")
  void doesNotCountAPortProbe() throws Exception {
    Node node = serve();
    RawConnection.connect(node).close();
    expectHealthy(node);
    assertEquals(0, node.provider.statistics().turnedAway());
  }

  @Test
  @DisplayName(
      "The first rejected connection from a host is logged as a warning, and further rejections at"
          + " DEBUG")
  void warnsOncePerHost() {
    LineLogger logger = new LineLogger(new ArrayList<>());
    Rejections rejections = new Rejections(new Log(logger, Runnable::run), Clock.SYSTEM);
    rejections.onTurnedAway("10.0.0.1", new ProtocolException("no hello"));
    rejections.onTurnedAway("10.0.0.1", new ProtocolException("no hello"));
    rejections.onTurnedAway("10.0.0.2", new ProtocolException("no hello"));
    assertEquals(
        List.of(Logger.Level.WARNING, Logger.Level.DEBUG, Logger.Level.WARNING), logger.levels);
    assertEquals(3, rejections.turnedAway());
  }

  @Test
  @DisplayName(
      "Repeated violations of a connection limit cause one warning per minute, and the number of"
          + " warnings about rejected hosts is capped")
  void limitsTheRateOfWarnings() {
    LineLogger logger = new LineLogger(new ArrayList<>());
    Rejections rejections = new Rejections(new Log(logger, Runnable::run), Clock.SYSTEM);
    for (int i = 0; i < 100; i++) {
      rejections.onTurnedAway("10.0.0.1", new ProtocolException(Limit.HANDSHAKES, "too many"));
      rejections.onTurnedAway("10.0.0.1", new ProtocolException(Limit.IDLE_TIME, "idle"));
      rejections.onTurnedAway("10.0.1." + i, new ProtocolException("no hello"));
    }
    rejections.onRequestRefused(Limit.BYTES, "10.0.0.1", "too much");
    rejections.warnOnce("listener", "other machines can connect");
    rejections.warnOnce("listener", "other machines can connect");
    assertEquals(
        1 + 16 + 1 + 1,
        logger.levels.stream().filter(level -> level == Logger.Level.WARNING).count());
    assertEquals(100, Resources.overLimit(rejections, Limit.HANDSHAKES));
    assertEquals(100, Resources.overLimit(rejections, Limit.IDLE_TIME));
  }
}
