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
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("One-off requests from an operator to a member")
class OperatorCallTest {

  @Test
  @DisplayName(
      "SocketTransport.ask() returns a member's reply to a caller that is not a member, and then"
          + " closes the connection")
  void getsAReplyAndClosesItsConnection() throws Exception {
    try (Node a = Node.serve("a")) {
      for (int i = 0; i < 3; i++) {
        OrderReply reply =
            (OrderReply)
                SocketTransport.ask(
                    a.member.address(), Node.GROUP, new StatusRequest(), Node.TIMEOUT);
        assertEquals("done", reply.detail());
      }
      Await.until("only the port is left", () -> Resources.sockets(a.transport) == 1);
      assertTrue(a.suspicions.isEmpty());
    }
  }

  @Test
  @DisplayName(
      "SocketTransport.ask() throws an IOException if the connection is refused or the address is"
          + " malformed")
  void failsIfNobodyListens() {
    String free = FreePorts.nextAddress();
    IOException refused =
        assertThrows(
            IOException.class,
            () -> SocketTransport.ask(free, "g", new StatusRequest(), Node.TIMEOUT));
    assertTrue(refused.getMessage().contains(SystemMessages.refusal()), refused.getMessage());
    assertThrows(
        IOException.class,
        () -> SocketTransport.ask("nowhere", "g", new StatusRequest(), Node.TIMEOUT));
  }

  @Test
  @DisplayName(
      "SocketTransport.ask() throws an IOException if the member does not reply within the timeout")
  void failsAtItsTimeout() throws Exception {
    try (Node silent = Node.openOnly(Member.of("a", FreePorts.nextAddress()))) {
      assertThrows(
          IOException.class,
          () ->
              SocketTransport.ask(
                  silent.member.address(), Node.GROUP, new StatusRequest(), Duration.ofMillis(50)));
    }
  }

  @Test
  @DisplayName("An interrupt aborts SocketTransport.ask() immediately, even on a platform thread")
  void isInterruptible() throws Exception {
    try (Node silent = Node.openOnly(Member.of("a", FreePorts.nextAddress()))) {
      FutureTask<Object> asking =
          new FutureTask<>(() ->
              SocketTransport.ask(
                  silent.member.address(), Node.GROUP, new StatusRequest(), Node.TIMEOUT));
      Thread thread = Thread.ofPlatform().start(asking);
      thread.interrupt();
      ExecutionException ended =
          assertThrows(ExecutionException.class, () -> asking.get(30, TimeUnit.SECONDS));
      assertInstanceOf(InterruptedException.class, ended.getCause());
      thread.join();
    }
  }

  @Test
  @DisplayName(
      "SocketTransport.ask() uses a short-lived platform thread, because a virtual thread would"
          + " delay the JVM's exit")
  void usesAPlatformThreadThatEndsWithTheCall() throws Exception {
    try (Node silent = Node.openOnly(Member.of("a", FreePorts.nextAddress()))) {
      String address = silent.member.address();
      Thread caller =
          Thread.ofPlatform()
              .start(
                  new FutureTask<>(() ->
                      SocketTransport.ask(address, Node.GROUP, new StatusRequest(), Node.TIMEOUT)));
      Await.until("it asks", () -> isAsked(address));
      caller.interrupt();
      Await.until("it has ended", () -> !isAsked(address));
      caller.join();
    }
  }

  /** Whether a platform thread asks there; virtual ones are not listed. */
  private static boolean isAsked(String address) {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("election-socket-ask-" + address));
  }

  @Test
  @DisplayName(
      "SocketTransport.awaitReachable() returns once any server accepts connections at the address")
  void awaitsAReachablePort() throws Exception {
    int port = FreePorts.next();
    FutureTask<Boolean> waiting =
        new FutureTask<>(() -> {
          SocketTransport.awaitReachable("localhost:" + port, Node.TIMEOUT);
          return true;
        });
    Thread waiter = Thread.ofPlatform().start(waiting);
    assertThrows(
        TimeoutException.class,
        () -> SocketTransport.awaitReachable("127.0.0.1:" + port, Duration.ofMillis(50)));
    try (ServerSocket server = new ServerSocket(port, 5, InetAddress.getLoopbackAddress())) {
      assertTrue(waiting.get(30, TimeUnit.SECONDS));
      assertEquals(port, server.getLocalPort());
    }
    waiter.join();
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "If SocketTransport.awaitReachable() times out, the exception's cause is the last connection"
          + " failure")
  void reportsTheLastFailureOfAnUnreachablePort() {
    TimeoutException late =
        assertThrows(
            TimeoutException.class,
            () -> SocketTransport.awaitReachable(FreePorts.nextAddress(), Duration.ofSeconds(2)));
    assertInstanceOf(IOException.class, late.getCause());
    assertTrue(late.getMessage().contains(SystemMessages.refusal()), late.getMessage());
    assertThrows(
        IllegalArgumentException.class,
        () -> SocketTransport.awaitReachable("nowhere", Duration.ofMillis(1)));
  }
}
