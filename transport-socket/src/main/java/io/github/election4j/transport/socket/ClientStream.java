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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The way of one member to a peer: an attempt to reach it at one of the places of its address, and
 * the conversation that comes of it, on a {@link OutboundConnection} that other members of this
 * process may use too. On the loop's thread, but for {@link #send} and the end of calls.
 */
final class ClientStream implements PeerConnector.State {

  private final Endpoint endpoint;
  private final PeerConnector peer;
  final Address address;
  final Deadline deadline;
  private final EventLoop.Timer timer;

  private final Deque<InetSocketAddress> candidates = new ArrayDeque<>();
  private final Set<InetSocketAddress> tried = new HashSet<>();
  private Optional<IOException> failure = Optional.empty();

  private Optional<OutboundConnection> connection = Optional.empty();

  /** Its stream number on the trunk. */
  private int number;

  private Optional<Hello> peerHello = Optional.empty();

  private long openedNanos;
  private volatile boolean open;

  /** Those that have no reply, by the lower part of their correlation ids. */
  private final Map<Long, Call> calls = new ConcurrentHashMap<>();

  private volatile Optional<IOException> end = Optional.empty();

  /** Has until the deadline to meet the peer. */
  ClientStream(Endpoint endpoint, PeerConnector peer, Address address) {
    this.endpoint = endpoint;
    this.peer = peer;
    this.address = address;
    this.deadline = Deadline.after(endpoint.port.options.timeouts().connect());
    this.timer = endpoint.port.loop.schedule(deadline, this::onConnectTimeout);
  }

  private void onConnectTimeout() {
    fail(new SocketTimeoutException("the connection could not be made in time"));
  }

  /** The place that is tried, or was reached. */
  InetSocketAddress socketAddress() {
    return candidates.getFirst();
  }

  Hello peerHello() {
    return peerHello.orElseThrow();
  }

  boolean hasPeerHello() {
    return peerHello.isPresent();
  }

  /** Whether requests can go out. From any thread. */
  boolean isOpen() {
    return open;
  }

  long lastedNanos() {
    return System.nanoTime() - openedNanos;
  }

  boolean isUsed() {
    return !calls.isEmpty();
  }

