/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import io.github.election4j.Member;
import io.github.election4j.internal.address.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Determines which addresses in the replica list this process may bind, and the order in which they
 * are tried. Thread-safe.
 */
public final class OwnAddresses {

  /**
   * The addresses that this process has bound, each with the sequence number of its latest use. Any
   * other {@code Election} in this process tries the most recently used address first and shares
   * that address, so that the process does not occupy an address that another process needs.
   */
  private static final Map<String, Long> BOUND = new ConcurrentHashMap<>();

  private static final AtomicLong USES = new AtomicLong();
  private static final int MAX_REMEMBERED = 64;

  private OwnAddresses() {}

  /**
   * Sorts the candidates so that the addresses that this process has bound come first. The other
   * candidates keep their order.
   */
  public static List<Member> boundFirst(List<Member> candidates) {
    Map<String, Long> bound = Map.copyOf(BOUND);
    return candidates.stream()
        .sorted(Comparator.comparingLong(each -> -bound.getOrDefault(each.address(), 0L)))
        .toList();
  }

  public static void onBound(Member self) {
    long use = USES.incrementAndGet();
    BOUND.put(self.address(), use);
    if (BOUND.size() > MAX_REMEMBERED) {
      BOUND.values().removeIf(earlier -> earlier <= use - MAX_REMEMBERED);
    }
  }

  /**
   * Returns the listed addresses to which a replica may switch. Blocks while host names are
   * resolved. A replica never switches from a non-loopback address to a loopback address. Loopback
   * addresses exist on every machine, so every replica could otherwise switch to the same address
   * and become a leader.
   */
  public static List<Member> alternatives(Member self, List<Member> listed) {
    boolean onLoopback = ReplicaListRules.isLoopback(self.address());
    return listed.stream()
        .filter(each -> onLoopback || !ReplicaListRules.isLoopback(each.address()))
        .filter(each -> isLocal(each.address()))
        .toList();
  }

  /**
   * Returns whether the active network interfaces have more than one address that is neither
   * loopback nor link-local. Returns true if the interfaces cannot be listed.
   */
  public static boolean hasSeveral() {
    try {
      List<InetAddress> addresses = new ArrayList<>();
      for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
        if (each.isUp()) {
          each.inetAddresses().forEach(addresses::add);
        }
      }
      return hasSeveral(addresses);
    } catch (SocketException unknown) {
      return true;
    }
  }

  static boolean hasSeveral(List<InetAddress> addresses) {
    return addresses.stream()
            .filter(each -> !each.isLoopbackAddress() && !each.isLinkLocalAddress())
            .distinct()
            .count()
        > 1;
  }

  /**
   * Returns whether a {@code HOST:PORT} address belongs to this machine. Blocks while a host name
   * is resolved.
   */
  public static boolean isLocal(String address) {
    return HostPort.split(address).filter(OwnAddresses::isLocal).isPresent();
  }

  private static boolean isLocal(HostPort address) {
    try {
      InetAddress host = InetAddress.getByName(address.host());
      return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
    } catch (IOException unresolved) {
      return false;
    }
  }
}
