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
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The contract of {@link NonBlockingTransport}, which includes {@link TransportContract}. This
 * class has a test for each statement in the Javadoc of {@code NonBlockingTransport} and of {@link
 * RequestHandler#receive}.
 */
public abstract class NonBlockingTransportContract extends TransportContract {

  /** Records replies and failures in the order of their arrival. */
  private static final class Told implements ReplyReceiver {
    private final LinkedBlockingQueue<Object> outcomes = new LinkedBlockingQueue<>();

    @Override
    public void replied(Reply reply) {
      outcomes.add(reply);
    }

    @Override
    public void failed(IOException reason) {
      outcomes.add(reason);
    }

    private Object next() throws InterruptedException {
      return Optional.<Object>ofNullable(outcomes.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .orElseGet(() -> new AssertionError("nothing was told"));
    }

    private long awaitRound() throws InterruptedException {
      return round(assertInstanceOf(Reply.class, next()));
    }

    private void awaitFailure() throws InterruptedException {
      assertInstanceOf(IOException.class, next());
    }
  }

  /** A handler that stores each request's {@code Answer}, so that the test can reply later. */
  private static final class KeptAnswers implements RequestsOnly {
    private final LinkedBlockingQueue<Answer> answers = new LinkedBlockingQueue<>();

    @Override
    public Reply handle(Request request, Origin origin) throws RequestRefusedException {
      throw new RequestRefusedException("receive was to be called");
    }

    @Override
    public void receive(Request request, Origin origin, Answer answer) {
      answers.add(answer);
    }

    private Answer next() throws InterruptedException {
      return Optional.ofNullable(answers.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .orElseThrow();
    }
  }

  private static NonBlockingTransport nonBlocking(Transport transport) {
    return assertInstanceOf(NonBlockingTransport.class, transport);
  }

  private static Told send(Peer from, Member to, Request request, Duration timeout) {
    Told told = new Told();
    nonBlocking(from.transport()).send(to, request, timeout, told);
    return told;
  }

  private Member serving(RequestHandler handler) throws IOException {
    Member member = Member.of("kept", freshAddress());
    open(new TransportContext(GROUP, member, 1)).serve(handler);
    return member;
  }

  // Tests of sending requests.

  @Test
  @DisplayName(
      "A request passed to NonBlockingTransport.send() arrives unchanged, and the reply is"
          + " delivered exactly once")
  void replyIsToldOnce() throws Exception {
    Peer answerer = serve("a");
    Peer caller = serve("b");
    Told told = send(caller, answerer.member(), heartbeat(7), LONG);
    assertEquals(granted(heartbeat(7)), told.next());
    assertEquals(8, send(caller, answerer.member(), heartbeat(8), LONG).awaitRound());
    assertEquals(heartbeat(7), answerer.handler().received.poll());
    assertTrue(told.outcomes.isEmpty());
  }

  @Test
  @DisplayName("A transport can send a request before serve() is called")
  void sendBeforeServe() throws Exception {
    Peer answerer = serve("a");
    Transport notServing = open(new TransportContext(GROUP, Member.of("b", freshAddress()), 1));
    Told told = new Told();
    nonBlocking(notServing).send(answerer.member(), heartbeat(3), LONG, told);
    assertEquals(3, told.awaitRound());
  }

  @Test
  @DisplayName(
      "NonBlockingTransport.send() returns without blocking even if the peer does not reply or"
          + " does not exist")
  void sendDoesNotBlock() throws Exception {
    CountDownLatch gate = gate(1);
    Peer silent = serve("a", request -> grantedAfter(gate, request));
    Peer caller = serve("b");
    Member nobody = Member.of("nobody", freshAddress());
    List<Told> unanswered = new ArrayList<>();
    List<Told> failed = new ArrayList<>();
    for (int round = 0; round < 100; round++) {
      unanswered.add(send(caller, silent.member(), heartbeat(round), LONG));
      failed.add(send(caller, nobody, heartbeat(round), SHORT));
    }
    // This thread has sent all 100 requests although the peer is still blocked, so send() has not
    // waited for a reply.
    assertEquals(1, gate.getCount());
    gate.countDown();
    for (int round = 0; round < 100; round++) {
      assertEquals(round, unanswered.get(round).awaitRound());
      failed.get(round).awaitFailure();
    }
  }

  @Test
  @DisplayName(
      "NonBlockingTransport.send() reports exactly one failure if no reply arrives within the"
          + " timeout")
  void sendIsBoundedByItsTimeout() throws Exception {
    CountDownLatch gate = gate(1);
    Peer slow =
        serve("a", request -> round(request) == 1 ? grantedAfter(gate, request) : granted(request));
    Peer caller = serve("b");
    Told told = send(caller, slow.member(), heartbeat(1), SHORT);
    told.awaitFailure();
    gate.countDown();
    assertEquals(2, send(caller, slow.member(), heartbeat(2), LONG).awaitRound());
    assertTrue(told.outcomes.isEmpty());
  }

  @Test
  @DisplayName("NonBlockingTransport.send() refuses a timeout that is not positive")
  void timeoutMustBePositive() throws Exception {
    Peer caller = serve("a");
    NonBlockingTransport transport = nonBlocking(caller.transport());
    for (Duration wrong : List.of(Duration.ZERO, Duration.ofMillis(-1))) {
      assertThrows(
          IllegalArgumentException.class,
          () -> transport.send(caller.member(), heartbeat(1), wrong, new Told()));
    }
  }

  @Test
  @DisplayName(
      "An interrupted thread can call NonBlockingTransport.send() without losing its interrupt"
          + " status or affecting other requests")
  void sendWhileInterrupted() throws Exception {
    CountDownLatch gate = gate(1);
    Peer answerer =
        serve("a", request -> round(request) == 1 ? grantedAfter(gate, request) : granted(request));
    Peer caller = serve("b");
    Told other = send(caller, answerer.member(), heartbeat(1), LONG);
    Await.until("the other request has arrived", () -> answerer.handler().begun.get() == 1);
    Queue<Told> sent = new ConcurrentLinkedQueue<>();
    Future<Boolean> stillInterrupted =
        async(() -> {
          Thread.currentThread().interrupt();
          for (int round = 2; round < 50; round++) {
            sent.add(send(caller, answerer.member(), heartbeat(round), LONG));
          }
          return Thread.currentThread().isInterrupted();
        });
    assertTrue(get(stillInterrupted));
    long round = 2;
    for (Told told : sent) {
      assertEquals(round++, told.awaitRound());
    }
    gate.countDown();
    assertEquals(1, other.awaitRound());
  }

  @Test
  @DisplayName(
      "A ReplyReceiver may send a request or close the transport, because the transport does not"
          + " hold a lock during the callback")
  void receiverMaySendAndClose() throws Exception {
    Peer answerer = serve("a");
    Peer caller = serve("b");
    Told second = new Told();
    Told third = new Told();
    ReplyReceiver chain =
        new ReplyReceiver() {
          @Override
          public void replied(Reply reply) {
            nonBlocking(caller.transport())
                .send(answerer.member(), heartbeat(round(reply) + 1), LONG, closing(second));
          }

          private ReplyReceiver closing(Told told) {
            return new ReplyReceiver() {
              @Override
              public void replied(Reply reply) {
                caller.transport().close();
                nonBlocking(caller.transport()).send(answerer.member(), heartbeat(9), LONG, third);
                told.replied(reply);
              }

              @Override
              public void failed(IOException reason) {
                told.failed(reason);
              }
            };
          }

          @Override
          public void failed(IOException reason) {
            second.failed(reason);
          }
        };
    nonBlocking(caller.transport()).send(answerer.member(), heartbeat(1), LONG, chain);
    assertEquals(2, second.awaitRound());
    third.awaitFailure();
  }

  @Test
  @DisplayName("A ReplyReceiver that throws does not affect other requests")
  void brokenReceiver() throws Exception {
    Peer answerer = serve("a");
    Peer caller = serve("b");
    ReplyReceiver broken =
        new ReplyReceiver() {
          @Override
          public void replied(Reply reply) {
            throw new IllegalStateException("a fault of the receiver, for the test");
          }

          @Override
          public void failed(IOException reason) {
            throw new StackOverflowError("a fault of the receiver, for the test");
          }
        };
    NonBlockingTransport transport = nonBlocking(caller.transport());
    transport.send(answerer.member(), heartbeat(1), LONG, broken);
    transport.send(Member.of("nobody", freshAddress()), heartbeat(2), SHORT, broken);
    assertEquals(3, send(caller, answerer.member(), heartbeat(3), LONG).awaitRound());
    assertEquals(4, send(caller, answerer.member(), heartbeat(4), LONG).awaitRound());
  }

  @Test
  @DisplayName("Closing a transport fails every pending request and every later request")
  void closeFailsWhatWasSent() throws Exception {
    CountDownLatch gate = gate(1);
    Peer silent = serve("a", request -> grantedAfter(gate, request));
    Peer caller = serve("b");
    List<Told> pending = new ArrayList<>();
    for (int round = 0; round < 16; round++) {
      pending.add(send(caller, silent.member(), heartbeat(round), Duration.ofDays(1)));
    }
    Await.until("all requests have arrived", () -> silent.handler().begun.get() >= 16);
    caller.transport().close();
    pending.add(send(caller, silent.member(), heartbeat(16), Duration.ofDays(1)));
    for (Told told : pending) {
      told.awaitFailure();
    }
    assertEquals(16, silent.handler().begun.get());
  }

  // Tests of receiving requests.

  @Test
  @DisplayName(
      "A request handler may answer a request later and from any thread, and only the first"
          + " answer is sent")
  void answerIsGivenOnce() throws Exception {
    Peer caller = serve("a");
    nonBlocking(caller.transport());
    KeptAnswers kept = new KeptAnswers();
    Member answerer = serving(kept);
    Told first = send(caller, answerer, heartbeat(1), LONG);
    RequestHandler.Answer answerToFirst = kept.next();
    Told second = send(caller, answerer, heartbeat(2), LONG);
    kept.next().reply(granted(heartbeat(2)));
    assertEquals(2, second.awaitRound());
    answerToFirst.reply(granted(heartbeat(1)));
    answerToFirst.reply(granted(heartbeat(1)));
    answerToFirst.refuse("too late");
    answerToFirst.workOut(() -> granted(heartbeat(1)));
    assertEquals(1, first.awaitRound());
    Told third = send(caller, answerer, heartbeat(3), LONG);
    kept.next().reply(granted(heartbeat(3)));
    assertEquals(3, third.awaitRound());
    assertTrue(first.outcomes.isEmpty());
  }

  @Test
  @DisplayName("If RequestHandler.receive() refuses a request or throws, only that request fails")
  void refusedByReceive() throws Exception {
    Peer caller = serve("a");
    nonBlocking(caller.transport());
    Member answerer =
        serving(
            new RequestsOnly() {
              @Override
              public Reply handle(Request request, Origin origin) {
                throw new IllegalStateException("receive was to be called");
              }

              @Override
              public void receive(Request request, Origin origin, Answer answer) {
                switch ((int) round(request)) {
                  case 1 -> answer.refuse("refused, for the test");
                  case 2 -> throw new StackOverflowError("a fault of the handler, for the test");
                  case 3 ->
                      answer.workOut(() -> {
                        throw new RequestRefusedException("refused later, for the test");
                      });
                  default -> answer.reply(granted(request));
                }
              }
            });
    for (int round = 1; round <= 3; round++) {
      send(caller, answerer, heartbeat(round), LONG).awaitFailure();
    }
    assertEquals(4, send(caller, answerer, heartbeat(4), LONG).awaitRound());
  }

  @Test
  @DisplayName("Answering a request after the transport is closed has no effect and does not throw")
  void answerAfterClose() throws Exception {
    Peer caller = serve("a");
    nonBlocking(caller.transport());
    KeptAnswers kept = new KeptAnswers();
    Member member = Member.of("kept", freshAddress());
    Transport answerer = open(new TransportContext(GROUP, member, 1));
    answerer.serve(kept);
    // Open the connection with a first request, because the next request's shorter timeout may not
    // leave enough time to connect.
    Told first = send(caller, member, heartbeat(0), LONG);
    kept.next().reply(granted(heartbeat(0)));
    assertEquals(0, first.awaitRound());
    Told told = send(caller, member, heartbeat(1), OUTLASTS_STALL);
    RequestHandler.Answer answer = kept.next();
    answerer.close();
    answer.reply(granted(heartbeat(1)));
    answer.workOut(() -> granted(heartbeat(1)));
    answer.refuse("too late");
    told.awaitFailure();
    assertFalse(kept.answers.contains(answer));
  }
}
