/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The contract of {@link Transport}, {@link io.github.election4j.spi.TransportProvider} and, on the
 * transport's side, {@link io.github.election4j.spi.RequestHandler}. This class has a test for each
 * statement in the Javadoc of these interfaces.
 *
 * <p>For a {@link io.github.election4j.spi.ByteTransport}, use {@link ByteTransportContract}
 * instead.
 *
 * <p>To check that a cluster can run on your transport, add the test-jar of {@code election-api}
 * with scope {@code test}, extend this class, and implement the abstract methods of {@link
 * TransportHarness}. All tests must pass; do not override or disable any. A transport may lose,
 * delay, duplicate and reorder messages when its network does. However, the test network must be
 * reliable: the tests expect an answer to every call that is not blocked on purpose.
 *
 * <pre>{@code
 * class PigeonTransportTest extends TransportContract {
 *   private final PigeonLoft loft = new PigeonLoft();
 *
 *   protected TransportProvider provider() { return loft.transport(); }
 *   protected String freshAddress() { return loft.emptyNest(); }
 *   protected String malformedAddress() { return "not a nest"; }
 *   protected Set<Evidence> reportedEvidence() { return Set.of(); }
 *   protected Collection<String> liveThreads() { return platformThreads("pigeon-"); }
 * }
 * }</pre>
 *
 * <p>Common failures and their usual causes:
 *
 * <ul>
 *   <li>The address is not free when {@code close} returns: {@code close} does not wait for a
 *       receiving thread.
 *   <li>A call that races with {@code close} never returns: {@code call} must register the call
 *       before it checks whether the transport is closed.
 *   <li>A call without an answer outlasts its timeout: the timeout covers only part of the call.
 *   <li>A late reply is mistaken for the reply to another call: replies are matched by order
 *       instead of by number.
 * </ul>
 */
public abstract class TransportContract extends TransportEnvelopeContract {

  @Test
  @DisplayName("The test class for a NonBlockingTransport must extend NonBlockingTransportContract")
  void keepsTheContractOfItsKind() throws Exception {
    boolean sends = serve("a").transport() instanceof NonBlockingTransport;
    assertEquals(sends, this instanceof NonBlockingTransportContract);
  }

  // Tests of the provider.

  @Test
  @DisplayName("A transport's name is short, in lower case and always the same")
  void nameIsStable() {
    String name = provider().name();
    assertFalse(name.isBlank());
    assertTrue(name.length() <= 32, name);
    assertEquals(name.toLowerCase(Locale.ROOT), name);
    assertEquals(name, provider().name());
  }

  @Test
  @DisplayName(
      "TransportProvider.addressFault() accepts a valid address, and describes the expected format"
          + " for a malformed address")
  void addressFaultJudgesTheForm() {
    assertEquals(Optional.empty(), provider().addressFault(freshAddress()));
    String rule = provider().addressFault(malformedAddress()).orElseThrow();
    assertTrue(rule.startsWith("expected "), rule);
  }

  @Test
  @DisplayName(
      "TransportProvider.addressFault() checks only the format, so it accepts an address that is"
          + " in use")
  void addressFaultDoesNotLookAtTheNetwork() throws Exception {
    Peer taken = serve("a");
    assertEquals(Optional.empty(), provider().addressFault(taken.member().address()));
  }

  @Test
  @DisplayName("Each call of TransportProvider.open() returns a new transport")
  void openGivesANewTransport() throws Exception {
    assertNotSame(serve("a").transport(), serve("b").transport());
  }

  @Test
  @DisplayName(
      "Opening a transport at an address that is in use throws an IOException that contains the"
          + " address")
  void addressIsTakenOnceOpen() throws Exception {
    Peer first = serve("a");
    TransportContext second = new TransportContext(GROUP, first.member(), 2);
    IOException refused = assertThrows(IOException.class, () -> open(second));
    assertTrue(
        refused.getMessage().contains(first.member().address()),
        "the message names the address: " + refused.getMessage());
    Peer caller = serve("b");
    assertEquals(5, round(callUntilAnswered(caller, first.member(), heartbeat(5))));
  }

  // Tests of serve().

