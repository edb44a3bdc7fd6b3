/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import io.github.election4j.Member;
import io.github.election4j.internal.address.HostPort;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Finds the faults by which a DNS name or a fixed list cannot name each replica exactly once. A
 * name that does not resolve is no fault. Thread-safe.
 */
public final class ReplicaListRules {

  /** How long {@link #fault} waits for the name service. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final Pattern LOCALHOST =
      Pattern.compile("(?:.+\\.)?localhost|localhost\\.localdomain");

  /** Without the names below localhost, which a container network may give to any containers. */
  private static final Pattern LOCALHOST_AND_PORT =
      Pattern.compile("(?i)localhost(?:\\.localdomain)?\\.?:\\d+");

  /** An entry and its addresses, as far as they are known. */
  private record Resolved(HostPort entry, boolean isLiteral, List<InetAddress> addresses) {

    /**
     * Unrelated names may share an address for a while, when one machine has taken over the address
     * of another and a cache is stale.
     */
    boolean isSpellingOf(Resolved other) {
      if (entry.portNumber() != other.entry.portNumber()) {
        return false;
      }
      return normalize(entry.host()).equals(normalize(other.entry.host()))
          || ((isLiteral || other.isLiteral || isSameHost(entry.host(), other.entry.host()))
              && addresses.stream().anyMatch(other.addresses::contains));
    }
  }

  private final boolean isDnsName;

  /** Without the addresses of other transports that are no {@code HOST:PORT}. */
  private final List<HostPort> entries;

  private final HostLookups lookups;
  private final Supplier<String> hostName;

  ReplicaListRules(
      List<String> entries, boolean isDnsName, HostLookups lookups, Supplier<String> hostName) {
    this.isDnsName = isDnsName;
    this.entries = entries.stream().flatMap(text -> HostPort.parse(text).stream()).toList();
    this.lookups = lookups;
    this.hostName = hostName;
  }

  /** A supplier and a list of pods have no entries, and so no faults. */
  public static ReplicaListRules of(List<String> entries, boolean isDnsName) {
    return new ReplicaListRules(entries, isDnsName, HostLookups.SYSTEM, HostLookups::hostName);
  }

  /** Whether an address is {@code localhost} or a literal loopback address, with a port. */
  public static boolean isLoopback(String address) {
    return HostPort.parse(address)
        .filter(
            entry ->
                hasLocalName(entry)
                    || literal(entry).filter(InetAddress::isLoopbackAddress).isPresent())
        .isPresent();
  }

  /** Whether a list is {@code localhost:PORT}, the one DNS name whose answer cannot lag. */
  public static boolean isLocalhost(String list) {
    return LOCALHOST_AND_PORT.matcher(list).matches();
  }

  /**
   * The entry with this host in any spelling, and with the port if one is given; empty if there are
   * several. Looks nothing up.
   */
  public Optional<String> onlyEntryAt(String host, Optional<String> port) {
    List<HostPort> found =
        entries.stream()
            .filter(
                entry ->
                    HostPort.parse(HostPort.of(host, port.orElse(entry.port())).toString())
                        .filter(wanted -> isSameWithoutLookup(wanted, entry))
                        .isPresent())
            .toList();
    return found.size() == 1 ? Optional.of(found.getFirst().toString()) : Optional.empty();
  }

  /** The listed names that have no address. Blocks like {@link #fault}. */
  public List<String> unresolvedNames() {
    return resolve(PATIENCE).stream()
        .filter(each -> each.addresses().isEmpty())
        .map(each -> each.entry().host())
        .distinct()
        .toList();
  }

  /**
   * Returns the fault of the list and its remedy; empty if it has none. Blocks for lookups, for at
   * most {@link #PATIENCE}.
   *
   * @param onLoopback whether the user runs the replicas on loopback on purpose
   */
  public Optional<String> fault(boolean onLoopback) {
    if (!isDnsName) {
      return faultOfFixedList(PATIENCE);
    }
    Optional<String> ownName = faultOfName();
    if (ownName.isPresent() || onLoopback) {
      return ownName;
    }
    return faultOfAnswer(resolve(PATIENCE).getFirst().addresses());
  }

  /**
   * The same for a list that has passed {@link #fault}, and whose lookup has just returned {@code
   * listed}. Does not block, so it sees a change of a name in a fixed list one call late.
   */
  public Optional<String> laterFault(List<Member> listed, boolean onLoopback) {
    if (!isDnsName) {
      return faultOfFixedList(Duration.ZERO);
    }
    return onLoopback
        ? Optional.empty()
        : faultOfAnswer(
            listed.stream()
                .flatMap(member -> HostPort.parse(member.address()).stream())
                .flatMap(address -> literal(address).stream())
                .toList());
  }

