/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A direct TCP socket that waits no longer than until a deadline. It lies below TLS, because a
 * timeout applies to a single read: a peer that sends byte by byte could prolong a handshake or a
 * record without end. Writes do not wait, since a request fits into the send buffer.
 */
final class DeadlineSocket extends Socket {

  private final long deadline;
  private final LongSupplier nanoClock;

  DeadlineSocket(long deadline, LongSupplier nanoClock) {
    super(Proxy.NO_PROXY);
    this.deadline = deadline;
    this.nanoClock = nanoClock;
  }

  @Override
  public void connect(SocketAddress address, int timeoutMillis) throws IOException {
    super.connect(address, Math.min(timeoutMillis, remainingMillis()));
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        setSoTimeout(remainingMillis());
        return in.read();
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        setSoTimeout(remainingMillis());
        return in.read(bytes, offset, length);
      }
    };
  }

  /** Never returns 0, which a socket takes as no timeout. */
  private int remainingMillis() throws SocketTimeoutException {
    long millis = TimeUnit.NANOSECONDS.toMillis(deadline - nanoClock.getAsLong());
    if (millis <= 0) {
      throw new SocketTimeoutException("the deadline has passed");
    }
    return Math.toIntExact(millis);
  }
}
