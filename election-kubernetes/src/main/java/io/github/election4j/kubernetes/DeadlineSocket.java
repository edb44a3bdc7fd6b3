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
import java.net.SocketTimeoutException;

/**
 * A direct TCP socket whose reads wait no longer than until a deadline. It lies below TLS, because
 * a timeout applies to a single read: a peer that sends byte by byte could prolong a handshake or a
 * record without end. Writes do not wait, since a request fits into the send buffer.
 */
final class DeadlineSocket extends Socket {

  private final ListDeadline deadline;
  private boolean expired;

  DeadlineSocket(ListDeadline deadline) {
    super(Proxy.NO_PROXY);
    this.deadline = deadline;
  }

  /** Whether a read has timed out. A TLS provider may report that as any other exception. */
  boolean hasExpired() {
    return expired;
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
          setSoTimeout(remainingMillis());
          return in.read(bytes, offset, length);
        } catch (SocketTimeoutException e) {
          expired = true;
          throw e;
        }
      }
    };
  }

  /** Never returns 0, which a socket takes as no timeout. */
  private int remainingMillis() throws SocketTimeoutException {
    long millis = deadline.remaining().toMillis();
    if (millis <= 0) {
      throw new SocketTimeoutException("the deadline has passed");
    }
    return Math.toIntExact(millis);
  }
}
