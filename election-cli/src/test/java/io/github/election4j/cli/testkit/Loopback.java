/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Free addresses for concurrent tests. A port that is chosen but not bound looks free to other
 * tests, so each fork of the build has its own range and takes its ports in turn.
 */
public final class Loopback {

  private static final int RANGE = 1_000;

  /** All ranges lie below the ports of outgoing connections. */
  private static final int FIRST = 11_000 + Integer.getInteger("fork", 0) % 20 * RANGE;

  /** Starts at random, because another build may run on this machine. */
  private static final AtomicInteger NEXT = new AtomicInteger(new Random().nextInt(RANGE));

  private Loopback() {}

  /** Returns HOST:PORT. */
  public static String freeAddress() {
    for (int attempt = 0; attempt < RANGE; attempt++) {
      int port = FIRST + NEXT.getAndIncrement() % RANGE;
      try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return "127.0.0.1:" + free.getLocalPort();
      } catch (IOException inUse) {
        // The next attempt takes the next port.
      }
    }
    throw new IllegalStateException("no free port from " + FIRST);
  }
}
