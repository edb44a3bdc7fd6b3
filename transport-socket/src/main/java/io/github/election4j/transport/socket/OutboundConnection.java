/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.ProtocolException.Fault;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The connection that this process makes to another one, for all of its members that have a peer
 * there. The first greets as if it were alone. If the answer says that the other side can, each
 * further member greets on the same connection, under a number of its own, which is the upper part
 * of the correlation ids of its frames. On the loop's thread.
 */
final class OutboundConnection extends Connection {

  private final InetSocketAddress socketAddress;

  /** Those that have not left, by their numbers. */
  private final SequencedMap<Integer, ClientStream> streams = new LinkedHashMap<>();

  /** The stream number that was assigned last. Only the first member of a connection gets 0. */
  private int lastNumber = -1;

  /** Whether further members may join, as far as the other side has said. */
  private boolean multiplexes = true;

  /** Why nobody was there, for as long as that counts. */
  private Optional<IOException> refusal = Optional.empty();

  /** Whether the other side answers beats. Written before any call can be sent. */
  private boolean repeats;

  final RepeatedCalls repeatedCalls;

  /** Since when calls have gone without a reply, if that was after something came. */
  private long unansweredSinceNanos = System.nanoTime();

  private OutboundConnection(Port port, ClientStream first) throws IOException {
    super(port, SocketChannel.open(), Optional.of(first.address));
    this.socketAddress = first.socketAddress();
    this.repeatedCalls = new RepeatedCalls(port.loop, this);
  }

  /**
   * Connects a member with its peer, by a connection that there is, or that is being made. A place
   * that refuses has refused all members here that ask within the shortest pause.
   */
  static void connect(Port port, ClientStream stream, Deadline handshakeDeadline) {
    OutboundConnection present = port.outbound.get(stream.socketAddress());
    if (present != null && present.refusal.isPresent()) {
      stream.onDisconnected(present.refusal.get(), false);
      return;
    }
    // An attempt that has just failed has not told its members yet, and tells this one, too.
    if (present != null && present.hasRoom() && (present.isOpen() || !present.hasConnected())) {
      present.add(stream);
      return;
    }
    try {
      OutboundConnection trunk = new OutboundConnection(port, stream);
      port.outbound.put(stream.socketAddress(), trunk);
      trunk.add(stream);
      trunk.dial(stream.socketAddress(), handshakeDeadline);
    } catch (IOException noSocket) {
      stream.onDisconnected(noSocket, false);
    }
  }

  private boolean hasRoom() {
    return multiplexes && streams.size() < CorrelationId.MAX_STREAM;
  }

  /**
   * Gives a member the next free stream number. Numbers rotate, so one is used again as late as
   * possible. Late replies for its earlier user match no call, because call numbers are unique.
   */
  private void add(ClientStream stream) {
    do {
      lastNumber = lastNumber == CorrelationId.MAX_STREAM ? 1 : lastNumber + 1;
    } while (streams.containsKey(lastNumber));
    stream.attach(this, lastNumber);
    streams.put(lastNumber, stream);
    if (isEstablished()) {
      sendHello(stream);
    }
  }

  /** The first member greets alone: a refusal of it ends the connection. */
  @Override
  void onReadyForHello() throws ProtocolException {
    Objects.requireNonNull(streams.get(0)).sendHello();
  }

  private void sendHello(ClientStream stream) {
    try {
      stream.sendHello();
    } catch (ProtocolException rejected) {
      drop(stream, rejected, false);
    }
  }

  /** The way of one member has ended, and the others go on. */
  private void drop(ClientStream stream, IOException reason, boolean byOtherSide) {
    removeStream(stream, reason);
    stream.onDisconnected(reason, byOtherSide);
  }

  /** From any thread, after the first greeting. */
  boolean repeats() {
    return repeats;
  }

