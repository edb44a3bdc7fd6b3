/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.peer;

import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.Resolver;
import io.github.election4j.transport.socket.log.Failures;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Shares name lookups among the members of a port: at most one runs for each address. So a name
 * service that hangs holds one thread per address. Confined to the event loop.
 */
public final class NameLookups {

  interface Listener {

    void onResolved(List<InetSocketAddress> socketAddresses);

    void onResolveFailed(IOException reason);
  }

  private final EventLoop loop;
  private final Resolver resolver;

  /** By the text of the address, because the first hash of a record slows a cold start. */
  private final Map<String, List<Listener>> waiting = new HashMap<>();

  public NameLookups(EventLoop loop, Resolver resolver) {
    this.loop = loop;
    this.resolver = resolver;
  }

  /** Calls the listener once, in a later task. Throws if no lookup can be started. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback takes the failure.
  void resolve(Address address, Listener listener) {
    String key = address.toString();
    if (!waiting.containsKey(key)) {
      resolver
          .lookUpAsync(address)
          .whenComplete((found, error) -> loop.execute(() -> onResult(key, found, error)));
    }
    waiting.computeIfAbsent(key, absent -> new ArrayList<>()).add(listener);
  }

  /** Each listener gets its own task, so that beats can pass in between. */
  private void onResult(String key, List<InetSocketAddress> found, Throwable error) {
    for (Listener listener : Objects.requireNonNull(waiting.remove(key))) {
      loop.execute(
          error == null
              ? () -> listener.onResolved(found)
              : () -> listener.onResolveFailed(Failures.of(error)));
    }
  }
}
