/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Member;
import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.spi.Transport;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.WireLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The other members and their addresses, according to the latest configuration that the driver has
 * seen. This includes a configuration that is still being written, so that connections to new
 * members are ready in time. The directory must therefore never be used to decide who votes.
 * Confined to the driver's executor.
 */
public final class PeerDirectory {

  /**
   * How many removed members are remembered, because they still receive heartbeats. The limit is
   * high enough for all members of a cluster to be replaced.
   */
  private static final int MAX_REMOVED = WireLimits.MAX_MEMBERS;

  private final Supplier<String> self;
  private final boolean replica;
  private final Transport transport;
  private final GroupListener listener;
  private final MemberLog log;

  private Configuration configuration = Configuration.NONE;

  /**
   * The peers by id. The map is replaced but never modified, because {@link #confirmationDueNanos}
   * may read it on any thread.
   */
  private volatile Map<String, Peer> peers = Map.of();

  /** The peers in {@link #configuration}. Unlike {@link #peers}, this excludes removed members. */
  private List<Peer> current = List.of();

  /** The id of the leader in the published view, or an empty string if there is no leader. */
  private String leader = "";

  /** The list that was last passed to {@link Transport#peersChanged}, or empty before that. */
  private Optional<List<Member>> announced = Optional.empty();

  public PeerDirectory(
      Supplier<String> self,
      boolean replica,
      Transport transport,
      GroupListener listener,
      MemberLog log) {
    this.self = self;
    this.replica = replica;
    this.transport = transport;
    this.listener = listener;
    this.log = log;
  }

  /** Updates the peers and the leader from {@code view}. */
  public void update(NodeView view) {
    String before = leader;
    leader = view.leader().isPresent() ? view.leader().get().id() : "";
    update(view.cluster().configuration());
    if (replica && !leader.equals(before)) {
      announce();
    }
  }

  /** Updates the peers from a configuration. Peers that are already known keep their state. */
  public void update(Configuration newer) {
    if (configuration.equals(newer)) {
      return;
    }
    configuration = newer;
    List<Member> members =
        Configurations.of(newer).stream()
            .filter(member -> !member.id().equals(self.get()))
            .toList();
    Map<String, Member> kept = new LinkedHashMap<>();
    members.forEach(member -> kept.put(member.id(), member));
    peers.values().stream()
        .filter(peer -> !newer.names(peer.id()))
        .limit(MAX_REMOVED)
        .forEach(peer -> kept.put(peer.id(), peer.member()));
    listener.onPeersChanged(kept.keySet());
    Map<String, Peer> next = new LinkedHashMap<>();
    for (Member member : kept.values()) {
      Peer peer = find(member.id()).orElseGet(() -> new Peer(member, listener.peer(member.id())));
      peer.setMember(member);
      next.put(member.id(), peer);
    }
    peers = next;
    current = members.stream().map(member -> requireNonNull(next.get(member.id()))).toList();
    announce();
  }

  /**
   * Whether the transport should stay connected to {@code peer}. Ordinary members connect to all
   * peers. A replica normally connects only to the leader and, if it is a voter, to the other
   * voters. The leader connects to all replicas. With a full mesh, the idle cost of each replica
   * would grow with the number of replicas.
   */
  private boolean needsConnection(Member peer) {
    boolean votes = configuration.isVoter(self.get());
    return !replica
        || leader.equals(self.get())
        || leader.equals(peer.id())
        || (votes && (peer.voter() || Configurations.isDiscoveryInProgress(configuration)));
  }

  private void announce() {
    List<Member> members =
        current.stream().map(Peer::member).filter(this::needsConnection).toList();
    if (announced.equals(Optional.of(members))) {
      return;
    }
    try {
      transport.peersChanged(members);
      announced = Optional.of(members);
    } catch (RuntimeException failure) {
      log.warning("The transport failed to accept the new member list", failure);
    }
  }

  public Optional<Peer> find(String id) {
    return Optional.ofNullable(peers.get(id));
  }

  public long confirmationDueNanos(String id, long neverNanos) {
    return find(id).map(peer -> peer.confirmationDueNanos(neverNanos)).orElse(neverNanos);
  }

  /** Returns the other members of the current configuration, excluding removed members. */
  List<Peer> current() {
    return current;
  }

  boolean hasCallInFlight() {
    return peers.values().stream().anyMatch(Peer::hasCallInFlight);
  }
}
