/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link TransportContract} that covers {@link Transport#call} and the request handler,
 * with a test for each statement in their Javadoc. Extend {@link TransportContract}, which includes
 * these tests.
 */
public abstract class TransportCallContract extends TransportCloseContract {

  // Tests of single calls.

  @Test
  @DisplayName("A transport delivers a request and its reply unchanged")
  void requestAndReplyArriveUnchanged() throws Exception {
    Peer answerer = serve("a");
    Peer caller = serve("b");
    Reply reply = get(callAsync(caller, answerer.member(), heartbeat(7), LONG));
    assertEquals(granted(heartbeat(7)), reply);
    assertEquals(
        heartbeat(7), answerer.handler().received.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }

  @Test
  @DisplayName(
      "A transport passes the caller's address and identity to the handler with each request")
  void originIsGiven() throws Exception {
    Peer answerer = serve("a");
    Peer caller = serve("b");
    get(callAsync(caller, answerer.member(), heartbeat(1), LONG));
    Origin origin = answerer.handler().origins.element();
    assertFalse(origin.address().isBlank());
    assertEquals(seesLoopback(), origin.loopback(), "both members are on this machine");
    assertEquals(speaker("b"), origin.speaker());
  }

  @Test
  @DisplayName("A transport can call a peer before serve() is called")
  void callBeforeServe() throws Exception {
    Peer answerer = serve("a");
    Transport notServing = open(new TransportContext(GROUP, Member.of("b", freshAddress()), 1));
    assertEquals(
        3, round(get(async(() -> notServing.call(answerer.member(), heartbeat(3), LONG)))));
  }

  @Test
  @DisplayName("Transport.call() works on a platform thread as well as on a virtual thread")
  void callFromAPlatformThread() throws Exception {
    Peer answerer = serve("a");
    Peer caller = serve("b");
    assertEquals(4, round(caller.transport().call(answerer.member(), heartbeat(4), LONG)));
  }

  @Test
  @DisplayName(
      "Transport.call() throws an IOException if no reply arrives within the timeout, even if the"
          + " peer's handler is still running")
  void callIsBoundedByItsTimeOut() throws Exception {
    CountDownLatch gate = gate(1);
    Peer silent = serve("a", request -> grantedAfter(gate, request));
    Peer caller = serve("b");
    assertFailsWithIo(callAsync(caller, silent.member(), heartbeat(1), SHORT));
    assertEquals(1, gate.getCount());
  }

  @Test
  @DisplayName("A late reply to a timed-out call is not mistaken for the reply to another call")
  void lateReplyIsDropped() throws Exception {
    CountDownLatch gate = gate(1);
    Peer slow =
        serve("a", request -> round(request) == 1 ? grantedAfter(gate, request) : granted(request));
    Peer caller = serve("b");
    assertFailsWithIo(callAsync(caller, slow.member(), heartbeat(1), SHORT));
    Future<Reply> second = callAsync(caller, slow.member(), heartbeat(2), LONG);
    gate.countDown();
    assertEquals(2, round(get(second)));
    assertEquals(3, round(get(callAsync(caller, slow.member(), heartbeat(3), LONG))));
  }

  @Test
  @DisplayName("Transport.call() throws an IOException if the peer is unreachable")
  void unreachablePeer() throws Exception {
    Peer caller = serve("a");
    Member nobody = Member.of("nobody", freshAddress());
    assertFailsWithIo(callAsync(caller, nobody, heartbeat(1), SHORT));
  }

  @Test
  @DisplayName("A transport can call a previously unreachable peer once the peer has started")
  void peerThatComesLater() throws Exception {
    Peer caller = serve("a");
    Member late = Member.of("late", freshAddress());
    assertFailsWithIo(callAsync(caller, late, heartbeat(1), SHORT));
    serve(new TransportContext(GROUP, late, 1), TransportHarness::granted);
    assertEquals(2, round(callUntilAnswered(caller, late, heartbeat(2))));
  }

  @Test
  @DisplayName(
      "When a member has moved, a transport calls the new address that is passed to call(), not"
          + " the previous address")
  void addressIsTakenFromTheCall() throws Exception {
    Peer caller = serve("a");
    Peer before = serve("b");
    get(callAsync(caller, before.member(), heartbeat(1), LONG));
    before.transport().close();
    Peer after =
        serve(
            new TransportContext(GROUP, Member.of("b", freshAddress()), 2),
            TransportHarness::granted);
    assertEquals(2, round(callUntilAnswered(caller, after.member(), heartbeat(2))));
  }

  @Test
  @DisplayName("A transport refuses a request from another group without invoking the handler")
  void otherGroupIsRefused() throws Exception {
    Peer answerer = serve("a");
    Peer stranger =
        serve(
            new TransportContext("another-group", Member.of("b", freshAddress()), 1),
            TransportHarness::granted);
    assertFailsWithIo(callAsync(stranger, answerer.member(), heartbeat(1), SHORT));
    assertEquals(0, answerer.handler().begun.get());
  }

  // Tests of concurrent calls.

  @Test
  @DisplayName(
      "A transport supports many pending calls, and invokes the handler for these calls"
          + " concurrently")
  void manyCallsInParallel() throws Exception {
    int calls = 64;
    CountDownLatch all = gate(calls);
    Peer answerer =
        serve(
            "a",
            request -> {
              all.countDown();
              return grantedAfter(all, request);
            });
    Peer caller = serve("b");
    List<Future<Reply>> replies = new ArrayList<>();
    for (int round = 0; round < calls; round++) {
      replies.add(callAsync(caller, answerer.member(), heartbeat(round), LONG));
    }
    for (int round = 0; round < calls; round++) {
      assertEquals(round, round(get(replies.get(round))));
    }
  }

  @Test
  @DisplayName(
      "A transport matches each reply to its call, even if the replies arrive out of order")
  void repliesOutOfOrder() throws Exception {
    CountDownLatch second = gate(1);
    Peer answerer =
        serve(
            "a", request -> round(request) == 1 ? grantedAfter(second, request) : granted(request));
    Peer caller = serve("b");
    Future<Reply> slow = callAsync(caller, answerer.member(), heartbeat(1), LONG);
    Await.until("the first request has arrived", () -> answerer.handler().begun.get() > 0);
    assertEquals(2, round(get(callAsync(caller, answerer.member(), heartbeat(2), LONG))));
    assertFalse(slow.isDone());
    second.countDown();
    assertEquals(1, round(get(slow)));
  }

  @Test
  @DisplayName("Two members can make many calls to each other at the same time")
  void bothDirectionsAtOnce() throws Exception {
    Peer a = serve("a");
    Peer b = serve("b");
    List<Future<Reply>> replies = new ArrayList<>();
    for (int round = 0; round < 100; round++) {
      replies.add(callAsync(a, b.member(), heartbeat(round), LONG));
      replies.add(callAsync(b, a.member(), heartbeat(round), LONG));
    }
    for (int i = 0; i < replies.size(); i++) {
      assertEquals(i / 2, round(get(replies.get(i))));
    }
  }

  @Test
  @DisplayName(
      "A request handler may call a peer, even the sender, because the transport does not hold a"
          + " lock while the handler runs")
  void handlerMayCall() throws Exception {
    AtomicReference<Peer> first = new AtomicReference<>();
    AtomicReference<Peer> second = new AtomicReference<>();
    first.set(serve("a"));
    second.set(
        serve(
            "b",
            request -> {
              try {
                return second
                    .get()
                    .transport()
                    .call(first.get().member(), heartbeat(round(request) + 1), LONG);
              } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
              }
            }));
    assertEquals(
        11, round(get(callAsync(first.get(), second.get().member(), heartbeat(10), LONG))));
  }

  @Test
  @DisplayName("A transport delivers several concurrent messages of the maximum size unchanged")
  void largestMessages() throws Exception {
    Configuration largest = largestConfiguration();
    Peer answerer = serve("a", request -> granted(request, largest));
    Peer caller = serve("b");
    List<Future<Reply>> replies = new ArrayList<>();
    for (int round = 0; round < 8; round++) {
      replies.add(callAsync(caller, answerer.member(), heartbeat(round, largest), LONG));
    }
    for (int round = 0; round < 8; round++) {
      assertEquals(granted(heartbeat(round), largest), get(replies.get(round)));
    }
    assertTrue(answerer.handler().received.contains(heartbeat(0, largest)));
  }

  @Test
  @DisplayName(
      "A request that exceeds the transport's maximum message size fails without waiting for the"
          + " timeout")
  void requestThatIsTooLarge() throws Exception {
    Peer answerer = serve("a");
    Peer caller = serve("b");
    Request largest = heartbeat(1, configuration(WireLimits.MAX_MEMBERS));
    Future<Reply> call = callAsync(caller, answerer.member(), largest, Duration.ofDays(1));
    if (largestMessageBytes() < WireLimits.MAX_MESSAGE_BYTES) {
      assertFailsWithIo(call);
    } else {
      assertEquals(1, round(get(call)));
    }
    assertEquals(2, round(callUntilAnswered(caller, answerer.member(), heartbeat(2))));
  }

  // Tests of handlers that refuse a request or fail.

  @Test
  @DisplayName(
      "If a handler refuses a request, Transport.call() throws an IOException, and the next call"
          + " succeeds")
  void refusedRequest() throws Exception {
    Peer answerer =
        serve(
            "a",
            request -> {
              if (round(request) == 1) {
                throw new RequestRefusedException("closed, for the test");
              }
              return granted(request);
            });
    Peer caller = serve("b");
    assertFailsWithIo(callAsync(caller, answerer.member(), heartbeat(1), Duration.ofSeconds(1)));
    assertEquals(2, round(callUntilAnswered(caller, answerer.member(), heartbeat(2))));
  }

  @Test
  @DisplayName("If a request handler throws or returns null, only the current call fails")
  void brokenHandler() throws Exception {
    Peer answerer =
        serve(
            "a",
            request -> {
              if (round(request) == 1) {
                throw new IllegalStateException("a fault of the handler, for the test");
              }
              if (round(request) == 3) {
                throw new StackOverflowError("a fault of the handler, for the test");
              }
              return round(request) == 2 ? null : granted(request);
            });
    Peer caller = serve("b");
    assertFailsWithIo(callAsync(caller, answerer.member(), heartbeat(1), Duration.ofSeconds(1)));
    assertFailsWithIo(callAsync(caller, answerer.member(), heartbeat(2), Duration.ofSeconds(1)));
    assertFailsWithIo(callAsync(caller, answerer.member(), heartbeat(3), Duration.ofSeconds(1)));
    assertEquals(4, round(callUntilAnswered(caller, answerer.member(), heartbeat(4))));
  }

  // Tests of interrupts.

  @Test
  @DisplayName(
      "Transport.call() on an already interrupted thread throws InterruptedException and clears"
          + " the interrupt status")
  void interruptBeforeTheCall() throws Exception {
    Peer answerer = serve("a");
    Peer caller = serve("b");
    Future<Boolean> stillInterrupted =
        async(() -> {
          Thread.currentThread().interrupt();
          assertThrows(
              InterruptedException.class,
              () -> caller.transport().call(answerer.member(), heartbeat(1), LONG));
          return Thread.currentThread().isInterrupted();
        });
    assertFalse(get(stillInterrupted));
  }

  @Test
  @DisplayName(
      "Interrupting a thread that waits in Transport.call() causes an InterruptedException, and"
          + " does not affect other calls")
  void interruptDuringTheCall() throws Exception {
    CountDownLatch gate = gate(1);
    Peer answerer = serve("a", request -> grantedAfter(gate, request));
    Peer caller = serve("b");
    AtomicReference<Thread> waiting = new AtomicReference<>();
    Future<Reply> interrupted =
        async(() -> {
          waiting.set(Thread.currentThread());
          return caller.transport().call(answerer.member(), heartbeat(1), LONG);
        });
    Future<Reply> other = callAsync(caller, answerer.member(), heartbeat(2), LONG);
    Await.until("both requests have arrived", () -> answerer.handler().begun.get() >= 2);
    waiting.get().interrupt();
    ExecutionException failed = assertThrows(ExecutionException.class, () -> get(interrupted));
    assertInstanceOf(InterruptedException.class, failed.getCause());
    gate.countDown();
    assertEquals(2, round(get(other)));
    assertEquals(3, round(get(callAsync(caller, answerer.member(), heartbeat(3), LONG))));
  }
}
