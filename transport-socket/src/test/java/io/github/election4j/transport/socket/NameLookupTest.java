/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.connection.Timeouts;
import io.github.election4j.transport.socket.io.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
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

    Timeouts impatient =
        new Timeouts(
            Duration.ofMillis(20), Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofHours(1));
    SocketTransport provider = Node.provider(Patient.OPTIONS.withTimeouts(impatient), this::make);
    try (Node b = Node.serve("b");
        Node a = Node.serve(provider, Member.of("a", FreePorts.nextAddress()), 1)) {
      Member named = Member.of("b", "localhost:" + Address.parse(b.member.address()).port());
      for (int attempt = 0; attempt < 3; attempt++) {
        assertThrows(IOException.class, () -> a.call(named, 1));
      }
      assertEquals(1, questions.size());
      a.transport.peersChanged(List.of(named));
      questions.remove().run();
      Await.until(
          "b is connected",
          () -> {
            for (Runnable next = questions.poll(); next != null; next = questions.poll()) {
              next.run();
            }
            return b.provider.statistics().accepted() > 0;
          });
    }
  }
}
