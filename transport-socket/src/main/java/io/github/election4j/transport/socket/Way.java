/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.transport.socket.CertificateNames.Proof;
import io.github.election4j.transport.socket.ProtocolException.Fault;
import io.github.election4j.wire.Message;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The way of one member to a peer: an attempt to reach it at one of the places of its address, and
 * the conversation that comes of it, on a {@link Trunk} that other members of this process may use
 * too. On the loop's thread, but for {@link #send} and the end of calls.
 */
final class Way implements Peer.State {

  private final Endpoint endpoint;
  private final Peer peer;
  final Address address;
  final Deadline deadline;
  private final EventLoop.Alarm alarm;

  private final Deque<InetSocketAddress> candidates = new ArrayDeque<>();
  private final Set<InetSocketAddress> tried = new HashSet<>();
  private Optional<IOException> failure = Optional.empty();

  private Optional<Trunk> trunk = Optional.empty();

  /** Its stream number on the trunk. */
  private int number;

  private Optional<Hello> greeting = Optional.empty();

  private long madeAtNanos;
  private volatile boolean made;

  /** Those that have no reply, by the lower part of their correlation ids. */
  private final Map<Long, Call> calls = new ConcurrentHashMap<>();

  private volatile Optional<IOException> end = Optional.empty();

  /** Has until the deadline to meet the peer. */
  Way(Endpoint endpoint, Peer peer, Address address) {
    this.endpoint = endpoint;
    this.peer = peer;
    this.address = address;
    this.deadline = Deadline.after(endpoint.port.options.patience().connect());
    this.alarm = endpoint.port.loop.at(deadline, this::timeUp);
  }

  private void timeUp() {
    fail(new SocketTimeoutException("the connection could not be made in time"));
  }

  /** The place that is tried, or was reached. */
  InetSocketAddress where() {
    return candidates.getFirst();
  }

  Hello greeting() {
    return greeting.orElseThrow();
  }

  boolean hasGreeted() {
    return greeting.isPresent();
  }

  /** Whether requests can go out. From any thread. */
  boolean isMade() {
    return made;
  }

  long lastedNanos() {
    return System.nanoTime() - madeAtNanos;
  }

  boolean isUsed() {
    return !calls.isEmpty();
  }

  /** The name of the peer stands for these places: all are tried in turn. */
  void found(List<InetSocketAddress> places) {
    endpoint.noted(places);
    candidates.addAll(places);
    tryNext();
  }

  private void tryNext() {
    if (end.isPresent()) {
      return;
    }
    if (candidates.isEmpty()) {
      fail(
          failure.isPresent()
              ? failure.get()
              : new IOException("no address stands behind the name"));
    } else {
      Trunk.connect(endpoint.port, this, deadline.share(candidates.size()));
    }
  }

  void fail(IOException reason) {
    leave(reason);
    peer.notMade(reason, tried);
  }

  void joins(Trunk connection, int streamNumber) {
    trunk = Optional.of(connection);
    number = streamNumber;
  }

  int number() {
    return number;
  }

  private Optional<Proof> proof() {
    return trunk.orElseThrow().proof(endpoint.own.group());
  }

  /** Says who this side is, if the other side has proved to be the peer where it must. */
  void greet() throws ProtocolException {
    Hello.requireProof(proof(), endpoint.own, Optional.of(peer.member.id()));
    Frame hello = endpoint.own.toFrame(CorrelationId.ofHello(number, peer.member.id()));
    boolean unused = trunk.orElseThrow().send(hello);
  }

  void greeted(Frame frame) throws ProtocolException {
    greeting =
        Optional.of(Hello.answered(frame, endpoint.own, Optional.of(peer.member.id()), proof()));
  }

  /** Calls can pass, and those that have waited do. */
  void made() {
    endpoint.port.loop.cancel(alarm);
    madeAtNanos = System.nanoTime();
    List<Call> waiting = List.copyOf(calls.values());
    made = true;
    peer.made(this);
    for (Call call : waiting) {
      write(call);
    }
  }

  /**
   * Sends a request without blocking, from any thread. On the loop's thread also before the way is
   * made: then the request waits for that.
   */
  void send(Call call) {
    call.limit();
    long callNumber = endpoint.port.nextCallNumber();
    calls.put(callNumber, call);
    call.waitsAt(this, callNumber);
    // Read after the call is in the map: failCalls() writes, then goes through the map.
    if (end.isPresent()) {
      call.fail(end.get());
    } else if (made) {
      write(call);
    }
  }

