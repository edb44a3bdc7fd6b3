/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Member;
import io.github.election4j.settings.AddressCache;
import io.github.election4j.settings.OwnAddresses;
import io.github.election4j.settings.ReplicaListRules;
import io.github.election4j.settings.WrittenList;
import io.github.election4j.settings.WrittenText;
import io.github.election4j.wire.WireLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source of the addresses of all replicas: a DNS name, a fixed list, the pods of a label
 * selector, or a supplier. Immutable. The engine and tools use it; programs call {@link
 * io.github.election4j.ElectionBuilder#replicas}.
 *
 * @since 0.1
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type may be @hidden.
public final class ReplicaList {

  /** A host name, which is no IPv4 literal, and a port. */
  private static final Pattern NAME_AND_PORT = Pattern.compile("(?![\\d.]+:)([\\w.-]+):(\\d{1,5})");

  private final String description;
  private final Supplier<? extends Collection<String>> addresses;
  private final boolean fixed;

  /** The port of all replicas, for a DNS name and for pods. */
  private final Optional<String> sharedPort;

  private final Optional<PodQuery> podQuery;
  private final Optional<Duration> staleness;

  private ReplicaList(
      String description,
      Supplier<? extends Collection<String>> addresses,
      boolean fixed,
      Optional<String> sharedPort,
      Optional<PodQuery> podQuery,
      Optional<Duration> staleness) {
    this.description = description;
    this.addresses = addresses;
    this.fixed = fixed;
    this.sharedPort = sharedPort;
    this.podQuery = podQuery;
    this.staleness = staleness;
  }

  /**
   * Reads one {@code NAME:PORT}, which stands for all addresses of that DNS name, a fixed list of
   * addresses that are separated by commas or blanks, or {@code kubernetes:SELECTOR:PORT}. Quotes
   * or brackets may enclose the list, and a comma may follow the last of several addresses. Looks
   * nothing up.
   *
   * @param text the name or the list; not null
   * @return the source of addresses
   * @throws IllegalArgumentException if an entry is empty, is malformed, or occurs twice; or if
   *     pods are named, and no {@link PodSource} is installed
   */
  public static ReplicaList parse(String text) {
    if (WrittenList.isCut(text)) {
      throw new IllegalArgumentException(
          "expected further entries, since the list has a comma after its only entry. In a file,"
              + " end each line that continues with \\; for one name or address, remove the comma");
    }
    List<String> entries = WrittenList.entries(text);
    return PodQuery.parse(String.join(",", entries))
        .map(ReplicaList::of)
        .orElseGet(() -> ofAddresses(entries));
  }

  private static ReplicaList of(PodQuery pods) {
    return new ReplicaList(
        pods.toString(),
        () -> pods.lookUp().stream().map(PodSource.Pod::address).toList(),
        false,
        Optional.of(Integer.toString(pods.port())),
        Optional.of(pods),
        Optional.of(Duration.ZERO));
  }

  private static ReplicaList ofAddresses(List<String> entries) {
    Set<String> ids = new HashSet<>();
    for (String entry : entries) {
      Optional<String> punctuation = WrittenList.punctuationRule(entry);
      if (punctuation.isPresent()) {
        throw new IllegalArgumentException("expected " + punctuation.get());
      }
      if (entry.isEmpty()
          || entry.chars().anyMatch(sign -> WrittenText.isBlank((char) sign))
          || entry.contains("=")) {
        throw new IllegalArgumentException(
            "expected one NAME:PORT, or addresses without ids and with a comma between each two, or"
                + " for pods kubernetes:SELECTOR:PORT");
      }
      if (!ids.add(memberAt(entry).id())) {
        throw new IllegalArgumentException(
            "expected each address once, but %s occurs twice".formatted(entry));
      }
    }
    String description = String.join(",", entries);
    Matcher name = NAME_AND_PORT.matcher(description);
    if (!name.matches()) {
      return new ReplicaList(
          description,
          () -> entries,
          true,
          Optional.empty(),
          Optional.empty(),
          Optional.of(Duration.ZERO));
    }
    String host = name.group(1);
    String port = name.group(2);
    return new ReplicaList(
        description,
        () -> resolve(host, port),
        false,
        Optional.of(port),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Takes the addresses from a supplier.
   *
   * @param supplier returns the addresses of all running replicas; may block; not null
   * @return the source of addresses, with the staleness of a DNS name
   */
  public static ReplicaList of(Supplier<? extends Collection<String>> supplier) {
    return new ReplicaList(
        "the supplier of replicas",
        requireNonNull(supplier, "supplier"),
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static List<String> resolve(String host, String port) {
    return resolve(host, port, Inet4Address.class);
  }

  private static List<String> resolve(
      String host, String port, Class<? extends InetAddress> preferred) {
    // A hosts file may lack the other spellings of localhost.
    String name = ReplicaListRules.isLocalhost(host + ":" + port) ? "localhost" : host;
    try {
      return ReplicaListRules.ofOneFamily(List.of(InetAddress.getAllByName(name)), preferred)
          .stream()
          .map(each -> text(each, port))
          .toList();
    } catch (UnknownHostException unknown) {
      throw new UncheckedIOException(
          "cannot resolve '%s': %s".formatted(host, unknown.getMessage()), unknown);
    }
  }

  private static String text(InetAddress address, String port) {
    String host = address.getHostAddress().replaceFirst("%.*", "");
    return (address instanceof Inet6Address ? "[" + host + "]" : host) + ":" + port;
  }

  /**
   * Returns the replica at an address. Its id is the address in lower case. If that is no valid id,
   * the other characters are replaced, and a hash keeps different addresses apart.
   *
   * @param address as the list spells it; not null
   * @return a member with the default priority
   */
  public static Member memberAt(String address) {
    String id = address.toLowerCase(Locale.ROOT);
    if (!WireLimits.isName(id)) {
      String plain = id.replaceAll("[^a-z0-9._:-]", "-").replaceFirst("^[._:-]+", "");
      String hash = "%08x".formatted(id.hashCode());
      int room = WireLimits.MAX_NAME_BYTES - hash.length() - 1;
      id = plain.isEmpty() ? hash : plain.substring(0, Math.min(room, plain.length())) + "-" + hash;
    }
    return Member.of(id, address);
  }

  /**
   * Looks the replicas up. Blocks for as long as the name service or the supplier does.
   *
   * @return each listed replica once, ordered by id
   * @throws UncheckedIOException if the name cannot be resolved, or the {@linkplain #checkedBy
   *     check} fails
   */
  public List<Member> members() {
    Set<String> ids = new HashSet<>();
    return requireNonNull(addresses.get(), "the addresses that the supplier returned").stream()
        .map(ReplicaList::memberAt)
        .filter(member -> ids.add(member.id()))
        .sorted(Comparator.comparing(Member::id))
        .toList();
  }

  /**
   * Looks the pods up. Blocks for the request to the API server.
   *
   * @return each pod once, with the address that {@link #members} would have for it
   * @throws UncheckedIOException if the API server gives no list
   * @throws java.util.NoSuchElementException unless this {@linkplain #isPods lists pods}
   */
  public List<PodSource.Pod> pods() {
    return podQuery.orElseThrow().lookUp();
  }

  /**
   * Returns the pod of this process, without a request to the API server.
   *
   * @return empty unless this {@linkplain #isPods lists pods}
   * @throws UncheckedIOException if this process runs in no pod, or its pod has no credentials
   */
  public Optional<PodSource.OwnPod> ownPod() {
    return podQuery.map(PodQuery::ownPod);
  }

  /**
   * Returns an address as this list would spell it. For a DNS name and for pods that is an IP
   * address with a port, so the host is looked up, and the port may be left out. For a fixed list
   * it is the one entry that differs at most in case, a trailing dot, the form of an IP address, or
   * a port that is left out.
   *
   * @param address an address or a host; not null
   * @return the address; unchanged for a supplier, and if a fixed list has no such entry or several
   * @throws UncheckedIOException if the host cannot be resolved
   */
  public String spell(String address) {
    String text = WrittenList.unquote(address);
    int colon = text.lastIndexOf(':');
    boolean hasPort = colon > 0 && (text.indexOf(':') == colon || text.charAt(colon - 1) == ']');
    String host = hasPort ? text.substring(0, colon) : text;
    Optional<String> port = hasPort ? Optional.of(text.substring(colon + 1)) : sharedPort;
    return sharedPort.isPresent()
        ? resolve(host, port.orElseThrow()).getFirst()
        : ReplicaListRules.of(this).onlyEntryAt(host, port).orElse(address);
  }

  /**
   * Returns the replicas that may run on this machine. A new pod or container is not listed yet, so
   * the address of its host name counts if no listed one is local. Blocks for lookups.
   *
   * @param listed a result of {@link #members}, or empty if the lookup has failed; not null
   * @return in the given order; empty if there is none
   * @throws UncheckedIOException if the host name is needed, and cannot be resolved
   */
  public List<Member> onThisMachine(List<Member> listed) {
    List<Member> local =
        listed.stream().filter(member -> OwnAddresses.isLocal(member.address())).toList();
    if (!local.isEmpty() || sharedPort.isEmpty()) {
      return local;
    }
    try {
      InetAddress host = InetAddress.getLocalHost();
      return host.isLoopbackAddress()
          ? List.of()
          : List.of(memberAt(text(host, sharedPort.orElseThrow())));
    } catch (UnknownHostException unknown) {
      throw new UncheckedIOException(
          "cannot resolve the host name: " + unknown.getMessage(), unknown);
    }
  }

  /**
   * Returns whether the addresses come from a DNS name.
   *
   * @return false for a fixed list, for pods and for a supplier
   */
  public boolean isDnsName() {
    return sharedPort.isPresent() && !isPods();
  }

  /**
   * Returns whether the addresses are those of pods, from the API server of Kubernetes.
   *
   * @return true for {@code kubernetes:SELECTOR:PORT}
   */
  public boolean isPods() {
    return podQuery.isPresent();
  }

  /**
   * Returns whether the addresses are a fixed list, which also names processes that do not run.
   *
   * @return false for a DNS name, for pods and for a supplier
   */
  public boolean isFixed() {
    return fixed;
  }

  /**
   * Returns how far an answer may lag behind the running processes.
   *
   * @return by default 0 for a fixed list, for pods and for {@code localhost}, and 70 s for a
   *     supplier. For a DNS name it is 40 s more than the JVM's address cache, which counts as 30 s
   *     at least
   * @throws IllegalStateException if this is a DNS name, and the JDK caches addresses without an
   *     end
   */
  public Duration staleness() {
    if (!isDnsName()) {
      return staleness.orElse(
          AddressCache.NAME_SERVICE_LAG.plusSeconds(AddressCache.DEFAULT_SECONDS));
    }
    if (ReplicaListRules.isLocalhost(description)) {
      return staleness.orElse(Duration.ZERO);
    }
    AddressCache cache = AddressCache.ofThisJvm();
    return cache
        .stated()
        .flatMap(
            finite -> staleness.or(() -> cache.longest().map(AddressCache.NAME_SERVICE_LAG::plus)))
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "the JVM caches addresses without an end, so it would never see a new replica;"
                        + " set the security property networkaddress.cache.ttl to 30 or less, and"
                        + " remove a negative sun.net.inetaddr.ttl"));
  }

  /**
   * Returns a copy that takes the IPv6 addresses of a DNS name or a pod with both families, where
   * this list takes the IPv4 ones. Call it before {@link #checkedBy}, because the copy has no
   * checks.
   *
   * @return the changed source; this one for a fixed list and for a supplier
   */
  public ReplicaList preferringIpv6() {
    if (isPods()) {
      return of(podQuery.orElseThrow().preferringIpv6()).withStaleness(staleness());
    }
    // With localhost, a replica at ::1 and one at 127.0.0.1 would each see only itself, and lead.
    if (!isDnsName() || ReplicaListRules.isLocalhost(description)) {
      return this;
    }
    String host = description.substring(0, description.lastIndexOf(':'));
    return new ReplicaList(
        description,
        () -> resolve(host, sharedPort.orElseThrow(), Inet6Address.class),
        fixed,
        sharedPort,
        podQuery,
        staleness);
  }

  /**
   * Returns a copy whose {@link #members} fails for an answer that cannot be right.
   *
   * @param check returns the fault of an answer, or empty if it has none; not null
   * @return the changed source
   */
  public ReplicaList checkedBy(Function<List<Member>, Optional<String>> check) {
    requireNonNull(check, "check");
    Supplier<List<String>> checked =
        () -> {
          List<Member> listed = members();
          Optional<String> fault = check.apply(listed);
          if (fault.isPresent()) {
            throw new UncheckedIOException(fault.get(), new IOException(fault.get()));
          }
          return listed.stream().map(Member::address).toList();
        };
    return new ReplicaList(description, checked, fixed, sharedPort, podQuery, staleness);
  }

  /**
   * Returns a copy with another {@link #staleness()}.
   *
   * @param longest not null
   * @return the changed source
   */
  public ReplicaList withStaleness(Duration longest) {
    return new ReplicaList(
        description, addresses, fixed, sharedPort, podQuery, Optional.of(longest));
  }

  /** Returns the name or the list, for messages. */
  @Override
  public String toString() {
    return description;
  }
}
