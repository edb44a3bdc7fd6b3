/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One end of a TCP connection. Reads and writes may move only a part of their bytes. */
public final class SimulatedChannel implements Channel {

  private final SimulatedTcp tcp;
  private final SimulatedTcp.Conditions conditions;
  private final Executor loop;
  private final InetSocketAddress local;
  private final int window;
  private final Queue<ByteBuffer> input = new ArrayDeque<>();

  private Optional<ChannelHandler> handler = Optional.empty();
  private Optional<InetSocketAddress> remote = Optional.empty();
  private Optional<SimulatedTcp.Pipe> output = Optional.empty();
  private Optional<SimulatedChannel> peer = Optional.empty();

  /** What a read, a write or the end of a connect throws. */
  private Optional<IOException> failure = Optional.empty();

  private int unreadByPeer;
  private boolean connectEnded;
  private boolean inputEnded;
  private boolean wantsRead;
  private boolean wantsWrite;
  private boolean polling;
  private boolean open = true;

  SimulatedChannel(SimulatedTcp tcp, Executor loop, InetSocketAddress local) {
    this.tcp = tcp;
    this.loop = loop;
    this.local = local;
    conditions = tcp.conditions();
    window = conditions.nextWindow();
  }

  boolean belongsTo(Executor otherLoop) {
    return loop.equals(otherLoop);
  }

  public boolean leadsTo(InetSocketAddress address) {
    return peer.filter(other -> other.local.equals(address)).isPresent();
  }

  @Override
  public void register(ChannelHandler first) {
    handler = Optional.of(first);
  }

  @Override
  public boolean connect(InetSocketAddress address) {
    setRemote(address).send(0, () -> onConnectArrived(address));
    return false;
  }

  private SimulatedTcp.Pipe setRemote(InetSocketAddress address) {
    remote = Optional.of(address);
    output = Optional.of(conditions.newPipe(local, address));
    return output.get();
  }

  private void onConnectArrived(InetSocketAddress address) {
    if (!open) {
      return;
    }
    Optional<IOException> onTheWay = conditions.connectFailure(local, address);
    Optional<SimulatedTcp.Listener> listener = tcp.listenerAt(address);
    if (onTheWay.isPresent() || listener.isEmpty()) {
      IOException reason = onTheWay.orElseGet(() -> new ConnectException("Connection refused"));
      conditions
          .newPipe(address, local)
          .send(
              0,
              () -> {
                failure = Optional.of(reason);
                onConnectEnded();
              });
      return;
    }
    SimulatedChannel accepted = tcp.open(listener.get().loop(), address);
    peer = Optional.of(accepted);
    accepted.peer = Optional.of(this);
    accepted.setRemote(localAddress()).send(0, this::onConnectEnded);
    listener.get().add(accepted);
  }

  private void onConnectEnded() {
    loop.execute(() -> {
      connectEnded = true;
      if (open) {
        notifyHandler(false, false);
      }
    });
  }

  @Override
  public boolean finishConnect() throws IOException {
    requireUsable();
    return connectEnded;
  }

  @Override
  public void setInterest(boolean read, boolean write) {
    wantsRead = read;
    wantsWrite = write;
    pollIfReady();
  }

  private boolean isReadable() {
    return wantsRead && (!input.isEmpty() || inputEnded || failure.isPresent());
  }

  private boolean isWritable() {
    return wantsWrite && (unreadByPeer < window || failure.isPresent());
  }

  private boolean isReady() {
    return open && (isReadable() || isWritable());
  }

  private void pollIfReady() {
    if (!polling && isReady()) {
      polling = true;
      loop.execute(this::poll);
    }
  }

  private void poll() {
    if (isReady()) {
      notifyHandler(isReadable(), isWritable());
    }
    polling = false;
    pollIfReady();
  }

  private void notifyHandler(boolean readable, boolean writable) {
    ChannelHandler target = handler.orElseThrow();
    ChannelHandler.guard(target, () -> target.onReady(readable, writable));
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    requireUsable();
    if (input.isEmpty()) {
      return inputEnded ? -1 : 0;
    }
    int limit = conditions.readLimit(input.element().remaining());
    int count = 0;
    while (!input.isEmpty() && count < limit && target.hasRemaining()) {
      ByteBuffer first = input.element();
      int length = Math.min(first.remaining(), Math.min(limit - count, target.remaining()));
      target.put(first.slice(first.position(), length));
      count += length;
      if (!first.position(first.position() + length).hasRemaining()) {
        input.remove();
      }
    }
    peer.orElseThrow().unreadByPeer -= count;
    peer.orElseThrow().pollIfReady();
    return count;
  }

  @Override
  public void write(ByteBuffer source) throws IOException {
    requireUsable();
    int room = Math.min(source.remaining(), window - unreadByPeer);
    int length = conditions.writeLength(room);
    if (length > 0) {
      byte[] bytes = new byte[length];
      source.get(bytes);
      unreadByPeer += length;
      conditions.onWritten(bytes);
      sendToPeer(length, other -> other.onBytes(ByteBuffer.wrap(bytes)));
    }
  }

  private void onBytes(ByteBuffer bytes) {
    if (open && failure.isEmpty()) {
      input.add(bytes);
      pollIfReady();
    } else {
      sendToPeer(0, SimulatedChannel::reset);
    }
  }

  private void sendToPeer(int bytes, Consumer<SimulatedChannel> arrival) {
    peer.ifPresent(other -> output.orElseThrow().send(bytes, () -> arrival.accept(other)));
  }

  private void requireUsable() throws IOException {
    if (!open) {
      throw new ClosedChannelException();
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /** A reset has arrived. The other end learns of it only when it sends. */
  public void reset() {
    if (failure.isEmpty()) {
      failure = Optional.of(new SocketException("Connection reset"));
      pollIfReady();
    }
  }

  private void onInputEnded() {
    inputEnded = true;
    pollIfReady();
  }

  @Override
  public InetSocketAddress localAddress() {
    return local;
  }

  @Override
  public InetSocketAddress remoteAddress() {
    return remote.orElseThrow();
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  /** As in TCP, a close with unread bytes is a reset, and that of a reset connection is silent. */
  @Override
  public void close() {
    if (open && failure.isEmpty()) {
      sendToPeer(0, input.isEmpty() ? SimulatedChannel::onInputEnded : SimulatedChannel::reset);
    }
    vanish();
  }

  /** Closes without telling the other end. */
  public void vanish() {
    open = false;
    tcp.remove(this);
  }
}
