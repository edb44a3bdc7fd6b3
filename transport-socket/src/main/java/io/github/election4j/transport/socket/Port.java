/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.spi.TransportContext;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Where this process listens: a socket, the thread that serves all connections, and the bounds of
 * the memory that others may hold, for all members of this process that have the same address, each
 * of another group.
 */
final class Port implements EventLoop.Handler {

  /** Connections that wait to be accepted: all members of a large cluster that start at once. */
  private static final int BACKLOG = 256;

  private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(10);

  /** A process that this one starts has its sockets for a moment, also if they are closed. */
  private static final Duration REBIND_TIMEOUT = Duration.ofSeconds(1);

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** After a failed accept, as when the process has no file descriptor left. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Not at once: a process that starts needs its time for the first handshakes. */
  private static final Duration FIRST_CERTIFICATE_CHECK = Duration.ofSeconds(30);

  private static final Duration CERTIFICATE_INTERVAL = Duration.ofHours(1);

  /**
   * So many are accepted before those that are there already have their turn. In cold code one
   * takes a millisecond.
   */
  private static final int MAX_AT_ONCE = 4;

  /** Held while a port is opened or left; guards those that are open. */
  private static final ReentrantLock OPENING = new ReentrantLock();

  private static final Map<InetSocketAddress, Port> OPEN = new HashMap<>();

  /**
   * Where the addresses of open ports have led, so that further members ask no name service. By
   * their text, because the first hash of a record slows the start.
   */
  private static final Map<String, InetSocketAddress> RESOLVED = new ConcurrentHashMap<>();

  /** By when a port that was closed here can be opened again. */
  private static Deadline rebindDeadline = Deadline.after(Duration.ZERO);

  /** Closed by nobody but this and a test. */
  final ServerSocketChannel server;

  final InetSocketAddress socketAddress;
  final Options options;
  final Rejections rejections;
  final Optional<PortTls> tls;
  final EventLoop loop;

  /** The bytes that all connections hold, in either direction, and the requests of others. */
  final Quota bytes;

  final Quota requests;
  final Admission admission;

  /** By group. Changed with the lock held. */
  private final Map<String, Endpoint> endpoints = new ConcurrentHashMap<>();

  /** The connections that this side has made, or makes. */
  final Map<InetSocketAddress, OutboundConnection> outbound = new HashMap<>();

  /** By the address that refuses: the peer whose member goes on trying it, for all members here. */
  final Map<String, PeerConnector> probers = new ConcurrentHashMap<>();

  /** The peers that wait for the name service, by the address that it is asked about. */
  final Map<String, List<PeerConnector>> lookups = new HashMap<>();

  /** The memory that the backlogs of all connections take. */
  long backlogBytes;

  private final AtomicLong lastCallNumber = new AtomicLong();

  private boolean listening;

  /** A process that has now a descriptor left and now none would fill a log. */
  private final Rejections.RateLimit warnings = new Rejections.RateLimit();

  private long failedAccepts;

  private Port(ServerSocketChannel server, Hello first, Options options, Rejections rejections)
      throws IOException {
    this.server = server;
    this.socketAddress = (InetSocketAddress) server.getLocalAddress();
    this.options = options;
    this.rejections = rejections;
    this.tls =
        options.tls().isPresent()
            ? Optional.of(new PortTls(first, options.tls().get(), options.threads()))
            : Optional.empty();
    this.loop =
        new EventLoop("election-socket-" + first.memberId(), options.threads(), this::onLoopFailed);
    this.bytes = Quota.ofBytes(options);
    this.requests = Quota.ofRequests(options);
    this.admission = new Admission(options);
  }

  /**
   * As {@link SocketTransport#open}. Members of other groups share a port whose options are equal.
   */
  static Endpoint open(TransportContext context, Options options, Rejections rejections)
      throws IOException {
    Failures.learn();
    Hello own = new Hello(context.group(), context.self().id(), context.incarnation());
    Address address =
        options.bind().isPresent() ? options.bind().get() : Address.read(context.self().address());
    InetSocketAddress known = RESOLVED.get(address.toString());
    InetSocketAddress wanted = known != null ? known : resolve(address);
    OPENING.lock();
    try {
      Port port = OPEN.get(wanted);
      boolean shares =
          port != null && port.options.equals(options) && !port.endpoints.containsKey(own.group());
      if (port == null || !shares) {
        port = bind(address, wanted, own, options, rejections);
      } else if (port.tls.isPresent()) {
        port.tls.get().addMember(own);
      }
      Endpoint endpoint = new Endpoint(context, rejections, port);
      port.endpoints.put(own.group(), endpoint);
      return endpoint;
    } finally {
      OPENING.unlock();
    }
  }

