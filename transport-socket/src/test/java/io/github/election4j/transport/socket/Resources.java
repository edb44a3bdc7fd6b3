/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import java.nio.channels.ClosedSelectorException;
import java.util.ArrayList;
import java.util.List;

/** What a member's transport holds of the system. */
final class Resources {

  private Resources() {}

  /** The sockets of its port, the one that listens among them. */
  static int sockets(Endpoint endpoint) {
    try {
      return endpoint.port.loop.selector.keys().size();
    } catch (ClosedSelectorException closed) {
      return 0;
    }
  }

  static List<String> threads(Endpoint endpoint) {
    List<String> names = new ArrayList<>();
    if (endpoint.port.loop.ended.getCount() > 0) {
      names.add(endpoint.port.loop.thread.getName());
    }
    endpoint.working.forEach(thread -> names.add(thread.getName()));
    if (endpoint.port.tls.filter(tls -> tls.handshakes.getPoolSize() > 0).isPresent()) {
      names.add("handshakes");
    }
    return names;
  }
}
