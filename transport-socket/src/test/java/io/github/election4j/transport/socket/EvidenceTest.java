/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Frames;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.wire.WireCodec;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

@DisplayName("Detecting that a peer's process has terminated")
class EvidenceTest {

  private static final Hello B = new Hello(Node.GROUP, "b", 1);

  @Test
  @Tag("thorough")
  @DisplayName(
      "When a peer's process is killed, the transport reports CONNECTION_ENDED and"
          + " CONNECT_REFUSED once each")
  void killedProcessIsReportedOnce(TestReporter reporter) throws Exception {
    Member b = Member.of("b", FreePorts.nextAddress());
    try (Node a = Node.serve("a")) {
      a.transport.peersChanged(List.of(b));
      Process process = PeerProcess.start(b, a.member);
      try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
        assertEquals("serving", out.readLine());
        assertEquals(1, a.callUntilAnswered(b, 1));
        Await.until("b is connected too", () -> a.provider.statistics().accepted() == 1);
        a.suspicions.clear();
        long start = System.nanoTime();
        process.destroyForcibly();
        Await.until(
            "the end was reported: " + a.suspicions,
            () -> a.suspicions.contains("b CONNECTION_ENDED"));
        reporter.publishEntry(
            "microseconds from kill to evidence", "" + (System.nanoTime() - start) / 1_000);
        Await.until(
            "the refusal was reported: " + a.suspicions,
            () -> a.suspicions.contains("b CONNECT_REFUSED"));
        for (int call = 0; call < 20; call++) {
          assertThrows(IOException.class, () -> a.call(b, 2));
        }
        assertEquals(List.of("b CONNECTION_ENDED", "b CONNECT_REFUSED"), List.copyOf(a.suspicions));
        assertEquals(List.of("b 1 after 0"), List.copyOf(a.refusals));
      } finally {
        process.destroyForcibly();
        assertTrue(process.waitFor(30, TimeUnit.SECONDS));
      }
    }
  }

  @Test
  @DisplayName(
      "The transport reports that a known peer may have failed when the peer's incoming connection"
          + " closes, even if no call was made")
  void lostInboundConnectionIsEvidence() throws Exception {
    try (Node a = Node.serve("a")) {
      a.transport.peersChanged(List.of(Member.of("b", FreePorts.nextAddress())));
      RawConnection b = RawConnection.greet(a, B);
      assertEquals(Frame.Kind.HELLO, b.read().kind());
      b.close();
      Await.until("the end was reported", () -> a.suspicions.contains("b CONNECTION_ENDED"));
    }
  }

  @Test
  @DisplayName(
      "The transport withdraws its report that a peer may have failed once the peer is reachable"
          + " again, even if no call is made")
  void reachablePeerIsAcquitted() throws Exception {
    Member b = Member.of("b", FreePorts.nextAddress());
    try (Node a = Node.serve("a")) {
      a.transport.peersChanged(List.of(b));
      Await.until("it refuses", () -> a.suspicions.contains("b CONNECT_REFUSED"));
      assertEquals(List.of(), List.copyOf(a.acquittals));

      try (Node back = Node.serve(Patient.transport(), Node.GROUP, b, 1)) {
        Await.until("it is acquitted", () -> a.acquittals.contains(back.member.id()));
      }
    }
  }

  @Test
  @DisplayName(
      "The transport does not report a peer failure if the incoming connection closes while the"
          + " outgoing connection is still open")
  void losingOneDirectionIsNoEvidence() throws Exception {
    try (Node a = Node.serve("a");
        Node b = Node.serve("b")) {
      a.transport.peersChanged(List.of(b.member));
      assertEquals(1, a.callUntilAnswered(b.member, 1));
      int sockets = Resources.sockets(a.transport);
      RawConnection incoming = RawConnection.greet(a, B);
      assertEquals(Frame.Kind.HELLO, incoming.read().kind());
      awaitServed(a, incoming);
      incoming.close();
      Await.until("its end was seen", () -> Resources.sockets(a.transport) == sockets);
      assertEquals(List.of(), List.copyOf(a.suspicions));
    }
  }

  @Test
  @DisplayName(
      "If a peer refuses connections, the transport does not report a failure until the peer's"
          + " incoming connection has also closed")
  void refusalCountsOnlyWithoutInboundConnection() throws Exception {
    try (Node a = Node.serve("a")) {
      Member refusing = Member.of("b", FreePorts.nextAddress());
      RawConnection incoming = RawConnection.greet(a, B);
      assertEquals(Frame.Kind.HELLO, incoming.read().kind());
      awaitServed(a, incoming);
      a.transport.peersChanged(List.of(refusing));
      for (int call = 0; call < 20; call++) {
        assertThrows(IOException.class, () -> a.call(refusing, 1));
      }
      assertEquals(List.of(), List.copyOf(a.suspicions));
      incoming.close();
      Await.until(
          "both were reported: " + a.suspicions,
          () -> a.suspicions.containsAll(List.of("b CONNECTION_ENDED", "b CONNECT_REFUSED")));
    }
  }

  @Test
  @DisplayName(
      "The transport does not report a peer failure when the only connection to the peer closes,"
          + " as long as reconnecting succeeds")
  void successfulReconnectIsNoEvidence() throws Exception {
    // Fast retries follow the loss of a connection that has outlived the longest pause. They would
    // delay the evidence, so no stall may reach that pause.
    SocketTransport transport =
        Patient.builder().reconnectPause(Duration.ofMillis(20), Node.TIMEOUT).build();
    try (Node a = Node.serve(transport, Member.of("a", FreePorts.nextAddress()), 1);
        ServerSocket b = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      a.transport.peersChanged(List.of(Member.of("b", "127.0.0.1:" + b.getLocalPort())));
      for (int connection = 0; connection < 4; connection++) {
        Socket accepted = b.accept();
        Frames.greetBack(accepted, "b");
        accepted.close();
      }
      assertEquals(List.of(), List.copyOf(a.suspicions));
      // Somebody accepts, as a proxy would, and the peer is not there.
      b.accept().close();
      Await.until("the end was reported", () -> a.suspicions.contains("b CONNECTION_ENDED"));
      assertEquals(1, a.suspicions.size());
    }
  }

  @Test
  @DisplayName(
      "The transport reports a possible failure when a peer's newest connection closes, even if an"
          + " older, unused one still appears open")
  void replacedConnectionDoesNotHideALoss() throws Exception {
    Member refusing = Member.of("b", FreePorts.nextAddress());
    try (Node a = Node.serve("a")) {
      a.transport.peersChanged(List.of(refusing));
      try (RawConnection first = RawConnection.greet(a, B)) {
        RawConnection second = greetWhenServed(a, first);
        assertEquals(Frame.Kind.HELLO, second.read().kind());
        awaitServed(a, second);
        awaitServed(a, second);
        assertThrows(IOException.class, () -> a.call(refusing, 1));
        assertFalse(a.suspicions.contains("b CONNECTION_ENDED"));
        second.close();
        assertEquals(Optional.empty(), first.readToTheEnd());
        Await.until("the end was reported", () -> a.suspicions.contains("b CONNECTION_ENDED"));
      }
    }
  }

  @Test
  @DisplayName(
      "The transport does not report a peer failure when one of the peer's two active connections"
          + " closes")
  void losingOneOfTwoUsedConnectionsIsNoEvidence() throws Exception {
    try (Node a = Node.serve("a")) {
      a.transport.peersChanged(List.of(Member.of("b", FreePorts.nextAddress())));
      try (RawConnection first = RawConnection.greet(a, B)) {
        RawConnection second = greetWhenServed(a, first);
        assertEquals(Frame.Kind.HELLO, second.read().kind());
        awaitServed(a, second);
        awaitServed(a, first);
        second.close();
        Await.until("its end was seen", () -> Resources.sockets(a.transport) == 2);
        awaitServed(a, first);
        assertFalse(a.suspicions.contains("b CONNECTION_ENDED"));
      }
    }
  }

  private static RawConnection greetWhenServed(Node a, RawConnection first) throws IOException {
    assertEquals(Frame.Kind.HELLO, first.read().kind());
    awaitServed(a, first);
    return RawConnection.greet(a, B);
  }

  @Test
  @DisplayName(
      "A transport that starts serving late discards connections that a peer has already"
          + " abandoned, and serves the live connection")
  void connectionsAbandonedDuringAPauseAreNoEvidence() throws Exception {
    try (Node stopped = Node.openOnly(Member.of("a", FreePorts.nextAddress()))) {
      for (int i = 0; i < 20; i++) {
        RawConnection.greet(stopped, B).close();
      }
      try (RawConnection last = RawConnection.greet(stopped, B)) {
        stopped.transport.serve(stopped);
        assertEquals(Frame.Kind.HELLO, last.read().kind());
        for (int i = 0; i < 20; i++) {
          awaitServed(stopped, last);
        }
      }
      Await.until("only the port is left", () -> Resources.sockets(stopped.transport) == 1);
    }
  }

  /** An answered request shows that the connection is past its handshake. */
  private static void awaitServed(Node a, RawConnection stranger) throws IOException {
    byte[] request = new WireCodec(Node.GROUP).encode(Node.heartbeat(1));
    assertEquals(
        Frame.Kind.REPLY, stranger.send(new Frame(Frame.Kind.REQUEST, 1, request)).read().kind());
    assertTrue(a.origins.size() > 0);
  }

  @Test
  @DisplayName(
      "The transport reports a restart if a newer process answers at a peer's address, but not if"
          + " a caller just claims to be newer")
  void newIncarnationCountsOnlyWhereDialled() throws Exception {
    Member b = Member.of("b", FreePorts.nextAddress());
    try (Node a = Node.serve("a")) {
      Node before = Node.serve(Patient.transport(), b, 1);
      a.transport.peersChanged(List.of(b));
      assertEquals(1, a.callUntilAnswered(b, 1));
      try (RawConnection later =
          RawConnection.greet(a, new Hello(Node.GROUP, "b", Long.MAX_VALUE))) {
        assertEquals(Frame.Kind.HELLO, later.read().kind());
        awaitServed(a, later);
        assertEquals(2, a.call(b, 2));
        assertEquals(List.of(), List.copyOf(a.suspicions));
      }
      before.close();
      try (Node after = Node.serve(Patient.transport(), b, 2)) {
        Await.until("it was reported", () -> a.suspicions.contains("b NEW_INCARNATION"));
        assertEquals(3, after.call(a.member, 3));
      }
    }
  }

  @Test
  @DisplayName(
      "The transport never reports the failure of a caller that is not a peer, and does not report"
          + " failures after being closed")
  void noEvidenceAboutNonPeersOrAfterClose() throws Exception {
    Node a = Node.serve("a");
    try (Node b = Node.serve("b")) {
      a.transport.peersChanged(List.of(b.member));
      assertEquals(1, a.callUntilAnswered(b.member, 1));
      RawConnection unknown = RawConnection.greet(a, new Hello(Node.GROUP, "unknown", 1));
      assertEquals(Frame.Kind.HELLO, unknown.read().kind());
      unknown.close();
      RawConnection operator = RawConnection.greet(a, Hello.ofOperator(Node.GROUP));
      assertEquals(Frame.Kind.HELLO, operator.read().kind());
      operator.close();
      a.close();
      Await.until("all has ended", () -> Resources.threads(a.transport).isEmpty());
      assertEquals(List.of(), List.copyOf(a.suspicions));
    }
  }
}
