/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Stands for the database of {@link ReportService}. A call blocks until the test ends it. */
final class Backend implements AutoCloseable {

  static final int SUCCESS = 1;
  static final String FAILURE = "the backend has refused the call";

  enum Kind {
    STARTUP,
    JOB,
    REQUEST
  }

  /** A call in progress, which arrived at {@code nanos} on the test's monotonic clock. */
  record Call(String member, long term, boolean virtualThread, long nanos, Socket socket) {

    /** Ends the call. Fails the test unless the caller still waits, and confirms the result. */
    void succeed() throws IOException {
      try (socket) {
        socket.getOutputStream().write(SUCCESS);
        assertEquals(SUCCESS, socket.getInputStream().read(), () -> "abandoned: " + this);
      }
    }

    void fail() throws IOException {
      socket.close();
    }
  }

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Map<Kind, BlockingQueue<Call>> calls = new EnumMap<>(Kind.class);

  Backend() throws IOException {
    for (Kind kind : Kind.values()) {
      calls.put(kind, new LinkedBlockingQueue<>());
    }
    Thread.ofPlatform().daemon().start(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  /** The next call of a kind, if one arrives in time. */
  Optional<Call> poll(Kind kind, Duration timeout) throws InterruptedException {
    return Optional.ofNullable(calls.get(kind).poll(timeout.toNanos(), TimeUnit.NANOSECONDS));
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        calls
            .get(Kind.valueOf(in.readUTF()))
            .add(
                new Call(in.readUTF(), in.readLong(), in.readBoolean(), System.nanoTime(), socket));
      } catch (IOException failure) {
        if (!server.isClosed()) {
          failure.printStackTrace();
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
