/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Passes TCP connections on to one member, as a proxy or a firewall does. While the relay is
 * closed, connections to it are refused although that member lives.
 */
final class Relay implements AutoCloseable {

  private final InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
  private final int port = FreePorts.next();
  private final String target;
  private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();
  private Thread acceptor;

  Relay(String target) throws IOException {
    this.target = target;
    open();
  }

  /** Returns {@code member} with the relay's address if it is the target, and else unchanged. */
  Member route(Member member) {
    return member.address().equals(target) ? Member.of(member.id(), "127.0.0.1:" + port) : member;
  }

  void open() throws IOException {
    ServerSocket server = new ServerSocket(port, 50, loopback);
    sockets.add(server);
    acceptor = Thread.startVirtualThread(() -> accept(server));
  }

  private void accept(ServerSocket server) {
    try {
      while (true) {
        Socket caller = server.accept();
        sockets.add(caller);
        Socket callee = new Socket(loopback, URI.create("tcp://" + target).getPort());
        sockets.add(callee);
        Thread.startVirtualThread(() -> copy(caller, callee));
        Thread.startVirtualThread(() -> copy(callee, caller));
      }
    } catch (IOException closed) {
      return;
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      return;
    }
  }

  /** Ends all connections, and refuses new ones until {@link #open}. */
  @Override
  public void close() throws IOException {
    closeSockets();
    // The acceptor may just be adding a connection.
    Await.until("the relay has stopped", () -> !acceptor.isAlive());
    closeSockets();
  }

  private void closeSockets() throws IOException {
    for (Closeable socket = sockets.poll(); socket != null; socket = sockets.poll()) {
      socket.close();
    }
  }
}
