/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.spi.Turn;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.FrameReader;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Channel;
import io.github.election4j.transport.socket.io.ChannelHandler;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.limit.Limit;
import io.github.election4j.transport.socket.limit.PeerKind;
import io.github.election4j.transport.socket.limit.ProtocolException;
import io.github.election4j.transport.socket.limit.Quota;
import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.transport.socket.log.Log;
import io.github.election4j.transport.socket.tls.Proof;
import io.github.election4j.transport.socket.tls.TlsChannel;
import io.github.election4j.wire.WireLimits;
import java.io.EOFException;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * One TCP connection that carries frames: its handshake, buffers, deadlines and closing. The
 * subclasses give the frames their meaning.
 *
 * <p>Only the event loop reads, and changes the state. A sending thread writes to the channel
 * itself, which saves a switch to the loop for each message; the loop writes only what the channel
 * did not take at once. {@link #writeLock} guards the output, and is never held while anything
 * blocks or foreign code runs.
 */
abstract class Connection implements ChannelHandler, FrameSender {

  private enum State {
    CONNECTING,
    /** Skipped without TLS. */
    TLS_HANDSHAKE,
    /** The two sides exchange their hellos. */
    HELLO,
    OPEN,
    CLOSED
  }

  /**
   * Bounds one read, so that other connections get their turn. This holds for members too, because
   * anybody can claim to be one.
   */
  private static final int MAX_READ_BYTES = 4 << 10;

  /** The prefix of an IPv6 address that names the network. */
  private static final int NETWORK_BYTES = 8;

  private final ConnectionContext context;
  private final EventLoop loop;
  private final Channel channel;

  /** The address before it was resolved; empty for an inbound connection. */
  private final Optional<Address> dialled;

  private final Quota.Share bytes;
  private final Quota.Share requests;
  private final FrameReader reader;

  /** One instance, because {@link Turn#atEnd} runs equal actions only once. */
  private final Runnable flushAction = this::flush;

  private volatile State state = State.CONNECTING;
  private volatile boolean member;
  private Optional<TlsChannel> tls = Optional.empty();
  private Optional<InetSocketAddress> remote = Optional.empty();
  private String hostGroup = "";
  private boolean loopback;
  private Optional<IOException> closeReason = Optional.empty();
  private boolean closedByPeer;

  /** The next run of {@link #checkDeadlines}. */
  private EventLoop.Timer deadlineTimer = EventLoop.Timer.NONE;

  private long handshakeNanos;

  /** Bytes of the handshake do not count, because a client could send them one by one. */
  private long lastReadNanos;

  private final ReentrantLock writeLock = new ReentrantLock();

  /** Guarded by {@link #writeLock}, as is the next. */
  private final SendQueue output;

  private boolean closedForWrites;

  Connection(ConnectionContext context, Channel channel, Optional<Address> dialled) {
    this.context = context;
    this.loop = context.loop();
    this.channel = channel;
    this.dialled = dialled;
    this.bytes = context.bytes().newShare();
    this.requests = context.requests().newShare();
    this.reader = new FrameReader(bytes, loop);
    this.output = new SendQueue(bytes);
    this.lastReadNanos = loop.nanoTime();
    if (dialled.isPresent()) {
      // This side has chosen the peer, and the buffered bytes are its own.
      member = true;
      bytes.setKind(PeerKind.MEMBER);
    }
  }

  // The callbacks run on the event loop.

  /** Frames can pass, and {@link #proof} is known. Called once, before the first frame. */
  abstract void onReadyForHello() throws IOException;

  /** Handles a frame without blocking. An exception closes the connection. */
  abstract void onFrame(Frame frame) throws IOException;

  /** The connection is closed, or could not be made. No frame follows. */
  abstract void onClosed(IOException reason);

  /**
   * Closes one stream after {@link #onClosed}, and returns whether others are left. Each stream
   * gets a task of its own, because it may start an election, and beats must pass in between.
   */
  abstract boolean closeNextStream(IOException reason, boolean byPeer);

  /** Connects, and closes the connection unless the hellos are exchanged by the deadline. */
  final void dial(InetSocketAddress socketAddress, Deadline handshakeDeadline) {
    deadlineTimer = loop.schedule(handshakeDeadline, this::checkDeadlines);
    ChannelHandler.guard(
        this,
        () -> {
          channel.register(this);
          if (channel.connect(socketAddress)) {
            onConnected();
          }
        });
  }

  /** Begins the handshake of an inbound connection. */
  final void accept() {
    Deadline deadline = Deadline.after(loop, context.limits().time(Limit.HANDSHAKE_TIME));
    deadlineTimer = loop.schedule(deadline, this::checkDeadlines);
    ChannelHandler.guard(
        this,
        () -> {
          channel.register(this);
          onConnected();
        });
  }

  private void onConnected() throws IOException {
    InetAddress localHost = channel.localAddress().getAddress();
    remote = Optional.of(channel.remoteAddress());
    InetAddress remoteHost = remote().getAddress();
    hostGroup = hostGroupOf(remoteHost);
    loopback = remoteHost.isLoopbackAddress() || remoteHost.equals(localHost);
    state = State.TLS_HANDSHAKE;
    Runnable resume = () -> execute(this::resumeRead);
    tls = context.tls().map(port -> port.wrap(channel, dialled.isPresent(), writeLock, resume));
    advanceHandshake();
  }

  private void advanceHandshake() throws IOException {
    if (state == State.TLS_HANDSHAKE && (tls.isEmpty() || tls.get().isSecured())) {
      state = State.HELLO;
      onReadyForHello();
    }
    updateInterest();
  }

  /** The other side's hello is accepted. Applies the limits for its kind. */
  final void completeHandshake(PeerKind kind) {
    member = kind == PeerKind.MEMBER;
    bytes.setKind(kind);
    requests.setKind(kind);
    reader.setMaxBodyBytes(
        kind == PeerKind.OPERATOR
            ? (int) context.limits().of(Limit.FRAME_BYTES)
            : WireLimits.MAX_MESSAGE_BYTES);
    state = State.OPEN;
    handshakeNanos = loop.nanoTime();
    lastReadNanos = handshakeNanos;
    checkDeadlines();
  }

  @Override
  public final boolean isLowPriority() {
    return !member;
  }

  /** Tasks for peers that are not members go to the low-priority queue. */
  private void execute(Runnable task) {
    if (isLowPriority()) {
      loop.executeLowPriority(task);
    } else {
      loop.execute(task);
    }
  }

  @Override
  public final void onReady(boolean readable, boolean writable) throws IOException {
    if (state == State.CLOSED) {
      return;
    }
    if (state == State.CONNECTING) {
      if (channel.finishConnect()) {
        onConnected();
      }
      return;
    }
    if (writable) {
      write();
    }
    if (readable || state == State.TLS_HANDSHAKE) {
      read();
    }
  }

  /** TLS has finished a task, and can go on without new bytes. */
  private void resumeRead() {
    if (state != State.CLOSED) {
      ChannelHandler.guard(this, this::read);
    }
  }

  private void read() throws IOException {
    ByteBuffer input = loop.readBuffer();
    // A TLS record cannot be read in parts. Its sender has shown a trusted certificate.
    int count = tls.isPresent() ? tls.get().read(input) : channel.read(input.limit(MAX_READ_BYTES));
    advanceHandshake();
    if (count < 0) {
      throw new EOFException("connection closed by the peer");
    }
    if (state == State.OPEN) {
      lastReadNanos = loop.nanoTime();
    }
    input.flip();
    while (input.hasRemaining() && state != State.CLOSED) {
      Optional<Frame> frame = reader.next(input);
      if (frame.isPresent()) {
        onFrame(frame.get());
      }
    }
    if (reader.hasPartialFrame() && state == State.OPEN) {
      checkDeadlines();
    }
  }

  /** Handles a frame that had to wait, unless the connection was closed meanwhile. */
  final void onDeferredFrame(Frame frame) {
    if (state != State.CLOSED) {
      ChannelHandler.guard(this, () -> onFrame(frame));
    }
  }

  /**
   * Closes the connection if the handshake is late, a partial frame has stalled, or a non-member is
   * idle. Otherwise schedules itself for the earliest time at which one of these can be true.
   */
  private void checkDeadlines() {
    if (state == State.CLOSED) {
      return;
    }
    if (state != State.OPEN) {
      closeNow(handshakeTimeout(), false);
      return;
    }
    long now = loop.nanoTime();
    long frameTime = context.limits().time(Limit.FRAME_TIME).toNanos();
    long idleTime = context.limits().time(Limit.IDLE_TIME).toNanos();
    long frameLeft =
        reader.hasPartialFrame() ? frameTime - (now - reader.sinceNanos()) : Long.MAX_VALUE;
    long idleLeft = requests.isEmpty() ? idleTime - (now - lastReadNanos) : idleTime;
    long wait = member ? frameLeft : Math.min(frameLeft, idleLeft);
    if (frameLeft <= 0) {
      closeNow(overLimit(Limit.FRAME_TIME, "a frame was still incomplete after %d ms"), false);
    } else if (wait <= 0) {
      closeNow(overLimit(Limit.IDLE_TIME, "no data received for %d ms"), false);
    } else {
      deadlineTimer.cancel();
      deadlineTimer =
          wait == Long.MAX_VALUE
              ? EventLoop.Timer.NONE
              : loop.schedule(new Deadline(loop, now + wait), this::checkDeadlines);
    }
  }

  private IOException handshakeTimeout() {
    return dialled.isPresent()
        ? new SocketTimeoutException("connecting to %s timed out".formatted(dialled.get()))
        : overLimit(Limit.HANDSHAKE_TIME, "the handshake did not finish within %d ms");
  }

  private ProtocolException overLimit(Limit limit, String format) {
    return new ProtocolException(limit, format.formatted(context.limits().of(limit)));
  }

  /** Only an I/O error counts as a close by the peer, and so as a sign that it may have died. */
  @Override
  public final void onError(Throwable error) {
    if (error instanceof ProtocolException violation) {
      if (state == State.HELLO) {
        enqueue(Frame.refused(0, violation.textForPeer()), () -> false);
      }
      closeNow(violation, false);
    } else if (error instanceof IOException broken) {
      closeNow(broken, true);
    } else {
      Log.SHARED.warning("Closed a connection because of an internal error", error);
      closeNow(Failures.of(error), false);
    }
  }

  @Override
  public final boolean send(Frame frame) {
    return send(frame, () -> false);
  }

  /** Queues a frame that is dropped if it expires before the channel takes its first byte. */
  final boolean send(Frame frame, BooleanSupplier expired) {
    boolean queued = enqueue(frame, expired);
    if (queued) {
      Turn.atEnd(flushAction);
    }
    return queued;
  }

  @Override
  public final boolean sendNow(Frame frame) {
    boolean queued = enqueue(frame, () -> false);
    if (queued) {
      flush();
    }
    return queued;
  }

  private boolean enqueue(Frame frame, BooleanSupplier expired) {
    writeLock.lock();
    try {
      return !closedForWrites && output.offer(frame, expired);
    } finally {
      writeLock.unlock();
    }
  }

  private void flush() {
    // By its contract, a channel may close when an interrupted thread writes to it, and all
    // elections would lose the connection. The JDK does that only to blocking channels, but this
    // code does not rely on it.
    if (loop.inEventLoop()) {
      // Only a handler can have interrupted the loop, so the flag may be cleared.
      Thread.interrupted();
    } else if (Thread.currentThread().isInterrupted()) {
      loop.execute(flushAction);
      return;
    }
    try {
      write();
    } catch (IOException broken) {
      close(broken, true);
    } catch (RuntimeException | Error error) {
      // Must not escape: the same turn still has to flush other connections.
      Log.SHARED.warning("Cannot write to a connection", error);
      close(Failures.of(error), false);
    }
  }

  /** Writes as much as the channel takes now. */
  private void write() throws IOException {
    writeLock.lock();
    try {
      if (state != State.TLS_HANDSHAKE) {
        output.writeTo(this::writeChunk);
      }
      if (tls.isPresent()) {
        tls.get().drain();
      }
      updateInterest();
    } finally {
      writeLock.unlock();
    }
  }

  private void writeChunk(ByteBuffer chunk) throws IOException {
    if (tls.isPresent()) {
      tls.get().write(chunk);
    } else {
      channel.write(chunk);
    }
  }

  private void updateInterest() {
    writeLock.lock();
    try {
      boolean inTlsHandshake = state == State.TLS_HANDSHAKE;
      boolean tlsHoldsBytes = tls.isPresent() && tls.get().holdsBytes();
      channel.setInterest(
          !inTlsHandshake || tls.isEmpty() || tls.get().awaitsReadable(),
          tlsHoldsBytes || (!inTlsHandshake && !output.isEmpty()));
    } finally {
      writeLock.unlock();
    }
  }

  /** Closes the connection for a reason of this side. From any thread; never blocks. */
  public final void close(IOException reason) {
    close(reason, false);
  }

  /** Closes the connection, and reports it as if the other side had. On the loop. */
  public final void closeAsLost(IOException reason) {
    closeNow(reason, true);
  }

  private void close(IOException reason, boolean byPeer) {
    if (loop.inEventLoop()) {
      closeNow(reason, byPeer);
    } else {
      loop.execute(() -> closeNow(reason, byPeer));
    }
  }

  /** The callbacks run in a later task, because the caller may be in the middle of one. */
  private void closeNow(IOException reason, boolean byPeer) {
    if (state == State.CLOSED) {
      return;
    }
    if (!byPeer) {
      flushBeforeClose();
    }
    state = State.CLOSED;
    closeReason = Optional.of(reason);
    closedByPeer = byPeer;
    deadlineTimer.cancel();
    writeLock.lock();
    try {
      closedForWrites = true;
      output.clear();
    } finally {
      writeLock.unlock();
    }
    channel.close();
    execute(this::notifyClosed);
  }

  private void notifyClosed() {
    reader.drop();
    onClosed(closeReason.orElseThrow());
    closeStreams();
  }

  private void flushBeforeClose() {
    if (state == State.HELLO || state == State.OPEN) {
      try {
        write();
      } catch (IOException | RuntimeException gone) {
        // The last frames only explain the close, and the peer is not there to read them.
      }
    }
  }

  private void closeStreams() {
    if (closeNextStream(closeReason.orElseThrow(), closedByPeer)) {
      execute(this::closeStreams);
    }
  }

  /** Acquires the quota for one request, or returns the limit that it would exceed. */
  final Optional<Limit> tryAcquireRequest(long size) {
    Optional<Limit> exceeded = requests.tryAcquire(1);
    if (exceeded.isEmpty()) {
      exceeded = bytes.tryAcquire(size);
      if (exceeded.isPresent()) {
        requests.release(1);
      }
    }
    return exceeded;
  }

  /** From any thread. */
  final void releaseRequest(long size) {
    bytes.release(size);
    requests.release(1);
  }

  final boolean awaitsHello() {
    return state == State.HELLO;
  }

  /** Whether the hellos are exchanged, and the connection is not closed. */
  final boolean isEstablished() {
    return state == State.OPEN;
  }

  final boolean isOpen() {
    return state != State.CLOSED;
  }

  /** Whether the TCP connection was ever made. */
  final boolean hasConnected() {
    return remote.isPresent();
  }

  public final boolean isMember() {
    return member;
  }

  /** Whether the other end is on this machine, so that no byte crosses a network. */
  final boolean isLoopback() {
    return loopback;
  }

  public final long handshakeNanos() {
    return handshakeNanos;
  }

  public final long lastReadNanos() {
    return lastReadNanos;
  }

  /** What the other side's certificate proves in a group; empty without TLS. */
  final Optional<Proof> proof(String group) {
    return tls.map(secured -> secured.proof(group));
  }

  /** Empty without TLS, and until the TCP connection is made. */
  final Optional<TlsChannel> tls() {
    return tls;
  }

  final InetSocketAddress remote() {
    return remote.orElseThrow();
  }

  public final String hostGroup() {
    return hostGroup;
  }

  /** IPv6 hosts are counted by network, because one host can use any address of its network. */
  private static String hostGroupOf(InetAddress host) {
    byte[] address = host.getAddress();
    boolean network = host instanceof Inet6Address && !host.isLoopbackAddress();
    return HexFormat.of().formatHex(address, 0, network ? NETWORK_BYTES : address.length);
  }
}
