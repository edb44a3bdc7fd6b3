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
final class Trunk extends Link {

  private final InetSocketAddress where;

  /** Those that have not left, by their numbers. */
  private final SequencedMap<Integer, Way> ways = new LinkedHashMap<>();

  /** The stream number that was assigned last. Only the first member of a connection gets 0. */
  private int lastNumber = -1;

  /** Whether further members may join, as far as the other side has said. */
  private boolean takesMore = true;

  /** Why nobody was there, for as long as that counts. */
  private Optional<IOException> refusal = Optional.empty();

  /** Whether the other side answers beats. Written before any call can be sent. */
  private boolean repeats;

  final RepeatedCalls repeatedCalls;

  /** Since when calls have gone without a reply, if that was after something came. */
  private long unansweredSinceNanos = System.nanoTime();

  private Trunk(Port port, Way first) throws IOException {
    super(port, SocketChannel.open(), Optional.of(first.address));
    this.where = first.where();
    this.repeatedCalls = new RepeatedCalls(port.loop, this);
  }

  /**
   * Connects a member with its peer, by a connection that there is, or that is being made. A place
   * that refuses has refused all members here that ask within the shortest pause.
   */
  static void connect(Port port, Way way, Deadline greetBy) {
    Trunk present = port.trunks.get(way.where());
    if (present != null && present.refusal.isPresent()) {
      way.ended(present.refusal.get(), false);
      return;
    }
    // An attempt that has just failed has not told its members yet, and tells this one, too.
    if (present != null && present.hasRoom() && (present.isOpen() || !present.hasConnected())) {
      present.add(way);
      return;
    }
    try {
      Trunk trunk = new Trunk(port, way);
      port.trunks.put(way.where(), trunk);
      trunk.add(way);
      trunk.dial(way.where(), greetBy);
    } catch (IOException noSocket) {
      way.ended(noSocket, false);
    }
  }

  private boolean hasRoom() {
    return takesMore && ways.size() < CorrelationId.MAX_STREAM;
  }

  /**
   * Gives a member the next free stream number. Numbers rotate, so one is used again as late as
   * possible. Late replies for its earlier user match no call, because call numbers are unique.
   */
  private void add(Way way) {
    do {
      lastNumber = lastNumber == CorrelationId.MAX_STREAM ? 1 : lastNumber + 1;
    } while (ways.containsKey(lastNumber));
    way.joins(this, lastNumber);
    ways.put(lastNumber, way);
    if (hasGreeted()) {
      greet(way);
    }
  }

  /** The first member greets alone: a refusal of it ends the connection. */
  @Override
  void secured() throws ProtocolException {
    Objects.requireNonNull(ways.get(0)).greet();
  }

  private void greet(Way way) {
    try {
      way.greet();
    } catch (ProtocolException stranger) {
      drop(way, stranger, false);
    }
  }

  /** The way of one member has ended, and the others go on. */
  private void drop(Way way, IOException reason, boolean byOtherSide) {
    leave(way, reason);
    way.ended(reason, byOtherSide);
  }

  /** From any thread, after the first greeting. */
  boolean repeats() {
    return repeats;
  }

  @Override
  void take(Frame frame) throws IOException {
    if (frame.kind == Frame.Kind.ECHO && hasGreeted()) {
      repeatedCalls.onEcho(frame);
      return;
    }
    int number = hasGreeted() ? CorrelationId.stream(frame.correlation) : 0;
    Way way = ways.get(number);
    if (way == null) {
      // It has left, perhaps before the other side had read its greeting.
      if (frame.kind == Frame.Kind.HELLO) {
        boolean unused = send(Frame.endOfStream(number, "it has left"));
      }
    } else if (!hasGreeted()) {
      takeFirstGreeting(way, frame);
    } else if (frame.endsStream()) {
      drop(way, new ProtocolException(Fault.GROUP, "it has left: " + frame.reason()), true);
    } else if (way.hasGreeted()) {
      way.take(frame);
    } else {
      try {
        way.greeted(frame);
        way.made();
      } catch (ProtocolException stranger) {
        drop(way, stranger, false);
      }
    }
  }

  private void takeFirstGreeting(Way first, Frame frame) throws ProtocolException {
    first.greeted(frame);
    takesMore = CorrelationId.agreesToShare(frame.correlation);
    repeats = CorrelationId.agreesToRepeat(frame.correlation);
    greeted(Side.MEMBER);
    // Before the first can call: whoever joins from then on greets at once.
    for (Way next : List.copyOf(ways.values())) {
      if (next != first && takesMore) {
        greet(next);
      } else if (next != first) {
        ways.remove(next.number());
        connect(port, next, next.deadline);
      }
    }
    first.made();
  }

  /** A call got no reply in time. If nothing came for so long, the connection is given up. */
  void late(long begunNanos) {
    if (readAtNanos - begunNanos > 0) {
      return;
    }
    if (readAtNanos - unansweredSinceNanos > 0) {
      unansweredSinceNanos = begunNanos;
    }
    Duration silence = port.options.patience().silence();
    if (System.nanoTime() - unansweredSinceNanos > silence.toNanos()) {
      close(new IOException("nothing came for %d ms".formatted(silence.toMillis())));
    }
  }

  /**
   * A member has no use for it; with the last one it ends, or with the first before it has greeted.
   */
  void leave(Way way, IOException reason) {
    if (!ways.remove(way.number(), way)) {
      return;
    }
    if (ways.isEmpty()) {
      close(reason);
    } else if (hasGreeted()) {
      boolean unused = send(Frame.endOfStream(way.number(), Failures.describe(reason)));
    } else if (way.number() == 0) {
      close(new ProtocolException(Fault.GROUP, "the member that greeted has left"));
    }
  }

  @Override
  void ended(IOException reason) {
    if (!hasConnected() && Failures.ofConnect(reason) instanceof ConnectException refused) {
      refusal = Optional.of(refused);
      Deadline next = Deadline.after(port.options.patience().shortestPause());
      EventLoop.Alarm unused = port.loop.at(next, this::forget);
    } else {
      forget();
    }
  }

  private void forget() {
    port.trunks.remove(where, this);
  }

  /** A member has started somewhere: places that have refused may not do so again. */
  static void forgetRefusals(Port port) {
    port.trunks.values().removeIf(trunk -> trunk.refusal.isPresent());
  }

  @Override
  boolean tellNext(IOException reason, boolean byOtherSide) {
    Map.Entry<Integer, Way> next = ways.pollFirstEntry();
    if (next == null) {
      return false;
    }
    Way way = next.getValue();
    boolean ofAll = !(reason instanceof ProtocolException wrong) || wrong.fault == Fault.TLS;
    if (ofAll || way.hasGreeted() || way.number() == 0) {
      way.ended(hasConnected() ? reason : Failures.ofConnect(reason), byOtherSide);
    } else {
      // It has said nothing yet that could be refused.
      connect(port, way, way.deadline);
    }
    return !ways.isEmpty();
  }
}
