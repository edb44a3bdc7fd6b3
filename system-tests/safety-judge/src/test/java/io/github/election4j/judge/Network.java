/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Numbered hosts on loopback, with a {@link Relay} for each ordered pair. Each host has a hosts
 * file of its own, in which the names of the others lead to its relays. So all members share one
 * member list, and each link can fail alone. Needs Linux, where all of 127.0.0.0/8 is loopback.
 */
final class Network implements AutoCloseable {

  private final int hosts;
  private final Link[][] links;
  private final Map<List<Integer>, Relay> relays = new HashMap<>();

  /** Not from the seed: two runs of one seed must not meet. */
  private final String subnet =
      "127.%d.%d."
          .formatted(
              ThreadLocalRandom.current().nextInt(1, 255),
              ThreadLocalRandom.current().nextInt(256));

  /** Holds the port that all hosts use, so that no other program binds it for all addresses. */
  private final ServerSocket reservation;

  Network(int hosts) throws IOException {
    this.hosts = hosts;
    links = new Link[hosts][hosts];
    for (Link[] row : links) {
      Arrays.setAll(row, to -> new Link());
    }
    reservation = new ServerSocket(0, 1, InetAddress.getByName(subnet + 254));
    try {
      for (int from = 0; from < hosts; from++) {
        for (int to = 0; to < hosts; to++) {
          if (from != to) {
            relays.put(
                List.of(from, to),
                new Relay(
                    socketAddress(from, to),
                    socketAddress(to, to),
                    links[from][to],
                    links[to][from]));
          }
        }
      }
    } catch (IOException failed) {
      close();
      throw failed;
    }
  }

  /** Where host {@code from} finds host {@code to}; a host finds itself where it listens. */
  private String ip(int from, int to) {
    return subnet + (from * hosts + to + 1);
  }

  private InetSocketAddress socketAddress(int from, int to) {
    return new InetSocketAddress(ip(from, to), reservation.getLocalPort());
  }

  String address(int host) {
    return "host" + host + ":" + reservation.getLocalPort();
  }

  /** A second address that leads to {@code host}. */
  String alias(int host) {
    return "alias" + host + ":" + reservation.getLocalPort();
  }

  /** The content of {@code jdk.net.hosts.file} for a process on {@code host}. */
  List<String> hostsFile(int host) {
    return IntStream.range(0, hosts)
        .mapToObj(to -> ip(host, to) + " host" + to + " alias" + to)
        .toList();
  }

  Link link(int from, int to) {
    return links[from][to];
  }

  void resetConnections(int one, int other) {
    relays.get(List.of(one, other)).resetConnections();
    relays.get(List.of(other, one)).resetConnections();
  }

  void heal() {
    Stream.of(links).flatMap(Stream::of).forEach(link -> link.set(Link.Mode.OPEN, Duration.ZERO));
  }

  @Override
  public void close() throws IOException {
    for (Relay relay : relays.values()) {
      relay.close();
    }
    heal();
    reservation.close();
  }
}
