/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static java.util.Objects.requireNonNull;

import io.github.election4j.testkit.Await;
import io.github.election4j.transport.socket.io.NioInternals;
import io.github.election4j.transport.socket.limit.Limit;
import io.github.election4j.transport.socket.limit.Rejections;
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

  /** Returns the counter of a limit, under the name that operators read. */
  static long overLimit(Rejections rejections, Limit limit) {
    return requireNonNull(rejections.counters().get("over-limit-" + limit.counter()));
  }

  static List<String> threads(Endpoint endpoint) {
    List<String> names =
        new ArrayList<>(NioInternals.threads(endpoint.port().loop(), endpoint.workers()));
    if (endpoint.port().tls().filter(TlsInternals::hasHandshakeThread).isPresent()) {
      names.add("handshakes");
    }
    return names;
  }

  /** Waits, because the thread of a worker may outlive its result for a moment. */
  static void awaitOnlyNetworkThread(Endpoint endpoint, String id) {
    Await.until(
        "only the network thread is left",
        () -> threads(endpoint).equals(List.of("election-socket-" + id)),
        () -> threads(endpoint));
  }
}
