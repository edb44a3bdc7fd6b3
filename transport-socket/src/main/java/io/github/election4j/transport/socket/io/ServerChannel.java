/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * A listening socket. Connects succeed from the time of the bind, and wait until they are accepted.
 * {@link #localAddress} and {@link #close} are for any thread, the rest for the event loop.
 */
public interface ServerChannel {

  InetSocketAddress localAddress();

  /** Starts or stops calling the handler while connections wait. */
  void setAccepting(ChannelHandler handler, boolean accepting) throws IOException;

  /** The next connection that waits, if any. */
  Optional<Channel> accept() throws IOException;

  /** False if connects are refused, as after the system has closed the socket. */
  boolean isListening();

  /** Closes the socket, if it is open. */
  void close();
}
