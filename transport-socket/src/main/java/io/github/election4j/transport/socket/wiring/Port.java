/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.wiring;

import io.github.election4j.transport.socket.connection.Acceptor;
import io.github.election4j.transport.socket.connection.ConnectionContext;
import io.github.election4j.transport.socket.connection.ConnectionPool;
import io.github.election4j.transport.socket.connection.LocalMember;
import io.github.election4j.transport.socket.connection.RequestTarget;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.ServerChannel;
import io.github.election4j.transport.socket.io.SocketPlatform;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.peer.NameLookups;
import io.github.election4j.transport.socket.peer.PeerConnector;
import io.github.election4j.transport.socket.peer.PeerContext;
import io.github.election4j.transport.socket.peer.PeerTable;
import io.github.election4j.transport.socket.peer.Probers;
import io.github.election4j.transport.socket.tls.PortTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * A listening socket with its event loop, connections and quotas. All members of a process that
 * have the same address and options share one, each in another group. {@link PortRegistry} adds and
 * removes them.
 */
public final class Port {

  /** Delayed, because a starting process needs the TLS thread for its first handshakes. */
  private static final Duration FIRST_CERTIFICATE_CHECK = Duration.ofSeconds(30);

  private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofHours(1);

  /** What the port needs of one member. {@code onFailure} is as in {@link EventLoop#start}. */
  record Registration(RequestServer server, PeerTable peers, Consumer<String> onFailure) {}

  private final EventLoop loop;
  private final ServerChannel server;
  private final TransportOptions options;
  private final Rejections rejections;
  private final ConnectionContext connectionContext;
  private final PeerContext peerContext;

  /** By group. Changed under the lock of the registry. */
  private final Map<String, Registration> members = new ConcurrentHashMap<>();

  /** Confined to the event loop. */
  private boolean accepting;

  /** With TLS, blocks to read the key files and to check them for the first member. */
  Port(
      SocketPlatform platform,
      EventLoop loop,
      ServerChannel server,
      TransportOptions options,
      LocalMember first)
      throws IOException {
    this.loop = loop;
    this.server = server;
    this.options = options;
    this.rejections = first.rejections();
    Optional<PortTls> tls =
        options.tls().isPresent()
            ? Optional.of(new PortTls(first.hello(), options.tls().get()))
            : Optional.empty();
    this.connectionContext = new ConnectionContext(loop, options.limits(), options.timeouts(), tls);
    this.peerContext =
        new PeerContext(
            platform,
            loop,
            options.timeouts(),
            new ConnectionPool(connectionContext),
            new Probers(loop, this::connectorsAt),
            new NameLookups(loop, platform.resolver()));
  }

  void start() throws IOException {
    loop.start(this::onLoopFailed);
  }

  public EventLoop loop() {
    return loop;
  }

  public InetSocketAddress localAddress() {
    return server.localAddress();
  }

  public Optional<PortTls> tls() {
    return connectionContext.tls();
  }

  public ConnectionContext connectionContext() {
    return connectionContext;
  }

  public PeerContext peerContext() {
    return peerContext;
  }

  TransportOptions options() {
    return options;
  }

  boolean hasMember(String group) {
    return members.containsKey(group);
  }

  boolean isEmpty() {
    return members.isEmpty();
  }

  void add(Registration member) {
    members.put(member.server().local().hello().group(), member);
  }

  /** Returns false if the member was removed before. */
  boolean remove(RequestServer member) {
    Hello own = member.local().hello();
    Registration present = members.get(own.group());
    if (present == null || !present.server().equals(member)) {
      return false;
    }
    members.remove(own.group());
    tls().ifPresent(secured -> secured.removeMember(own));
    return true;
  }

  private List<PeerConnector> connectorsAt(String address) {
    return members.values().stream().flatMap(member -> member.peers().at(address)).toList();
  }

  /** Called on the event loop when a member begins to serve. Until then, callers wait. */
  void startAccepting() {
    if (!accepting) {
      accepting = true;
      new Acceptor(server, connectionContext, new Targets(), rejections).start();
      tls().ifPresent(secured -> scheduleCertificateCheck(secured, FIRST_CERTIFICATE_CHECK));
    }
  }

  private void scheduleCertificateCheck(PortTls secured, Duration delay) {
    loop.schedule(
        Deadline.after(loop, delay),
        () -> {
          secured.checkExpiry(rejections);
          scheduleCertificateCheck(secured, CERTIFICATE_CHECK_INTERVAL);
        });
  }

  /**
   * Safety: the socket closes only after every member has stopped being active, because peers may
   * take a refused connect as proof of death (design, section 6 rule 7, Proof of death).
   */
  private void onLoopFailed(String reason) {
    members.values().forEach(member -> member.onFailure().accept(reason));
    server.close();
  }

  /** Closes the socket and ends the threads, without waiting. */
  void shutdown() {
    server.close();
    loop.shutdown();
    tls().ifPresent(PortTls::shutdown);
  }

  boolean awaitTermination(Deadline deadline) throws InterruptedException {
    return loop.awaitTermination(deadline)
        && (tls().isEmpty() || tls().get().awaitTermination(deadline));
  }

  private final class Targets implements RequestTarget.Directory {

    @Override
    public RequestTarget find(String group) throws IOException {
      Registration found = members.get(group);
      if (found != null && !found.server().isClosing()) {
        return found.server();
      }
      for (Registration other : members.values()) {
        if (!other.server().isClosing()) {
          return other.server();
        }
      }
      throw new IOException("the transport is closed");
    }

    @Override
    public Iterable<RequestTarget> all() {
      return () -> members.values().stream().<RequestTarget>map(Registration::server).iterator();
    }
  }
}
