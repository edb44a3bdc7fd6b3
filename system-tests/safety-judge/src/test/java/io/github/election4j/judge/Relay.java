/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards the TCP connections that one host makes to another, subject to their two links. */
final class Relay implements AutoCloseable {

  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  private final ServerSocket server;
  private final InetSocketAddress target;
  private final Link outbound;
  private final Link inbound;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  Relay(InetSocketAddress address, InetSocketAddress target, Link outbound, Link inbound)
      throws IOException {
    this.server = new ServerSocket(address.getPort(), 0, address.getAddress());
    this.target = target;
    this.outbound = outbound;
    this.inbound = inbound;
    Thread.startVirtualThread(this::accept);
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException failed) {
      if (!server.isClosed()) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  private void serve(Socket client) {
    Socket upstream = new Socket();
    sockets.add(client);
    sockets.add(upstream);
    try {
      client.setTcpNoDelay(true);
      upstream.setTcpNoDelay(true);
      if (outbound.transmit()) {
        upstream.connect(target, CONNECT_TIMEOUT_MILLIS);
        Thread replies = Thread.startVirtualThread(() -> forward(upstream, client, inbound));
        forward(client, upstream, outbound);
        replies.join();
      }
    } catch (IOException | InterruptedException failed) {
      // No process listens at the target: the client gets a reset.
    } finally {
      reset(client);
      reset(upstream);
    }
  }

  /** The end of a stream crosses {@code link} like data, so a partition also hides a crash. */
  private void forward(Socket from, Socket to, Link link) {
    byte[] buffer = new byte[16 << 10];
    try {
      int length = from.getInputStream().read(buffer);
      while (link.transmit()) {
        if (length < 0) {
          to.shutdownOutput();
          return;
        }
        to.getOutputStream().write(buffer, 0, length);
        length = from.getInputStream().read(buffer);
      }
    } catch (IOException broken) {
      link.transmit();
    }
    reset(from);
    reset(to);
  }

  int port() {
    return server.getLocalPort();
  }

  void resetConnections() {
    sockets.forEach(this::reset);
  }

  private void reset(Socket socket) {
    sockets.remove(socket);
    try (socket) {
      socket.setSoLinger(true, 0);
    } catch (IOException closed) {
      // The other direction has reset it first.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    resetConnections();
  }
}
