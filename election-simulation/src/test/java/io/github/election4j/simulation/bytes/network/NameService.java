/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.network;

import io.github.election4j.simulation.bytes.RunContext;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.Resolver;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Gives each host names beside its literal address. One also leads to an address that refuses. */
public final class NameService implements Resolver {

  private final RunContext run;

  /** By host: the true time until which its names lead only to its unused address. */
  private final Map<Integer, Long> wrongUntil = new HashMap<>();

  public NameService(RunContext run) {
    this.run = run;
  }

  /** All ways to write the address of a host. */
  public static List<String> aliasesOf(int host) {
    return List.of(
        Address.text(Network.addressOf(host)),
        "host-%d:%d".formatted(host, Network.PORT),
        "multi-%d:%d".formatted(host, Network.PORT));
  }

  /** A name that no member of the host takes, because a list may not have an address twice. */
  public static String spareAliasOf(int host) {
    return "spare-%d:%d".formatted(host, Network.PORT);
  }

  /** A name of the host with {@code labels} further labels of seven characters. */
  public static String longAliasOf(int host, int labels) {
    return "orders.".repeat(labels) + aliasesOf(host).get(1);
  }

  public void misleadFor(int host, long nanos) {
    wrongUntil.put(host, run.now() + nanos);
  }

  @Override
  public CompletableFuture<List<InetSocketAddress>> lookUpAsync(Address address) {
    CompletableFuture<List<InetSocketAddress>> result = new CompletableFuture<>();
    run.timeline().after(run.dice().millis(0, 3), () -> result.complete(find(address)));
    return result;
  }

  @Override
  public List<InetSocketAddress> lookUp(Address address, Deadline deadline) {
    return find(address);
  }

  private List<InetSocketAddress> find(Address address) {
    int host = Integer.parseInt(address.host().substring(address.host().indexOf('-') + 1));
    if (run.now() < wrongUntil.getOrDefault(host, 0L)) {
      return List.of(Network.unusedAddressOf(host));
    }
    return address.host().startsWith("multi")
        ? List.of(Network.unusedAddressOf(host), Network.addressOf(host))
        : List.of(Network.addressOf(host));
  }
}
