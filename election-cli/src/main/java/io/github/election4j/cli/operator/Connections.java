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

/**
 * The connections that one invocation of the command opens to the members. There is one connection
 * per member, shared by all groups. Thread-safe.
 */
final class Connections {

  private final Optional<ByteTransport> custom;
  private final Optional<SocketTls> tls;
  private final Map<Member, OperatorConnection> open = new ConcurrentHashMap<>();

  /**
   * Creates an empty connection pool. If a {@code custom} transport is given, that transport is
   * used instead of sockets and manages its own connections.
   */
  Connections(Optional<ByteTransport> custom, Optional<SocketTls> tls) {
    this.custom = custom;
    this.tls = tls;
  }

  /** Returns the name of the custom transport, or empty for sockets. */
  Optional<String> customName() {
    return custom.map(ByteTransport::name);
  }

  Reply ask(Member member, String group, Request request, Duration timeout)
      throws IOException, InterruptedException {
    return custom.isPresent()
        ? new ByteClient(custom.get(), group)
            .call(member.address(), Optional.empty(), request, timeout)
        : to(member).ask(group, request, timeout);
  }

  private OperatorConnection to(Member member) {
    // Omit the priority from the map key, because a member's priority differs from group to group.
    return open.computeIfAbsent(
        Member.of(member.id(), member.address()),
        key ->
            tls.map(used -> OperatorConnection.to(key, used))
                .orElseGet(() -> OperatorConnection.to(key)));
  }

  /**
   * Closes all connections except those to the given members. The set of replicas changes over
   * time, so a long {@code status --watch} would otherwise accumulate connections. Must not be
   * called during a request.
   */
  void keepOnly(List<Member> members) {
    Set<String> ids = members.stream().map(Member::id).collect(Collectors.toSet());
    for (Member member : List.copyOf(open.keySet())) {
      if (!ids.contains(member.id())) {
        Optional.ofNullable(open.remove(member)).ifPresent(OperatorConnection::close);
      }
    }
  }

  void close() {
    open.values().forEach(OperatorConnection::close);
  }
}
