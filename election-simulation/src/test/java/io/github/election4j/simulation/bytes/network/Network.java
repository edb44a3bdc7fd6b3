/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.network;

import io.github.election4j.core.machine.MessageLimit;
import io.github.election4j.internal.adapter.Calls;
import io.github.election4j.simulation.bytes.RunContext;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.SimulatedChannel;
import io.github.election4j.transport.socket.io.SimulatedServerChannel;
import io.github.election4j.transport.socket.io.SimulatedTcp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The links between all hosts, and TCP on them. Hosts are numbered from 0. */
public final class Network implements SimulatedTcp.Conditions {

  static final int PORT = 7400;

  /** The small one fills in a stall. */
  private static final List<Integer> WINDOWS = List.of(300, 4_096, 65_536);

  private static final int PARTIAL_ONE_IN = 8;

  private final RunContext run;
  private final List<List<Link>> links = new ArrayList<>();
  private final SimulatedTcp tcp = new SimulatedTcp(this);
  private final Map<InetSocketAddress, DatagramTransport.Endpoint> endpoints = new HashMap<>();
  private boolean usesDatagrams;
  private int minWindow;

  public Network(RunContext run, int hosts) {
    this.run = run;
    for (int from = 0; from < hosts; from++) {
      links.add(Stream.generate(() -> new Link(run)).limit(hosts).toList());
    }
  }

  /**
   * Gives new connections at least the smallest window of a real kernel. A smaller one and a
   * lasting round trip of 300 ms carry 1 kB a second, which is less than the heartbeats of one
   * election.
   */
  public void useRealWindows() {
    minWindow = WINDOWS.get(1);
  }

  /** Lets all processes use a {@link DatagramTransport} instead of the socket transport. */
  public void useDatagrams() {
    usesDatagrams = true;
  }

  /** The limit that the engine would take from the transport of a group. */
  public MessageLimit messageLimit(String group) {
    return usesDatagrams
        ? new MessageLimit(
            group, new Calls(group, DatagramTransport.MAX_BYTES, 0).maxMessageBytes(), false)
        : MessageLimit.NONE;
  }

  boolean usesDatagrams() {
    return usesDatagrams;
  }

  void bind(DatagramTransport.Endpoint endpoint) {
    endpoints.put(addressOf(endpoint.host()), endpoint);
  }

  /** The latest process at an address. If it has ended, its thread drops all messages. */
  Optional<DatagramTransport.Endpoint> endpointAt(InetSocketAddress address) {
    return Optional.ofNullable(endpoints.get(address));
  }

  /** The name of a host in reports, which is also the id of its first member. */
  public static String nameOf(int host) {
    return Character.toString('a' + host);
  }

  /** The address at which the process of a host listens. */
  public static InetSocketAddress addressOf(int host) {
    return new Address("10.0.0." + (host + 1), PORT).literal().orElseThrow();
  }

  /** A second address of a host, at which nothing listens. */
  static InetSocketAddress unusedAddressOf(int host) {
    return new Address("10.0.1." + (host + 1), PORT).literal().orElseThrow();
  }

  static int hostOf(InetSocketAddress address) {
    return address.getAddress().getAddress()[3] - 1;
  }

  public Link link(int from, int to) {
    return links.get(from).get(to);
  }

  SimulatedTcp tcp() {
    return tcp;
  }

  @Override
  public SimulatedTcp.Pipe newPipe(InetSocketAddress from, InetSocketAddress to) {
    return new Pipe(run, link(hostOf(from), hostOf(to)));
  }

  @Override
  public Optional<IOException> connectFailure(InetSocketAddress from, InetSocketAddress to) {
    return link(hostOf(from), hostOf(to)).connectFailure();
  }

  @Override
  public int nextWindow() {
    return Math.max(run.dice().oneOf(WINDOWS), minWindow);
  }

  @Override
  public int readLimit(int waiting) {
    return run.dice().oneIn(PARTIAL_ONE_IN) ? 1 + run.dice().below(waiting) : Integer.MAX_VALUE;
  }

  @Override
  public int writeLength(int room) {
    return run.dice().oneIn(PARTIAL_ONE_IN) ? run.dice().below(room + 1) : room;
  }

  @Override
  public void onWritten(byte[] bytes) {
    run.trace().digest(Arrays.hashCode(bytes));
  }

  /** The links from and to a host. */
  public List<Link> linksOf(int host) {
    return IntStream.range(0, links.size())
        .boxed()
        .flatMap(other -> Stream.of(link(host, other), link(other, host)))
        .toList();
  }

  public List<SimulatedChannel> channelsOf(int host) {
    return tcp.channelsAt(addressOf(host));
  }

  /** Closes the sockets of a process that has ended. A host without power tells no peer. */
  public void closeSockets(int host, boolean powered) {
    channelsOf(host).forEach(powered ? SimulatedChannel::close : SimulatedChannel::vanish);
    tcp.boundAt(addressOf(host)).ifPresent(SimulatedServerChannel::close);
  }
}
