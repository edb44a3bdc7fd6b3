/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.io.NioInternals;
import io.github.election4j.transport.socket.tls.TlsInternals;
import io.github.election4j.transport.socket.wiring.Endpoint;
import java.util.ArrayList;
import java.util.List;

/** The sockets and threads that a member's transport holds. */
final class Resources {

  private Resources() {}

  /** The sockets of its port, including the one that listens. */
  static int sockets(Endpoint endpoint) {
    return NioInternals.sockets(endpoint.port().loop());
  }

  static List<String> threads(Endpoint endpoint) {
    List<String> names =
        new ArrayList<>(NioInternals.threads(endpoint.port().loop(), endpoint.workers()));
    if (endpoint.port().tls().filter(TlsInternals::hasHandshakeThread).isPresent()) {
      names.add("handshakes");
    }
    return names;
  }
}
