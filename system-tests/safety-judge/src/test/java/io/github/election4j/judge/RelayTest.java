/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("The TCP relay that injects network faults in the safety tests")
@Timeout(60)
class RelayTest {

  private static final int SILENCE_MILLIS = 50;
  private static final int READ_TIMEOUT_MILLIS = 30_000;

  private final Link outbound = new Link();
  private Relay relay;
  private Socket client;
  private Socket server;

  @BeforeEach
  void connect() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket target = new ServerSocket(0, 1, loopback)) {
      relay =
          new Relay(
              new InetSocketAddress(loopback, 0),
              new InetSocketAddress(loopback, target.getLocalPort()),
              outbound,
              new Link());
      client = new Socket(loopback, relay.port());
      server = target.accept();
    }
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    server.close();
    relay.close();
  }

  @Test
  @DisplayName(
      "The test TCP relay buffers bytes while one direction is stalled, and delivers the bytes"
          + " later")
  void stall() throws IOException {
    outbound.set(Link.Mode.STALLED, Duration.ZERO);
    client.getOutputStream().write(1);
    server.getOutputStream().write(2);
    assertEquals(2, read(client, READ_TIMEOUT_MILLIS));
    assertThrows(SocketTimeoutException.class, () -> read(server, SILENCE_MILLIS));
    outbound.set(Link.Mode.OPEN, Duration.ZERO);
    assertEquals(1, read(server, READ_TIMEOUT_MILLIS));
  }

  @Test
  @DisplayName(
      "While the test TCP relay is dropping traffic, it does not forward data or propagate a"
          + " connection close")
  void drop() throws IOException {
    outbound.set(Link.Mode.DROPPING, Duration.ZERO);
    client.getOutputStream().write(1);
    client.close();
    assertThrows(SocketTimeoutException.class, () -> read(server, SILENCE_MILLIS));
    outbound.set(Link.Mode.OPEN, Duration.ZERO);
  }

  @Test
  @DisplayName(
      "Resetting the test TCP relay's connections disconnects both the client and the server")
  void reset() {
    relay.resetConnections();
    assertEnded(client);
    assertEnded(server);
  }

  /** Closing a socket that another thread reads may send the end of the stream before the reset. */
  private static void assertEnded(Socket socket) {
    try {
      assertEquals(-1, read(socket, READ_TIMEOUT_MILLIS));
    } catch (IOException failed) {
      assertTrue(failed instanceof SocketException, failed::toString);
    }
  }

  private static int read(Socket socket, int timeoutMillis) throws IOException {
    socket.setSoTimeout(timeoutMillis);
    return socket.getInputStream().read();
  }
}
