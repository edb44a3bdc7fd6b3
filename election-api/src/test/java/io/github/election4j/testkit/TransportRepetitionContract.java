/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link TransportContract} that covers requests which the transport resends
 * periodically, such as heartbeats. Each resent request is called a repetition. The safety of a
 * lease depends on one guarantee of {@link RequestHandler.Answer#replyAgain}: the caller treats a
 * repetition as confirmed only if the handler recorded the repetition before the handler stopped
 * the resending. A transport that does not repeat requests passes these tests by answering each
 * request once. Extend {@link TransportContract}, which includes these tests.
 */
public abstract class TransportRepetitionContract extends TransportCallContract {

  private static final Duration INTERVAL = Duration.ofMillis(1);

  /**
   * The number of request batches in the race test. Many batches are needed, because a resent
   * request rarely races with the action that stops the resending.
   */
  private static final int BATCHES = 60;

  private static final int REQUESTS_PER_BATCH = 200;

  private final Map<Long, Exchange> exchanges = new ConcurrentHashMap<>();
  private final AtomicLong rounds = new AtomicLong();

  /**
   * The state of one periodically resent request, on the caller's side and on the handler's side.
   */
  private static class Exchange implements ReplyReceiver {

    /** The time at which the handler last received the request. */
    volatile long heardNanos;

    /**
     * The value of {@code heardNanos} just after the handler stopped the resending. A real member
     * would grant the leader's lease starting from this time.
     */
    volatile long heardAtEndNanos;

    volatile Optional<Runnable> endByHandler = Optional.empty();
    volatile Optional<Runnable> endByCaller = Optional.empty();

    /** The send time of the latest resent request that the caller has treated as confirmed. */
    volatile Optional<Long> countedNanos = Optional.empty();

    volatile boolean answered;
    volatile boolean over;

    void hear() {
      heardNanos = System.nanoTime();
    }

    void endAtHandler() {
      endByHandler.ifPresent(Runnable::run);
      heardAtEndNanos = heardNanos;
    }

    boolean isRepeatedOrOver() {
      return over || (countedNanos.isPresent() && endByHandler.isPresent());
    }

    void assertCountedOnlyIfHeard() {
      long unheardNanos = countedNanos.orElse(heardAtEndNanos) - heardAtEndNanos;
      assertTrue(answered, "the request got no reply");
      assertTrue(
          unheardNanos <= 0,
          "the caller counted a repetition that it sent %d ns after the last one that was heard"
              .formatted(unheardNanos));
    }

    @Override
    public Duration repeatEvery() {
      return INTERVAL;
    }

    @Override
    public void replied(Reply reply) {
      answered = true;
      over = true;
    }

    @Override
    public void replied(Reply reply, Runnable end) {
      answered = true;
      endByCaller = Optional.of(end);
    }

    @Override
    public void repliedAgain(long sentNanos) {
      countedNanos = Optional.of(sentNanos);
    }

    @Override
    public void repliesNoMore() {
      over = true;
    }

    @Override
    public void failed(IOException reason) {
      over = true;
    }
  }

  /**
   * Simulates a handler thread that is descheduled before it records a request's arrival time, so
   * that the resending stops before the time is recorded.
   */
  private static final class OvertakenExchange extends Exchange {
    private final AtomicBoolean ended = new AtomicBoolean();

    @Override
    void hear() {
      if (countedNanos.isPresent() && endByHandler.isPresent()) {
        endOnce();
      }
      super.hear();
    }

    void endOnce() {
      if (!ended.getAndSet(true)) {
        endAtHandler();
      }
    }
  }

  /**
   * Answers each request with {@code replyAgain()}, whether or not the caller resends the request.
   */
  private final class RepeatingHandler implements RequestsOnly {

    @Override
    public Reply handle(Request request, Origin origin) {
      return granted(request);
    }

    @Override
    public void receive(Request request, Origin origin, Answer answer) {
      Exchange exchange = exchanges.get(round(request));
      exchange.hear();
      exchange.endByHandler = Optional.of(answer.replyAgain(granted(request), exchange::hear));
    }
  }

  private Member serveRepeating() throws IOException {
    Member member = Member.of("follower", freshAddress());
    open(new TransportContext(GROUP, member, 1)).serve(new RepeatingHandler());
    return member;
  }

  /**
   * Sends a request, and waits until the transport either resends the request periodically or has
   * delivered a single, final reply.
   */
  private Exchange begin(Transport caller, Member to, Exchange exchange) throws Exception {
    send(caller, to, exchange);
    Await.until("the request is repeated or answered", exchange::isRepeatedOrOver);
    return exchange;
  }

  private void send(Transport caller, Member to, Exchange exchange) throws Exception {
    long round = rounds.incrementAndGet();
    exchanges.put(round, exchange);
    if (caller instanceof NonBlockingTransport sender) {
      sender.send(to, heartbeat(round), LONG, exchange);
    } else {
      exchange.replied(get(async(() -> caller.call(to, heartbeat(round), LONG))));
    }
  }

  /**
   * Acts as a barrier: sends another periodic request, and waits until the new request has been
   * resent or has received a single, final reply.
   */
  private void awaitLaterRepetition(Transport caller, Member to) throws Exception {
    assertTrue(begin(caller, to, new Exchange()).answered);
  }

  @Test
  @DisplayName(
      "If another thread stops the periodic resending of a request, the transport confirms"
          + " only the copies that the handler has recorded")
  void endRacesWithRepetitions() throws Exception {
    Transport caller = serve("leader").transport();
    Member follower = serveRepeating();
    boolean repeats = begin(caller, follower, new Exchange()).countedNanos.isPresent();
    for (int batch = 0; batch < (repeats ? BATCHES : 1); batch++) {
      List<Exchange> all = new ArrayList<>();
      for (int i = 0; i < REQUESTS_PER_BATCH; i++) {
        all.add(new Exchange());
        send(caller, follower, all.getLast());
      }
      Await.until("all are repeated", () -> all.stream().allMatch(Exchange::isRepeatedOrOver));
      endConcurrently(all);
      Await.until("the caller knows each end", () -> all.stream().allMatch(each -> each.over));
      all.forEach(Exchange::assertCountedOnlyIfHeard);
      exchanges.values().removeAll(all);
    }
  }

  /**
   * Stops the resending of all requests. Several contending platform threads do this, so that some
   * threads are descheduled in the middle of the operation.
   */
  private static void endConcurrently(List<Exchange> all) throws InterruptedException {
    CountDownLatch start = new CountDownLatch(1);
    List<Thread> threads = new ArrayList<>();
    for (int from = 0; from < all.size(); from += 25) {
      List<Exchange> part = all.subList(from, from + 25);
      Runnable ending =
          () -> {
            pass(start);
            part.forEach(Exchange::endAtHandler);
          };
      threads.add(Thread.ofPlatform().start(ending));
    }
    start.countDown();
    for (Thread thread : threads) {
      assertTrue(thread.join(PATIENCE), "the end of a repetition blocks");
    }
  }

  @Test
  @DisplayName(
      "A transport does not confirm a resent request if the handler stops the resending"
          + " before recording the request")
  void endOvertakesRepetition() throws Exception {
    Transport caller = serve("leader").transport();
    Member follower = serveRepeating();
    OvertakenExchange overtaken = new OvertakenExchange();
    begin(caller, follower, overtaken);
    Await.until("the caller knows the end", () -> overtaken.over);
    awaitLaterRepetition(caller, follower);
    // After a stall, the caller may have given up before the handler could stop the resending.
    overtaken.endOnce();
    overtaken.assertCountedOnlyIfHeard();
  }

  @Test
  @DisplayName(
      "After the caller has stopped a periodically resent request, the handler does not receive"
          + " the request again")
  void endedByCaller() throws Exception {
    Transport caller = serve("leader").transport();
    Member follower = serveRepeating();
    Exchange ended = begin(caller, follower, new Exchange());

    ended.endByCaller.ifPresent(Runnable::run);

    awaitLaterRepetition(caller, follower);
    long heardNanos = ended.heardNanos;
    awaitLaterRepetition(caller, follower);
    assertEquals(heardNanos, ended.heardNanos);
  }

  @Test
  @DisplayName(
      "A transport does not confirm a resent request that the handler never received, even"
          + " after a misdirected call to the same address")
  void callForAnotherMember() throws Exception {
    Transport caller = serve("leader").transport();
    Member follower = serveRepeating();
    Exchange repeated = begin(caller, follower, new Exchange());

    Member replaced = Member.of("replaced", follower.address());
    exchanges.put(0L, new Exchange());
    Future<Reply> misdirected = async(() -> caller.call(replaced, heartbeat(0), SHORT));
    Await.until("the call has ended", misdirected::isDone);

    Await.until("the member is reached again", () -> isReached(caller, follower));
    repeated.endAtHandler();
    repeated.assertCountedOnlyIfHeard();
  }

  /**
   * Returns whether a new request is answered. The request may fail at first, because a transport
   * may close its connection after a call has reached the wrong member.
   */
  private boolean isReached(Transport caller, Member follower) {
    try {
      return begin(caller, follower, new Exchange()).answered;
    } catch (Exception notYet) {
      return false;
    }
  }
}
