/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.Member;
import io.github.election4j.internal.address.HostPort;
import io.github.election4j.wire.WireLimits;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Validates a replica list that is a DNS name or a fixed list, and detects errors that prevent the
 * list from containing each replica exactly once. A name that cannot be resolved is not an error.
 * Thread-safe.
 */
public final class ReplicaListRules {

  /** How long {@link #fault} waits for host names to be resolved. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final Pattern LOCALHOST =
      Pattern.compile("(?:.+\\.)?localhost|localhost\\.localdomain");

  /**
   * Matches {@code localhost:PORT}. Subdomains of localhost do not match, because a container
   * network may assign such names to any container.
   */
  private static final Pattern LOCALHOST_AND_PORT =
      Pattern.compile("(?i)localhost(?:\\.localdomain)?\\.?:\\d+");

  /** A list entry, together with the IP addresses that have been found for the entry so far. */
  private record Resolved(HostPort entry, boolean isLiteral, List<InetAddress> addresses) {

    /**
     * Returns whether two entries are spellings of the same address. Unrelated host names do not
     * match even if they resolve to the same IP address. Two names can temporarily resolve to the
     * same address when one machine has taken over the address of another machine and a cache is
     * stale.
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

  /**
   * The entries of the form {@code HOST:PORT}. Entries in other formats, which some transports use,
   * are omitted.
   */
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

  /**
   * Creates a validator for a replica list. If the list comes from a {@code Supplier} or from
   * Kubernetes pods, {@code entries} is empty, and validation always succeeds.
   */
  public static ReplicaListRules of(List<String> entries, boolean isDnsName) {
    return new ReplicaListRules(entries, isDnsName, HostLookups.SYSTEM, HostLookups::hostName);
  }

  /**
   * Returns an error if a list has more entries than the protocol allows. Check this before {@link
   * #fault}, which compares all pairs of entries.
   */
  public static Optional<Fault> lengthFault(List<String> entries) {
    return entries.size() <= WireLimits.MAX_MEMBERS
        ? Optional.empty()
        : Optional.of(
            new Fault(
                "replicas",
                "a list of %d addresses".formatted(entries.size()),
                "expected at most " + WireLimits.MAX_MEMBERS));
  }

  /** Whether an address is {@code localhost} or a literal loopback address, with a port. */
  public static boolean isLoopback(String address) {
    return HostPort.parse(address)
        .filter(entry ->
            hasLocalName(entry)
                || literal(entry).filter(InetAddress::isLoopbackAddress).isPresent())
        .isPresent();
  }

  /** Returns whether a list is {@code localhost:PORT}, the only DNS name that cannot be stale. */
  public static boolean isLocalhost(String list) {
    return LOCALHOST_AND_PORT.matcher(list).matches();
  }

  /**
   * Returns the entry with the given host, ignoring differences in spelling, and with the given
   * port if {@code port} is present. Returns empty unless exactly one entry matches. Does not
   * perform a name lookup.
   */
  public Optional<String> onlyEntryAt(String host, Optional<String> port) {
    List<HostPort> found =
        entries.stream()
            .filter(entry ->
                HostPort.parse(HostPort.of(host, port.orElse(entry.port())).toString())
                    .filter(wanted -> isSameWithoutLookup(wanted, entry))
                    .isPresent())
            .toList();
    return found.size() == 1 ? Optional.of(found.getFirst().toString()) : Optional.empty();
  }

  /** Returns the listed host names that cannot be resolved. Blocks like {@link #fault}. */
  public List<String> unresolvedNames() {
    return resolve(PATIENCE).stream()
        .filter(each -> each.addresses().isEmpty())
        .map(each -> each.entry().host())
        .distinct()
        .toList();
  }

  /**
   * Returns the error in the list, with advice on how to fix it; empty if the list is valid. Waits
   * at most {@link #PATIENCE} for name lookups.
   *
   * @param onLoopback whether the user intentionally runs the replicas on loopback addresses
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
   * Revalidates a list in which {@link #fault} found no error. {@code listed} is the result of the
   * latest lookup of the list. This method does not block, so if a name in a fixed list resolves to
   * new addresses, the change is not detected until a later call.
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
      // This machine's host name is allowed to resolve to several addresses, because many systems
      // return one address per network interface.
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

  /** Resolves all entries. All lookups start before the first wait, so the waits overlap. */
  private List<Resolved> resolve(Duration patience) {
    entries.stream()
        .filter(entry -> literal(entry).isEmpty())
        .map(HostPort::host)
        .forEach(lookups::refresh);
    return entries.stream()
        .map(entry ->
            literal(entry)
                .map(address -> new Resolved(entry, true, List.of(address)))
                .orElseGet(() ->
                    new Resolved(
                        entry,
                        false,
                        ofOneFamily(lookups.latest(entry.host(), patience), Inet4Address.class))))
        .toList();
  }

  /**
   * Returns the addresses of the preferred family (IPv4 or IPv6), or all addresses if none belongs
   * to that family. Without this filter, a process with both an IPv4 and an IPv6 address would be
   * listed as two replicas, but would respond as only one of them.
   */
  public static List<InetAddress> ofOneFamily(
      List<InetAddress> all, Class<? extends InetAddress> preferred) {
    boolean hasPreferred = all.stream().anyMatch(preferred::isInstance);
    return all.stream()
        .filter(each -> !hasPreferred || preferred.isInstance(each))
        .distinct()
        .toList();
  }

  /**
   * Returns the IP address of an entry if no lookup is needed. An IPv4 address with leading zeros
   * is treated as a host name.
   */
  private static Optional<InetAddress> literal(HostPort entry) {
    HostPort address =
        isLocalhost(entry.toString()) ? new HostPort("127.0.0.1", entry.port()) : entry;
    boolean isLiteral =
        address
            .ip()
            .filter(ip -> address.hasBrackets() || ip.toString().equals(address.host()))
            .isPresent();
    try {
      return isLiteral ? Optional.of(InetAddress.ofLiteral(address.host())) : Optional.empty();
    } catch (IllegalArgumentException unknownZone) {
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

  /** Returns whether two host names are equal, or differ only by an appended domain. */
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
