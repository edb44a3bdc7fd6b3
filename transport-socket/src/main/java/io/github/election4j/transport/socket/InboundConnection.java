/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.transport.socket.CertificateNames.Proof;
import io.github.election4j.transport.socket.Options.Limit;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A connection that another process has made. When a member of it has greeted, each request that
 * comes is handed to the handler at once, and replies go out in whatever order they are given.
 */
final class InboundConnection extends Connection {

  private static final String CLOSED = "the transport is closed";

  /** A decoded request takes so much beyond its bytes: 255 members of a few bytes each. */
  private static final long DECODED_BYTES = 40 << 10;

  /** A request takes so much that is hardly more than its header. */
  private static final long REQUEST_BYTES = 1 << 10;

  /** A member or operator of the other side, and the member here that it talks with. */
  final class ServerStream {

    private final int number;
    private final Endpoint endpoint;
    private final Hello hello;
    private final RequestHandler.Origin origin;

    private ServerStream(int number, Endpoint endpoint, Hello hello, Optional<Proof> proof) {
      this.number = number;
      this.endpoint = endpoint;
      this.hello = hello;
      this.origin =
          new RequestHandler.Origin(Address.text(remote()), loopback, hello.speaker(proof));
    }

    boolean isWith(String memberId) {
      return hello.memberId().equals(memberId);
    }

    private boolean isOn(InboundConnection connection) {
      return InboundConnection.this == connection;
    }

    /** The member here leaves the connection; others may go on with it. On the loop's thread. */
    void close() {
      if (streams.size() == 1) {
        InboundConnection.this.close(new IOException(CLOSED));
      } else {
        end(false);
        sendOrClose(Frame.endOfStream(number, CLOSED));
      }
    }

    private void end(boolean byOtherSide) {
      streams.remove(number);
      repeatedReplies.removeStream(number);
      endpoint.serverStreams.remove(this);
      if (byOtherSide && !hello.isOperator()) {
        endpoint.onInboundLost(hello);
      }
    }
  }

  /**
   * The first member or operator of the other side that has greeted; others may share its place.
   */
  Optional<Hello> firstHello = Optional.empty();

  private final RepeatedReplies repeatedReplies = new RepeatedReplies(this::sendOrClose);

  /** Whether the first hello came from a caller that counts only what an echo confirms. */
  private boolean repeats;

  /** By the numbers under which the other side has greeted, see {@link OutboundConnection}. */
  private final Map<Integer, ServerStream> streams = new HashMap<>();

  InboundConnection(Port port, SocketChannel channel) throws IOException {
    super(port, channel, Optional.empty());
  }

  void begin() {
    accepted();
    if (hasConnected()) {
      port.admission.enter(this);
    }
  }

  @Override
  void onReadyForHello() throws ProtocolException {
    port.requireProof(this);
  }

  @Override
  void onFrame(Frame frame) throws IOException {
    if (frame.kind == Frame.Kind.BEAT && repeats) {
      requireReader(sendNow(repeatedReplies.echo(frame)));
      return;
    }
    int number = awaitsHello() ? 0 : CorrelationId.stream(frame.correlation);
    ServerStream stream = streams.get(number);
    if (awaitsHello()) {
      onHello(frame, 0);
    } else if (stream == null && frame.kind == Frame.Kind.HELLO) {
      try {
        onHello(frame, number);
      } catch (ProtocolException violation) {
        sendOrClose(Frame.refused(frame.correlation, violation.textForPeer));
      }
    } else if (stream == null) {
      // The other side has not learned that the member here has left.
      if (!frame.endsStream()) {
        sendOrClose(Frame.endOfStream(number, CLOSED));
      }
    } else if (frame.endsStream()) {
      stream.end(true);
    } else if (frame.kind == Frame.Kind.REFUSED) {
      repeatedReplies.remove(frame.correlation);
    } else {
      onRequest(frame, stream);
    }
  }

  private void onHello(Frame frame, int number) throws IOException {
    Hello hello = Hello.read(frame);
    Endpoint endpoint = port.endpointOf(hello.group());
    Optional<Proof> proof = proof(endpoint.own.group());
    Hello.requireProof(proof, endpoint.own, Optional.empty());
    hello.requireAcceptable(endpoint.own, proof);
    if (CorrelationId.expectsAnother(frame.correlation, endpoint.own.memberId())) {
      throw endpoint.own.notTheExpectedMember();
    }
    if (!endpoint.serves) {
      endpoint.whenServing(() -> onDeferredFrame(frame));
      return;
    }
    long answerId = CorrelationId.ofAnswerTo(frame.correlation);
    if (awaitsHello()) {
      boolean known = proof.isPresent() || endpoint.knows(hello.memberId());
      PeerKind claimed = known ? PeerKind.MEMBER : PeerKind.UNKNOWN_MEMBER;
      port.admission.join(this, hello, hello.isOperator() ? PeerKind.OPERATOR : claimed);
      endpoint.rejections.accepted();
      repeats = CorrelationId.agreesToRepeat(answerId);
    }
    // One conversation with each member here: a stranger can greet without end.
    for (ServerStream former : List.copyOf(endpoint.serverStreams)) {
      if (former.isOn(this)) {
        former.end(false);
        sendOrClose(Frame.endOfStream(former.number, "a later hello has replaced it"));
      }
    }
    sendOrClose(endpoint.answerTo(hello, proof.isPresent()).toFrame(answerId));
    ServerStream stream = new ServerStream(number, endpoint, hello, proof);
    streams.put(number, stream);
    endpoint.serverStreams.add(stream);
    if (!hello.isOperator()) {
      endpoint.onInboundHello(hello, proof.isPresent());
    }
  }

