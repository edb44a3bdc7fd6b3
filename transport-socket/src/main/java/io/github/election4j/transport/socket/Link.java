/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.spi.Turn;
import io.github.election4j.transport.socket.CertificateNames.Proof;
import io.github.election4j.transport.socket.Options.Limit;
import io.github.election4j.wire.WireLimits;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One TCP connection that carries frames, in either direction. The loop's thread alone changes it
 * and reads. A sender writes by itself, which spares a switch to another thread and back; all that
 * it sends in one turn leaves together.
 */
abstract class Link implements EventLoop.Ready, FrameSender {

  /** The other side, as far as limits go. */
  enum Side {
    OPERATOR,
    /** Says that it is a member, and the configuration does not know it. */
    UNKNOWN_MEMBER,
    MEMBER
  }

  private enum State {
    CONNECTING,
    /** TLS is at its handshake. */
    SECURING,
    /** Each side says who it is. */
    GREETING,
    OPEN,
    ENDED
  }

  /**
   * So many bytes are read in a turn, so that others have theirs. Of members too: a stranger may
   * say that it is one.
   */
  private static final int TURN_BYTES = 4 << 10;

  /** So much is written at a time. */
  private static final int WRITE_BYTES = 64 << 10;

  /** The part of an IPv6 address that names the network. */
  private static final int NETWORK_BYTES = 8;

  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  final Port port;
  private final EventLoop loop;
  private final SocketChannel channel;

  /** As it was asked for, before its name was resolved; empty if the other side has connected. */
  private final Optional<Address> dialled;

  /** The bytes that are held for the other side, and its requests that are worked on. */
  final Quota.Share bytes;

  final Quota.Share requests;
  private final Frame.Reader reader;
  private final Backlog backlog;

  /** Made before they are needed: an election waits for the first time that a connection ends. */
  private final Runnable tellingEnd = this::tellEnd;

  private final Runnable tellingMembers = this::tellMembers;

  private final Runnable takingNext = this::takeNext;
  private final Runnable flushing = this::flush;

  private volatile State state = State.CONNECTING;
  private volatile boolean member;
  private Optional<PortTls.Line> tls = Optional.empty();
  private Optional<SelectionKey> key = Optional.empty();
  private Optional<InetSocketAddress> remote = Optional.empty();

  /** The host of the other side as it is counted. */
  String hostGroup = "";

  /** Whether the other end is on this machine: the traffic never sees a network. */
  boolean loopback;

  private IOException endReason = new IOException("it has not ended");
  private boolean endedByOtherSide;

  /** The one time by which something must have happened, see {@link #look}. */
  private EventLoop.Alarm deadline = EventLoop.Alarm.NONE;

  long greetedAtNanos;

  /**
   * When something came last; greetings do not count, since a stranger can send them byte by byte.
   */
  long readAtNanos = System.nanoTime();

  /** Held while a write that does not block takes; guards the bytes that wait for it. */
  private final ReentrantLock writing = new ReentrantLock();

  /** Frames that are not written, up to its position. */
  private ByteBuffer waiting = NOTHING;

  private boolean closedForWrites;

  Link(Port port, SocketChannel channel, Optional<Address> dialled) throws IOException {
    this.port = port;
    this.loop = port.loop;
    this.channel = channel;
    this.dialled = dialled;
    this.bytes = port.bytes.new Share();
    this.requests = port.requests.new Share();
    this.reader = new Frame.Reader(bytes);
    this.backlog = new Backlog(port);
    if (dialled.isPresent()) {
      // Bytes that wait there are this side's own.
      member = true;
      bytes.identified(Side.MEMBER);
    }
    channel.configureBlocking(false);
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
  }

  /**
   * Frames can pass from now on, and the proof of the other side is known. Called once, before the
   * first frame; like the next two, by the loop's thread.
   */
  abstract void secured() throws ProtocolException;

  /** Takes a frame without blocking. */
  abstract void take(Frame frame) throws IOException;

  /** The connection has ended, or could not be made. Nothing is taken afterwards. */
  abstract void ended(IOException reason);

  /**
   * Tells the next member of the end, and says whether others are left. Each may begin an election,
   * and heartbeats of other connections go between them.
   */
  abstract boolean tellNext(IOException reason, boolean byOtherSide);

