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
abstract class Connection implements EventLoop.Handler, FrameSender {

  /** The other side, as far as limits go. */
  enum PeerKind {
    OPERATOR,
    /** Says that it is a member, and the configuration does not know it. */
    UNKNOWN_MEMBER,
    MEMBER
  }

  private enum State {
    CONNECTING,
    /** TLS is at its handshake. */
    TLS_HANDSHAKE,
    /** Each side says who it is. */
    HELLO,
    OPEN,
    CLOSED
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
  private final Runnable tellingEnd = this::notifyClosed;

  private final Runnable tellingMembers = this::closeStreams;

  private final Runnable takingNext = this::dispatchNext;
  private final Runnable flushing = this::flush;

  private volatile State state = State.CONNECTING;
  private volatile boolean member;
  private Optional<PortTls.TlsChannel> tls = Optional.empty();
  private Optional<SelectionKey> key = Optional.empty();
  private Optional<InetSocketAddress> remote = Optional.empty();

  /** The host of the other side as it is counted. */
  String hostGroup = "";

  /** Whether the other end is on this machine: the traffic never sees a network. */
  boolean loopback;

  private IOException closeReason = new IOException("it has not ended");
  private boolean closedByPeer;

  /** The one time by which something must have happened, see {@link #checkDeadlines}. */
  private EventLoop.Timer deadline = EventLoop.Timer.NONE;

  long handshakeNanos;

  /**
   * When something came last; greetings do not count, since a stranger can send them byte by byte.
   */
  long lastReadNanos = System.nanoTime();

  /** Held while a write that does not block takes; guards the bytes that wait for it. */
  private final ReentrantLock writeLock = new ReentrantLock();

  /** Frames that are not written, up to its position. */
  private ByteBuffer output = NOTHING;

  private boolean closedForWrites;

  Connection(Port port, SocketChannel channel, Optional<Address> dialled) throws IOException {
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
      bytes.setKind(PeerKind.MEMBER);
    }
    channel.configureBlocking(false);
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
  }

  /**
   * Frames can pass from now on, and the proof of the other side is known. Called once, before the
   * first frame; like the next two, by the loop's thread.
   */
  abstract void onReadyForHello() throws ProtocolException;

  /** Takes a frame without blocking. */
  abstract void onFrame(Frame frame) throws IOException;

  /** The connection has ended, or could not be made. Nothing is taken afterwards. */
  abstract void onClosed(IOException reason);

  /**
   * Tells the next member of the end, and says whether others are left. Each may begin an election,
   * and heartbeats of other connections go between them.
   */
  abstract boolean closeNextStream(IOException reason, boolean byOtherSide);

  /** Connects, on the loop's thread; both sides must have greeted by the deadline. */
  void dial(InetSocketAddress socketAddress, Deadline handshakeDeadline) {
    deadline = loop.schedule(handshakeDeadline, this::checkDeadlines);
    EventLoop.step(
        this,
        () -> {
          if (channel.connect(socketAddress)) {
            connected();
          } else {
            key = Optional.of(loop.register(channel, SelectionKey.OP_CONNECT, this));
          }
        });
  }

  /** Begins with a connection that another side has made. On the loop's thread. */
  void accepted() {
    deadline =
        loop.schedule(
            Deadline.after(port.options.time(Limit.HANDSHAKE_TIME)), this::checkDeadlines);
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
    state = State.TLS_HANDSHAKE;
    key = Optional.of(loop.register(channel, SelectionKey.OP_READ, this));
    Runnable again = () -> execute(this::readAgain);
    tls = port.tls.map(each -> each.new TlsChannel(channel, dialled.isPresent(), writeLock, again));
    advanceHandshake();
  }

  private void advanceHandshake() throws IOException {
    if (state == State.TLS_HANDSHAKE && (tls.isEmpty() || tls.get().isSecured())) {
      state = State.HELLO;
      onReadyForHello();
    }
    updateInterest();
  }

  /** The other side has said who it is, and may stay. On the loop's thread. */
  void completeHandshake(PeerKind kind) {
    member = kind == PeerKind.MEMBER;
    bytes.setKind(kind);
    requests.setKind(kind);
    reader.setMaxBodyBytes(
        kind == PeerKind.OPERATOR
            ? (int) port.options.of(Limit.FRAME_BYTES)
            : WireLimits.MAX_MESSAGE_BYTES);
    state = State.OPEN;
    handshakeNanos = System.nanoTime();
    lastReadNanos = handshakeNanos;
    checkDeadlines();
  }

  boolean isMember() {
    return member;
  }

  @Override
  public boolean isLowPriority() {
    return !member;
  }

  /** Strangers keep nobody waiting by later work for them, either. */
  private void execute(Runnable task) {
    if (isLowPriority()) {
      loop.executeLowPriority(task);
    } else {
      loop.execute(task);
    }
  }

