/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.connection.Timeouts;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The connection to a peer")
class ReconnectTest {

  /** So long a pause that no test outlives it. */
  private static final Duration FOR_EVER = Duration.ofHours(1);

  private static Node serveWithPause(Duration pause) throws IOException {
    SocketTransport transport = Patient.builder().reconnectPause(pause, pause).build();
    return Node.serve(transport, Member.of("a", FreePorts.nextAddress()), 1);
  }

  @Test
  @DisplayName(
      "During the back-off after a failed connection attempt, calls to the peer fail immediately"
          + " without another attempt")
  void callsFailFastDuringBackoff() throws Exception {
    try (Node a = serveWithPause(FOR_EVER)) {
      Member b = Member.of("b", FreePorts.nextAddress());
      assertThrows(IOException.class, () -> a.call(b, 1));
      try (Node there = Node.serve(Patient.transport(), b, 1)) {
        IOException paused = assertThrows(IOException.class, () -> a.call(b, 2));
        assertTrue(paused.getMessage().contains(SystemMessages.refusal()), paused.getMessage());
        assertTrue(there.origins.isEmpty());
      }
    }
  }

  @Test
  @DisplayName(
      "An incoming connection from a peer immediately cancels the reconnect back-off for that peer")
  void inboundHelloEndsBackoff() throws Exception {
    try (Node a = serveWithPause(FOR_EVER)) {
      Member b = Member.of("b", FreePorts.nextAddress());
      assertThrows(IOException.class, () -> a.call(b, 1));
      try (Node there = Node.serve(Patient.transport(), b, 1)) {
        assertEquals(1, there.call(a.member, 1));
        assertEquals(2, a.callUntilAnswered(b, 2));
      }
    }
  }

  @Test
  @DisplayName("The transport connects and reconnects to a configured peer even if no call is made")
  void namedPeersAreKeptConnected() throws Exception {
    try (Node a = Node.serve("a")) {
      Member b = Member.of("b", FreePorts.nextAddress());
      a.transport.peersChanged(List.of(b));
      for (long incarnation = 1; incarnation <= 3; incarnation++) {
        try (Node there = Node.serve(Patient.transport(), b, incarnation)) {
          Await.until("b is connected", () -> there.provider.statistics().accepted() == 1);
        }
      }
    }
  }

  @Test
  @DisplayName(
      "The transport disconnects from a peer that is removed from the peer list, and does not"
          + " report the peer as failed")
  void removedPeerIsClosedWithoutEvidence() throws Exception {
    try (Node a = Node.serve("a");
        Node b = Node.serve("b")) {
      a.transport.peersChanged(List.of(b.member));
      assertEquals(1, a.callUntilAnswered(b.member, 1));
      a.transport.peersChanged(List.of());
      Await.until("only the port is left", () -> Resources.sockets(a.transport) == 1);
      assertTrue(a.suspicions.isEmpty(), a.suspicions.toString());
      assertEquals(2, a.call(b.member, 2));
      Await.until("it is forgotten again", () -> Resources.sockets(a.transport) == 1);
    }
  }

  @Test
  @DisplayName(
      "Until peersChanged() is called, a transport keeps at most eight connections, to the most"
          + " recently called peers")
  void fewConnectionsStayUntilPeersAreNamed() throws Exception {
    List<Node> peers = new ArrayList<>();
    try (Node a = Node.serve("a")) {
      for (int each = 0; each < 12; each++) {
        peers.add(Node.serve("peer-" + each));
        assertEquals(each, a.call(peers.getLast().member, each));
      }
      Await.until("the port and eight are left", () -> Resources.sockets(a.transport) == 1 + 8);
      assertTrue(a.suspicions.isEmpty(), a.suspicions.toString());
      assertEquals(1, a.call(peers.getFirst().member, 1));
      a.transport.peersChanged(peers.stream().map(peer -> peer.member).toList());
      Await.until("all are connected", () -> Resources.sockets(a.transport) == 1 + peers.size());
    } finally {
      peers.forEach(Node::close);
    }
  }