  /** Connects, on the loop's thread; both sides must have greeted by the deadline. */
  void dial(InetSocketAddress where, Deadline greetBy) {
    deadline = loop.at(greetBy, this::look);
    EventLoop.step(
        this,
        () -> {
          if (channel.connect(where)) {
            connected();
          } else {
            key = Optional.of(loop.register(channel, SelectionKey.OP_CONNECT, this));
          }
        });
  }

  /** Begins with a connection that another side has made. On the loop's thread. */
  void accepted() {
    deadline = loop.at(Deadline.after(port.options.time(Limit.HANDSHAKE_TIME)), this::look);
    EventLoop.step(this, this::connected);
  }

  private void connected() throws IOException {
    InetSocketAddress local = (InetSocketAddress) channel.getLocalAddress();
    InetSocketAddress there = (InetSocketAddress) channel.getRemoteAddress();
    if (local.equals(there)) {
      // A connect to a port of this machine that nobody listens at can meet itself, if the system
      // chose that very port for its near end; it would then also keep the port from its owner.
      throw new ConnectException("nobody listens there: the connect met itself");
    }
    remote = Optional.of(there);
    hostGroup = hostGroup(there.getAddress());
    loopback =
        there.getAddress().isLoopbackAddress() || there.getAddress().equals(local.getAddress());
    state = State.SECURING;
    key = Optional.of(loop.register(channel, SelectionKey.OP_READ, this));
    Runnable again = () -> execute(this::readAgain);
    tls = port.tls.map(each -> each.new Line(channel, dialled.isPresent(), writing, again));
    becomeSecured();
  }

  private void becomeSecured() throws IOException {
    if (state == State.SECURING && (tls.isEmpty() || tls.get().isSecured())) {
      state = State.GREETING;
      secured();
    }
    awaitMore();
  }

  /** The other side has said who it is, and may stay. On the loop's thread. */
  void greeted(Side side) {
    member = side == Side.MEMBER;
    bytes.identified(side);
    requests.identified(side);
    reader.accept(
        side == Side.OPERATOR
            ? (int) port.options.of(Limit.FRAME_BYTES)
            : WireLimits.MAX_MESSAGE_BYTES);
    state = State.OPEN;
    greetedAtNanos = System.nanoTime();
    readAtNanos = greetedAtNanos;
    look();
  }

  boolean isMember() {
    return member;
  }

  @Override
  public boolean canWait() {
    return !member;
  }

  /** Strangers keep nobody waiting by later work for them, either. */
  private void execute(Runnable task) {
    if (canWait()) {
      loop.executeWhenCalm(task);
    } else {
      loop.execute(task);
    }
  }

  @Override
  public void ready(SelectionKey readyKey) throws IOException {
    if (state == State.ENDED) {
      return;
    }
    if (state == State.CONNECTING) {
      if (channel.finishConnect()) {
        connected();
      }
      return;
    }
    if (readyKey.isWritable()) {
      write();
    }
    if (readyKey.isReadable() || state == State.SECURING) {
      read();
    }
  }

  /** TLS can go on, though its socket has nothing new. */
  private void readAgain() {
    if (state != State.ENDED) {
      EventLoop.step(this, this::read);
    }
  }

  /** Takes a frame that could not be taken when it came. On the loop's thread. */
  void takeAgain(Frame frame) {
    // Without a lambda: an election may wait for the first frame that comes this way.
    try {
      if (state != State.ENDED) {
        take(frame);
      }
    } catch (IOException | RuntimeException | Error fault) {
      EventLoop.tell(this, fault);
    }
  }

  private void read() throws IOException {
    if (!backlog.isEmpty() && !backlog.hasRoom()) {
      return;
    }
    ByteBuffer input = loop.input();
    int most = backlog.isEmpty() ? TURN_BYTES : 4 * TURN_BYTES;
    // A record of TLS is taken whole, and its sender has proved to be no stranger.
    int count = tls.isPresent() ? tls.get().read(input) : channel.read(input.limit(most));
    becomeSecured();
    // The end is read again when the frames before it are taken.
    if (count < 0 && backlog.isEmpty()) {
      throw new EOFException("the other side ended the connection");
    }
    if (state == State.OPEN) {
      readAtNanos = System.nanoTime();
    }
    input.flip();
    while (input.hasRemaining() && state != State.ENDED) {
      Optional<Frame> frame = reader.next(input);
      if (frame.isPresent()) {
        takeOrKeep(frame.get());
      }
    }
    if (reader.isHalf() && state == State.OPEN) {
      look();
    }
  }

