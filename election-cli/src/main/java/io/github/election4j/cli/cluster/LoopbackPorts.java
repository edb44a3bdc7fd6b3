/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds free ports below the ephemeral port range. If a killed member's port were within that
 * range, a client socket could be assigned that port as its local port and connect to itself.
 */
public final class LoopbackPorts {

  private static final int MIN_PORT = 10_240;

  /**
   * The exclusive upper bound of the port range. Ports from this number upward are avoided, because
   * the test kit's {@code FreePorts} reserves them without binding them.
   */
  private static final int MAX_PORT = 16_000;

  private static final int MAX_ATTEMPTS = 1_000;

  private LoopbackPorts() {}

  public static List<Integer> find(int count) throws IOException {
    Set<Integer> ports = new TreeSet<>();
    Random random = new Random();
    for (int attempts = 0; ports.size() < count; attempts++) {
      if (attempts == MAX_ATTEMPTS) {
        throw new IOException(
            "cannot find %d free ports from %d to %d".formatted(count, MIN_PORT, MAX_PORT));
      }
      int port = random.nextInt(MIN_PORT, MAX_PORT);
      try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        ports.add(free.getLocalPort());
      } catch (IOException inUse) {
        // The next attempt picks another random port.
      }
    }
    return List.copyOf(ports);
  }
}