  @Override
  public void onReady(SelectionKey readyKey) throws IOException {
    if (state == State.CLOSED) {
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
    if (readyKey.isReadable() || state == State.TLS_HANDSHAKE) {
      read();
    }
  }

  /** TLS can go on, though its socket has nothing new. */
  private void readAgain() {
    if (state != State.CLOSED) {
      EventLoop.step(this, this::read);
    }
  }

  /** Takes a frame that could not be taken when it came. On the loop's thread. */
  void onDeferredFrame(Frame frame) {
    // Without a lambda: an election may wait for the first frame that comes this way.
    try {
      if (state != State.CLOSED) {
        onFrame(frame);
      }
    } catch (IOException | RuntimeException | Error error) {
      EventLoop.notifyError(this, error);
    }
  }

  private void read() throws IOException {
    if (!backlog.isEmpty() && !backlog.hasRoom()) {
      return;
    }
    ByteBuffer input = loop.readBuffer();
    int most = backlog.isEmpty() ? TURN_BYTES : 4 * TURN_BYTES;
    // A record of TLS is taken whole, and its sender has proved to be no stranger.
    int count = tls.isPresent() ? tls.get().read(input) : channel.read(input.limit(most));
    advanceHandshake();
    // The end is read again when the frames before it are taken.
    if (count < 0 && backlog.isEmpty()) {
      throw new EOFException("the other side ended the connection");
    }
    if (state == State.OPEN) {
      lastReadNanos = System.nanoTime();
    }
    input.flip();
    while (input.hasRemaining() && state != State.CLOSED) {
      Optional<Frame> frame = reader.next(input);
      if (frame.isPresent()) {
        dispatchOrQueue(frame.get());
      }
    }
    if (reader.hasPartialFrame() && state == State.OPEN) {
      checkDeadlines();
    }
  }

  private void dispatchOrQueue(Frame frame) throws IOException {
    boolean first = backlog.isEmpty();
    boolean waits = !first || (member && isEstablished() && loop.isBusy() && backlog.hasRoom());
    if (!waits || frame.kind == Frame.Kind.BEAT || frame.kind == Frame.Kind.ECHO) {
      onFrame(frame);
      return;
    }
    backlog.add(frame);
    if (first) {
      loop.execute(takingNext);
    }
  }

  /** One frame at a time, so that connections take turns. */
  private void dispatchNext() {
    Frame next = backlog.remove();
    if (!backlog.isEmpty()) {
      loop.execute(takingNext);
    }
    onDeferredFrame(next);
  }

  /**
   * Ends the connection if both sides have not greeted in time, if a frame that has begun does not
   * go on, or if a stranger sends nothing while nothing is worked on for it. Otherwise it looks
   * again when one of these can be so.
   */
  private void checkDeadlines() {
    if (state == State.CLOSED) {
      return;
    }
    if (state != State.OPEN) {
      end(handshakeTimeout(), false);
      return;
    }
    long now = System.nanoTime();
    long frameTime = port.options.time(Limit.FRAME_TIME).toNanos();
    long idleTime = port.options.time(Limit.IDLE_TIME).toNanos();
    long forFrame =
        reader.hasPartialFrame() ? frameTime - (now - reader.sinceNanos()) : Long.MAX_VALUE;
    long whileIdle = requests.isEmpty() ? idleTime - (now - lastReadNanos) : idleTime;
    long wait = member ? forFrame : Math.min(forFrame, whileIdle);
    if (forFrame <= 0) {
      endOverLimit(Limit.FRAME_TIME, "a frame that began did not end within %d ms");
    } else if (wait <= 0) {
      endOverLimit(Limit.IDLE_TIME, "nothing came for %d ms");
    } else {
      loop.cancel(deadline);
      deadline =
          wait == Long.MAX_VALUE
              ? EventLoop.Timer.NONE
              : loop.schedule(new Deadline(now + wait), this::checkDeadlines);
    }
  }

  private void endOverLimit(Limit limit, String reason) {
    end(new ProtocolException(limit, reason.formatted(port.options.of(limit))), false);
  }

  private IOException handshakeTimeout() {
    return dialled.isPresent()
        ? new SocketTimeoutException("the time for %s ran out".formatted(dialled.get()))
        : new ProtocolException(
            Limit.HANDSHAKE_TIME,
            "it did not say hello within %d ms".formatted(port.options.of(Limit.HANDSHAKE_TIME)));
  }

  @Override
  public void onError(Throwable error) {
    if (error instanceof ProtocolException violation) {
      if (state == State.HELLO) {
        boolean unused = enqueue(Frame.refused(0, violation.textForPeer));
      }
      end(violation, false);
    } else if (error instanceof CancelledKeyException) {
      end(new IOException("this side has closed the connection"), false);
    } else if (error instanceof IOException broken) {
      end(broken, true);
    } else {
      Log.SHARED.warning("A connection ended by a fault of this side", error);
      end(Failures.of(error), false);
    }
  }

  @Override
  public boolean send(Frame frame) {
    boolean taken = enqueue(frame);
    if (taken) {
      Turn.atEnd(flushing);
    }
    return taken;
  }

  @Override
  public boolean sendNow(Frame frame) {
    boolean taken = enqueue(frame);
    if (taken) {
      flush();
    }
    return taken;
  }

  private boolean enqueue(Frame frame) {
    writeLock.lock();
    try {
      if (closedForWrites || bytes.tryAcquire(frame.size()).isPresent()) {
        return false;
      }
      if (output.remaining() < frame.size()) {
        int length = output.position() + frame.size();
        output = ByteBuffer.allocate(Math.max(length, 2 * output.capacity())).put(output.flip());
      }
      frame.write(output);
      return true;
    } finally {
      writeLock.unlock();
    }
  }

  /** Writes the frames that were sent in a turn. */
  private void flush() {
    // By its contract a channel that an interrupted thread writes to may close, for all others
    // too. The JDK closes none that does not block; nothing here relies on that.
    if (loop.inEventLoop()) {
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
    } catch (RuntimeException | Error error) {
      // Other connections are written to in the same turn.
      Log.SHARED.warning("A connection could not be written to", error);
      close(Failures.of(error), false);
    }
  }

  /** Writes as much as the socket takes now. */
  private void write() throws IOException {
    writeLock.lock();
    try {
      output.flip();
      try {
        boolean goesOn = state != State.TLS_HANDSHAKE;
        while (goesOn && output.hasRemaining()) {
          int start = output.position();
          ByteBuffer part = output.slice(start, Math.min(WRITE_BYTES, output.remaining()));
          try {
            if (tls.isPresent()) {
              tls.get().write(part);
            } else {
              int unused = channel.write(part);
            }
          } finally {
            bytes.release(part.position());
            output.position(start + part.position());
          }
          goesOn = !part.hasRemaining();
        }
      } finally {
        output = output.hasRemaining() ? output.compact() : NOTHING;
      }
      if (tls.isPresent()) {
        boolean unused = tls.get().drain();
      }
      updateInterest();
    } finally {
      writeLock.unlock();
    }
  }

  /** Has the loop wait for the operations with which the connection can go on. */
  private void updateInterest() {
    writeLock.lock();
    try {
      boolean holdsBytes = tls.isPresent() && tls.get().holdsBytes();
      boolean reads = state != State.TLS_HANDSHAKE || tls.isEmpty() || tls.get().awaitsReadable();
      boolean writes = holdsBytes || (state != State.TLS_HANDSHAKE && output.position() > 0);
      loop.setInterest(
          key.orElseThrow(),
          (reads ? SelectionKey.OP_READ : 0) | (writes ? SelectionKey.OP_WRITE : 0));
    } catch (CancelledKeyException closed) {
      // The thread that has seen the end tells of it.
      return;
    } finally {
      writeLock.unlock();
    }
  }

  /** Ends the connection, for a reason of this side. From any thread; never blocks. */
  void close(IOException reason) {
    close(reason, false);
  }

  /** Ends it as if the other side had done so, which was not heard of. On the loop's thread. */
  void closeAsLost(IOException reason) {
    end(reason, true);
  }

  private void close(IOException reason, boolean byOtherSide) {
    if (loop.inEventLoop()) {
      end(reason, byOtherSide);
    } else {
      loop.execute(() -> end(reason, byOtherSide));
    }
  }

  private void end(IOException reason, boolean byOtherSide) {
    if (state == State.CLOSED) {
      return;
    }
    if (!byOtherSide) {
      flushBeforeClose();
    }
    state = State.CLOSED;
    closeReason = reason;
    closedByPeer = byOtherSide;
    loop.cancel(deadline);
    writeLock.lock();
    try {
      closedForWrites = true;
      bytes.release(output.position());
      output = NOTHING;
    } finally {
      writeLock.unlock();
    }
    try {
      channel.close();
    } catch (IOException alreadyBroken) {
      // It was to be given up, and so it is.
    }
    // The loop's next turn also lets go of the closed channel.
    execute(tellingEnd);
  }

  private void flushBeforeClose() {
    if (state == State.HELLO || state == State.OPEN) {
      try {
        write();
      } catch (IOException | RuntimeException gone) {
        // Nobody is there to be told.
        return;
      }
    }
  }

  private void notifyClosed() {
    reader.drop();
    onClosed(closeReason);
    closeStreams();
  }

  private void closeStreams() {
    if (closeNextStream(closeReason, closedByPeer)) {
      execute(tellingMembers);
    }
  }

  /** Whether the other side has still to say who it is. On the loop's thread. */
  boolean awaitsHello() {
    return state == State.HELLO;
  }

  /** Whether both sides have said who they are. On the loop's thread. */
  boolean isEstablished() {
    return state == State.OPEN;
  }

  boolean isOpen() {
    return state != State.CLOSED;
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
