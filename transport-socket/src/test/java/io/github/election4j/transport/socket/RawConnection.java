/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Frames;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.wiring.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** A connection to a member by somebody who writes what he likes. */
final class RawConnection implements AutoCloseable {

  private static final long DRIP_NANOS = 20_000_000;

  private final Socket socket;

  RawConnection(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout((int) Node.TIMEOUT.toMillis());
  }

  static RawConnection connect(Node node) throws IOException {
    return connect(node.transport);
  }

  static RawConnection connect(Endpoint endpoint) throws IOException {
    int port = endpoint.port().localAddress().getPort();
    return new RawConnection(new Socket(InetAddress.getLoopbackAddress(), port));
  }

  static RawConnection greet(Node node, Hello hello) throws IOException {
    RawConnection stranger = connect(node);
    stranger.send(hello.toFrame(0));
    return stranger;
  }

  /** Sends all of them in one piece. */
  RawConnection send(Frame... frames) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Frame frame : frames) {
      bytes.write(frame.toBytes());
    }
    return send(bytes.toByteArray());
  }

  RawConnection send(byte[] bytes) throws IOException {
    OutputStream out = socket.getOutputStream();
    out.write(bytes);
    out.flush();
    return this;
  }

  /** Sends a byte at a time, each soon after the one before, until the other side has enough. */
  void drip(byte[] bytes) throws IOException, InterruptedException {
    Thread dripping =
        Thread.ofVirtual()
            .start(() -> {
              try {
                for (byte next : bytes) {
                  send(new byte[] {next});
                  LockSupport.parkNanos(DRIP_NANOS);
                }
              } catch (IOException disconnected) {
                // The member is expected to close the connection before all bytes are sent.
              }
            });
    readToTheEnd();
    socket.close();
    dripping.join();
  }

  void endOutput() throws IOException {
    socket.shutdownOutput();
  }

  Frame read() throws IOException {
    return Frames.read(socket.getInputStream(), 1 << 20);
  }

  /** Reads to the end; the reason that the last frame gave, if it gave one. */
  Optional<String> readToTheEnd() throws IOException {
    Optional<String> reason = Optional.empty();
    try {
      while (true) {
        Frame frame = read();
        reason =
            frame.kind() == Frame.Kind.REFUSED ? Optional.of(frame.reason()) : Optional.empty();
      }
    } catch (SocketTimeoutException open) {
      throw open;
    } catch (IOException ended) {
      return reason;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
