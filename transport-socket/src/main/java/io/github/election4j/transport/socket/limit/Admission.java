/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import io.github.election4j.transport.socket.io.Clock;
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
 * Bounds the number of inbound connections of a port, such that strangers cannot keep a member out.
 * Confined to the event loop.
 *
 * <ul>
 *   <li>A new handshake evicts the oldest one of the host that has the most. A member finishes its
 *       handshake within milliseconds, so it is rarely the oldest.
 *   <li>Strangers may have only a part of the connections, and one host a part of those.
 *   <li>A claim to be a member does not by itself replace that member's connection (design, section
 *       12 rule 1, A claim without proof). If too many claim one id, the least recently used of the
 *       host with the most is evicted, but only if it is idle or the newcomer's host has at least
 *       two fewer. So an impostor on a member's host cannot evict the connection that is in use.
 * </ul>
 */
public final class Admission {

  /** A connection is in use if it has received something within this time: some heartbeats. */
  private static final long IN_USE_NANOS = 3_000_000_000L;

  /** Who the first hello of a connection says it is. An operator has an empty member id. */
  public record Claim(String group, String memberId, long incarnation) {

    private boolean isOperator() {
      return memberId.isEmpty();
    }

    private String name() {
      return group + "/" + memberId;
    }
  }

  /** An inbound connection. */
  public interface Candidate {

    /** Empty until {@link Admission#join} has returned for this connection. */
    Optional<Claim> claim();

    boolean isMember();

    /** Equal for connections that count as coming from one host. */
    String hostGroup();

    /** When the handshake was finished. */
    long handshakeNanos();

    long lastReadNanos();

    void close(IOException reason);

    /** Closes the connection, and reports it as if the other side had closed it. */
    void closeAsLost(IOException reason);
  }

  private final Limits limits;
  private final Clock clock;

  /** In the order of arrival. */
  private final Set<Candidate> connections = new LinkedHashSet<>();

  public Admission(Limits limits, Clock clock) {
    this.limits = limits;
    this.clock = clock;
  }

  private List<Candidate> select(Predicate<Candidate> filter) {
    return connections.stream().filter(filter).toList();
  }

  /** Lets a connection begin its handshake, and evicts another if there are too many. */
  public void enter(Candidate connection) {
    List<Candidate> handshakes = select(each -> each.claim().isEmpty());
    if (handshakes.size() >= limits.of(Limit.HANDSHAKES)) {
      evict(leastUsed(handshakes), Limit.HANDSHAKES, "too many unfinished handshakes");
    }
    connections.add(connection);
  }

  /** Admits a connection after its hello, perhaps by evicting another. Throws if it cannot stay. */
  public void join(Candidate connection, Claim claim, PeerKind kind) throws IOException {
    if (!connections.contains(connection)) {
      throw new IOException("the connection was closed to make room for others");
    }
    if (kind == PeerKind.MEMBER) {
      makeRoom(connection.hostGroup(), claim);
    } else {
      List<Candidate> strangers = select(each -> each.claim().isPresent() && !each.isMember());
      requireFewer(
          Limit.CONNECTIONS_OF_HOST, count(strangers, connection.hostGroup()), "from this host ");
      requireFewer(Limit.CONNECTIONS_OF_STRANGERS, strangers.size(), "");
    }
  }

  private void makeRoom(String host, Claim claim) throws ProtocolException {
    List<Candidate> members = select(Candidate::isMember);
    List<Candidate> same = select(each -> each.isMember() && name(each).equals(claim.name()));
    long maxMembers = limits.of(Limit.CONNECTIONS) - limits.of(Limit.CONNECTIONS_OF_STRANGERS);
    if (same.size() >= limits.of(Limit.CONNECTIONS_OF_MEMBER)) {
      Candidate least = leastUsed(same);
      boolean inUse = clock.nanoTime() - least.lastReadNanos() < IN_USE_NANOS;
      if (inUse && count(same, least.hostGroup()) < count(same, host) + 2) {
        throw new ProtocolException(
            Limit.CONNECTIONS_OF_MEMBER,
            "%d active connections already claim this member id".formatted(same.size()));
      }
      evictOfMember(least);
    } else if (members.size() >= Math.max(1, maxMembers)) {
      List<Candidate> ofOneMember = largestGroup(members, Admission::name);
      if (ofOneMember.size() == 1) {
        throw new ProtocolException(
            Limit.CONNECTIONS,
            "%d members are already connected, which is the limit".formatted(members.size()));
      }
      evictOfMember(leastUsed(ofOneMember));
    }
  }

  private void requireFewer(Limit limit, long count, String where) throws ProtocolException {
    if (count >= limits.of(limit)) {
      throw new ProtocolException(
          limit,
          "%d connections %sare already open, which is the limit for unauthenticated clients"
              .formatted(count, where));
    }
  }

  private void evictOfMember(Candidate connection) {
    evict(
        connection,
        Limit.CONNECTIONS_OF_MEMBER,
        "too many connections claim to be member '%s'"
            .formatted(PlainText.line(connection.claim().orElseThrow().memberId())));
  }

  private void evict(Candidate connection, Limit limit, String reason) {
    connections.remove(connection);
    connection.close(new ProtocolException(limit, reason));
  }

  private static String name(Candidate connection) {
    return connection.claim().orElseThrow().name();
  }

  private static long count(List<Candidate> among, String host) {
    return among.stream().filter(each -> each.hostGroup().equals(host)).count();
  }

  /** The least recently used connection of the host that has the most. */
  private Candidate leastUsed(List<Candidate> among) {
    long now = clock.nanoTime();
    return largestGroup(among, Candidate::hostGroup).stream()
        .max(Comparator.comparingLong(each -> now - each.lastReadNanos()))
        .orElseThrow();
  }

  private static List<Candidate> largestGroup(
      List<Candidate> among, Function<Candidate, String> key) {
    return among.stream().collect(Collectors.groupingBy(key)).values().stream()
        .max(Comparator.comparingInt(List::size))
        .orElseThrow();
  }

  /**
   * Forgets a closed connection, and closes the earlier ones that it had replaced. They would
   * otherwise make a dead member look connected.
   *
   * <p>"Earlier" is the order of arrival, not of the hellos: a process that was paused accepts
   * connections that their callers abandoned long ago, and reads them in any order.
   */
  public void leave(Candidate closed) {
    if (closed.claim().isPresent() && !closed.claim().get().isOperator()) {
      for (Candidate earlier : List.copyOf(connections)) {
        if (earlier.equals(closed)) {
          break;
        }
        if (isReplaced(earlier, closed)) {
          connections.remove(earlier);
          earlier.closeAsLost(new IOException("the member has reconnected"));
        }
      }
    }
    connections.remove(closed);
  }

  /** Whether the same incarnation made both from one host, and then used only the later one. */
  private static boolean isReplaced(Candidate earlier, Candidate later) {
    Claim claim = later.claim().orElseThrow();
    return earlier.claim().isPresent()
        && earlier.claim().get().memberId().equals(claim.memberId())
        && earlier.claim().get().incarnation() == claim.incarnation()
        && earlier.hostGroup().equals(later.hostGroup())
        && later.handshakeNanos() - earlier.lastReadNanos() > 0;
  }
}
