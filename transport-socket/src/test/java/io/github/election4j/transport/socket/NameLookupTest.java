/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.connection.Timeouts;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Host name lookups")
class NameLookupTest {

  /** Threads that begin when the test says so: a name service that takes its time. */
  private final Queue<Runnable> questions = new ConcurrentLinkedQueue<>();

  private boolean opened;

  private Thread make(Runnable body) {
    if (!opened) {
      opened = true;
      return Thread.ofPlatform().daemon().unstarted(body);
    }
    questions.add(body);
    return new Thread(() -> {});
  }

  @Test
  @DisplayName("Members that share a port and need the same host name share a single name lookup")
  void membersShareOneLookup() throws Exception {
    SocketTransport provider = Node.provider(Patient.OPTIONS, this::make);
    Member a = Member.of("a", FreePorts.nextAddress());
    Member b = Member.of("b", FreePorts.nextAddress());
    Member named = Member.of("b", "localhost:" + Address.parse(b.address()).port());
    try (Node x = Node.serve(provider, "x", a, 1);
        Node y = Node.serve(provider, "y", a, 1);
        Node ofX = Node.serve(Patient.transport(), "x", b, 1);
        Node ofY = Node.serve(Patient.transport(), "y", b, 1)) {
      x.transport.send(named, Node.heartbeat(1), Node.TIMEOUT, new ReplyFuture());
      y.transport.send(named, Node.heartbeat(2), Node.TIMEOUT, new ReplyFuture());
      CompletableFuture<Integer> asked = new CompletableFuture<>();
      y.transport.port().loop().execute(() -> asked.complete(questions.size()));
      assertEquals(1, asked.get(Node.TIMEOUT.toSeconds(), TimeUnit.SECONDS));

      questions.remove().run();

      Await.until("both are heard", () -> !ofX.origins.isEmpty() && !ofY.origins.isEmpty());
    }
  }

  @Test
  @DisplayName(
      "A name lookup that hangs is not started again, and the latest connection attempt uses the"
          + " lookup's eventual result")
  void unansweredLookupIsNotRepeated() throws Exception {
    VirtualNetwork network = new VirtualNetwork(1);
    network.holdLookups();
    SocketTransport here = new SocketTransport(SocketProvider.on(network));
    SocketTransport there = new SocketTransport(SocketProvider.on(network));
    try (Node a = Node.serve(here, Member.of("a", "127.0.0.1:1"), 1);
        Node b = Node.serve(there, Member.of("b", "host-b:2"), 1)) {
      for (int attempt = 0; attempt < 3; attempt++) {
        ReplyFuture failing = new ReplyFuture();
        a.transport.send(b.member, Node.heartbeat(1), Node.TIMEOUT, failing);
        network.advance(Timeouts.DEFAULTS.connect().plus(Timeouts.DEFAULTS.maxBackoff()));
        assertEquals(Future.State.FAILED, failing.state());
      }
      ReplyFuture latest = new ReplyFuture();
      a.transport.send(b.member, Node.heartbeat(2), Node.TIMEOUT, latest);
      network.advance(Duration.ofMillis(100));
      assertEquals(Future.State.RUNNING, latest.state());

      network.answerHeldLookups();
      network.advance(Duration.ofMillis(100));

      assertEquals(Future.State.SUCCESS, latest.state());
      assertEquals(1, network.lookups());
    }
  }
}