  private void takeOrKeep(Frame frame) throws IOException {
    boolean first = backlog.isEmpty();
    boolean waits = !first || (member && hasGreeted() && loop.isBusy() && backlog.hasRoom());
    if (!waits || frame.kind == Frame.Kind.BEAT || frame.kind == Frame.Kind.ECHO) {
      take(frame);
      return;
    }
    backlog.add(frame);
    if (first) {
      loop.execute(takingNext);
    }
  }

  /** One frame at a time, so that connections take turns. */
  private void takeNext() {
    Frame next = backlog.remove();
    if (!backlog.isEmpty()) {
      loop.execute(takingNext);
    }
    takeAgain(next);
  }

  /**
   * Ends the connection if both sides have not greeted in time, if a frame that has begun does not
   * go on, or if a stranger sends nothing while nothing is worked on for it. Otherwise it looks
   * again when one of these can be so.
   */
  private void look() {
    if (state == State.ENDED) {
      return;
    }
    if (state != State.OPEN) {
      end(lateGreeting(), false);
      return;
    }
    long now = System.nanoTime();
    long frameTime = port.options.time(Limit.FRAME_TIME).toNanos();
    long idleTime = port.options.time(Limit.IDLE_TIME).toNanos();
    long forFrame = reader.isHalf() ? frameTime - (now - reader.sinceNanos()) : Long.MAX_VALUE;
    long whileIdle = requests.isEmpty() ? idleTime - (now - readAtNanos) : idleTime;
    long wait = member ? forFrame : Math.min(forFrame, whileIdle);
    if (forFrame <= 0) {
      endOverLimit(Limit.FRAME_TIME, "a frame that began did not end within %d ms");
    } else if (wait <= 0) {
      endOverLimit(Limit.IDLE_TIME, "nothing came for %d ms");
    } else {
      loop.cancel(deadline);
      deadline =
          wait == Long.MAX_VALUE
              ? EventLoop.Alarm.NONE
              : loop.at(new Deadline(now + wait), this::look);
    }
  }

  private void endOverLimit(Limit limit, String reason) {
    end(new ProtocolException(limit, reason.formatted(port.options.of(limit))), false);
  }

  private IOException lateGreeting() {
    return dialled.isPresent()
        ? new SocketTimeoutException("the time for %s ran out".formatted(dialled.get()))
        : new ProtocolException(
            Limit.HANDSHAKE_TIME,
            "it did not say hello within %d ms".formatted(port.options.of(Limit.HANDSHAKE_TIME)));
  }

  @Override
  public void failed(Throwable fault) {
    if (fault instanceof ProtocolException wrong) {
      if (state == State.GREETING) {
        boolean unused = put(Frame.refused(0, wrong.told));
      }
      end(wrong, false);
    } else if (fault instanceof CancelledKeyException) {
      end(new IOException("this side has closed the connection"), false);
    } else if (fault instanceof IOException broken) {
      end(broken, true);
    } else {
      Log.SHARED.warning("A connection ended by a fault of this side", fault);
      end(Failures.of(fault), false);
    }
  }

  @Override
  public boolean send(Frame frame) {
    boolean taken = put(frame);
    if (taken) {
      Turn.atEnd(flushing);
    }
    return taken;
  }

  @Override
  public boolean sendNow(Frame frame) {
    boolean taken = put(frame);
    if (taken) {
      flush();
    }
    return taken;
  }

  private boolean put(Frame frame) {
    writing.lock();
    try {
      if (closedForWrites || bytes.take(frame.size()).isPresent()) {
        return false;
      }
      if (waiting.remaining() < frame.size()) {
        int length = waiting.position() + frame.size();
        waiting = ByteBuffer.allocate(Math.max(length, 2 * waiting.capacity())).put(waiting.flip());
      }
      frame.write(waiting);
      return true;
    } finally {
      writing.unlock();
    }
  }

  /** Writes the frames that were sent in a turn. */
  private void flush() {
    // By its contract a channel that an interrupted thread writes to may close, for all others
    // too. The JDK closes none that does not block; nothing here relies on that.
    if (loop.ownsCurrent()) {
      // A handler has left it, and nobody else interrupts this thread.
      boolean unused = Thread.interrupted();
    } else if (Thread.currentThread().isInterrupted()) {
      loop.execute(flushing);
      return;
    }
    try {
      write();
    } catch (IOException broken) {
      close(broken, true);
    } catch (RuntimeException | Error fault) {
      // Other connections are written to in the same turn.
      Log.SHARED.warning("A connection could not be written to", fault);
      close(Failures.of(fault), false);
    }
  }

