/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.socket.frame.CorrelationId;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.LongBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Design, section 4 rule 16, Repetition, against a follower that the test plays frame by frame. */
@DisplayName("The handling of batched heartbeat acknowledgements by a leader's transport")
class EchoAtLeaderTest {

  /** A repetition ends after 20 intervals without an echo, which a stall must not reach. */
  private static final Duration INTERVAL = Duration.ofMillis(300);

  private static final byte[] GRANTED =
      new WireCodec(Node.GROUP).encode(Node.granted(Node.heartbeat(1)));

  private ServerSocket played;
  private Member peer;
  private Node leader;
  private RawConnection follower;

  @BeforeEach
  void open() throws IOException {
    played = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    peer = Member.of("b", "127.0.0.1:" + played.getLocalPort());
    leader = Node.serve("a");
  }

  @AfterEach
  void close() throws IOException {
    leader.close();
    follower.close();
    played.close();
  }

  private void connect(LongUnaryOperator answerToHello) throws IOException {
    leader.transport.peersChanged(List.of(peer));
    follower = new RawConnection(played.accept());
    long hello = follower.read().correlation();
    follower.send(new Hello(Node.GROUP, "b", 1).toFrame(answerToHello.applyAsLong(hello)));
  }

  private Frame next(Frame.Kind kind) throws IOException {
    Frame frame = follower.read();
    return frame.kind() == kind ? frame : next(kind);
  }

  /** Sends a request whose reply is repeated, and returns its correlation id. */
  private long repeat(RepeatingReceiver receiver) throws IOException, TimeoutException {
    leader.transport.send(peer, Node.heartbeat(1), Node.TIMEOUT, receiver);
    long correlation = next(Frame.Kind.REPEATED).correlation();
    follower.send(new Frame(Frame.Kind.REPEATED, correlation, GRANTED));
    Await.until("it is repeated", () -> receiver.news.contains("repeated"));
    return correlation;
  }

  private Frame nextBeatOf(long... calls) throws IOException {
    Frame beat = next(Frame.Kind.BEAT);
    return beat.namedCalls().equals(LongBuffer.wrap(calls)) ? beat : nextBeatOf(calls);
  }

  private void echo(Frame beat, long bits) throws IOException {
    follower.send(Frame.echo(beat.correlation(), BitSet.valueOf(new long[] {bits})));
  }

  /** Returns when the leader has processed all that the follower has sent. */
  private void awaitProcessed() throws Exception {
    ReplyFuture reply = new ReplyFuture();
    leader.transport.send(peer, Node.heartbeat(1), Node.TIMEOUT, reply);
    follower.send(new Frame(Frame.Kind.REPLY, next(Frame.Kind.REQUEST).correlation(), GRANTED));
    assertEquals(Node.granted(Node.heartbeat(1)), reply.await());
  }

  @Test
  @DisplayName(
      "A leader's transport reports the heartbeats that an ECHO frame acknowledges, and quietly"
          + " stops resending unacknowledged ones")
  void countsSetBitsOnly() throws Exception {
    connect(CorrelationId::ofAnswerTo);
    RepeatingReceiver silent = new RepeatingReceiver(INTERVAL);
    RepeatingReceiver confirmed = new RepeatingReceiver(INTERVAL);

    echo(nextBeatOf(repeat(silent), repeat(confirmed)), 0b10);

    awaitProcessed();
    assertEquals(List.of(), silent.sentNanos);
    assertEquals(List.of("repeated", "no more"), silent.news);
    assertEquals(1, confirmed.sentNanos.size());
  }

  @Test
  @DisplayName(
      "A leader's transport reports a duplicated acknowledgement only once, with the time at"
          + " which the heartbeat was sent")
  void countsFromTheBeat() throws Exception {
    connect(CorrelationId::ofAnswerTo);
    RepeatingReceiver receiver = new RepeatingReceiver(INTERVAL);
    Frame beat = nextBeatOf(repeat(receiver));
    long arrivedNanos = System.nanoTime();

    echo(beat, 1);
    echo(beat, 1);

    awaitProcessed();
    assertEquals(1, receiver.sentNanos.size());
    assertTrue(arrivedNanos - receiver.sentNanos.getFirst() >= 0);
  }

  @Test
  @DisplayName(
      "The acknowledgement of one heartbeat batch does not confirm the heartbeat at the same"
          + " position in another batch")
  void bitConfirmsOnlyTheCallOfItsOwnBeat() throws Exception {
    connect(CorrelationId::ofAnswerTo);
    RepeatingReceiver earlier = new RepeatingReceiver(INTERVAL);
    Frame earlierBeat = nextBeatOf(repeat(earlier));
    earlier.end.run();
    RepeatingReceiver later = new RepeatingReceiver(INTERVAL);
    Frame laterBeat = nextBeatOf(repeat(later));

    echo(earlierBeat, 1);
    awaitProcessed();
    assertEquals(List.of(), later.sentNanos);

    echo(laterBeat, 1);
    awaitProcessed();
    assertEquals(1, later.sentNanos.size());
    assertEquals(List.of(), earlier.sentNanos);
  }

  @Test
  @DisplayName(
      "A leader's transport does not mistake its own BEAT frame for an acknowledgement when a"
          + " peer sends the frame back")
  void beatIsNoEcho() throws Exception {
    connect(CorrelationId::ofAnswerTo);
    RepeatingReceiver receiver = new RepeatingReceiver(INTERVAL);

    follower.send(nextBeatOf(repeat(receiver)));

    Await.until("the connection ends", () -> receiver.news.contains("no more"));
    assertEquals(List.of(), receiver.sentNanos);
  }

  @Test
  @DisplayName(
      "A leader's transport stops resending heartbeats to a follower that does not acknowledge"
          + " them")
  void endsRepetitionsWithoutEchoes() throws Exception {
    connect(CorrelationId::ofAnswerTo);
    RepeatingReceiver receiver = new RepeatingReceiver(Duration.ofMillis(1));

    repeat(receiver);

    Await.until("it ends", () -> receiver.news.contains("no more"));
    assertEquals(List.of(), receiver.sentNanos);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1L << 33, 1L << 34})
  @DisplayName(
      "A member refuses a peer whose answer to the hello lacks bit 33 or 34, and does not take the"
          + " peer for dead")
  void refusesPeerWithoutFeatures(long features) throws Exception {
    Future<Envelope> call =
        leader.transport.exchange(peer, new Envelope("a", 1, new byte[0]), Node.TIMEOUT);

    connect(hello -> hello | features);

    assertEquals(Frame.Kind.REFUSED, follower.read().kind());
    Throwable failure = assertThrows(ExecutionException.class, call::get).getCause();
    assertTrue(
        failure
            .getMessage()
            .endsWith("member 'b' runs a version that is no longer supported; upgrade it"),
        failure::toString);
    assertEquals(List.of(), List.copyOf(leader.suspicions));
  }
}
