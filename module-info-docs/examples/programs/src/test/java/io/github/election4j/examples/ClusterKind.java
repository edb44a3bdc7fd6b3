/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.examples.http.HttpTransport;
import io.github.election4j.examples.udp.UdpTransport;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.transport.socket.SocketTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of a cluster of three. Its addresses, certificates and state are in one folder, so its
 * members can run in different processes.
 */
enum ClusterKind {
  SOCKET,
  TLS,
  HTTP,
  UDP,

  /** Replicas over sockets. The other kinds have persistent members. */
  REPLICAS;

  private static final List<String> IDS = List.of("a", "b", "c");

  /** Writes the files of a new cluster, and returns the addresses of its members. */
  List<String> create(Path folder) throws IOException, GeneralSecurityException {
    if (this == TLS) {
      TestAuthority authority = TestAuthority.named("test");
      TestAuthority.trust(folder.resolve("ca.pem"), authority);
      authority
          .issue(IDS.stream().map(id -> "election://default/" + id).toArray(String[]::new))
          .write(folder.resolve("member.pem"));
    }
    List<String> addresses = Stream.generate(FreePorts::nextAddress).limit(IDS.size()).toList();
    list(folder, addresses);
    return addresses;
  }

  /** Replaces the list of addresses, which running replicas read again and again. */
  static void list(Path folder, List<String> addresses) throws IOException {
    Path next = Files.write(folder.resolve("addresses.new"), addresses);
    Files.move(next, folder.resolve("addresses"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static List<String> listed(Path folder) {
    try {
      return Files.readAllLines(folder.resolve("addresses"));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  TransportProvider transport(Path folder) throws IOException {
    Path pair = folder.resolve("member.pem");
    Path authority = folder.resolve("ca.pem");
    return switch (this) {
      case SOCKET, REPLICAS -> new SocketTransport();
      case TLS ->
          SocketTransport.builder()
              .tls(SocketTls.builder().certificate(pair, pair).authority(authority).build())
              .build();
      case HTTP -> new HttpTransport();
      case UDP -> new UdpTransport();
    };
  }

  /** Returns the builder of the member with the {@code index}th address. */
  ElectionBuilder member(Path folder, int index) throws IOException {
    List<String> addresses = listed(folder);
    ElectionBuilder builder;
    if (this == REPLICAS) {
      builder = Election.builder().replicas(() -> listed(folder));
      builder.replicaAddress(addresses.get(index)).replicaStaleness(Duration.ZERO);
    } else {
      builder = Election.builder(IDS.get(index)).stateDirectory(folder.resolve(IDS.get(index)));
      for (int other = 0; other < IDS.size(); other++) {
        builder.member(IDS.get(other), addresses.get(other));
      }
    }
    return builder.transport(transport(folder)).rehearse(false);
  }
}