  /** Writes as much as the socket takes now. */
  private void write() throws IOException {
    writing.lock();
    try {
      waiting.flip();
      try {
        boolean goesOn = state != State.SECURING;
        while (goesOn && waiting.hasRemaining()) {
          int start = waiting.position();
          ByteBuffer part = waiting.slice(start, Math.min(WRITE_BYTES, waiting.remaining()));
          try {
            if (tls.isPresent()) {
              tls.get().write(part);
            } else {
              int unused = channel.write(part);
            }
          } finally {
            bytes.giveBack(part.position());
            waiting.position(start + part.position());
          }
          goesOn = !part.hasRemaining();
        }
      } finally {
        waiting = waiting.hasRemaining() ? waiting.compact() : NOTHING;
      }
      if (tls.isPresent()) {
        boolean unused = tls.get().drain();
      }
      awaitMore();
    } finally {
      writing.unlock();
    }
  }

  /** Has the loop wait for the operations with which the connection can go on. */
  private void awaitMore() {
    writing.lock();
    try {
      boolean holdsBytes = tls.isPresent() && tls.get().holdsBytes();
      boolean reads = state != State.SECURING || tls.isEmpty() || tls.get().awaitsReadable();
      boolean writes = holdsBytes || (state != State.SECURING && waiting.position() > 0);
      loop.await(
          key.orElseThrow(),
          (reads ? SelectionKey.OP_READ : 0) | (writes ? SelectionKey.OP_WRITE : 0));
    } catch (CancelledKeyException closed) {
      // The thread that has seen the end tells of it.
      return;
    } finally {
      writing.unlock();
    }
  }

  /** Ends the connection, for a reason of this side. From any thread; never blocks. */
  void close(IOException reason) {
    close(reason, false);
  }

  /** Ends it as if the other side had done so, which was not heard of. On the loop's thread. */
  void giveUp(IOException reason) {
    end(reason, true);
  }

  private void close(IOException reason, boolean byOtherSide) {
    if (loop.ownsCurrent()) {
      end(reason, byOtherSide);
    } else {
      loop.execute(() -> end(reason, byOtherSide));
    }
  }

  private void end(IOException reason, boolean byOtherSide) {
    if (state == State.ENDED) {
      return;
    }
    if (!byOtherSide) {
      sayLast();
    }
    state = State.ENDED;
    endReason = reason;
    endedByOtherSide = byOtherSide;
    loop.cancel(deadline);
    writing.lock();
    try {
      closedForWrites = true;
      bytes.giveBack(waiting.position());
      waiting = NOTHING;
    } finally {
      writing.unlock();
    }
    try {
      channel.close();
    } catch (IOException alreadyBroken) {
      // It was to be given up, and so it is.
    }
    // The loop's next turn also lets go of the closed channel.
    execute(tellingEnd);
  }

  private void sayLast() {
    if (state == State.GREETING || state == State.OPEN) {
      try {
        write();
      } catch (IOException | RuntimeException gone) {
        // Nobody is there to be told.
        return;
      }
    }
  }

  private void tellEnd() {
    reader.drop();
    ended(endReason);
    tellMembers();
  }

  private void tellMembers() {
    if (tellNext(endReason, endedByOtherSide)) {
      execute(tellingMembers);
    }
  }

  /** Whether the other side has still to say who it is. On the loop's thread. */
  boolean isGreeting() {
    return state == State.GREETING;
  }

  /** Whether both sides have said who they are. On the loop's thread. */
  boolean hasGreeted() {
    return state == State.OPEN;
  }

  boolean isOpen() {
    return state != State.ENDED;
  }

  boolean hasConnected() {
    return remote.isPresent();
  }

  /** The proof of the other side for a group; empty where nobody proves anything. */
  Optional<Proof> proof(String group) {
    return tls.map(line -> line.proof(group));
  }

  InetSocketAddress remote() {
    return remote.orElseThrow();
  }

  String remoteHost() {
    return remote().getAddress().getHostAddress();
  }

  /** Of IPv6 its network, since a host may have as many addresses in its network as it likes. */
  private static String hostGroup(InetAddress host) {
    byte[] address = host.getAddress();
    boolean network = host instanceof Inet6Address && !host.isLoopbackAddress();
    return HexFormat.of().formatHex(address, 0, network ? NETWORK_BYTES : address.length);
  }
}