  @Test
  @DisplayName(
      "Connecting to a process that does not run the caller's group is not counted as an error"
          + " unless the problem outlasts startup")
  void absentGroupIsCountedOnlyAfterStartup() throws Exception {
    try (Node a = serveWithPause(Duration.ofMillis(1));
        Node other =
            Node.serve(Patient.transport(), "other", Member.of("b", FreePorts.nextAddress()), 1)) {
      assertThrows(IOException.class, () -> a.call(other.member, 1));
      assertEquals(0, a.provider.statistics().turnedAway());
      a.transport.peersChanged(List.of(other.member));
      Await.until("it is counted", () -> a.provider.statistics().turnedAway() > 0);
    }
  }

  @Test
  @DisplayName(
      "The transport reconnects if calls go unanswered and no other data arrives on the connection")
  void silentConnectionIsReplaced() throws Exception {
    VirtualNetwork network = new VirtualNetwork(1);
    Member b = Member.of("b", "127.0.0.1:2");
    SocketProvider silent = SocketProvider.on(network);
    silent.open(new TransportContext(Node.GROUP, b, 1)).serve(new HoldingHandler());
    Duration timeout = Timeouts.DEFAULTS.silence().dividedBy(10);
    try (Node a =
        Node.serve(
            new SocketTransport(SocketProvider.on(network)), Member.of("a", "127.0.0.1:1"), 1)) {
      for (int call = 0; call < 15; call++) {
        ReplyFuture reply = new ReplyFuture();
        a.transport.send(b, Node.heartbeat(1), timeout, reply);
        network.advance(timeout.plusMillis(1));
        assertEquals(Future.State.FAILED, reply.state());
      }

      assertEquals(2, silent.rejections().accepted());
      assertTrue(a.suspicions.isEmpty(), a.suspicions.toString());
    }
  }

  @Test
  @DisplayName(
      "Interrupting one call does not affect the connection or the other calls that share the"
          + " connection")
  void interruptedCallLeavesTheConnectionOpen() throws Exception {
    try (Node a = Node.serve("a");
        Node b = Node.serve("b")) {
      FutureTask<Long> other = new FutureTask<>(() -> a.call(b.member, Node.HELD_ROUND));
      Thread otherThread = Thread.ofVirtual().start(other);
      for (int i = 1; i <= 50; i++) {
        FutureTask<Long> call = new FutureTask<>(() -> a.call(b.member, Node.HELD_ROUND));
        Thread caller = Thread.ofVirtual().start(call);
        if (i % 2 == 0) {
          int begun = i / 2;
          Await.until("the call has arrived", () -> b.origins.size() >= begun);
        }
        caller.interrupt();
        ExecutionException ended =
            assertThrows(ExecutionException.class, () -> call.get(30, TimeUnit.SECONDS));
        assertInstanceOf(InterruptedException.class, ended.getCause());
      }
      b.gate.countDown();
      assertEquals(Node.HELD_ROUND, other.get(30, TimeUnit.SECONDS));
      otherThread.join();
      assertEquals(1, b.provider.statistics().accepted());
    }
  }

  @Test
  @DisplayName(
      "Concurrent calls to a peer wait for the same connection attempt, each with its own timeout")
  void callsShareOneAttempt() throws Exception {
    Member late = Member.of("b", FreePorts.nextAddress());
    try (Node a = Node.serve("a");
        Node b = Node.openOnly(late)) {
      List<FutureTask<Long>> calls = new ArrayList<>();
      for (int round = 0; round < 10; round++) {
        long own = round;
        FutureTask<Long> call = new FutureTask<>(() -> a.callUntilAnswered(late, own));
        Thread.ofVirtual().start(call);
        calls.add(call);
      }
      assertThrows(IOException.class, () -> a.call(late, 99, Duration.ofMillis(1)));
      b.transport.serve(b);
      for (int round = 0; round < 10; round++) {
        assertEquals(round, calls.get(round).get(30, TimeUnit.SECONDS));
      }
      assertEquals(1, b.provider.statistics().accepted());
    }
  }
}