  @Test
  @DisplayName("A transport answers requests only after serve() has been called")
  void requestsAreServedFromServeOn() throws Exception {
    Member late = Member.of("late", freshAddress());
    Transport transport = open(new TransportContext(GROUP, late, 1));
    Peer caller = serve("a");
    assertFailsWithIo(callAsync(caller, late, heartbeat(1), SHORT));
    transport.serve(new ScriptedHandler(TransportHarness::granted));
    assertEquals(2, round(callUntilAnswered(caller, late, heartbeat(2))));
  }

  @Test
  @DisplayName(
      "A second call of Transport.serve() throws IllegalStateException, and the first handler"
          + " stays in use")
  void serveTwiceIsRefused() throws Exception {
    Peer peer = serve("a");
    Peer caller = serve("b");
    assertThrows(
        IllegalStateException.class,
        () -> peer.transport().serve(new ScriptedHandler(TransportHarness::granted)));
    callUntilAnswered(caller, peer.member(), heartbeat(1));
    assertTrue(peer.handler().begun.get() > 0);
  }

  @Test
  @DisplayName("Calling serve() on a closed transport throws IllegalStateException")
  void serveAfterCloseIsRefused() throws Exception {
    Transport transport = open(new TransportContext(GROUP, Member.of("a", freshAddress()), 1));
    transport.close();
    assertThrows(
        IllegalStateException.class,
        () -> transport.serve(new ScriptedHandler(TransportHarness::granted)));
  }

  // Tests of peersChanged().

  @Test
  @DisplayName(
      "A transport can call any member, even a member that was not passed to peersChanged()")
  void peersChangedLimitsNoCall() throws Exception {
    Peer caller = serve("a");
    Peer named = serve("b");
    Peer unnamed = serve("c");
    caller.transport().peersChanged(List.of(named.member()));
    assertEquals(1, round(callUntilAnswered(caller, named.member(), heartbeat(1))));
    assertEquals(2, round(callUntilAnswered(caller, unnamed.member(), heartbeat(2))));
    caller.transport().peersChanged(List.of());
    assertEquals(3, round(callUntilAnswered(caller, named.member(), heartbeat(3))));
    assertEquals(4, round(callUntilAnswered(caller, unnamed.member(), heartbeat(4))));
  }

  @Test
  @DisplayName("Transport.peersChanged() does not throw if peers are unreachable")
  void peersChangedWithAbsentPeers() throws Exception {
    Peer caller = serve("a");
    List<Member> absent = List.of(Member.of("x", freshAddress()), Member.of("y", freshAddress()));
    assertDoesNotThrow(() -> caller.transport().peersChanged(absent));
  }

  // Tests of restarts and failure detection.

  @Test
  @DisplayName(
      "A transport can call a peer again after the peer has restarted at the same address, and the"
          + " old handler is no longer invoked")
  void restartOnTheSameAddress() throws Exception {
    Peer caller = serve("a");
    Peer before = serve("b");
    get(callAsync(caller, before.member(), heartbeat(1), LONG));
    before.transport().close();
    int seenBefore = before.handler().begun.get();
    serve(new TransportContext(GROUP, before.member(), 2), TransportHarness::granted);
    assertEquals(2, round(callUntilAnswered(caller, before.member(), heartbeat(2))));
    assertEquals(seenBefore, before.handler().begun.get());
  }

  @Test
  @DisplayName(
      "When a peer closes its connection, a transport that can detect this invokes suspect()"
          + " with CONNECTION_ENDED")
  void endedConnectionIsEvidence() throws Exception {
    Peer watcher = serve("a");
    Peer dying = serve("b");
    get(callAsync(watcher, dying.member(), heartbeat(1), LONG));
    get(callAsync(dying, watcher.member(), heartbeat(1), LONG));
    dying.transport().close();
    expectEvidence(watcher, "b", Evidence.CONNECTION_ENDED);
  }

