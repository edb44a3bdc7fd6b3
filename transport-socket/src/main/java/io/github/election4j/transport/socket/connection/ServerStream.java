/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.spi.RequestHandler;
import io.github.election4j.transport.socket.frame.Hello;
import java.util.function.Consumer;

/**
 * The requests of one remote member or operator to one local member, on an inbound connection that
 * other members may share. It is the other end of a {@link ClientStream}.
 */
public final class ServerStream {

  private final int number;
  private final Hello caller;
  private final RequestHandler.Origin origin;
  private final Consumer<ServerStream> closeAction;

  ServerStream(
      int number, Hello caller, RequestHandler.Origin origin, Consumer<ServerStream> closeAction) {
    this.number = number;
    this.caller = caller;
    this.origin = origin;
    this.closeAction = closeAction;
  }

  int number() {
    return number;
  }

  public Hello caller() {
    return caller;
  }

  /** The sender of every request on this stream, as the handshake has established it. */
  RequestHandler.Origin origin() {
    return origin;
  }

  /** Closes the stream, and with the last one the connection. On the event loop. */
  public void close() {
    closeAction.accept(this);
  }
}
