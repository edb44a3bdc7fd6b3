/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The in-memory network")
class InMemoryNetworkTest {

  private static final Duration FOR_EVER = Duration.ofHours(1);

  private final InMemoryNetwork network = new InMemoryNetwork(1);
  private Node a;
  private Node b;
  private Node c;

  @BeforeEach
  void open() throws IOException {
    a = new Node(network, "a");
    b = new Node(network, "b");
    c = new Node(network, "c");
  }

  @AfterEach
  void closeWithoutTrace() {
    long start = System.nanoTime();
    network.close();
    // close() waits for the network's threads for at most a second, which a stall can use up.
    assertTrue(
        network.travelling.isEmpty() || System.nanoTime() - start >= TimeUnit.SECONDS.toNanos(1),
        "close() did not wait for the network's threads");
    Await.until("all threads have ended", network.travelling::isEmpty, () -> network.travelling);
  }

  @Test
  @DisplayName("The in-memory network delivers an equal copy of a request, not the same object")
  void nothingIsShared() throws Exception {
    Heartbeat request = Node.heartbeat(7);
    a.transport.call(Member.of("b", "b"), request, Node.LONG);
    assertEquals(request, b.received.element());
    assertNotSame(request, b.received.element());
  }

  @Test
  @DisplayName(
      "A call on the in-memory network fails without waiting for the timeout if the handler throws"
          + " an exception or an Error")
  void handlerFails() throws Exception {
    Member broken = Member.of("broken", "broken");
    Transport transport = network.transport().open(new TransportContext("group", broken, 1));
    transport.serve(
        (RequestsOnly)
            (request, origin) -> {
              throw new StackOverflowError("a fault of the handler, for the test");
            });
    IOException failed =
        assertThrows(
            IOException.class, () -> a.transport.call(broken, Node.heartbeat(1), Node.LONG));
    assertTrue(failed.getMessage().contains("its handler failed"), failed.getMessage());
  }

  @Test
  @DisplayName(
      "Cutting an in-memory link separates the link's two members until the link is healed, and"
          + " does not affect other members")
  void cutBothDirections() throws Exception {
    network.cut("a", "b");
    assertTrue(a.misses(b));
    assertTrue(b.misses(a));
    assertEquals(List.of(), a.receivedRounds());
    assertEquals(List.of(), b.receivedRounds());
    assertTrue(a.reaches(c));
    assertTrue(c.reaches(b));

    network.heal("a", "b");
    assertTrue(a.reaches(b));
    assertTrue(b.reaches(a));
  }

  @Test
  @DisplayName(
      "A one-way cut in the in-memory network drops both requests and replies that travel in the"
          + " cut direction")
  void cutOneDirection() throws Exception {
    network.cutOneWay("a", "b");
    assertTrue(a.misses(b));
    assertEquals(List.of(), b.receivedRounds());

    assertTrue(b.misses(a));
    Await.until("the request has arrived", () -> a.receivedRounds().equals(List.of(1L)));

    network.heal();
    assertTrue(a.reaches(b));
  }

  @Test
  @DisplayName(
      "An isolated member is cut off from all others, including members that join the in-memory"
          + " network later")
  void isolate() throws Exception {
    network.isolate("a");
    Node later = new Node(network, "later");
    assertTrue(a.misses(b));
    assertTrue(c.misses(a));
    assertTrue(later.misses(a));
    assertTrue(b.reaches(later));
    assertTrue(a.reaches(a));

    network.heal();
    assertTrue(a.reaches(later));
  }

  @Test
  @DisplayName(
      "Healing one of an isolated member's in-memory links does not heal the member's other links")
  void healOneLinkOfAnIsolatedMember() throws Exception {
    network.isolate("a");
    network.heal("a", "b");
    assertTrue(a.reaches(b));
    assertTrue(b.reaches(a));
    assertTrue(a.misses(c));

    network.isolate("a");
    assertTrue(a.misses(b));
  }

  @Test
  @DisplayName("Cutting an in-memory link drops the messages that are in flight")
  void cutLosesWhatIsUnderWay() throws Exception {
    network.quality("a", "b", LinkQuality.PERFECT.withDelay(FOR_EVER, Duration.ZERO));
    FutureTask<Reply> underWay = a.callAsync(b, 1, Node.LONG);
    Await.until(
        "a message is in flight",
        () -> network.travelling.stream().map(Thread::getName).toList().size() == 1);

    network.cut("a", "b");
    Await.until(
        "no message is in flight",
        () -> network.travelling.stream().map(Thread::getName).toList().isEmpty());
    network.heal();
    network.quality(LinkQuality.PERFECT);
    assertTrue(a.reaches(c));
    assertEquals(List.of(), b.receivedRounds());
    assertTrue(underWay.cancel(true));
  }

  @Test
  @DisplayName("A delay in the in-memory network applies to both requests and replies")
  void delay() throws Exception {
    Duration oneWay = Duration.ofMillis(20);
    network.quality(LinkQuality.PERFECT.withDelay(oneWay, Duration.ZERO));
    long start = System.nanoTime();
    assertTrue(a.reaches(b));
    assertTrue(System.nanoTime() - start >= 2 * oneWay.toNanos(), "a reply came before it could");
  }

  @Test
  @DisplayName(
      "Message loss that is set for one direction of an in-memory link does not affect the"
          + " opposite direction")
  void loss() throws Exception {
    network.quality("a", "b", LinkQuality.PERFECT.withLoss(1));
    assertTrue(a.misses(b));
    assertEquals(List.of(), b.receivedRounds());
    assertTrue(b.misses(a));
    Await.until("the request has arrived", () -> a.receivedRounds().equals(List.of(1L)));
    assertTrue(a.reaches(c));
  }

