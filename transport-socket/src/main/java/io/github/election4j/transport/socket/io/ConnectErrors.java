/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import io.github.election4j.transport.socket.log.Failures;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;

/**
 * Distinguishes a refused connect from one that timed out. The JDK throws {@link ConnectException}
 * for both, and only the system's localized message differs. Only a refusal may count as proof of
 * death (design, section 6 rule 7, Proof of death).
 */
public final class ConnectErrors {

  /** The system's message for a refusal, in its language. */
  private static final String REFUSED = provokeRefusal();

  private ConnectErrors() {}

  /** Learns the message when a port opens, so that no failover has to wait for that. */
  static void initialize() {
    // The static initializer does the work.
  }

  /** Returns the failure of a connect, as a {@link ConnectException} only if it is a refusal. */
  public static IOException classify(IOException failure) {
    boolean silent =
        failure instanceof ConnectException
            && !String.valueOf(failure.getMessage()).startsWith(REFUSED);
    return silent ? new SocketTimeoutException(Failures.describe(failure)) : failure;
  }

  /** Must not block: a virtual thread is pinned to its carrier while it initializes a class. */
  private static String provokeRefusal() {
    try (SocketChannel notListening = SocketChannel.open();
        SocketChannel probe = SocketChannel.open()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      probe.configureBlocking(false);
      if (!probe.connect(notListening.getLocalAddress())) {
        probe.finishConnect();
      }
    } catch (ConnectException refused) {
      // A colon is followed by the name of the system call, or by the address.
      return Failures.describe(refused).split(":", 2)[0];
    } catch (IOException noLoopback) {
      // Fall back to the message of most systems.
    }
    return "Connection refused";
  }
}