  @Override
  void onFrame(Frame frame) throws IOException {
    if (frame.kind == Frame.Kind.ECHO && isEstablished()) {
      repeatedCalls.onEcho(frame);
      return;
    }
    int number = isEstablished() ? CorrelationId.stream(frame.correlation) : 0;
    ClientStream stream = streams.get(number);
    if (stream == null) {
      // It has left, perhaps before the other side had read its greeting.
      if (frame.kind == Frame.Kind.HELLO) {
        boolean unused = send(Frame.endOfStream(number, "it has left"));
      }
    } else if (!isEstablished()) {
      onFirstHello(stream, frame);
    } else if (frame.endsStream()) {
      drop(stream, new ProtocolException(Fault.GROUP, "it has left: " + frame.reason()), true);
    } else if (stream.hasPeerHello()) {
      stream.onFrame(frame);
    } else {
      try {
        stream.onHello(frame);
        stream.open();
      } catch (ProtocolException rejected) {
        drop(stream, rejected, false);
      }
    }
  }

  private void onFirstHello(ClientStream first, Frame frame) throws ProtocolException {
    first.onHello(frame);
    multiplexes = CorrelationId.agreesToShare(frame.correlation);
    repeats = CorrelationId.agreesToRepeat(frame.correlation);
    completeHandshake(PeerKind.MEMBER);
    // Before the first can call: whoever joins from then on greets at once.
    for (ClientStream next : List.copyOf(streams.values())) {
      if (next != first && multiplexes) {
        sendHello(next);
      } else if (next != first) {
        streams.remove(next.number());
        connect(port, next, next.deadline);
      }
    }
    first.open();
  }

  /** A call got no reply in time. If nothing came for so long, the connection is given up. */
  void onCallTimeout(long begunNanos) {
    if (lastReadNanos - begunNanos > 0) {
      return;
    }
    if (lastReadNanos - unansweredSinceNanos > 0) {
      unansweredSinceNanos = begunNanos;
    }
    Duration silence = port.options.timeouts().silence();
    if (System.nanoTime() - unansweredSinceNanos > silence.toNanos()) {
      close(new IOException("nothing came for %d ms".formatted(silence.toMillis())));
    }
  }

  /**
   * A member has no use for it; with the last one it ends, or with the first before it has greeted.
   */
  void removeStream(ClientStream stream, IOException reason) {
    if (!streams.remove(stream.number(), stream)) {
      return;
    }
    if (streams.isEmpty()) {
      close(reason);
    } else if (isEstablished()) {
      boolean unused = send(Frame.endOfStream(stream.number(), Failures.describe(reason)));
    } else if (stream.number() == 0) {
      close(new ProtocolException(Fault.GROUP, "the member that greeted has left"));
    }
  }

  @Override
  void onClosed(IOException reason) {
    if (!hasConnected() && Failures.ofConnect(reason) instanceof ConnectException refused) {
      refusal = Optional.of(refused);
      Deadline next = Deadline.after(port.options.timeouts().minBackoff());
      EventLoop.Timer unused = port.loop.schedule(next, this::forget);
    } else {
      forget();
    }
  }

  private void forget() {
    port.outbound.remove(socketAddress, this);
  }

  /** A member has started somewhere: places that have refused may not do so again. */
  static void forgetRefusals(Port port) {
    port.outbound.values().removeIf(trunk -> trunk.refusal.isPresent());
  }

  @Override
  boolean closeNextStream(IOException reason, boolean byOtherSide) {
    Map.Entry<Integer, ClientStream> next = streams.pollFirstEntry();
    if (next == null) {
      return false;
    }
    ClientStream stream = next.getValue();
    boolean ofAll =
        !(reason instanceof ProtocolException violation) || violation.fault == Fault.TLS;
    if (ofAll || stream.hasPeerHello() || stream.number() == 0) {
      stream.onDisconnected(hasConnected() ? reason : Failures.ofConnect(reason), byOtherSide);
    } else {
      // It has said nothing yet that could be refused.
      connect(port, stream, stream.deadline);
    }
    return !streams.isEmpty();
  }
}
