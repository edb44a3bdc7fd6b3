/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;

/** A listening socket. Connects succeed from the bind on, also while its process is paused. */
public final class SimulatedServerChannel implements ServerChannel, SimulatedTcp.Listener {

  private final SimulatedTcp tcp;
  private final Executor loop;
  private final InetSocketAddress address;
  private final Queue<Channel> waiting = new ArrayDeque<>();

  private Optional<ChannelHandler> acceptor = Optional.empty();

  SimulatedServerChannel(SimulatedTcp tcp, Executor loop, InetSocketAddress address) {
    this.tcp = tcp;
    this.loop = loop;
    this.address = address;
  }

  @Override
  public Executor loop() {
    return loop;
  }

  @Override
  public void add(SimulatedChannel connected) {
    waiting.add(connected);
    loop.execute(this::poll);
  }

  private void poll() {
    if (acceptor.isPresent() && !waiting.isEmpty()) {
      ChannelHandler handler = acceptor.get();
      ChannelHandler.guard(handler, () -> handler.onReady(true, false));
      loop.execute(this::poll);
    }
  }

  @Override
  public InetSocketAddress localAddress() {
    return address;
  }

  @Override
  public void setAccepting(ChannelHandler handler, boolean accepting) {
    acceptor = accepting ? Optional.of(handler) : Optional.empty();
    loop.execute(this::poll);
  }

  @Override
  public Optional<Channel> accept() {
    return Optional.ofNullable(waiting.poll());
  }

  @Override
  public boolean isListening() {
    return tcp.boundAt(address).filter(this::equals).isPresent();
  }

  @Override
  public void close() {
    tcp.remove(this);
    waiting.forEach(Channel::close);
    waiting.clear();
  }
}
