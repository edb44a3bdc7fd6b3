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
final class Incoming extends Link {

  private static final String CLOSED = "the transport is closed";

  /** A decoded request takes so much beyond its bytes: 255 members of a few bytes each. */
  private static final long DECODED_BYTES = 40 << 10;

  /** A request takes so much that is hardly more than its header. */
  private static final long REQUEST_BYTES = 1 << 10;

  /** A member or operator of the other side, and the member here that it talks with. */
  final class Talk {

    private final int number;
    private final Endpoint endpoint;
    private final Hello hello;
    private final RequestHandler.Origin origin;

    private Talk(int number, Endpoint endpoint, Hello hello, Optional<Proof> proof) {
      this.number = number;
      this.endpoint = endpoint;
      this.hello = hello;
      this.origin =
          new RequestHandler.Origin(Address.text(remote()), loopback, hello.speaker(proof));
    }

    boolean isWith(String memberId) {
      return hello.memberId().equals(memberId);
    }

    private boolean isOn(Incoming connection) {
      return Incoming.this == connection;
    }

    /** The member here leaves the connection; others may go on with it. On the loop's thread. */
    void leave() {
      if (talks.size() == 1) {
        close(new IOException(CLOSED));
      } else {
        end(false);
        say(Frame.endOfStream(number, CLOSED));
      }
    }

    private void end(boolean byOtherSide) {
      talks.remove(number);
      repeatedReplies.removeStream(number);
      endpoint.talks.remove(this);
      if (byOtherSide && !hello.isOperator()) {
        endpoint.parted(hello);
      }
    }
  }

  /**
   * The first member or operator of the other side that has greeted; others may share its place.
   */
  Optional<Hello> greeter = Optional.empty();

  private final RepeatedReplies repeatedReplies = new RepeatedReplies(this::say);

  /** Whether the first hello came from a caller that counts only what an echo confirms. */
  private boolean repeats;

  /** By the numbers under which the other side has greeted, see {@link Trunk}. */
  private final Map<Integer, Talk> talks = new HashMap<>();

  Incoming(Port port, SocketChannel channel) throws IOException {
    super(port, channel, Optional.empty());
  }

  void begin() {
    accepted();
    if (hasConnected()) {
      port.admission.enter(this);
    }
  }

  @Override
  void secured() throws ProtocolException {
    port.requireProof(this);
  }

  @Override
  void take(Frame frame) throws IOException {
    if (frame.kind == Frame.Kind.BEAT && repeats) {
      requireReader(sendNow(repeatedReplies.echo(frame)));
      return;
    }
    int number = isGreeting() ? 0 : CorrelationId.stream(frame.correlation);
    Talk talk = talks.get(number);
    if (isGreeting()) {
      greet(frame, 0);
    } else if (talk == null && frame.kind == Frame.Kind.HELLO) {
      try {
        greet(frame, number);
      } catch (ProtocolException wrong) {
        say(Frame.refused(frame.correlation, wrong.told));
      }
    } else if (talk == null) {
      // The other side has not learned that the member here has left.
      if (!frame.endsStream()) {
        say(Frame.endOfStream(number, CLOSED));
      }
    } else if (frame.endsStream()) {
      talk.end(true);
    } else if (frame.kind == Frame.Kind.REFUSED) {
      repeatedReplies.remove(frame.correlation);
    } else {
      request(frame, talk);
    }
  }

  private void greet(Frame frame, int number) throws IOException {
    Hello hello = Hello.read(frame);
    Endpoint endpoint = port.endpointOf(hello.group());
    Optional<Proof> proof = proof(endpoint.own.group());
    Hello.requireProof(proof, endpoint.own, Optional.empty());
    hello.requireSpeaksWith(endpoint.own, proof);
    if (CorrelationId.expectsAnother(frame.correlation, endpoint.own.memberId())) {
      throw endpoint.own.notTheExpectedMember();
    }
    if (!endpoint.serves) {
      endpoint.whenServing(() -> takeAgain(frame));
      return;
    }
    long answerId = CorrelationId.ofAnswerTo(frame.correlation);
    if (isGreeting()) {
      boolean known = proof.isPresent() || endpoint.knows(hello.memberId());
      Side claimed = known ? Side.MEMBER : Side.UNKNOWN_MEMBER;
      port.admission.join(this, hello, hello.isOperator() ? Side.OPERATOR : claimed);
      endpoint.refusals.accepted();
      repeats = CorrelationId.agreesToRepeat(answerId);
    }
    // One conversation with each member here: a stranger can greet without end.
    for (Talk former : List.copyOf(endpoint.talks)) {
      if (former.isOn(this)) {
        former.end(false);
        say(Frame.endOfStream(former.number, "a later hello has replaced it"));
      }
    }
    say(endpoint.answerTo(hello, proof.isPresent()).toFrame(answerId));
    Talk talk = new Talk(number, endpoint, hello, proof);
    talks.put(number, talk);
    endpoint.talks.add(talk);
    if (!hello.isOperator()) {
      endpoint.met(hello, proof.isPresent());
    }
  }

