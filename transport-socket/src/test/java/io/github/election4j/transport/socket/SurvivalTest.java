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
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.connection.ConnectionInternals;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.NioInternals;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.transport.socket.wiring.Port;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The transport after internal errors")
class SurvivalTest {

  private static Node serve(SocketTransport provider) throws IOException {
    return Node.serve(provider, Member.of("a", FreePorts.nextAddress()), 1);
  }

  @Test
  @DisplayName(
      "If no thread can be started to connect to a peer, the transport keeps trying and connects"
          + " once threads are available")
  void retriesWhenNoThreadCanBeStarted() throws Exception {
    AtomicInteger refused = new AtomicInteger();
    AtomicBoolean exhausted = new AtomicBoolean();
    ThreadFactory threads =
        body -> {
          if (exhausted.get()) {
            refused.incrementAndGet();
            throw new OutOfMemoryError("unable to create native thread, for the test");
          }
          return Thread.ofPlatform().daemon().unstarted(body);
        };
    try (Node a = serve(Node.provider(Patient.OPTIONS, threads));
        Node b = Node.serve("b")) {
      // A name, for which a thread is needed that asks what it stands for.
      Member named = Member.of("b", "localhost:" + Address.parse(b.member.address()).port());
      exhausted.set(true);
      a.transport.peersChanged(List.of(named));
      IOException failed = assertThrows(IOException.class, () -> a.call(named, 1));
      assertTrue(failed.getMessage().contains("native thread"), failed.getMessage());
      Await.until("it was tried again by itself", () -> refused.get() >= 3);
      exhausted.set(false);
      Await.until("it is connected", () -> b.provider.statistics().accepted() == 1);
      assertEquals(2, a.callUntilAnswered(named, 2));
      assertEquals(List.of(), List.copyOf(a.suspicions));
    }
  }

  @Test
  @DisplayName("An Error thrown while handling one connection closes that connection and no other")
  void errorClosesOnlyItsOwnConnection() throws Exception {
    try (Node a = Node.serve("a");
        Node b = Node.serve("b")) {
      assertEquals(1, a.callUntilAnswered(b.member, 1));
      a.transport.peersChanged(List.of(b.member));
      Port port = a.transport.port();
      for (boolean beforeHello : new boolean[] {true, false}) {
        CompletableFuture<IOException> closed =
            ConnectionInternals.dialBroken(
                port.connectionContext(),
                b.transport.port().localAddress(),
                new Hello(Node.GROUP, "c", 1),
                beforeHello);
        assertInstanceOf(
            StackOverflowError.class,
            closed.get(Node.TIMEOUT.toSeconds(), TimeUnit.SECONDS).getCause());
      }
      assertEquals(2, a.callUntilAnswered(b.member, 2));
      assertEquals(3, b.callUntilAnswered(a.member, 3));
    }
  }

  @Test
  @DisplayName(
      "The transport keeps working if its handler throws an Error from receive() or suspect(), or"
          + " leaves the thread interrupted")
  void survivesAHandlerThatThrowsErrors() throws Exception {
    AtomicInteger evidence = new AtomicInteger();
    RequestHandler broken =
        new RequestsOnly() {
          @Override
          public Reply handle(Request request, Origin origin) {
            throw new IllegalStateException("receive was to be called");
          }

          @Override
          public void receive(Request request, Origin origin, Answer answer) {
            Heartbeat heartbeat = (Heartbeat) request;
            // So long that the reply leaves before the turn ends.
            long begun = System.nanoTime();
            while (System.nanoTime() - begun <= 6_000_000) {
              Thread.onSpinWait();
            }
            Thread.currentThread().interrupt();
            if (heartbeat.header().round() % 2 == 0) {
              throw new StackOverflowError("for the test");
            }
            answer.reply(Node.granted(heartbeat));
          }

          @Override
          public void suspect(String memberId, Evidence seen) {
            evidence.incrementAndGet();
            throw new StackOverflowError("for the test");
          }
        };
    Member member = Member.of("a", FreePorts.nextAddress());
    Endpoint endpoint =
        (Endpoint) Patient.transport().open(new TransportContext(Node.GROUP, member, 1));
    try (endpoint;
        Node b = Node.serve("b")) {
      endpoint.serve(broken);
      endpoint.peersChanged(List.of(b.member, Member.of("c", FreePorts.nextAddress())));
      for (int round = 0; round < 20; round += 2) {
        int even = round;
        assertThrows(IOException.class, () -> b.call(member, even));
        assertEquals(round + 1, b.call(member, round + 1));
      }
      Await.until("the missing peer was reported", () -> evidence.get() >= 1);
      assertEquals(21, b.call(member, 21));
    }
  }

  @Test
  @DisplayName(
      "If the transport's event loop fails, the handler is notified before the port is closed")
  void failedLoopNotifiesTheHandlerBeforeThePortCloses() throws Exception {
    Queue<String> reasons = new ConcurrentLinkedQueue<>();
    AtomicBoolean listened = new AtomicBoolean();
    Member member = Member.of("a", FreePorts.nextAddress());
    Endpoint endpoint =
        (Endpoint) Patient.transport().open(new TransportContext(Node.GROUP, member, 1));
    try (endpoint;
        Node b = Node.serve("b")) {
      endpoint.serve(
          new RequestsOnly() {
            @Override
            public Reply handle(Request request, Origin origin) {
              return Node.granted((Heartbeat) request);
            }

            @Override
            public void failed(String reason) {
              listened.set(isListening(member));
              reasons.add(reason);
            }
          });
      assertEquals(1, b.callUntilAnswered(member, 1));
      ReplyFuture pending = new ReplyFuture();
      endpoint.send(b.member, Node.heartbeat(Node.HELD_ROUND), Node.TIMEOUT, pending);
      Await.until("the request has arrived", () -> b.origins.size() == 1);

      NioInternals.closeSelector(endpoint.port().loop());

      assertThrows(IOException.class, pending::await);
      Await.until("the handler was told: " + reasons, () -> reasons.size() == 1);
      assertThrows(
          IOException.class, () -> endpoint.call(b.member, Node.heartbeat(2), Node.TIMEOUT));
      assertThrows(IOException.class, () -> b.call(member, 2));
      Await.until("the port is free", () -> !isListening(member));
      Node.serve(Patient.transport(), member, 2).close();
    }
    assertEquals(1, reasons.size());
    assertTrue(listened.get(), "its port was closed before the member was told");
  }

  private static boolean isListening(Member member) {
    Address address = Address.parse(member.address());
    try (Socket probe = new Socket(address.host(), address.port())) {
      return probe.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }
}