  private static InetSocketAddress resolve(Address address) throws IOException {
    try {
      return address.resolve(Deadline.after(RESOLVE_TIMEOUT)).getFirst();
    } catch (UnknownHostException unknown) {
      throw new IOException(
          "cannot listen at %s: %s; give an address of this machine, or bind elsewhere"
              .formatted(address, unknown.getMessage()),
          unknown);
    } catch (InterruptedException impatient) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(
          "interrupted while the name of the own address was resolved");
    }
  }

  private static Port bind(
      Address address, InetSocketAddress wanted, Hello own, Options options, Rejections rejections)
      throws IOException {
    ServerSocketChannel server = listenAt(address, wanted);
    boolean opened = false;
    try {
      Port port = new Port(server, own, options, rejections);
      port.loop.start();
      if (options.tls().isEmpty() && !port.socketAddress.getAddress().isLoopbackAddress()) {
        rejections.warnOnce(
            "listener",
            ("other machines can connect to %s, and there nobody has to prove who it is: a stranger"
                 + " can say that it is a member, and so depose a leader or keep the members from"
                 + " electing one; use TLS (--tls-cert, or tls of the transport's builder), let"
                 + " only members and operators connect (a firewall, a private network), or listen"
                 + " on loopback")
                .formatted(Address.text(port.socketAddress)));
      }
      // Not by the socket's own word: it says [::] for 0.0.0.0.
      OPEN.put(new InetSocketAddress(wanted.getAddress(), port.socketAddress.getPort()), port);
      RESOLVED.put(address.toString(), wanted);
      opened = true;
      return port;
    } finally {
      if (!opened) {
        server.close();
      }
    }
  }

  private static ServerSocketChannel listenAt(Address address, InetSocketAddress wanted)
      throws IOException {
    while (true) {
      ServerSocketChannel server = ServerSocketChannel.open();
      try {
        // A process that is started again need not wait for connections of the last one to expire.
        server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        server.configureBlocking(false);
        return server.bind(wanted, BACKLOG);
      } catch (IOException refused) {
        server.close();
        if (!(refused instanceof BindException taken)) {
          throw refused;
        }
        if (rebindDeadline.remainingNanos() <= 0) {
          throw new IOException(explain(address, wanted, taken), taken);
        }
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  private static String explain(
      Address address, InetSocketAddress socketAddress, BindException taken) {
    return isLocal(socketAddress.getAddress())
        ? ("address %s is in use by another process, or may not be taken (%s); stop that process,"
                + " or choose another port")
            .formatted(address, taken.getMessage())
        : ("cannot listen at %s: it is no address of this machine (%s); give the member an address"
                + " of this machine, or listen elsewhere with the option bind, for example"
                + " 0.0.0.0:%d")
            .formatted(address, taken.getMessage(), address.port());
  }

  /** Also if the system does not say it. */
  static boolean isLocal(InetAddress address) {
    try {
      return address.isAnyLocalAddress()
          || address.isLoopbackAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return true;
    }
  }

  /**
   * A number that no other call of this port has, so that a reply or an echo names one request even
   * if its stream number was used before. At 100,000 calls a second, 48 bits last for 89 years.
   */
  long nextCallNumber() {
    return lastCallNumber.incrementAndGet();
  }

  /** The member of a group; if it has none here, any: it says that the group is wrong. */
  Endpoint endpointOf(String group) throws IOException {
    Endpoint found = endpoints.get(group);
    if (found != null && !found.closing) {
      return found;
    }
    for (Endpoint other : endpoints.values()) {
      if (!other.closing) {
        return other;
      }
    }
    throw new IOException("the transport is closed");
  }

  /** Refuses a certificate that counts in none of the groups. */
  void requireProof(Connection connection) throws ProtocolException {
    ProtocolException fault = new ProtocolException("the transport is closed");
    for (Endpoint endpoint : endpoints.values()) {
      Hello own = endpoint.own;
      try {
        Hello.requireProof(connection.proof(own.group()), own, Optional.empty());
        return;
      } catch (ProtocolException other) {
        fault = other;
      }
    }
    throw fault;
  }

  /** Somebody is there again: the members that have waited for that try, too. */
  void onReachable(String address) {
    if (probers.remove(address) != null) {
      for (Endpoint endpoint : endpoints.values()) {
        endpoint.peersAt(address).forEach(peer -> loop.execute(peer::reconnectNow));
      }
    }
  }

  /** A peer gives up its address, and another peer that waits for the address takes over. */
  void stopProbing(PeerConnector peer) {
    String address = peer.member.address();
    if (probers.remove(address, peer)) {
      for (Endpoint endpoint : endpoints.values()) {
        endpoint.peersAt(address).forEach(PeerConnector::keepConnected);
        if (probers.containsKey(address)) {
          return;
        }
      }
    }
  }

  /** Accepts connections from now on. Whatever prevents it is tried again. On the loop's thread. */
  void listen() {
    if (!listening) {
      listening = true;
      accept();
      tls.ifPresent(secured -> scheduleCertificateCheck(secured, FIRST_CERTIFICATE_CHECK));
    }
  }

  private void accept() {
    EventLoop.step(
        this,
        () -> {
          SelectionKey unused = loop.register(server, SelectionKey.OP_ACCEPT, this);
        });
  }

  private void scheduleCertificateCheck(PortTls secured, Duration pause) {
    EventLoop.Timer unused =
        loop.schedule(
            Deadline.after(pause),
            () -> {
              secured.checkExpiry(rejections);
              scheduleCertificateCheck(secured, CERTIFICATE_INTERVAL);
            });
  }

  /** A new connection is a stranger's until it has said more. */
  @Override
  public boolean isLowPriority() {
    return true;
  }

  @Override
  public void onReady(SelectionKey key) throws IOException {
    for (int accepted = 0; accepted < MAX_AT_ONCE; accepted++) {
      SocketChannel channel = server.accept();
      if (channel == null) {
        return;
      }
      try {
        new InboundConnection(this, channel).begin();
      } catch (IOException gone) {
        // Also a caller that only looked whether somebody listens.
        Log.SHARED.add(Level.DEBUG, "A connection ended before its handshake began: %s", gone);
        channel.close();
      }
    }
  }

  /**
   * Connections wait meanwhile: asked again at once, the system would say the same again. If they
   * do not wait but are refused, since the system has closed the socket, the others may take this
   * member for dead: it must not go on as if nothing were (design, section 6 rule 7).
   */
  @Override
  public void onError(Throwable error) {
    if (!isListening()) {
      loop.fail("nothing listens at its address: " + error);
      return;
    }
    failedAccepts++;
    if (warnings.tryAcquire(1)) {
      Log.SHARED.warning(
          "Connections cannot be accepted (%d attempts failed since the last such line; said once a minute); trying on"
              .formatted(failedAccepts),
          error);
      failedAccepts = 0;
    }
    try {
      SelectionKey unused = loop.register(server, 0, this);
    } catch (IOException | RuntimeException closing) {
      return;
    }
    EventLoop.Timer unused = loop.schedule(Deadline.after(PAUSE), this::accept);
  }

  /**
   * Whether a connect of its own is not refused; if that cannot be tried, nothing speaks for it.
   */
  private boolean isListening() {
    if (!server.isOpen()) {
      return false;
    }
    try (SocketChannel probe = SocketChannel.open()) {
      probe.configureBlocking(false);
      return probe.connect(server.getLocalAddress()) || probe.finishConnect() || probe.isOpen();
    } catch (IOException failed) {
      return !(failed instanceof ConnectException);
    }
  }

  private void onLoopFailed(String reason) {
    endpoints.values().forEach(endpoint -> endpoint.onLoopFailed(reason));
    closeServer();
  }

  private void closeServer() {
    try {
      server.close();
    } catch (IOException alreadyBroken) {
      Log.SHARED.add(Level.DEBUG, "A socket failed to close: %s", alreadyBroken);
    }
  }

  /** A member has no use for it. With the last one it ends. Does not wait for that. */
  void leave(Endpoint endpoint) {
    OPENING.lock();
    try {
      if (!endpoints.remove(endpoint.own.group(), endpoint)) {
        return;
      }
      tls.ifPresent(secured -> secured.removeMember(endpoint.own));
      if (endpoints.isEmpty()) {
        OPEN.values().remove(this);
        RESOLVED.values().retainAll(OPEN.keySet());
        rebindDeadline = Deadline.after(REBIND_TIMEOUT);
        closeServer();
        loop.shutdown();
        tls.ifPresent(PortTls::shutdown);
      }
    } finally {
      OPENING.unlock();
    }
  }

  /** Waits until the port is free if no other member uses it, else until one member has left. */
  boolean awaitEnd(Deadline deadline, CountDownLatch left) throws InterruptedException {
    if (!endpoints.isEmpty()) {
      return left.await(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
    }
    return loop.awaitTermination(deadline)
        && (tls.isEmpty() || tls.get().awaitTermination(deadline));
  }
}
