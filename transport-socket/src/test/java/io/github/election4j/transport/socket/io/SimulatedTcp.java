/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * TCP without sockets or threads: the listeners and the open connections of all hosts. The tests of
 * this module and the byte-level simulation both run on it, each with its own {@link Conditions}.
 */
public final class SimulatedTcp {

  /** Everything that takes time or is left to chance. */
  public interface Conditions {

    /** Carries the segments of one direction of one connection, in order and without loss. */
    Pipe newPipe(InetSocketAddress from, InetSocketAddress to);

    /** How a connect fails on its way, if it does. */
    Optional<IOException> connectFailure(InetSocketAddress from, InetSocketAddress to);

    /** How many bytes of a new connection may be unread before a write takes no more. */
    int nextWindow();

    /**
     * How many bytes a read takes at most, if the first segment has {@code waiting}. At least 1.
     */
    int readLimit(int waiting);

    /** How many bytes a write takes, from 0 to {@code room}. */
    int writeLength(int room);

    default void onWritten(byte[] bytes) {}
  }

  /** One direction of one connection. */
  public interface Pipe {

    /** Runs {@code arrival} when a segment with so many bytes has reached the other end. */
    void send(int bytes, Runnable arrival);
  }

  /** What takes the connections to an address. */
  interface Listener {

    Executor loop();

    boolean isListening();

    void add(SimulatedChannel connected);
  }

  private final Conditions conditions;
  private final Map<InetSocketAddress, SimulatedServerChannel> listeners = new LinkedHashMap<>();
  private final Map<InetSocketAddress, Listener> interceptors = new LinkedHashMap<>();
  private final Set<SimulatedChannel> channels = new LinkedHashSet<>();

  public SimulatedTcp(Conditions conditions) {
    this.conditions = conditions;
  }

  Conditions conditions() {
    return conditions;
  }

  /** A socket that is not connected yet, whose handler runs on {@code loop}. */
  public SimulatedChannel open(Executor loop, InetSocketAddress local) {
    SimulatedChannel channel = new SimulatedChannel(this, loop, local);
    channels.add(channel);
    return channel;
  }

  public ServerChannel bind(Executor loop, InetSocketAddress address) throws BindException {
    SimulatedServerChannel server = new SimulatedServerChannel(this, loop, address);
    if (listeners.putIfAbsent(address, server) != null) {
      throw new BindException("Address already in use");
    }
    return server;
  }

  public Optional<SimulatedServerChannel> boundAt(InetSocketAddress address) {
    return Optional.ofNullable(listeners.get(address));
  }

  /** Gives the connections to an address to another listener, as a proxy would take them. */
  void intercept(InetSocketAddress address, Listener interceptor) {
    interceptors.put(address, interceptor);
  }

  void endInterceptions() {
    interceptors.clear();
  }

  Optional<Listener> listenerAt(InetSocketAddress address) {
    return Optional.ofNullable(interceptors.getOrDefault(address, listeners.get(address)))
        .filter(Listener::isListening);
  }

  /** The open sockets with this local address. */
  public List<SimulatedChannel> channelsAt(InetSocketAddress local) {
    return channels.stream().filter(channel -> channel.localAddress().equals(local)).toList();
  }

  /** Closes the sockets of an event loop that ends. */
  public void closeAll(Executor loop) {
    channels.stream().filter(channel -> channel.belongsTo(loop)).toList().forEach(Channel::close);
  }

  void remove(SimulatedServerChannel server) {
    listeners.remove(server.localAddress(), server);
  }

  void remove(SimulatedChannel channel) {
    channels.remove(channel);
  }
}
