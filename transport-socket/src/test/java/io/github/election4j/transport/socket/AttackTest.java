/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.limit.Limit;
import io.github.election4j.transport.socket.wiring.PortRegistry;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The socket transport under attack by unauthenticated clients")
class AttackTest {

  private static final Hello GHOST = new Hello(Node.GROUP, "ghost", 1);
  private static final Hello OPERATOR = Hello.ofOperator(Node.GROUP);

  private final List<AutoCloseable> opened = new ArrayList<>();

  private Node serve(String id, TransportOptions limits) throws IOException {
    SocketTransport provider = new SocketTransport(limits);
    Node node = Node.serve(provider, Member.of(id, FreePorts.nextAddress()), 1);
    opened.add(node);
    return node;
  }

  private RawConnection greet(Node node, Hello hello) throws IOException {
    RawConnection stranger = RawConnection.greet(node, hello);
    opened.add(stranger);
    return stranger;
  }

  private static long over(Node node, Limit limit) {
    return Resources.overLimit(node.provider.rejections(), limit);
  }

  private static byte[] heartbeat(long round) {
    return new WireCodec(Node.GROUP).encode(Node.heartbeat(round));
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  @Test
  @DisplayName(
      "Unauthenticated clients that hold many connections cannot lock out a member, and an"
          + " operator can connect after the clients leave")
  void idleConnectionsDoNotKeepMembersOut() throws Exception {
    Node a = serve("a", Patient.OPTIONS);
    Node b = serve("b", Patient.OPTIONS);
    a.transport.peersChanged(List.of(b.member));
    List<RawConnection> strangers = new ArrayList<>();
    for (int i = 0; i < 520; i++) {
      strangers.add(greet(a, i % 2 == 0 ? GHOST : OPERATOR));
    }
    Await.until(
        "the rest is refused and counted", () -> over(a, Limit.CONNECTIONS_OF_HOST) == 520 - 64);
    assertEquals(1, b.call(a.member, 1));
    for (RawConnection stranger : strangers) {
      stranger.close();
    }
    Await.until("the places are free", () -> Resources.sockets(a.transport) <= 3);
    assertEquals(Frame.Kind.HELLO, greet(a, OPERATOR).read().kind());
  }

  @Test
  @DisplayName(
      "Connections that falsely claim a member's id neither lock out the real member nor make that"
          + " member appear to have failed")
  void falseClaimsDoNotEvictTheConnectionInUse() throws Exception {
    Node a = serve("a", Patient.OPTIONS);
    Node b = serve("b", Patient.OPTIONS);
    a.transport.peersChanged(List.of(b.member));
    b.transport.peersChanged(List.of(a.member));
    for (int i = 0; i < 40; i++) {
      var _ = greet(a, new Hello(Node.GROUP, "b", 1 + i));
      assertEquals(i, b.callUntilAnswered(a.member, i));
    }
    Await.until("others had to go", () -> over(a, Limit.CONNECTIONS_OF_MEMBER) >= 36);
    assertEquals(List.of(), List.copyOf(a.suspicions));
  }

  @Test
  @DisplayName(
      "A member keeps at most one stream for an unknown client that sends many hello frames on"
          + " one connection")
  void repeatedHellosKeepOneStream() throws Exception {
    Node a = serve("a", Patient.OPTIONS);
    RawConnection ghost = greet(a, GHOST);
    assertEquals(Frame.Kind.HELLO, ghost.read().kind());
    for (long number = 1; number <= 100; number++) {
      assertTrue(ghost.send(GHOST.toFrame(number << 48)).read().endsStream());
      assertEquals(number << 48, ghost.read().correlation());
      assertTrue(a.transport.serverStreamCount() <= 1);
    }
  }

  @Test
  @DisplayName(
      "A member omits its incarnation number from the handshake unless the caller claims to be a"
          + " known peer")
  void helloHidesIncarnationFromStrangers() throws Exception {
    Node a = serve("a", Patient.OPTIONS);
    a.transport.peersChanged(List.of(Member.of("b", FreePorts.nextAddress())));
    Hello untold = new Hello(Node.GROUP, "a", Hello.NO_INCARNATION);
    assertEquals(untold, Hello.read(greet(a, OPERATOR).read()));
    assertEquals(untold, Hello.read(greet(a, GHOST).read()));
    Hello told = new Hello(Node.GROUP, "a", 1);
    assertEquals(told, Hello.read(greet(a, new Hello(Node.GROUP, "b", 1)).read()));
  }

  @Test
  @DisplayName(
      "A connection that does not finish sending a frame in time is closed, and the partial"
          + " frame's memory is released")
  void partialFramesAreBoundedInTimeAndSize() throws Exception {
    Node a = serve("a", Patient.OPTIONS.with(Limit.FRAME_TIME, 100));
    RawConnection slow = greet(a, GHOST);
    assertEquals(Frame.Kind.HELLO, slow.read().kind());
    slow.send(new byte[] {0, 1, 0, 0, 1});
    assertEquals(Optional.empty(), slow.readToTheEnd());
    Await.until("it is counted", () -> over(a, Limit.FRAME_TIME) == 1);
    Await.until(
        "all is given back", () -> a.transport.port().connectionContext().bytes().held() == 0);
    // So many parts may take long on a busy machine.
    Node patient = serve("b", Patient.OPTIONS);
    RawConnection orderly = greet(patient, GHOST);
    assertEquals(Frame.Kind.HELLO, orderly.read().kind());
    byte[] request = new Frame(Frame.Kind.REQUEST, 1, heartbeat(1)).toBytes();
    for (byte one : request) {
      orderly.send(new byte[] {one});
    }
    assertEquals(Frame.Kind.REPLY, orderly.read().kind());
    Await.until(
        "all is given back",
        () -> patient.transport.port().connectionContext().bytes().held() == 0);
  }

  @Test
  @DisplayName(
      "An unauthenticated client's idle connection is closed, unless a request from that client is"
          + " still being processed")
  void idleOperatorIsDisconnected() throws Exception {
    VirtualNetwork network = new VirtualNetwork(1);
    network.completeWrites();
    SocketProvider process =
        SocketProvider.of(
            new PortRegistry(network), TransportOptions.DEFAULTS.with(Limit.IDLE_TIME, 100));
    Member a = Member.of("a", "127.0.0.1:1");
    HoldingHandler handler = new HoldingHandler();
    process.open(new TransportContext(Node.GROUP, a, 1)).serve(handler);
    Frame request = new Frame(Frame.Kind.REQUEST, 7, heartbeat(1));
    VirtualConnection waiting = VirtualConnection.open(network, a, GHOST.toFrame(0), request);
    VirtualConnection idle = VirtualConnection.open(network, a, OPERATOR.toFrame(0));

    network.advance(Duration.ofSeconds(1));
    assertFalse(idle.isOpen());
    assertEquals(List.of(Frame.Kind.HELLO), idle.receivedKinds());
    assertEquals(1, Resources.overLimit(process.rejections(), Limit.IDLE_TIME));

    handler.answers.remove().reply(Node.granted(Node.heartbeat(1)));
    network.advance(Duration.ofSeconds(1));
    assertFalse(waiting.isOpen());
    assertEquals(List.of(Frame.Kind.HELLO, Frame.Kind.REPLY), waiting.receivedKinds());
    assertEquals(7, waiting.received.getLast().correlation());
    assertEquals(0, process.rejections().turnedAway());
  }

  @Test
  @DisplayName(
      "A member limits the size of an operator's requests, and how many requests the operator can"
          + " have in flight")
  void operatorRequestsAreBounded() throws Exception {
    Node a = serve("a", Patient.OPTIONS);
    RawConnection large = greet(a, OPERATOR);
    assertEquals(Frame.Kind.HELLO, large.read().kind());
    large.send(new byte[] {0, 1, 0, 64});
    assertEquals(Optional.empty(), large.readToTheEnd());
    Await.until("it is counted", () -> over(a, Limit.FRAME_BYTES) == 1);
    RawConnection eager = greet(a, OPERATOR);
    assertEquals(Frame.Kind.HELLO, eager.read().kind());
    for (int id = 1; id <= 17; id++) {
      eager.send(new Frame(Frame.Kind.REQUEST, id, heartbeat(Node.HELD_ROUND)));
    }
    assertEquals(17, eager.read().correlation());
    assertEquals(1, over(a, Limit.REQUESTS_OF_CONNECTION));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Unknown clients that do not read their replies are disconnected when they reach a memory"
          + " limit, and members are still served")
  void unreadRepliesAreBounded() throws Exception {
    TransportOptions few =
        Patient.OPTIONS.with(Limit.BYTES_OF_CONNECTION, 64 << 10).with(Limit.BYTES, 256 << 10);
    Node a = serve("a", few);
    Node b = serve("b", Patient.OPTIONS);
    a.transport.peersChanged(List.of(b.member));
    List<Thread> greedy = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      RawConnection stranger = greet(a, new Hello(Node.GROUP, "ghost-" + i, 1));
      greedy.add(Thread.ofVirtual().start(() -> sendUntilTurnedAway(stranger)));
    }
    for (Thread each : greedy) {
      each.join();
    }
    assertEquals(1, b.call(a.member, 1));
    Await.until(
        "all are turned away: " + a.provider.statistics(),
        () -> a.provider.statistics().turnedAway() == 6);
    Await.until(
        "all is given back", () -> a.transport.port().connectionContext().bytes().held() == 0);
  }

  private static void sendUntilTurnedAway(RawConnection stranger) {
    byte[] request = new Frame(Frame.Kind.REQUEST, 1, heartbeat(1)).toBytes();
    try {
      while (true) {
        stranger.send(request);
      }
    } catch (IOException turnedAway) {
      return;
    }
  }
}