  private Optional<String> faultOfName() {
    HostPort name = entries.getFirst();
    if (hasLocalName(name) || !isSameHost(name.host(), hostName.get())) {
      return Optional.empty();
    }
    return Optional.of(
        "expected a name for all replicas, but '%s' is the host name of this machine, so each replica would find only itself and become a leader. Give the machine another host name (in Compose, remove 'hostname:'), or list the IP addresses"
            .formatted(name.host()));
  }

  private Optional<String> faultOfAnswer(List<InetAddress> addresses) {
    HostPort name = entries.getFirst();
    if (hasLocalName(name) || addresses.size() != 1 || !addresses.getFirst().isLoopbackAddress()) {
      return Optional.empty();
    }
    return Optional.of(
        "expected a name for all replicas, but '%s' resolves only to the loopback address %s, as behind a local proxy, so each replica would find only itself and become a leader. Use a name with the address of each replica, or a supplier. For a test on one machine, set replica-address to a loopback address"
            .formatted(name.host(), addresses.getFirst().getHostAddress()));
  }

  private Optional<String> faultOfFixedList(Duration patience) {
    List<Resolved> earlier = new ArrayList<>();
    for (Resolved next : resolve(patience)) {
      String host = next.entry().host();
      // Many systems answer their own host name with the address of each interface.
      if (next.addresses().size() > 1 && !isSameHost(host, hostName.get())) {
        return Optional.of(
            "expected one address for each name in a fixed list, but '%s' has %d, so several replicas would take it as their id. Use one DNS name for all replicas, a supplier, or the IP addresses"
                .formatted(host, next.addresses().size()));
      }
      Optional<Resolved> same = earlier.stream().filter(next::isSpellingOf).findFirst();
      if (same.isPresent()) {
        return Optional.of(
            "expected each address once, but %s and %s are the same. Remove one of them"
                .formatted(same.get().entry(), next.entry()));
      }
      earlier.add(next);
    }
    return Optional.empty();
  }

  /** All lookups start before the first wait, so that the waits do not add up. */
  private List<Resolved> resolve(Duration patience) {
    entries.stream()
        .filter(entry -> literal(entry).isEmpty())
        .map(HostPort::host)
        .forEach(lookups::refresh);
    return entries.stream()
        .map(
            entry ->
                literal(entry)
                    .map(address -> new Resolved(entry, true, List.of(address)))
                    .orElseGet(
                        () ->
                            new Resolved(
                                entry,
                                false,
                                ofOneFamily(
                                    lookups.latest(entry.host(), patience), Inet4Address.class))))
        .toList();
  }

  /** A process with an address of each family would be listed twice, and answer as one only. */
  public static List<InetAddress> ofOneFamily(
      List<InetAddress> all, Class<? extends InetAddress> preferred) {
    boolean hasPreferred = all.stream().anyMatch(preferred::isInstance);
    return all.stream()
        .filter(each -> !hasPreferred || preferred.isInstance(each))
        .distinct()
        .toList();
  }

  /** The IP address, if it takes no lookup. An IPv4 address with leading zeros counts as a name. */
  private static Optional<InetAddress> literal(HostPort entry) {
    HostPort address =
        isLocalhost(entry.toString()) ? new HostPort("127.0.0.1", entry.port()) : entry;
    boolean isLiteral =
        address
            .ip()
            .filter(ip -> address.hasBrackets() || ip.toString().equals(address.host()))
            .isPresent();
    try {
      return isLiteral ? Optional.of(InetAddress.getByName(address.host())) : Optional.empty();
    } catch (UnknownHostException unknownZone) {
      return Optional.empty();
    }
  }

  private static boolean hasLocalName(HostPort entry) {
    return LOCALHOST.matcher(normalize(entry.host())).matches();
  }

  private static boolean isSameWithoutLookup(HostPort one, HostPort other) {
    return one.portNumber() == other.portNumber()
        && (normalize(one.host()).equals(normalize(other.host()))
            || (literal(one).isPresent() && literal(one).equals(literal(other))));
  }

  /** Whether the names are equal, or one is the other with a domain. */
  private static boolean isSameHost(String one, String other) {
    String first = normalize(one) + ".";
    String second = normalize(other) + ".";
    return first.startsWith(second) || second.startsWith(first);
  }

  private static String normalize(String name) {
    return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name)
        .toLowerCase(Locale.ROOT);
  }
}
