/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.wiring;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.transport.socket.connection.Timeouts;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.limit.Limit;
import io.github.election4j.transport.socket.limit.Limits;
import io.github.election4j.transport.socket.tls.TlsConfig;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a socket transport. Only members without {@link #differences} share a port.
 *
 * @param bind where to listen, if not at the member's own address
 * @param trustedNetwork whether the port may be beyond loopback without TLS
 */
public record TransportOptions(
    Optional<Address> bind,
    Optional<TlsConfig> tls,
    boolean trustedNetwork,
    Limits limits,
    Timeouts timeouts) {

  public static final TransportOptions DEFAULTS =
      new TransportOptions(
          Optional.empty(), Optional.empty(), false, new Limits(Map.of()), Timeouts.DEFAULTS);

  public TransportOptions withBind(Address address) {
    return new TransportOptions(Optional.of(address), tls, trustedNetwork, limits, timeouts);
  }

  public TransportOptions withTls(TlsConfig changed) {
    return new TransportOptions(bind, Optional.of(changed), trustedNetwork, limits, timeouts);
  }

  public TransportOptions withTrustedNetwork(boolean trusted) {
    return new TransportOptions(bind, tls, trusted, limits, timeouts);
  }

  public TransportOptions withTimeouts(Timeouts changed) {
    return new TransportOptions(bind, tls, trustedNetwork, limits, changed);
  }

  public TransportOptions with(Limit limit, long value) {
    return new TransportOptions(bind, tls, trustedNetwork, limits.with(limit, value), timeouts);
  }

  boolean isLimitedToLoopback() {
    return tls.isEmpty() && !trustedNetwork;
  }

  /** Why a member must not listen at a resolved address; empty if it may. */
  Optional<Fault> listeningFault(InetSocketAddress resolved) {
    if (!isLimitedToLoopback() || resolved.getAddress().isLoopbackAddress()) {
      return Optional.empty();
    }
    return Optional.of(
        new Fault(
            "trustedNetwork",
            "off",
            "without TLS, anyone who can reach %s could take over the cluster. Either set {tlsCert} (see tls.md), or turn on {trustedNetwork} if everyone who can reach the port, including local users, is trusted. In code, call tls or trustedNetwork on SocketTransport.builder()"
                .formatted(Address.text(resolved))));
  }

  /** Names what keeps two members from sharing a port, given that they listen at one address. */
  List<String> differences(TransportOptions other) {
    List<String> differences = new ArrayList<>();
    if (tls.isPresent() != other.tls.isPresent()) {
      differences.add("the use of TLS");
    } else if (tls.isPresent()) {
      differences.addAll(tls.get().differences(other.tls.orElseThrow()));
    }
    for (Limit limit : Limit.values()) {
      if (limits.of(limit) != other.limits.of(limit)) {
        differences.add(
            "the limit %s (%d and %d)"
                .formatted(limit.counter(), limits.of(limit), other.limits.of(limit)));
      }
    }
    if (!timeouts.equals(other.timeouts)) {
      differences.add("the reconnect pauses");
    }
    return differences;
  }
}
