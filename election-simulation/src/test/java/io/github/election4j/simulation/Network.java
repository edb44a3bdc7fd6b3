/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation;

import io.github.election4j.transport.socket.io.Address;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The links between all hosts, and the sockets that each host has open. Hosts are numbered from 0.
 */
final class Network {

  static final int PORT = 7400;

  private final RunContext run;
  private final List<List<Link>> links = new ArrayList<>();
  private final Map<InetSocketAddress, SimulatedServerChannel> listeners = new LinkedHashMap<>();
  private final Set<SimulatedChannel> channels = new LinkedHashSet<>();

  Network(RunContext run, int hosts) {
    this.run = run;
    for (int from = 0; from < hosts; from++) {
      links.add(Stream.generate(() -> new Link(run)).limit(hosts).toList());
    }
  }

  /** The name of a host in reports, which is also the id of its first member. */
  static String nameOf(int host) {
    return Character.toString('a' + host);
  }

  /** The address at which the process of a host listens. */
  static InetSocketAddress addressOf(int host) {
    return new Address("10.0.0." + (host + 1), PORT).literal().orElseThrow();
  }

  /** A second address of a host, at which nothing listens. */
  static InetSocketAddress unusedAddressOf(int host) {
    return new Address("10.0.1." + (host + 1), PORT).literal().orElseThrow();
  }

  static int hostOf(InetSocketAddress address) {
    return address.getAddress().getAddress()[3] - 1;
  }

  Link link(int from, int to) {
    return links.get(from).get(to);
  }

  Pipe newPipe(int from, int to) {
    return new Pipe(run, link(from, to));
  }

  /** The links from and to a host. */
  List<Link> linksOf(int host) {
    return IntStream.range(0, links.size())
        .boxed()
        .flatMap(other -> Stream.of(link(host, other), link(other, host)))
        .toList();
  }

  void listen(SimulatedServerChannel server) throws BindException {
    if (listeners.putIfAbsent(server.localAddress(), server) != null) {
      throw new BindException("Address already in use");
    }
  }

  Optional<SimulatedServerChannel> listenerAt(InetSocketAddress address) {
    return Optional.ofNullable(listeners.get(address));
  }

  void remove(SimulatedServerChannel server) {
    listeners.remove(server.localAddress(), server);
  }

  void add(SimulatedChannel channel) {
    channels.add(channel);
  }

  void remove(SimulatedChannel channel) {
    channels.remove(channel);
  }

  List<SimulatedChannel> channelsOf(int host) {
    return channels.stream().filter(channel -> channel.host() == host).toList();
  }

  /** Closes the sockets of a process that has ended. A host without power tells no peer. */
  void closeSockets(int host, boolean powered) {
    channelsOf(host).forEach(powered ? SimulatedChannel::close : SimulatedChannel::vanish);
    listenerAt(addressOf(host)).ifPresent(SimulatedServerChannel::close);
  }
}
