/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The outbound connections of a port, one for each socket address. A refused connect stays in the
 * pool for {@link Timeouts#minBackoff}, so that a thousand elections share one attempt. Confined to
 * the event loop, except for {@link #nextCallNumber}.
 */
public final class ConnectionPool {

  private final ConnectionContext context;
  private final Map<InetSocketAddress, OutboundConnection> connections = new HashMap<>();
  private final AtomicLong lastCallNumber = new AtomicLong();

  public ConnectionPool(ConnectionContext context) {
    this.context = context;
  }

  ConnectionContext context() {
    return context;
  }

  /** Adds a stream to the connection with a socket address, and dials if there is none. */
  void connect(
      OutboundConnection.Stream stream,
      Address address,
      InetSocketAddress socketAddress,
      Deadline handshakeDeadline) {
    OutboundConnection pooled = connections.get(socketAddress);
    if (pooled != null && pooled.refusal().isPresent()) {
      stream.onDisconnected(pooled.refusal().get(), false);
      return;
    }
    if (pooled != null && pooled.acceptsStream()) {
      pooled.addStream(stream);
      return;
    }
    try {
      OutboundConnection connection =
          new OutboundConnection(context, address, closed -> onClosed(socketAddress, closed));
      connections.put(socketAddress, connection);
      connection.addStream(stream);
      connection.dial(socketAddress, handshakeDeadline);
    } catch (IOException noSocket) {
      stream.onDisconnected(noSocket, false);
    }
  }

  private void onClosed(InetSocketAddress socketAddress, OutboundConnection closed) {
    if (closed.refusal().isPresent()) {
      Deadline expiry = Deadline.after(context.loop(), context.timeouts().minBackoff());
      context.loop().schedule(expiry, () -> connections.remove(socketAddress, closed));
    } else {
      connections.remove(socketAddress, closed);
    }
  }

  /** Drops the cached refusals, because a peer has started and its address may accept now. */
  public void forgetRefusals() {
    connections.values().removeIf(connection -> connection.refusal().isPresent());
  }

  /**
   * A number that no other call of this port has, so that a reply or an echo names one request even
   * if its stream number was used before. At 100,000 calls a second, 48 bits last for 89 years.
   */
  long nextCallNumber() {
    return lastCallNumber.incrementAndGet();
  }
}