  private void request(Frame frame, Talk with) throws IOException {
    if (frame.kind != Frame.Kind.REQUEST && frame.kind != Frame.Kind.REPEATED) {
      throw new ProtocolException("frame is %s; expected REQUEST".formatted(frame.kind));
    }
    if (!(frame.message(with.endpoint.codec) instanceof Request request)) {
      throw new ProtocolException("message is no request");
    }
    long length = frame.body.length;
    long size = REQUEST_BYTES + length + Math.min(8 * length, DECODED_BYTES);
    Optional<Limit> exceeded = requests.take(1);
    if (exceeded.isEmpty()) {
      exceeded = bytes.take(size);
      if (exceeded.isPresent()) {
        requests.giveBack(1);
      }
    }
    if (exceeded.isPresent()) {
      refuse(frame, exceeded.get());
      return;
    }
    Pending answer = new Pending(frame, size, with);
    try {
      with.endpoint.handler.orElseThrow().receive(request, with.origin, answer);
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
    port.refusals.refusedRequest(exceeded, remoteHost(), reason);
    say(Frame.refused(frame.correlation, reason + "; ask again later"));
  }

  /** A request that has no reply yet. */
  private final class Pending implements RequestHandler.Answer {
    private final long correlation;
    private final boolean repeated;
    private final long size;
    private final Talk with;
    private final AtomicBoolean given = new AtomicBoolean();

    Pending(Frame request, long size, Talk with) {
      this.correlation = request.correlation;
      this.repeated = repeats && request.kind == Frame.Kind.REPEATED;
      this.size = size;
      this.with = with;
    }

    @Override
    public void reply(Reply reply) {
      give(new Frame(Frame.Kind.REPLY, correlation, with.endpoint.codec.encode(reply)));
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
      Frame frame = new Frame(Frame.Kind.REPEATED, correlation, with.endpoint.codec.encode(reply));
      if (!complete()) {
        return () -> {};
      }
      // Before the reply leaves, so that the first beat finds the entry.
      Runnable end = repeatedReplies.add(correlation, again);
      say(frame);
      return end;
    }

    @Override
    public void refuse(String reason) {
      give(Frame.refused(correlation, reason));
    }

    @Override
    public void workOut(RequestHandler.Work work) {
      with.endpoint.work(() -> workedOut(work), () -> refuse(CLOSED));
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
      Log.SHARED.warning("The handler failed on a request from " + with.origin.address(), failed);
      refuse("the member failed to work on it");
    }

    private void give(Frame frame) {
      if (complete()) {
        say(frame);
      }
    }

    /** Releases the quota of the request. Returns false if it has been answered already. */
    private boolean complete() {
      boolean first = given.compareAndSet(false, true);
      if (first) {
        bytes.giveBack(size);
        requests.giveBack(1);
      }
      return first;
    }
  }

  private void say(Frame frame) {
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
  void ended(IOException reason) {
    port.admission.leave(this);
    if (reason instanceof ProtocolException wrong) {
      port.refusals.turnedAway(remoteHost(), wrong);
    } else if (talks.isEmpty()) {
      Log.SHARED.add(Level.DEBUG, "A connection ended before its handshake did: %s", reason);
    }
  }

  @Override
  boolean tellNext(IOException reason, boolean byOtherSide) {
    Iterator<Talk> left = talks.values().iterator();
    if (left.hasNext()) {
      left.next().end(byOtherSide);
    }
    return !talks.isEmpty();
  }
}
