/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.peer;

import io.github.election4j.Member;
import io.github.election4j.transport.socket.connection.Call;
import io.github.election4j.transport.socket.connection.LocalMember;
import io.github.election4j.transport.socket.frame.Hello;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The peers of one local member: a {@link PeerConnector} for each id and address that it has named
 * or calls, and one {@link FailureDetector} for each id. Two connectors have the same id only while
 * a peer moves.
 *
 * <p>Confined to the event loop, except for {@link #trySend}.
 */
public final class PeerTable implements PeerConnector.Listener {

  /**
   * How many connectors stay without calls until the member names its peers. A replica that waits
   * for a cluster calls every listed address, and may do so for ever. Its connections would take
   * the places that the others have for unknown clients.
   */
  private static final int MAX_KEPT_UNNAMED = 8;

  private final PeerContext context;
  private final LocalMember local;
  private final EvidenceListener evidence;
  private final Consumer<List<InetSocketAddress>> resolutionListener;
  private final List<PeerConnector> connectors = new CopyOnWriteArrayList<>();

  /** The number of open inbound streams, by the id that their hello has claimed. */
  private final Map<String, Integer> inboundStreams = new HashMap<>();

  private volatile boolean peersKnown;

  /** {@code resolutionListener} gets the socket addresses of a peer before each attempt. */
  public PeerTable(
      PeerContext context,
      LocalMember local,
      EvidenceListener evidence,
      Consumer<List<InetSocketAddress>> resolutionListener) {
    this.context = context;
    this.local = local;
    this.evidence = evidence;
    this.resolutionListener = resolutionListener;
  }

  /** Sends or fails a call, and returns false if that needs the event loop. From any thread. */
  public boolean trySend(Member member, Call call) {
    Optional<PeerConnector> connector = find(member);
    // A temporary connector may close at any moment, and the call would fail with it.
    return connector.isPresent() && !connector.get().isTemporary() && connector.get().trySend(call);
  }

  public void send(Member member, Call call) {
    findOrAdd(member).send(call);
    if (!peersKnown && connectors.size() > MAX_KEPT_UNNAMED) {
      List.copyOf(connectors.subList(0, connectors.size() - MAX_KEPT_UNNAMED))
          .forEach(PeerConnector::release);
    }
  }

  /** Keeps these peers connected. All others are dropped when their calls have completed. */
  public void setPeers(List<Member> members) {
    Set<PeerConnector> named = new HashSet<>();
    for (Member member : members) {
      named.add(findOrAdd(member));
    }
    peersKnown = true;
    connectors.forEach(connector -> connector.setNamed(named.contains(connector)));
  }

  private Optional<PeerConnector> find(Member member) {
    for (PeerConnector connector : connectors) {
      if (connector.hasId(member.id()) && connector.hasAddress(member.address())) {
        return Optional.of(connector);
      }
    }
    return Optional.empty();
  }

  private PeerConnector findOrAdd(Member member) {
    return find(member).orElseGet(() -> add(member));
  }

  private PeerConnector add(Member member) {
    String id = member.id();
    List<PeerConnector> sameId = withId(id);
    FailureDetector detector =
        sameId.isEmpty()
            ? new FailureDetector(id, () -> isConnected(id), evidence)
            : sameId.getFirst().detector();
    PeerConnector connector = new PeerConnector(context, local, member, detector, this);
    connectors.add(connector);
    return connector;
  }

  private List<PeerConnector> withId(String memberId) {
    List<PeerConnector> found = new ArrayList<>(1);
    for (PeerConnector connector : connectors) {
      if (connector.hasId(memberId)) {
        found.add(connector);
      }
    }
    return found;
  }

  public Stream<PeerConnector> at(String address) {
    return connectors.stream().filter(connector -> connector.hasAddress(address));
  }

  public boolean knows(String memberId) {
    return !withId(memberId).isEmpty();
  }

  /** Whether a stream with the peer is open, in either direction. */
  private boolean isConnected(String memberId) {
    for (PeerConnector connector : withId(memberId)) {
      if (connector.isConnected()) {
        return true;
      }
    }
    return inboundStreams.containsKey(memberId);
  }

  public void onInboundOpened(Hello hello, boolean proved) {
    inboundStreams.put(hello.memberId(), inboundStreams.getOrDefault(hello.memberId(), 0) + 1);
    for (PeerConnector connector : withId(hello.memberId())) {
      connector.onInboundHello(hello, proved);
    }
  }

  public void onInboundClosed(Hello hello, boolean byPeer) {
    // First, because the detector reports nothing while a stream is counted.
    if (!inboundStreams.remove(hello.memberId(), 1)) {
      inboundStreams.computeIfPresent(hello.memberId(), (id, count) -> count - 1);
    }
    if (byPeer) {
      for (PeerConnector connector : withId(hello.memberId())) {
        connector.onInboundLost();
      }
    }
  }

  @Override
  public boolean peersKnown() {
    return peersKnown;
  }

  @Override
  public void onResolved(List<InetSocketAddress> socketAddresses) {
    resolutionListener.accept(socketAddresses);
  }

  @Override
  public void onUnused(PeerConnector connector) {
    connectors.remove(connector);
  }

  public void close() {
    connectors.forEach(PeerConnector::close);
    connectors.clear();
  }
}
