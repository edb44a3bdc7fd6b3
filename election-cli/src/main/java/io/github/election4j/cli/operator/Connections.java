/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.internal.adapter.ByteClient;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.transport.socket.OperatorConnection;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** How one command reaches the members, for all its groups. Thread-safe. */
sealed interface Connections {

  Reply ask(Member member, String group, Request request, Duration timeout)
      throws IOException, InterruptedException;

  /** Replicas come and go, so a long watch would collect connections. Not during a request. */
  default void keepOnly(List<Member> members) {}

  default void close() {}

  /** One connection for each member. */
  final class Sockets implements Connections {
    private final Optional<SocketTls> tls;
    private final Map<Member, OperatorConnection> open = new ConcurrentHashMap<>();

    Sockets(Optional<SocketTls> tls) {
      this.tls = tls;
    }

    @Override
    public Reply ask(Member member, String group, Request request, Duration timeout)
        throws IOException, InterruptedException {
      // The key omits the priority, which differs from group to group.
      return open.computeIfAbsent(
              Member.of(member.id(), member.address()),
              key ->
                  tls.map(used -> OperatorConnection.to(key, used))
                      .orElseGet(() -> OperatorConnection.to(key)))
          .ask(group, request, timeout);
    }

    @Override
    public void keepOnly(List<Member> members) {
      Set<String> ids = members.stream().map(Member::id).collect(Collectors.toSet());
      for (Member member : List.copyOf(open.keySet())) {
        if (!ids.contains(member.id())) {
          Optional.ofNullable(open.remove(member)).ifPresent(OperatorConnection::close);
        }
      }
    }

    @Override
    public void close() {
      open.values().forEach(OperatorConnection::close);
    }
  }

  /** A custom transport, which manages its own connections. */
  record Custom(ByteTransport transport) implements Connections {

    @Override
    public Reply ask(Member member, String group, Request request, Duration timeout)
        throws IOException, InterruptedException {
      try (ByteClient client = new ByteClient(transport, group)) {
        return client.call(member.address(), Optional.empty(), request, timeout);
      }
    }
  }
}
