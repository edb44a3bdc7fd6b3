/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.Connection.PeerKind;
import io.github.election4j.transport.socket.Options.Limit;
import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The connections that others have made, and how many there may be. Used by the loop's thread
 * alone.
 *
 * <p>No number of strangers keeps a member out. In the handshake the oldest connection goes for one
 * more, since a member is done within milliseconds. Strangers have a part of the places, and a host
 * a part of these. A member may have several connections: none displaces another by its own word.
 * When there are too many, the least used of the host that has the most goes for one of a host that
 * has fewer; where that would be no fairer it goes only if it is not used, so that a stranger on a
 * member's host cannot take from the member the connection that it uses.
 */
final class Admission {

  /** A connection is used that has brought something within so long: some heartbeats. */
  private static final long USED_NANOS = 3_000_000_000L;

  private final Options options;

  /** In the order of their arrival. */
  private final Set<InboundConnection> connections = new LinkedHashSet<>();

  Admission(Options options) {
    this.options = options;
  }

  private List<InboundConnection> connections(Predicate<InboundConnection> chosen) {
    return connections.stream().filter(chosen).toList();
  }

  /** Lets a connection begin its handshake; another one may have to go for it. */
  void enter(InboundConnection connection) {
    List<InboundConnection> greeting = connections(each -> each.firstHello.isEmpty());
    if (greeting.size() >= options.of(Limit.HANDSHAKES)) {
      evict(
          leastUsed(greeting),
          Limit.HANDSHAKES,
          "too many connections do not finish their handshake");
    }
    connections.add(connection);
  }

  /** Lets a connection go on after its handshake; another one may have to go for it. */
  void join(InboundConnection connection, Hello hello, PeerKind kind) throws IOException {
    if (!connections.contains(connection)) {
      throw new IOException("others need the place");
    }
    if (kind == PeerKind.MEMBER) {
      makeRoom(connection.hostGroup, hello);
    } else {
      List<InboundConnection> strangers =
          connections(each -> each.firstHello.isPresent() && !each.isMember());
      requireFewer(
          Limit.CONNECTIONS_OF_HOST, count(strangers, connection.hostGroup), "from this host ");
      requireFewer(Limit.CONNECTIONS_OF_STRANGERS, strangers.size(), "");
    }
    connection.firstHello = Optional.of(hello);
    connection.completeHandshake(kind);
  }

  private void makeRoom(String host, Hello hello) throws ProtocolException {
    List<InboundConnection> members = connections(InboundConnection::isMember);
    List<InboundConnection> same =
        connections(each -> each.isMember() && name(each).equals(name(hello)));
    long places = options.of(Limit.CONNECTIONS) - options.of(Limit.CONNECTIONS_OF_STRANGERS);
    if (same.size() >= options.of(Limit.CONNECTIONS_OF_MEMBER)) {
      InboundConnection least = leastUsed(same);
      boolean used = System.nanoTime() - least.lastReadNanos < USED_NANOS;
      if (used && count(same, least.hostGroup) < count(same, host) + 2) {
        throw new ProtocolException(
            Limit.CONNECTIONS_OF_MEMBER,
            "%d connections say that they are of this member, and are used".formatted(same.size()));
      }
      evictOfMember(least);
    } else if (members.size() >= Math.max(1, places)) {
      List<InboundConnection> most = mostFrequent(members, Admission::name);
      if (most.size() == 1) {
        throw new ProtocolException(
            Limit.CONNECTIONS,
            "%d members are connected already; that is the most".formatted(members.size()));
      }
      evictOfMember(leastUsed(most));
    }
  }

  private void requireFewer(Limit limit, long count, String where) throws ProtocolException {
    if (count >= options.of(limit)) {
      throw new ProtocolException(
          limit,
          "%d connections %sare open already; that is the most for those who are no known members"
              .formatted(count, where));
    }
  }

  private void evictOfMember(InboundConnection least) {
    evict(
        least,
        Limit.CONNECTIONS_OF_MEMBER,
        "too many connections say that they are of member '%s'"
            .formatted(PlainText.line(least.firstHello.orElseThrow().memberId())));
  }

  private void evict(InboundConnection connection, Limit limit, String reason) {
    connections.remove(connection);
    connection.close(new ProtocolException(limit, reason));
  }

  private static String name(InboundConnection connection) {
    return name(connection.firstHello.orElseThrow());
  }

  private static String name(Hello hello) {
    return hello.group() + "/" + hello.memberId();
  }

  private static long count(List<InboundConnection> some, String host) {
    return some.stream().filter(each -> each.hostGroup.equals(host)).count();
  }

  /** Of the host that has the most connections, the one that was used longest ago. */
  private static InboundConnection leastUsed(List<InboundConnection> some) {
    long now = System.nanoTime();
    return mostFrequent(some, connection -> connection.hostGroup).stream()
        .max(Comparator.comparingLong(connection -> now - connection.lastReadNanos))
        .orElseThrow();
  }

  private static List<InboundConnection> mostFrequent(
      List<InboundConnection> some, Function<InboundConnection, String> property) {
    return some.stream().collect(Collectors.groupingBy(property)).values().stream()
        .max(Comparator.comparingInt(List::size))
        .orElseThrow();
  }

  /**
   * Forgets a connection that has ended, and gives up those that its member does not use either.
   * The order of arrival counts, not that of the greetings: a process that was stopped for a while
   * finds connections waiting that were given up long ago.
   */
  void leave(InboundConnection gone) {
    if (gone.firstHello.isPresent() && !gone.firstHello.get().isOperator()) {
      // Without a lambda: an election may wait for the first time that a connection ends.
      for (InboundConnection connection : List.copyOf(connections)) {
        if (connection == gone) {
          break;
        }
        if (isReplaced(connection, gone)) {
          connections.remove(connection);
          connection.closeAsLost(new IOException("the member had connected anew"));
        }
      }
    }
    connections.remove(gone);
  }

  /** Whether the member has made another connection later from there, and used only that. */
  private static boolean isReplaced(InboundConnection connection, InboundConnection later) {
    return connection.firstHello.isPresent()
        && connection.firstHello.get().isSameIncarnation(later.firstHello.orElseThrow())
        && connection.hostGroup.equals(later.hostGroup)
        && later.handshakeNanos - connection.lastReadNanos > 0;
  }
}