  @Test
  @DisplayName(
      "When a peer refuses a connection, a transport that can detect this invokes suspect()"
          + " with CONNECT_REFUSED")
  void refusedConnectIsEvidence() throws Exception {
    Peer watcher = serve("a");
    Member nobody = Member.of("b", freshAddress());
    watcher.transport().peersChanged(List.of(nobody));
    assertFailsWithIo(callAsync(watcher, nobody, heartbeat(1), SHORT));
    expectEvidence(watcher, "b", Evidence.CONNECT_REFUSED);
    assertEquals(List.of(), List.copyOf(watcher.handler().refusals), "nobody was met there");
  }

  @Test
  @DisplayName(
      "When a known peer refuses connections, a transport that can detect this invokes"
          + " refused() with the peer's incarnation number")
  void refusalNamesTheStart() throws Exception {
    Peer watcher = serve("a");
    Peer dying =
        serve(
            new TransportContext(GROUP, Member.of("b", freshAddress()), 7),
            TransportHarness::granted);
    watcher.transport().peersChanged(List.of(dying.member()));
    callUntilAnswered(watcher, dying.member(), heartbeat(1));
    dying.transport().close();
    for (int round = 2; round < 5; round++) {
      assertFailsWithIo(callAsync(watcher, dying.member(), heartbeat(round), SHORT));
    }
    expectEvidence(watcher, "b", Evidence.CONNECT_REFUSED);
    boolean reports = reportedEvidence().contains(Evidence.CONNECT_REFUSED);
    List<TransportHarness.Refusal> expected = reports ? List.of(new Refusal("b", 7)) : List.of();
    assertEquals(expected, List.copyOf(watcher.handler().refusals).stream().distinct().toList());
  }

  @Test
  @DisplayName(
      "When a peer has restarted, a transport that can detect this invokes suspect() with"
          + " NEW_INCARNATION")
  void newIncarnationIsEvidence() throws Exception {
    Peer watcher = serve("a");
    Peer before = serve("b");
    get(callAsync(watcher, before.member(), heartbeat(1), LONG));
    before.transport().close();
    serve(new TransportContext(GROUP, before.member(), 2), TransportHarness::granted);
    callUntilAnswered(watcher, before.member(), heartbeat(2));
    expectEvidence(watcher, "b", Evidence.NEW_INCARNATION);
  }

  @Test
  @DisplayName("A transport does not invoke suspect() for a peer that replies normally")
  void noEvidenceAgainstAHealthyPeer() throws Exception {
    Peer a = serve("a");
    Peer b = serve("b");
    a.transport().peersChanged(List.of(b.member()));
    b.transport().peersChanged(List.of(a.member()));
    for (int round = 0; round < 50; round++) {
      get(callAsync(a, b.member(), heartbeat(round), LONG));
      get(callAsync(b, a.member(), heartbeat(round), LONG));
    }
    assertEquals(List.of(), List.copyOf(a.handler().suspicions));
    assertEquals(List.of(), List.copyOf(b.handler().suspicions));
  }

  @Test
  @DisplayName("A transport's counters have fixed lower-case names and never decrease")
  void counters() throws Exception {
    Peer counting = serve("a");
    Peer caller = serve("b");
    Map<String, Long> before = counting.transport().counters();
    callUntilAnswered(caller, counting.member(), heartbeat(1));
    Map<String, Long> after = counting.transport().counters();
    assertEquals(List.copyOf(before.keySet()), List.copyOf(after.keySet()));
    after.forEach((name, count) -> {
      assertTrue(name.matches("[a-z]+(-[a-z]+)*"), name);
      assertTrue(count >= before.get(name), name);
    });
    counting.transport().close();
    assertEquals(after.keySet(), counting.transport().counters().keySet());
  }

  private void expectEvidence(Peer watcher, String memberId, Evidence kind) {
    Suspicion expected = new Suspicion(memberId, kind);
    if (reportedEvidence().contains(kind)) {
      Await.until(
          "%s was reported; there was %s".formatted(expected, watcher.handler().suspicions),
          () -> watcher.handler().suspicions.contains(expected));
    }
    for (Suspicion suspicion : watcher.handler().suspicions) {
      assertTrue(
          reportedEvidence().contains(suspicion.evidence()),
          suspicion + " is not said to be reported");
      assertEquals(memberId, suspicion.memberId());
    }
  }
}