  private void onRequest(Frame frame, ServerStream stream) throws IOException {
    if (frame.kind != Frame.Kind.REQUEST && frame.kind != Frame.Kind.REPEATED) {
      throw new ProtocolException("frame is %s; expected REQUEST".formatted(frame.kind));
    }
    if (!(frame.message(stream.endpoint.codec) instanceof Request request)) {
      throw new ProtocolException("message is no request");
    }
    long length = frame.body.length;
    long size = REQUEST_BYTES + length + Math.min(8 * length, DECODED_BYTES);
    Optional<Limit> exceeded = requests.tryAcquire(1);
    if (exceeded.isEmpty()) {
      exceeded = bytes.tryAcquire(size);
      if (exceeded.isPresent()) {
        requests.release(1);
      }
    }
    if (exceeded.isPresent()) {
      refuse(frame, exceeded.get());
      return;
    }
    PendingRequest answer = new PendingRequest(frame, size, stream);
    try {
      stream.endpoint.handler.orElseThrow().receive(request, stream.origin, answer);
    } catch (RuntimeException | Error failed) {
      answer.fail(failed);
    }
  }

  private void refuse(Frame frame, Limit exceeded) {
    String reason =
        switch (exceeded) {
          case REQUESTS_OF_CONNECTION ->
              "too many requests of this connection are being worked on already";
          case REQUESTS -> "too many requests are being worked on already";
          default -> "too much is waiting already";
        };
    port.rejections.refusedRequest(exceeded, remoteHost(), reason);
    sendOrClose(Frame.refused(frame.correlation, reason + "; ask again later"));
  }

  /** A request that has no reply yet. */
  private final class PendingRequest implements RequestHandler.Answer {
    private final long correlation;
    private final boolean repeated;
    private final long size;
    private final ServerStream stream;
    private final AtomicBoolean answered = new AtomicBoolean();

    PendingRequest(Frame request, long size, ServerStream stream) {
      this.correlation = request.correlation;
      this.repeated = repeats && request.kind == Frame.Kind.REPEATED;
      this.size = size;
      this.stream = stream;
    }

    @Override
    public void reply(Reply reply) {
      answer(new Frame(Frame.Kind.REPLY, correlation, stream.endpoint.codec.encode(reply)));
    }

    @Override
    public boolean isRepeated() {
      return repeated;
    }

    @Override
    public Runnable replyAgain(Reply reply, Runnable again) {
      if (!repeated) {
        reply(reply);
        return () -> {};
      }
      Frame frame =
          new Frame(Frame.Kind.REPEATED, correlation, stream.endpoint.codec.encode(reply));
      if (!complete()) {
        return () -> {};
      }
      // Before the reply leaves, so that the first beat finds the entry.
      Runnable end = repeatedReplies.add(correlation, again);
      sendOrClose(frame);
      return end;
    }

    @Override
    public void refuse(String reason) {
      answer(Frame.refused(correlation, reason));
    }

    @Override
    public void workOut(RequestHandler.Work work) {
      stream.endpoint.work(() -> workedOut(work), () -> refuse(CLOSED));
    }

    private void workedOut(RequestHandler.Work work) {
      try {
        reply(work.reply());
      } catch (RequestRefusedException refused) {
        refuse(Failures.describe(refused));
      } catch (RuntimeException | Error failed) {
        fail(failed);
      }
    }

    void fail(Throwable failed) {
      Log.SHARED.warning("The handler failed on a request from " + stream.origin.address(), failed);
      refuse("the member failed to work on it");
    }

    private void answer(Frame frame) {
      if (complete()) {
        sendOrClose(frame);
      }
    }

    /** Releases the quota of the request. Returns false if it has been answered already. */
    private boolean complete() {
      boolean first = answered.compareAndSet(false, true);
      if (first) {
        bytes.release(size);
        requests.release(1);
      }
      return first;
    }
  }

  private void sendOrClose(Frame frame) {
    requireReader(send(frame));
  }

  /** A side that sends requests and does not read the replies is given up. */
  private void requireReader(boolean taken) {
    if (!taken && isOpen()) {
      close(
          new ProtocolException(
              Limit.BYTES_OF_CONNECTION, "it does not read the replies that it asks for"));
    }
  }

  @Override
  void onClosed(IOException reason) {
    port.admission.leave(this);
    if (reason instanceof ProtocolException violation) {
      port.rejections.turnedAway(remoteHost(), violation);
    } else if (streams.isEmpty()) {
      Log.SHARED.add(Level.DEBUG, "A connection ended before its handshake did: %s", reason);
    }
  }

  @Override
  boolean closeNextStream(IOException reason, boolean byOtherSide) {
    Iterator<ServerStream> left = streams.values().iterator();
    if (left.hasNext()) {
      left.next().end(byOtherSide);
    }
    return !streams.isEmpty();
  }
}
