/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.frame.CorrelationId;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Frames;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Design, section 4 rule 16, Repetition, against a leader that the test plays frame by frame. */
@DisplayName("The acknowledgement of batched heartbeats by a follower's transport")
class EchoAtFollowerTest {

  private static final Hello LEADER = new Hello(Node.GROUP, "a", 1);
  private static final byte[] HEARTBEAT = new WireCodec(Node.GROUP).encode(Node.heartbeat(1));
  private static final Reply GRANTED = Node.granted(Node.heartbeat(1));

  private final BlockingQueue<RequestHandler.Answer> answers = new LinkedBlockingQueue<>();

  /** The correlation ids of the repetitions that the handler has heard. */
  private final List<Long> heard = new CopyOnWriteArrayList<>();

  private Endpoint follower;
  private RawConnection leader;

  @BeforeEach
  void open() throws IOException {
    Member self = Member.of("b", FreePorts.nextAddress());
    follower = (Endpoint) Patient.transport().open(new TransportContext(Node.GROUP, self, 1));
    follower.serve(
        new RequestsOnly() {
          @Override
          public Reply handle(Request request, Origin origin) {
            return GRANTED;
          }

          @Override
          public void receive(Request request, Origin origin, Answer answer) {
            answers.add(answer);
          }
        });
    leader = RawConnection.connect(follower);
  }

  @AfterEach
  void close() throws IOException {
    leader.close();
    follower.close();
  }

  private void greet() throws IOException {
    Frame answer = leader.send(LEADER.toFrame(CorrelationId.ofHello(0, "b"))).read();
    assertTrue(CorrelationId.hasFeatures(answer.correlation()));
  }

  private RequestHandler.Answer offer(long correlation) throws Exception {
    leader.send(new Frame(Frame.Kind.REPEATED, correlation, HEARTBEAT));
    return answers.poll(Node.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private Runnable repeat(long correlation) throws Exception {
    return offer(correlation).replyAgain(GRANTED, () -> heard.add(correlation));
  }

  /** Sends a beat, and returns the positions that its echo confirms. */
  private List<Integer> beat(long... calls) throws IOException {
    Frame frame = leader.send(Frame.beat(7, calls)).read();
    while (frame.kind() != Frame.Kind.ECHO) {
      frame = leader.read();
    }
    assertEquals(7, frame.correlation());
    return frame.confirmedPositions().stream().boxed().toList();
  }

  @Test
  @DisplayName(
      "In a batch of resent heartbeats, a follower's transport skips heartbeats that are unknown"
          + " or whose reply was withdrawn")
  void confirmsNamedOnly() throws Exception {
    greet();
    repeat(1);
    repeat(2).run();
    repeat(3);
    repeat(4);

    assertEquals(List.of(0, 3), beat(1, 2, 99, 4));
    assertEquals(List.of(1L, 4L), heard);
  }

  @Test
  @DisplayName(
      "A follower's transport does not acknowledge a resent heartbeat if the handler withdraws its"
          + " reply while handling the heartbeat")
  void doesNotConfirmAReplyThatEndsDuringTheBeat() throws Exception {
    greet();
    AtomicReference<Runnable> end = new AtomicReference<>();
    end.set(offer(1).replyAgain(GRANTED, () -> end.get().run()));

    assertEquals(List.of(), beat(1));
  }

  @Test
  @DisplayName(
      "A follower's transport does not acknowledge resent heartbeats on a stream that a second"
          + " handshake has replaced")
  void doesNotConfirmAReplacedStream() throws Exception {
    greet();
    repeat(1);

    leader.send(LEADER.toFrame(CorrelationId.ofHello(1, "b")));
    while (leader.read().kind() != Frame.Kind.HELLO) {
      assertEquals(List.of(), heard);
    }

    assertEquals(List.of(), beat(1));
  }

  @Test
  @DisplayName(
      "A late reply on a closed stream does not make a follower's transport route another stream's"
          + " heartbeats to the closed stream")
  void beatsOfOthersDoNotReachAClosedStream() throws Exception {
    greet();
    RequestHandler.Answer late = offer(1);
    leader.send(Frame.endOfStream(0, "left"), LEADER.toFrame(CorrelationId.ofHello(1, "b")));
    long other = CorrelationId.of(1, 2);
    repeat(other);

    late.replyAgain(GRANTED, () -> heard.add(1L));

    assertEquals(List.of(0), beat(other));
    assertEquals(List.of(other), heard);
  }

  @Test
  @DisplayName(
      "A follower's transport does not acknowledge a resent heartbeat that it has already refused")
  void doesNotConfirmARefusedRequest() throws Exception {
    greet();
    RequestHandler.Answer answer = offer(1);
    answer.refuse("refused first");
    answer.replyAgain(GRANTED, () -> heard.add(1L));

    assertEquals(List.of(), beat(1));
  }

  @Test
  @DisplayName(
      "A follower's transport sends ordinary replies to a caller that expects no particular member,"
          + " and does not acknowledge that caller's BEAT frames")
  void repeatsNothingWithoutFeatures() throws Exception {
    assertEquals(Frames.SHARES, leader.send(LEADER.toFrame(Frames.SHARES)).read().correlation());

    repeat(1);

    assertEquals(Frame.Kind.REPLY, leader.read().kind());
    leader.send(Frame.beat(7));
    assertThrows(IOException.class, leader::read);
    assertEquals(List.of(), heard);
  }

  @Test
  @DisplayName("A member ignores bits 33 to 47 of a hello, and does not return them in its answer")
  void reservedBits() throws Exception {
    long hello = CorrelationId.ofHello(0, "b");

    Frame answer = leader.send(LEADER.toFrame(hello | 0x7FFFL << 33)).read();

    assertEquals(Frame.Kind.HELLO, answer.kind());
    assertEquals(hello | 3L << 33, answer.correlation());
  }
}
