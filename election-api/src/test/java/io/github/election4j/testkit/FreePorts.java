/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Provides loopback ports that a test can bind later, and bind again after it restarts a member.
 *
 * <p>Any other process could take a port before the test binds it. The ports therefore lie below
 * the range that the operating system uses for outgoing connections and for port 0. Each JVM also
 * reserves its own block of ports, and cycles through that block.
 */
public final class FreePorts {

  /**
   * The lowest port that this class uses. All ports of {@code election demo} are below this port.
   */
  public static final int MIN_PORT = 16_000;

  private static final int BLOCK_SIZE = 1_000;
  private static final int BLOCKS = 16;

  /**
   * Listens on the first port of this JVM's block of ports until the JVM exits, so that other JVMs
   * skip the block.
   */
  private static final ServerSocket RESERVATION = reserveBlock();

  private static final AtomicInteger TAKEN = new AtomicInteger();

  private FreePorts() {}

  /** Whether this machine has the IPv6 loopback address {@code ::1}. */
  public static boolean hasIpv6() throws IOException {
    return NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null;
  }

  /**
   * Returns a port that is not in use. The same port is returned again only after about 1,000 other
   * ports.
   */
  public static int next() {
    for (int attempt = 1; attempt < BLOCK_SIZE; attempt++) {
      int port = RESERVATION.getLocalPort() + 1 + TAKEN.getAndIncrement() % (BLOCK_SIZE - 1);
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        "all %d ports after %d are in use; close the members and sockets of finished tests"
            .formatted(BLOCK_SIZE - 1, RESERVATION.getLocalPort()));
  }

  /** Returns {@code count} different ports. */
  public static List<Integer> next(int count) {
    return Stream.generate(FreePorts::next).limit(count).toList();
  }

  /** Returns a free loopback address in the form {@code 127.0.0.1:PORT}. */
  public static String nextAddress() {
    return "127.0.0.1:" + next();
  }

  /**
   * Reserves a block of ports. The search starts at a block that depends on the process id, so that
   * consecutive JVMs use different ports.
   */
  private static ServerSocket reserveBlock() {
    long first = ProcessHandle.current().pid();
    for (long block = first; block < first + BLOCKS; block++) {
      int port = MIN_PORT + (int) (block % BLOCKS) * BLOCK_SIZE;
      try {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
      } catch (IOException reservedByAnother) {
        // Another process uses this port, so try the next block.
      }
    }
    throw new IllegalStateException(
        "all " + BLOCKS + " blocks of ports are reserved; run fewer test JVMs at the same time");
  }

  /**
   * Returns whether a probe socket can be bound to the port. The socket does not listen, because a
   * process that another test starts at this moment briefly inherits the socket, and an inherited
   * listening socket would prevent the test from binding the port.
   */
  private static boolean isFree(int port) {
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }
}
