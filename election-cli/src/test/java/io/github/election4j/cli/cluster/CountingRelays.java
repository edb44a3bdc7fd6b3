/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Relays the connections to replicas, and counts each replica's connections and frames in both
 * directions. The relays are needed because the transport does not count bytes.
 */
final class CountingRelays implements AutoCloseable {

  /**
   * A replica's number of currently open connections, and its total connections, frames and bytes
   * since start-up.
   */
  record Traffic(long open, long opened, long frames, long bytes) {

    static final Traffic NONE = new Traffic(0, 0, 0, 0);

    Traffic plus(Traffic more) {
      return new Traffic(
          open + more.open, opened + more.opened, frames + more.frames, bytes + more.bytes);
    }

    Traffic since(Traffic before) {
      return new Traffic(
          open, opened - before.opened, frames - before.frames, bytes - before.bytes);
    }
  }

  /**
   * The offset of the group name in the hello frame that opens a connection. The name follows the
   * length, kind, correlation id, magic number and version (see "Over sockets" in protocol.md).
   */
  private static final int GROUP_OFFSET = 4 + 1 + 8 + 4 + 2;

  private final Map<String, Traffic> traffic = new ConcurrentHashMap<>();
  private final List<ServerSocket> doors = new CopyOnWriteArrayList<>();

  /**
   * Listens at a replica's listed {@code address}, and forwards each connection to the address to
   * which the replica is {@code bound}.
   */
  void add(String address, String bound) throws IOException {
    ServerSocket door = new ServerSocket(port(address), 128, InetAddress.getLoopbackAddress());
    doors.add(door);
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          Socket caller = door.accept();
          Thread.startVirtualThread(() -> relay(caller, address, port(bound)));
        }
      } catch (IOException closed) {
        // The server socket was closed because the test has finished.
      }
    });
  }

  Traffic of(String id) {
    return traffic.getOrDefault(id, Traffic.NONE);
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  private void relay(Socket caller, String calleeId, int port) {
    try (caller;
        Socket callee = new Socket(InetAddress.getLoopbackAddress(), port)) {
      DataInputStream requests = input(caller);
      DataInputStream replies = input(callee);
      byte[] hello = readFrame(requests);
      callee.getOutputStream().write(hello);
      List<String> ends = List.of(memberId(hello), calleeId);
      count(ends, new Traffic(1, 1, 1, hello.length));
      Thread.startVirtualThread(() -> forward(replies, caller, ends));
      forward(requests, callee, ends);
      count(ends, new Traffic(-1, 0, 0, 0));
    } catch (IOException ended) {
      // One side of the connection has not started yet, or has closed the connection. The calling
      // replica will retry.
    }
  }

  private void forward(DataInputStream from, Socket to, List<String> ends) {
    try (to) {
      OutputStream output = to.getOutputStream();
      while (true) {
        byte[] frame = readFrame(from);
        count(ends, new Traffic(0, 0, 1, frame.length));
        output.write(frame);
      }
    } catch (IOException ended) {
      // Closing the other socket also stops the forwarding in the opposite direction.
    }
  }

  private void count(List<String> ends, Traffic more) {
    ends.forEach(id -> traffic.merge(id, more, Traffic::plus));
  }

  private static DataInputStream input(Socket socket) throws IOException {
    socket.setTcpNoDelay(true);
    return new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  private static byte[] readFrame(DataInputStream input) throws IOException {
    int length = input.readInt();
    byte[] frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length).array();
    input.readFully(frame, Integer.BYTES, length);
    return frame;
  }

  private static String memberId(byte[] hello) {
    ByteBuffer fields = ByteBuffer.wrap(hello);
    int id = GROUP_OFFSET + Short.BYTES + fields.getShort(GROUP_OFFSET);
    return new String(hello, id + Short.BYTES, fields.getShort(id), StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket door : doors) {
      door.close();
    }
  }
}
