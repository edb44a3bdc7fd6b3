/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.frame.CorrelationId;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The order of events on an overloaded port")
class BusyPortTest {

  private static final int SLOW = 10;
  private static final long STANDS = 1;
  private static final BitSet FIRST = BitSet.valueOf(new long[] {1});
  private static final WireCodec CODEC = new WireCodec(Node.GROUP);

  /** The calls of the handler and the receivers, in their order. */
  private final List<String> order = new CopyOnWriteArrayList<>();

  private Endpoint endpoint;
  private ServerSocket played;
  private Member peer;

  /** Takes longer than the loop gives to one turn. */
  private void work() {
    order.add("work");
    long begun = System.nanoTime();
    while (System.nanoTime() - begun < 3_000_000) {
      Thread.onSpinWait();
    }
  }

  private final class Slow implements RequestsOnly, ReplyReceiver {

    @Override
    public Reply handle(Request request, Origin origin) {
      return Node.granted((Heartbeat) request);
    }

    @Override
    public void receive(Request request, Origin origin, Answer answer) {
      if (answer.isRepeated()) {
        answer.replyAgain(handle(request, origin), () -> order.add("beat"));
      } else {
        work();
        answer.reply(handle(request, origin));
      }
    }

    @Override
    public void replied(Reply reply) {
      work();
    }

    @Override
    public void failed(IOException reason) {
      work();
    }
  }

  private final class Beating implements ReplyReceiver {

    @Override
    public Duration repeatEvery() {
      // A repetition ends after 20 intervals without an echo, which a stall must not reach.
      return Duration.ofMillis(300);
    }

    @Override
    public void replied(Reply reply, Runnable end) {}

    @Override
    public void replied(Reply reply) {}

    @Override
    public void failed(IOException reason) {}

    @Override
    public void repliedAgain(long sentNanos) {
      order.add("beat");
    }

    @Override
    public void repliesNoMore() {
      order.add("no more");
    }
  }

  @BeforeEach
  void open() throws IOException {
    played = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    peer = Member.of("b", "127.0.0.1:" + played.getLocalPort());
    Member self = Member.of("a", FreePorts.nextAddress());
    endpoint = (Endpoint) Patient.transport().open(new TransportContext(Node.GROUP, self, 1));
    endpoint.peersChanged(List.of(peer));
    endpoint.serve(new Slow());
  }

  @AfterEach
  void close() throws IOException {
    endpoint.close();
    played.close();
  }

  private static Frame request(Frame.Kind kind, long correlation) {
    return new Frame(kind, correlation, CODEC.encode(Node.heartbeat(1)));
  }

  private static Frame reply(Frame.Kind kind, Frame request) {
    return new Frame(kind, request.correlation(), CODEC.encode(Node.granted(Node.heartbeat(1))));
  }

  private static List<Frame> slowRequests() {
    return Collections.nCopies(SLOW, request(Frame.Kind.REQUEST, 2));
  }

  private void awaitWork() throws TimeoutException {
    Await.until("all is done", () -> Collections.frequency(order, "work") == SLOW);
  }

  private void assertBeatPassed() throws TimeoutException {
    awaitWork();
    assertTrue(order.subList(0, order.lastIndexOf("work")).contains("beat"), order::toString);
  }

  /** A played leader, whose heartbeat stands. */
  private RawConnection leader() throws IOException {
    RawConnection leader = RawConnection.connect(endpoint);
    leader.send(new Hello(Node.GROUP, "b", 1).toFrame(CorrelationId.ofHello(0, "a"))).read();
    assertEquals(
        Frame.Kind.REPEATED, leader.send(request(Frame.Kind.REPEATED, STANDS)).read().kind());
    return leader;
  }

  /** A played follower, whose reply stands. */
  private RawConnection follower() throws IOException {
    RawConnection follower = new RawConnection(played.accept());
    follower.send(
        new Hello(Node.GROUP, "b", 1)
            .toFrame(CorrelationId.ofAnswerTo(follower.read().correlation())));
    endpoint.send(peer, Node.heartbeat(1), Node.TIMEOUT, new Beating());
    return follower.send(reply(Frame.Kind.REPEATED, follower.read()));
  }

  @Test
  @DisplayName(
      "An overloaded port processes a heartbeat acknowledgement without first handling all calls"
          + " that have timed out")
  void echoOvertakesTimeouts() throws Exception {
    try (RawConnection follower = follower()) {
      Frame beat = follower.read();
      endpoint
          .port()
          .loop()
          .execute(() -> {
            for (int call = 0; call < SLOW; call++) {
              endpoint.send(peer, Node.heartbeat(1), Duration.ofNanos(1), new Slow());
            }
            try {
              follower.send(Frame.echo(beat.correlation(), FIRST));
            } catch (IOException broken) {
              order.add(broken.toString());
            }
          });
      assertBeatPassed();
    }
  }

  @Test
  @DisplayName(
      "An overloaded port processes all frames received on a connection before handling the"
          + " connection's closure")
  void closeDoesNotOvertakeFrames() throws Exception {
    try (RawConnection leader = leader()) {
      leader.send(slowRequests().toArray(Frame[]::new)).endOutput();
      awaitWork();
    }
  }
}
