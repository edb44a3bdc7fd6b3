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
import io.github.election4j.transport.socket.connection.Acceptor;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.ChannelHandler;
import io.github.election4j.transport.socket.io.ConnectErrors;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.NioInternals;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Design, section 6 rule 7, Proof of death: what a host itself refuses, and what is none of it. */
@DisplayName("A refused connection as a sign that the peer's process has terminated")
class RefusalTest {

  private static void awaitEvidence(Node watcher) throws Exception {
    Await.until(
        "the refusal was evidence: " + watcher.suspicions,
        () -> watcher.suspicions.contains("b CONNECT_REFUSED"));
  }

  @Test
  @DisplayName(
      "A peer is reported as dead if a connection to its last working address is refused, even if"
          + " that address is a host name")
  void countsWhereTheIncarnationWasMet() throws Exception {
    try (Node a = Node.serve("a");
        Node b = Node.serve("b")) {
      Member named = Member.of("b", "localhost:" + Address.parse(b.member.address()).port());
      a.transport.peersChanged(List.of(named));
      assertEquals(1, a.callUntilAnswered(named, 1));
      b.freePort();
      awaitEvidence(a);
      // VirtualTimeTest checks that it precedes all evidence: here that depends on the scheduler.
      assertEquals(1, a.refusals.size(), a.refusals::toString);
      assertTrue(a.refusals.element().startsWith("b 1 "), a.refusals::toString);
    }
  }

  @Test
  @DisplayName(
      "A refused connection does not mark a peer as dead if the peer's address has changed since"
          + " the last successful connection")
  void doesNotCountAtAnotherAddress() throws Exception {
    try (Node a = Node.serve("a");
        Node b = Node.serve("b")) {
      a.transport.peersChanged(List.of(b.member));
      assertEquals(1, a.callUntilAnswered(b.member, 1));
      a.transport.peersChanged(List.of(Member.of("b", FreePorts.nextAddress())));
      awaitEvidence(a);
      assertEquals(List.of(), List.copyOf(a.refusals));
    }
  }

  @Test
  @DisplayName(
      "A refused connection does not mark a peer as dead after an incoming handshake has claimed"
          + " that the peer restarted")
  void doesNotCountAfterAClaimOfALaterIncarnation() throws Exception {
    try (Node a = Node.serve("a");
        Node b = Node.serve("b")) {
      a.transport.peersChanged(List.of(b.member));
      assertEquals(1, a.callUntilAnswered(b.member, 1));
      try (RawConnection later = RawConnection.greet(a, new Hello(Node.GROUP, "b", 2))) {
        assertEquals(Frame.Kind.HELLO, later.read().kind());
        b.freePort();
        assertThrows(IOException.class, () -> a.call(b.member, 2));
      }
      awaitEvidence(a);
      assertEquals(List.of(), List.copyOf(a.refusals));
    }
  }

  @Test
  @DisplayName("A refused connection does not mark a peer as dead if the peer was never reached")
  void doesNotCountForAPeerNeverMet() throws Exception {
    try (Node a = Node.serve("a")) {
      a.transport.peersChanged(List.of(Member.of("b", FreePorts.nextAddress())));
      awaitEvidence(a);
      assertEquals(List.of(), List.copyOf(a.refusals));
    }
  }

  @Test
  @DisplayName(
      "A refused connection is distinguished from a timeout and a reset, although the JDK uses the"
          + " same exception types")
  void differsFromTimeoutAndReset() {
    ConnectException refused =
        assertThrows(
            ConnectException.class,
            () -> new Socket(InetAddress.getLoopbackAddress(), FreePorts.next()).close());
    assertTrue(isRefusal(refused), refused.getMessage());
    assertTrue(isRefusal(new ConnectException(refused.getMessage() + ": getsockopt")));
    assertFalse(isRefusal(new ConnectException("Connection timed out")));
    assertTrue(isRefusal(new ConnectException(SystemMessages.refusal())));
    assertTrue(isRefusal(new ConnectException(SystemMessages.refusal() + " (connect failed)")));
    assertFalse(isRefusal(new ConnectException("Connection timed out (connect failed)")));
    assertFalse(isRefusal(new ConnectException()));
    assertFalse(isRefusal(new SocketException("Connection reset")));
  }

  private static boolean isRefusal(IOException failure) {
    return ConnectErrors.classify(failure) instanceof ConnectException;
  }

  @Test
  @DisplayName(
      "A member keeps listening after a failed accept(), so that its peers' connections are not"
          + " refused")
  void failedAcceptKeepsThePortListening() throws Exception {
    try (Node a = Node.serve("a");
        Node b = Node.serve("b")) {
      failAccept(a, false);
      assertEquals(1, b.callUntilAnswered(a.member, 1));
      assertEquals(List.of(), List.copyOf(a.failures));
    }
  }

  private static void failAccept(Node node, boolean closeSocket) {
    EventLoop loop = node.transport.port().loop();
    loop.execute(() -> {
      Acceptor acceptor = NioInternals.handlers(loop, Acceptor.class).getFirst();
      ChannelHandler.guard(
          acceptor,
          () -> {
            if (closeSocket) {
              NioInternals.closeListeningSocket(loop);
            }
            throw new SocketException("Invalid argument");
          });
    });
  }

  @Test
  @DisplayName(
      "If the operating system closes the listening socket, the transport reports a failure to its"
          + " member")
  void closedListeningSocketFailsTheMember() throws Exception {
    try (Node a = Node.serve("a")) {
      failAccept(a, true);
      Await.until("it was told", () -> !a.failures.isEmpty());
      assertTrue(a.failures.element().contains("listening socket has failed"), a.failures::element);
    }
  }
}
