/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.wiring;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.SocketPlatform;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.log.Log;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The socket transport on some platform. The exported {@code SocketTransport} delegates to one on
 * the real platform, and a simulation calls {@link #on} for each simulated process.
 *
 * @param rejections the counters of all transports that this provider opens
 */
public record SocketProvider(PortRegistry registry, TransportOptions options, Rejections rejections)
    implements TransportProvider {

  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The provider of one process, with its own ports, on a trusted network without TLS. Its
   * transports are {@link NonBlockingTransport}s, and block only where the platform does.
   */
  public static SocketProvider on(SocketPlatform platform) {
    return of(new PortRegistry(platform), TransportOptions.DEFAULTS.withTrustedNetwork(true));
  }

  /** A provider with new counters. */
  public static SocketProvider of(PortRegistry registry, TransportOptions options) {
    return new SocketProvider(registry, options, new Rejections(Log.SHARED, registry.platform()));
  }

  @Override
  public String name() {
    return "socket";
  }

  @Override
  public boolean isHosted() {
    return false;
  }

  @Override
  public Optional<String> addressFault(String address) {
    return Address.validate(address);
  }

  @Override
  public Optional<Fault> listeningFault(String address) {
    if (!options.isLimitedToLoopback()) {
      return Optional.empty();
    }
    Address own = options.bind().isPresent() ? options.bind().get() : Address.parse(address);
    return resolve(List.of(own)).getFirst().stream().findFirst().flatMap(options::listeningFault);
  }

  private List<List<InetSocketAddress>> resolve(List<Address> addresses) {
    SocketPlatform platform = registry.platform();
    return platform.resolver().resolveAll(addresses, Deadline.after(platform, LOOKUP_TIMEOUT));
  }

  @Override
  public Map<String, Set<String>> destinations(Collection<String> addresses) {
    List<String> texts = List.copyOf(addresses);
    List<List<InetSocketAddress>> found = resolve(texts.stream().map(Address::parse).toList());
    Map<String, Set<String>> destinations = new HashMap<>();
    for (int i = 0; i < texts.size(); i++) {
      Set<String> described = new HashSet<>();
      for (InetSocketAddress each : found.get(i)) {
        described.add(each.getAddress().getHostAddress() + " port " + each.getPort());
      }
      destinations.put(texts.get(i), described);
    }
    return destinations;
  }

  @Override
  public NonBlockingTransport open(TransportContext context) throws IOException {
    return registry.open(context, options, rejections);
  }
}
