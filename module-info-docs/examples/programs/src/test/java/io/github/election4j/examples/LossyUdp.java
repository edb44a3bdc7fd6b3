/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.examples.udp.UdpTransport;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Random;

/** The UDP example behind a relay, which loses a tenth of the datagrams in each direction. */
final class LossyUdp implements ByteTransport {

  private static final int LOSS_PERCENT = 10;
  private static final int REPLY_TIMEOUT_MILLIS = 30_000;

  private final UdpTransport udp = new UdpTransport();
  private final Random random = new Random(1);

  @Override
  public String name() {
    return udp.name();
  }

  @Override
  public int maxMessageBytes() {
    return udp.maxMessageBytes();
  }

  @Override
  public byte[] call(String address, byte[] request, Duration timeout) throws IOException {
    return udp.call(address, request, timeout);
  }

  @Override
  public AutoCloseable serve(String address, Handler handler) throws IOException {
    int hiddenPort = FreePorts.next();
    AutoCloseable hidden = udp.serve("127.0.0.1:" + hiddenPort, handler);
    DatagramSocket relay = new DatagramSocket(loopback(URI.create("udp://" + address).getPort()));
    Thread receiver = Thread.ofPlatform().daemon().start(() -> relayAll(relay, hiddenPort));
    return () -> {
      relay.close();
      receiver.join();
      hidden.close();
    };
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress("127.0.0.1", port);
  }

  private void relayAll(DatagramSocket relay, int hiddenPort) {
    try {
      while (true) {
        DatagramPacket request = receive(relay);
        Thread.startVirtualThread(() -> forward(relay, request, hiddenPort));
      }
    } catch (IOException closed) {
      // The member has closed.
    }
  }

  private void forward(DatagramSocket relay, DatagramPacket request, int hiddenPort) {
    try (DatagramSocket socket = new DatagramSocket(loopback(0))) {
      socket.setSoTimeout(REPLY_TIMEOUT_MILLIS);
      if (random.nextInt(100) >= LOSS_PERCENT) {
        socket.send(
            new DatagramPacket(request.getData(), request.getLength(), loopback(hiddenPort)));
        DatagramPacket reply = receive(socket);
        reply.setSocketAddress(request.getSocketAddress());
        if (random.nextInt(100) >= LOSS_PERCENT) {
          relay.send(reply);
        }
      }
    } catch (IOException lost) {
      // The caller resends its request.
    }
  }

  private static DatagramPacket receive(DatagramSocket socket) throws IOException {
    DatagramPacket datagram = new DatagramPacket(new byte[2_048], 2_048);
    socket.receive(datagram);
    return datagram;
  }
}