  private void write(Call call) {
    byte[] request = endpoint.codec.encode(call.request);
    boolean stands = call.repeatEvery().isPositive() && trunk.orElseThrow().takesMore();
    Frame.Kind kind = stands ? Frame.Kind.STANDING : Frame.Kind.REQUEST;
    if (!trunk
        .orElseThrow()
        .send(new Frame(kind, CorrelationId.of(number, call.number), request))) {
      call.fail(new IOException("the connection ended, or takes no more: the peer does not read"));
    }
  }

  void forget(Call call) {
    calls.remove(call.number);
    if (peer.isTemporary()) {
      endpoint.port.loop.execute(peer::closeIfUnused);
    }
  }

  void late(Call call) {
    trunk.ifPresent(connection -> connection.late(call.begunNanos));
  }

  void take(Frame frame) throws IOException {
    Optional<Call> call = Optional.ofNullable(calls.get(CorrelationId.call(frame.correlation)));
    if (frame.kind == Frame.Kind.REFUSED) {
      if (frame.correlation == 0) {
        throw new IOException("it refuses this connection: " + frame.reason());
      }
      call.ifPresent(
          waiting -> waiting.fail(new IOException("it gives no reply: " + frame.reason())));
      trunk.orElseThrow().repeatNoMore(frame.correlation);
    } else if (frame.kind != Frame.Kind.REPLY && frame.kind != Frame.Kind.STANDING) {
      throw new ProtocolException("frame is %s; expected a reply".formatted(frame.kind));
    } else if (call.isPresent()) {
      replied(call.get(), frame);
    } else if (frame.kind == Frame.Kind.STANDING) {
      boolean unused = trunk.orElseThrow().send(Frame.refused(frame.correlation, "it is late"));
    }
  }

  // ---- calls that are repeated

  /** Ends its repetition for this side. From any thread. */
  private void takeBack(Call call) {
    long correlation = CorrelationId.of(number, call.number);
    if (trunk.orElseThrow().standing.remove(correlation) != null) {
      boolean unused = trunk.orElseThrow().send(Frame.refused(correlation, "it was taken back"));
    }
  }

  /** A wrong reply ends the call, and the connection too. */
  private void replied(Call call, Frame frame) throws ProtocolException {
    try {
      Reply reply = read(endpoint.codec, frame, call.request);
      if (frame.kind == Frame.Kind.STANDING) {
        trunk.orElseThrow().repeat(frame.correlation, call);
        call.succeed(reply, Optional.of(() -> takeBack(call)));
      } else {
        call.succeed(reply, Optional.empty());
      }
    } catch (ProtocolException wrong) {
      call.fail(wrong);
      throw wrong;
    }
  }

  /**
   * The reply in a frame. Which members' reply answers which request is for the engine to judge.
   */
  static Reply read(WireCodec codec, Frame frame, Request request) throws ProtocolException {
    Message message = frame.message(codec);
    if (message instanceof Reply reply
        && reply instanceof PeerReply == request instanceof PeerRequest) {
      return reply;
    }
    throw new ProtocolException(
        "it answered %s with %s"
            .formatted(request.getClass().getSimpleName(), message.getClass().getSimpleName()));
  }

  /** Leaves the connection, or the attempt to make one, and fails its calls. */
  void leave(IOException reason) {
    endpoint.port.loop.cancel(alarm);
    if (trunk.isPresent()) {
      trunk.get().leave(this, reason);
    }
    failCalls(reason);
  }

  private void failCalls(IOException reason) {
    end = Optional.of(reason);
    for (Call call : List.copyOf(calls.values())) {
      call.fail(reason);
    }
    if (trunk.isPresent()) {
      trunk.get().repeatNone(number());
    }
  }

  /** There is no connection for it, or none was made. */
  void ended(IOException reason, boolean byOtherSide) {
    if (hasGreeted()) {
      failCalls(reason);
      peer.lost(this, reason, byOtherSide);
      return;
    }
    if (reason instanceof ProtocolException stranger && !isExpected(stranger)) {
      endpoint.refusals.turnedAway(address.toString(), stranger);
    }
    tried.add(candidates.remove());
    // A refusal says that nobody is there only if no other place says more.
    if (failure.isEmpty() || failure.get() instanceof ConnectException) {
      failure = Optional.of(reason);
    }
    tryNext();
  }

