/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The name service. Implementations are asked for host names only, never for literal addresses. */
public interface Resolver {

  /**
   * Begins a lookup without blocking. The result may complete on any thread, at once or never. It
   * fails with an {@link UnknownHostException} if the name is unknown.
   */
  CompletableFuture<List<InetSocketAddress>> lookUpAsync(Address address);

  /**
   * Blocks until a name is resolved. A platform with one thread answers at once.
   *
   * @return at least one socket address
   * @throws UnknownHostException if the name is unknown, or the deadline passes first
   */
  List<InetSocketAddress> lookUp(Address address, Deadline deadline)
      throws UnknownHostException, InterruptedException;

  /** Like {@link #lookUp}, but also takes a literal address. */
  default List<InetSocketAddress> resolve(Address address, Deadline deadline)
      throws UnknownHostException, InterruptedException {
    Optional<InetSocketAddress> literal = address.literal();
    return literal.isPresent() ? List.of(literal.get()) : lookUp(address, deadline);
  }

  /** Resolves each address, in the order given. A failed lookup yields an empty list. */
  default List<List<InetSocketAddress>> resolveAll(List<Address> addresses, Deadline deadline) {
    List<List<InetSocketAddress>> results = new ArrayList<>();
    for (Address address : addresses) {
      try {
        results.add(resolve(address, deadline));
      } catch (UnknownHostException unknown) {
        results.add(List.of());
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        results.add(List.of());
      }
    }
    return results;
  }
}
