/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.connection.Timeouts;
import io.github.election4j.transport.socket.limit.Limit;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import java.lang.reflect.Field;

/**
 * Transports for tests with real sockets. By default a connect and a handshake may take two seconds
 * and a connection may be silent for one second, so a stall of the machine would break connections.
 * These transports wait for {@link Node#TIMEOUT} instead. Test the default timeouts on a {@code
 * VirtualNetwork}.
 */
final class Patient {

  static final Timeouts TIMEOUTS =
      new Timeouts(
          Node.TIMEOUT,
          Timeouts.DEFAULTS.minBackoff(),
          Timeouts.DEFAULTS.maxBackoff(),
          Node.TIMEOUT);

  static final TransportOptions OPTIONS =
      TransportOptions.DEFAULTS
          .with(Limit.HANDSHAKE_TIME, Node.TIMEOUT.toMillis())
          .withTimeouts(TIMEOUTS);

  private Patient() {}

  static SocketTransport transport() {
    return new SocketTransport(OPTIONS);
  }

  /** Uses reflection, because the builder has no method for the connect timeout or the silence. */
  static SocketTransport.Builder builder() {
    SocketTransport.Builder builder = SocketTransport.builder();
    try {
      Field options = SocketTransport.Builder.class.getDeclaredField("options");
      options.setAccessible(true);
      options.set(builder, OPTIONS);
    } catch (ReflectiveOperationException renamed) {
      throw new LinkageError("the builder has no field 'options'", renamed);
    }
    return builder;
  }
}