  /** The name of the peer stands for these places: all are tried in turn. */
  void onResolved(List<InetSocketAddress> places) {
    endpoint.warnIfUnreachable(places);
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
      OutboundConnection.connect(endpoint.port, this, deadline.share(candidates.size()));
    }
  }

  void fail(IOException reason) {
    close(reason);
    peer.onConnectFailed(reason, tried);
  }

  void attach(OutboundConnection connection, int streamNumber) {
    this.connection = Optional.of(connection);
    number = streamNumber;
  }

  int number() {
    return number;
  }

  private Optional<Proof> proof() {
    return connection.orElseThrow().proof(endpoint.own.group());
  }

  /** Says who this side is, if the other side has proved to be the peer where it must. */
  void sendHello() throws ProtocolException {
    Hello.requireProof(proof(), endpoint.own, Optional.of(peer.member.id()));
    Frame hello = endpoint.own.toFrame(CorrelationId.ofHello(number, peer.member.id()));
    boolean unused = connection.orElseThrow().send(hello);
  }

  void onHello(Frame frame) throws ProtocolException {
    peerHello =
        Optional.of(Hello.readAnswer(frame, endpoint.own, Optional.of(peer.member.id()), proof()));
  }

  /** Calls can pass, and those that have waited do. */
  void open() {
    endpoint.port.loop.cancel(timer);
    openedNanos = System.nanoTime();
    List<Call> waiting = List.copyOf(calls.values());
    open = true;
    peer.onOpened(this);
    for (Call call : waiting) {
      write(call);
    }
  }

  /**
   * Sends a request without blocking, from any thread. On the loop's thread also before the way is
   * made: then the request waits for that.
   */
  void send(Call call) {
    call.startTimer();
    long callNumber = endpoint.port.nextCallNumber();
    calls.put(callNumber, call);
    call.attach(this, callNumber);
    // Read after the call is in the map: failCalls() writes, then goes through the map.
    if (end.isPresent()) {
      call.fail(end.get());
    } else if (open) {
      write(call);
    }
  }

  private void write(Call call) {
    byte[] request = endpoint.codec.encode(call.request);
    Frame.Kind kind = offersRepetition(call) ? Frame.Kind.REPEATED : Frame.Kind.REQUEST;
    if (!connection
        .orElseThrow()
        .send(new Frame(kind, CorrelationId.of(number, call.number), request))) {
      call.fail(new IOException("the connection ended, or takes no more: the peer does not read"));
    }
  }

  private boolean offersRepetition(Call call) {
    return call.repeatEveryNanos > 0 && connection.orElseThrow().repeats();
  }

  void forget(Call call) {
    calls.remove(call.number);
    if (peer.isTemporary()) {
      endpoint.port.loop.execute(peer::closeIfUnused);
    }
  }

  void onCallTimeout(Call call) {
    connection.ifPresent(connection -> connection.onCallTimeout(call.startNanos));
  }

  void onFrame(Frame frame) throws IOException {
    Optional<Call> call = Optional.ofNullable(calls.get(CorrelationId.call(frame.correlation)));
    if (frame.kind == Frame.Kind.REFUSED) {
      if (frame.correlation == 0) {
        throw new IOException("it refuses this connection: " + frame.reason());
      }
      call.ifPresent(
          waiting -> waiting.fail(new IOException("it gives no reply: " + frame.reason())));
      connection.orElseThrow().repeatedCalls.onEnded(frame.correlation);
    } else if (frame.kind != Frame.Kind.REPLY && frame.kind != Frame.Kind.REPEATED) {
      throw new ProtocolException("frame is %s; expected a reply".formatted(frame.kind));
    } else {
      boolean delivered = call.isPresent() && deliver(call.get(), frame);
      if (!delivered && frame.kind == Frame.Kind.REPEATED) {
        connection.orElseThrow().send(Frame.refused(frame.correlation, "the call has ended"));
      }
    }
  }

  /** Returns false if the call has ended already. A wrong reply ends the connection, too. */
  private boolean deliver(Call call, Frame frame) throws ProtocolException {
    try {
      Reply reply = read(endpoint.codec, frame, call.request);
      boolean repeated = frame.kind == Frame.Kind.REPEATED;
      if (repeated && !offersRepetition(call)) {
        throw new ProtocolException("reply is REPEATED; expected REPLY to a request sent once");
      }
      // Before the repetition begins: no receiver would ever end that of a call that has failed.
      if (!call.end()) {
        return false;
      }
      if (repeated) {
        RepeatedCalls all = connection.orElseThrow().repeatedCalls;
        Runnable end = all.add(frame.correlation, call.repeatEveryNanos, call.receiver);
        call.notifyReceiver(to -> to.replied(reply, end));
      } else {
        call.notifyReceiver(to -> to.replied(reply));
      }
      return true;
    } catch (ProtocolException violation) {
      call.fail(violation);
      throw violation;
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
  void close(IOException reason) {
    endpoint.port.loop.cancel(timer);
    if (connection.isPresent()) {
      connection.get().removeStream(this, reason);
    }
    failCalls(reason);
  }

  private void failCalls(IOException reason) {
    end = Optional.of(reason);
    for (Call call : List.copyOf(calls.values())) {
      call.fail(reason);
    }
    if (connection.isPresent()) {
      connection.get().repeatedCalls.onStreamEnded(number);
    }
  }

  /** There is no connection for it, or none was made. */
  void onDisconnected(IOException reason, boolean byOtherSide) {
    if (hasPeerHello()) {
      failCalls(reason);
      peer.onLost(this, reason, byOtherSide);
      return;
    }
    if (reason instanceof ProtocolException rejected && !isExpected(rejected)) {
      endpoint.rejections.turnedAway(address.toString(), rejected);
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
    return reason.fault == Fault.GROUP && (peer.detector.met || peer.isNew());
  }

  /**
   * A request and the receiver of its reply. It ends once: with the reply, a failure or its
   * timeout, whichever comes first. Any thread may call.
   */
  static final class Call implements Runnable {

    private static final String RECEIVER_FAILED = "The receiver of a reply failed";

    final Member member;
    final Request request;
    final long startNanos = System.nanoTime();
    private final Deadline deadline;
    private final ReplyReceiver receiver;
    private final long repeatEveryNanos;
    private final EventLoop loop;
    private final AtomicBoolean done = new AtomicBoolean();
    private volatile EventLoop.Timer timeout = EventLoop.Timer.NONE;

    /** Where it waits for its reply, and under which number. */
    private volatile Optional<ClientStream> stream = Optional.empty();

    private volatile long number;

    Call(
        Member member, Request request, Deadline deadline, ReplyReceiver receiver, EventLoop loop) {
      this.member = member;
      this.request = request;
      this.deadline = deadline;
      this.receiver = receiver;
      this.repeatEveryNanos = TimeUnit.NANOSECONDS.convert(receiver.repeatEvery());
      this.loop = loop;
    }

    private void startTimer() {
      // As a task, since a thousand calls may run out together, and a beat would wait behind them.
      timeout = loop.schedule(deadline, () -> loop.execute(this));
    }

    boolean isDone() {
      return done.get();
    }

    void attach(ClientStream connection, long callNumber) {
      number = callNumber;
      stream = Optional.of(connection);
      // Read after the way is set: end() sets, then reads it.
      if (isDone()) {
        connection.forget(this);
      }
    }

    @Override
    public void run() {
      if (!isDone() && stream.isPresent()) {
        stream.get().onCallTimeout(this);
      }
      fail(new SocketTimeoutException("no reply came in time"));
    }

    void fail(IOException reason) {
      if (!end()) {
        return;
      }
      notifyReceiver(to -> to.failed(new CallFailedException(member, reason)));
    }

    private boolean end() {
      boolean first = done.compareAndSet(false, true);
      if (first) {
        loop.cancel(timeout);
        if (stream.isPresent()) {
          stream.get().forget(this);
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

    private void notifyReceiver(Consumer<ReplyReceiver> result) {
      try {
        result.accept(receiver);
      } catch (RuntimeException | Error failed) {
        Log.SHARED.warning(RECEIVER_FAILED, failed);
      }
    }
  }
}
