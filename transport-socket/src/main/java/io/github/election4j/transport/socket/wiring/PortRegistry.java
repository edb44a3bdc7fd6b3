/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.wiring;

import io.github.election4j.ConfigurationException;
import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.transport.socket.connection.LocalMember;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.NioPlatform;
import io.github.election4j.transport.socket.io.ServerChannel;
import io.github.election4j.transport.socket.io.SocketPlatform;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The open ports of one process. It binds a port for the first member at an address, lets members
 * of other groups share it, and shuts it down with the last. For any thread.
 */
public final class PortRegistry {

  /** The registry of this JVM. */
  public static final PortRegistry DEFAULT = new PortRegistry(NioPlatform.DEFAULT);

  private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(10);

  /**
   * A bind is retried for this long after a port was closed. A child process that is being started
   * holds copies of all sockets for a moment, and keeps their addresses in use.
   */
  private static final Duration REBIND_TIMEOUT = Duration.ofSeconds(1);

  private final SocketPlatform platform;

  /** Guards {@link #ports}, their members, and {@link #rebindDeadline}. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Map<InetSocketAddress, Port> ports = new HashMap<>();

  /**
   * The resolved addresses of the open ports, so that further members need no lookup. The keys are
   * texts, because the first hash of a record slows a cold start.
   */
  private final Map<String, InetSocketAddress> resolved = new ConcurrentHashMap<>();

  /** Empty until a port was closed. */
  private Optional<Deadline> rebindDeadline = Optional.empty();

  public PortRegistry(SocketPlatform platform) {
    this.platform = platform;
  }

  SocketPlatform platform() {
    return platform;
  }

  Endpoint open(TransportContext context, TransportOptions options, Rejections rejections)
      throws IOException {
    Hello own = new Hello(context.group(), context.self().id(), context.incarnation());
    LocalMember local = new LocalMember(own, new WireCodec(own.group()), rejections);
    Address address =
        options.bind().isPresent() ? options.bind().get() : Address.read(context.self().address());
    InetSocketAddress cached = resolved.get(address.toString());
    InetSocketAddress wanted = cached != null ? cached : resolve(address);
    // The builder has checked this too, but a name can resolve differently now, and a replica can
    // move to another address.
    Optional<Fault> fault = options.listeningFault(wanted);
    if (fault.isPresent()) {
      throw new ConfigurationException(List.of(fault.get()));
    }
    lock.lock();
    try {
      Port port = findOrBind(address, wanted, options, local);
      Endpoint endpoint =
          new Endpoint(platform, port, context.self(), local, member -> leave(port, member));
      port.add(endpoint.registration());
      return endpoint;
    } finally {
      lock.unlock();
    }
  }

  private InetSocketAddress resolve(Address address) throws IOException {
    try {
      return platform
          .resolver()
          .resolve(address, Deadline.after(platform, RESOLVE_TIMEOUT))
          .getFirst();
    } catch (UnknownHostException unknown) {
      throw new IOException(
          "cannot listen on %s: %s; use an address of this machine, or set bind, for example to 0.0.0.0:%s"
              .formatted(address, unknown.getMessage(), address.port()),
          unknown);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while resolving this member's host name");
    }
  }

  /** A port that cannot be shared is bound again: that succeeds if its loop has failed. */
  private Port findOrBind(
      Address address, InetSocketAddress wanted, TransportOptions options, LocalMember local)
      throws IOException {
    Port port = ports.get(wanted);
    if (port != null && conflict(address, port, options, local.hello().group()).isEmpty()) {
      if (port.tls().isPresent()) {
        port.tls().get().addMember(local.hello());
      }
      return port;
    }
    port = bind(address, wanted, options, local);
    InetSocketAddress bound = port.localAddress();
    // The host is the wanted one, because a socket that is bound to 0.0.0.0 reports [::].
    ports.put(new InetSocketAddress(wanted.getAddress(), bound.getPort()), port);
    resolved.put(address.toString(), wanted);
    return port;
  }

  /** Why a further member cannot share a port; empty if it can. */
  private static Optional<String> conflict(
      Address address, Port port, TransportOptions options, String group) {
    if (port.hasMember(group)) {
      return Optional.of(
          ("address %s is in use by this process, for another member of group '%s'; close that"
                  + " one first (a test framework may keep an earlier application context open),"
                  + " or choose another port")
              .formatted(address, group));
    }
    List<String> differences = port.options().differences(options);
    if (!differences.isEmpty()) {
      return Optional.of(
          ("address %s is in use by this process, for a transport that differs in %s; give all"
                  + " groups at one address the same options, or choose another port")
              .formatted(address, String.join(", ", differences)));
    }
    return Optional.empty();
  }

  private Port bind(
      Address address, InetSocketAddress wanted, TransportOptions options, LocalMember first)
      throws IOException {
    EventLoop loop = platform.newEventLoop("election-socket-" + first.hello().memberId());
    Optional<ServerChannel> server = Optional.empty();
    boolean started = false;
    try {
      Deadline retryUntil = rebindDeadline.orElse(Deadline.after(platform, Duration.ZERO));
      server = Optional.of(loop.bind(wanted, retryUntil));
      Port port = new Port(platform, loop, server.get(), options, first);
      port.start();
      started = true;
      return port;
    } catch (BindException failed) {
      String reason =
          Optional.ofNullable(ports.get(wanted))
              .flatMap(open -> conflict(address, open, options, first.hello().group()))
              .orElseGet(() -> explain(address, wanted, failed));
      throw new IOException(reason, failed);
    } catch (UnsupportedAddressTypeException noIpv6) {
      throw new IOException("cannot listen on %s: %s".formatted(address, Failures.NO_IPV6), noIpv6);
    } finally {
      if (!started) {
        server.ifPresent(ServerChannel::close);
        loop.shutdown();
      }
    }
  }

  private String explain(Address address, InetSocketAddress wanted, BindException failed) {
    for (InetSocketAddress own : ports.keySet()) {
      boolean wildcard =
          own.getAddress().isAnyLocalAddress() || wanted.getAddress().isAnyLocalAddress();
      if (wildcard && own.getPort() == wanted.getPort() && platform.isLocal(wanted.getAddress())) {
        return ("address %s is in use by this process, which listens on %s; give all groups the"
                + " same bind address, or choose another port")
            .formatted(address, Address.text(own));
      }
    }
    return platform.isLocal(wanted.getAddress())
        ? ("address %s is in use by another process, or this process may not bind it (%s); check"
                + " whether this member is already running, or choose another port")
            .formatted(address, failed.getMessage())
        : ("cannot listen on %s: not an address of this machine (%s); correct the member's id or"
                + " address, or set bind, for example to 0.0.0.0:%s")
            .formatted(address, failed.getMessage(), address.port());
  }

  private void leave(Port port, RequestServer member) {
    lock.lock();
    try {
      if (port.remove(member) && port.isEmpty()) {
        ports.values().remove(port);
        resolved.values().retainAll(ports.keySet());
        rebindDeadline = Optional.of(Deadline.after(platform, REBIND_TIMEOUT));
        port.shutdown();
      }
    } finally {
      lock.unlock();
    }
  }
}