  @Test
  @DisplayName(
      "Setting a LinkQuality for the whole in-memory network resets the settings of individual"
          + " links")
  void qualityForAll() throws Exception {
    network.quality("a", "b", LinkQuality.PERFECT.withLoss(1));
    network.quality(LinkQuality.PERFECT);
    assertTrue(a.reaches(b));
  }

  @Test
  @DisplayName(
      "If the in-memory network duplicates a request, the handler runs twice, and the caller"
          + " receives one reply")
  void duplication() throws Exception {
    network.quality("a", "b", LinkQuality.PERFECT.withDuplication(1));
    assertTrue(a.reaches(b));
    Await.until("both requests have arrived", () -> b.received.size() == 2);
    assertTrue(a.reaches(c));
  }

  @Test
  @DisplayName(
      "The in-memory network can hold a message back, so that a later message overtakes it")
  void reordering() throws Exception {
    network.quality(LinkQuality.PERFECT.withReordering(1, FOR_EVER));
    FutureTask<Reply> heldBack = a.callAsync(b, 1, Node.LONG);
    Await.until(
        "a message is in flight",
        () -> network.travelling.stream().map(Thread::getName).toList().size() == 1);
    network.quality(LinkQuality.PERFECT);
    a.call(b, 2, Node.LONG);
    assertEquals(List.of(2L), b.receivedRounds());
    assertTrue(heldBack.cancel(true));
  }

  @Test
  @DisplayName("With the same seed, the in-memory network drops the same messages on a link")
  void seedDecidesWhichMessagesAreLost() throws Exception {
    List<Long> first = roundsThatArrive(42);
    assertEquals(first, roundsThatArrive(42));
    assertNotEquals(first, roundsThatArrive(43));
  }

  @Test
  @DisplayName("The in-memory network exposes its seed, so that a failed test can be repeated")
  void tellsItsSeed() {
    try (InMemoryNetwork random = new InMemoryNetwork()) {
      assertTrue(random.toString().contains(Long.toString(random.seed())));
    }
    assertEquals(1, network.seed());
  }

  @Test
  @DisplayName(
      "The in-memory network does not notify a member that a peer was killed unless"
          + " reportEvidence(true) was called")
  void evidence() throws Exception {
    a.reaches(b);
    a.reaches(c);
    network.kill("b");
    network.reportEvidence(true);
    network.kill("c");
    Await.until("the peer is suspected", () -> a.suspicions.size() == 1);
    assertEquals(List.of("c CONNECTION_ENDED"), List.copyOf(a.suspicions));
  }

  @Test
  @DisplayName(
      "The in-memory network does not notify a member that its peer was killed if the link from"
          + " that peer is cut")
  void noEvidenceThroughACut() throws Exception {
    network.reportEvidence(true);
    a.reaches(b);
    a.reaches(c);
    network.cutOneWay("b", "a");
    network.kill("b");
    network.kill("c");
    Await.until("the peer is suspected", () -> !a.suspicions.isEmpty());
    assertTrue(a.misses(b));
    assertEquals(List.of("c CONNECTION_ENDED"), List.copyOf(a.suspicions));
  }

  @Test
  @DisplayName(
      "InMemoryNetwork.kill() closes the transport at the given address, fails that transport's"
          + " calls, and ignores an unused address")
  void kill() throws Exception {
    FutureTask<Reply> call = callThatWaits();
    network.kill("a");
    network.kill("nobody");
    assertFails(call);
    assertTrue(b.misses(a));
    assertThrows(IOException.class, () -> a.call(b, 2, Node.LONG));
  }

  @Test
  @DisplayName(
      "Closing the in-memory network closes every transport, drops messages in flight, and refuses"
          + " new transports")
  void close() throws Exception {
    FutureTask<Reply> call = callThatWaits();
    closeWithoutTrace();
    assertFails(call);
    IOException refused = assertThrows(IOException.class, () -> new Node(network, "d"));
    assertTrue(refused.getMessage().contains("closed"), refused.getMessage());
    network.close();
  }

  private FutureTask<Reply> callThatWaits() {
    network.quality("a", "b", LinkQuality.PERFECT.withDelay(FOR_EVER, Duration.ZERO));
    FutureTask<Reply> call = a.callAsync(b, 1, FOR_EVER);
    Await.until(
        "a message is in flight",
        () -> network.travelling.stream().map(Thread::getName).toList().size() == 1);
    return call;
  }

  private static List<Long> roundsThatArrive(long seed) throws Exception {
    try (InMemoryNetwork lossy = new InMemoryNetwork(seed)) {
      Node from = new Node(lossy, "from");
      Node to = new Node(lossy, "to");
      lossy.quality("from", "to", LinkQuality.PERFECT.withLoss(0.5));
      for (long round = 0; round < 64; round++) {
        sendAndForget(from, to, round);
      }
      Await.until(
          "no message is in flight",
          () -> lossy.travelling.stream().map(Thread::getName).toList().isEmpty());
      return to.receivedRounds().stream().sorted().toList();
    }
  }

  private static void sendAndForget(Node from, Node to, long round) throws InterruptedException {
    try {
      from.call(to, round, Duration.ofMillis(2));
    } catch (IOException lostOrSlow) {
      // What counts is whether the request arrives; whether its reply came in time does not.
    }
  }

  private static void assertFails(FutureTask<Reply> call) throws Exception {
    ExecutionException failed =
        assertThrows(ExecutionException.class, () -> call.get(20, TimeUnit.SECONDS));
    assertInstanceOf(IOException.class, failed.getCause());
  }
}
