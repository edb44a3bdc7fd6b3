/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * One end of a TCP connection. No method blocks. {@link #write}, {@link #setInterest} and {@link
 * #isOpen} are for any thread, the rest for the event loop.
 */
public interface Channel {

  /** Sets the handler, without interest in any operation. Called once, before all else. */
  void register(ChannelHandler handler) throws IOException;

  /**
   * Begins to connect. If it returns false, the handler is called when {@link #finishConnect} has a
   * result.
   *
   * @throws ConnectException only if the host has refused. Safety: that may count as proof of death
   *     (design, section 6 rule 7, Proof of death), so a timeout, a reset or an unreachable host
   *     must have another type.
   */
  boolean connect(InetSocketAddress remote) throws IOException;

  /** Returns whether the connection is made, and fails like {@link #connect}. */
  boolean finishConnect() throws IOException;

  /** Chooses the operations for which the handler is called. Ignored after {@link #close}. */
  void setInterest(boolean read, boolean write);

  /** Reads what has arrived and fits. Returns the count, perhaps 0, or -1 at the end. */
  int read(ByteBuffer target) throws IOException;

  /** Writes as many bytes as the channel takes now, perhaps none, and advances the position. */
  void write(ByteBuffer source) throws IOException;

  InetSocketAddress localAddress() throws IOException;

  InetSocketAddress remoteAddress() throws IOException;

  boolean isOpen();

  /** Closes the channel, if it is open. Later reads and writes throw an {@code IOException}. */
  void close();
}