  /** A process may go on without a member of this group, or not have started it yet. */
  private boolean isExpected(ProtocolException reason) {
    return reason.fault == Fault.GROUP && (peer.contact.met || peer.isNew());
  }

  /**
   * A request and the receiver of its reply. It ends once: with the reply, a failure or its
   * timeout, whichever comes first. Any thread may call.
   */
  static final class Call implements Runnable {

    private static final String RECEIVER_FAILED = "The receiver of a reply failed";

    final Member member;
    final Request request;
    final long begunNanos = System.nanoTime();
    private final Deadline deadline;
    private final ReplyReceiver receiver;
    private final EventLoop loop;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile EventLoop.Alarm timeout = EventLoop.Alarm.NONE;

    /** Where it waits for its reply, and under which number. */
    private volatile Optional<Way> way = Optional.empty();

    private volatile long number;

    /** When the reply came that stands. */
    private long standsSinceNanos;

    Call(
        Member member, Request request, Deadline deadline, ReplyReceiver receiver, EventLoop loop) {
      this.member = member;
      this.request = request;
      this.deadline = deadline;
      this.receiver = receiver;
      this.loop = loop;
    }

    private void limit() {
      // As a task, since a thousand calls may run out together, and a beat would wait behind them.
      timeout = loop.at(deadline, () -> loop.execute(this));
    }

    boolean isOver() {
      return over.get();
    }

    void waitsAt(Way connection, long callNumber) {
      number = callNumber;
      way = Optional.of(connection);
      // Read after the way is set: end() sets, then reads it.
      if (isOver()) {
        connection.forget(this);
      }
    }

    Duration repeatEvery() {
      return receiver.repeatEvery();
    }

    /** Takes what ends the repetition, if the reply stands. */
    void succeed(Reply reply, Optional<Runnable> endOfRepetition) {
      if (!end()) {
        return;
      }
      standsSinceNanos = System.nanoTime();
      if (endOfRepetition.isPresent()) {
        tell(to -> to.replied(reply, endOfRepetition.get()));
      } else {
        tell(to -> to.replied(reply));
      }
    }

    /** A beat that was sent before the reply came may have met a member that did not repeat it. */
    void repliedAgain(long sentNanos) {
      try {
        // Without a lambda, which each beat would make for each election.
        if (sentNanos - standsSinceNanos >= 0) {
          receiver.repliedAgain(sentNanos);
        }
      } catch (RuntimeException | Error failed) {
        Log.SHARED.warning(RECEIVER_FAILED, failed);
      }
    }

    void repliesNoMore() {
      tell(ReplyReceiver::repliesNoMore);
    }

    @Override
    public void run() {
      if (!isOver() && way.isPresent()) {
        way.get().late(this);
      }
      fail(new SocketTimeoutException("no reply came in time"));
    }

    void fail(IOException reason) {
      if (!end()) {
        return;
      }
      tell(to -> to.failed(new CallFailedException(member, reason)));
    }

    private boolean end() {
      boolean first = over.compareAndSet(false, true);
      if (first) {
        loop.cancel(timeout);
        if (way.isPresent()) {
          way.get().forget(this);
        }
      }
      return first;
    }

    /** Cheap until somebody reads it: a peer that ends fails a call of each election. */
    private static final class CallFailedException extends IOException {

      private static final long serialVersionUID = 1L;

      private final String id;
      private final String address;

      CallFailedException(Member member, IOException reason) {
        super(null, reason);
        id = member.id();
        address = member.address();
      }

      @Override
      public String getMessage() {
        return "call of member '%s' at %s failed: %s"
            .formatted(id, address, Failures.describe(Objects.requireNonNull(getCause())));
      }

      @Override
      public Throwable fillInStackTrace() {
        return this;
      }
    }

    private void tell(Consumer<ReplyReceiver> result) {
      try {
        result.accept(receiver);
      } catch (RuntimeException | Error failed) {
        Log.SHARED.warning(RECEIVER_FAILED, failed);
      }
    }
  }
}
