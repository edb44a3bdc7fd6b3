/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.ClusterOptions;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.internal.address.HostPort;
import io.github.election4j.internal.settings.ReplicaIds;
import io.github.election4j.internal.settings.ReplicaListRules;
import io.github.election4j.spi.PodSource;
import io.github.election4j.spi.ReplicaList;
import io.github.election4j.transport.socket.SocketTransport;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply.StatusReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the replicas that an operator's command names. The methods block for lookups. */
final class Replicas {

  /** A liveness probe must not fail, and restart all replicas, because the name service hangs. */
  private static final Duration PROBE_LOOKUP_TIMEOUT = Duration.ofMillis(500);

  private static final int CONNECT_TIMEOUT_MILLIS = 500;

  private Replicas() {}

  static Options addTo(Options options) {
    return ClusterOptions.addReplicasTo(options, "the replicas, in place of --member");
  }

  /**
   * Warns of a list that cannot be right, and refuses it for {@code status --all}, whose success
   * would vouch for replicas that the list hides. A single loopback address is never refused,
   * because a test may have chosen it.
   */
  static void check(ReplicaList list, Arguments arguments) throws UsageException {
    try {
      Optional<PodSource.OwnPod> unused = list.ownPod();
    } catch (UncheckedIOException noPod) {
      throw new UsageException(
          "%s is '%s'; expected to run in one of the pods, as with kubectl exec: %s"
              .formatted(arguments.source("replicas"), list, noPod.getMessage()));
    }
    ReplicaListRules rules = ReplicaListRules.of(list.entries(), list.isDnsName());
    Optional<String> fault =
        rules
            .fault(false)
            .map(rule -> "%s is '%s'; %s".formatted(arguments.source("replicas"), list, rule));
    if (fault.isPresent() && arguments.has("all") && rules.fault(true).isPresent()) {
      throw new UsageException(fault.get());
    }
    fault.ifPresent(arguments::warn);
  }

  /**
   * A name without addresses stands for itself, and is reported like any unreachable member.
   * Without a list of pods, the replica of this pod is asked, which names the others.
   */
  static List<Member> lookUp(ReplicaList list) {
    List<Member> listed;
    try {
      listed = inFamilyInUse(list);
    } catch (UncheckedIOException unresolved) {
      listed = List.of();
    }
    if (!listed.isEmpty()) {
      return listed;
    }
    return List.of(list.isPods() ? inThisPod(list) : ReplicaList.memberAt(list.toString()));
  }

  private static Member inThisPod(ReplicaList list) {
    Member loopback = ReplicaList.memberAt(list.spell("127.0.0.1"));
    try {
      return list.onThisMachine(List.of()).stream().findFirst().orElse(loopback);
    } catch (UncheckedIOException unresolved) {
      return loopback;
    }
  }

  /** The names of the pods by the ids of their replicas; none for another kind of list. */
  static Map<String, String> podNames(Optional<ReplicaList> list, Consumer<String> warnings) {
    try {
      return list.filter(ReplicaList::isPods).map(ReplicaList::pods).orElse(List.of()).stream()
          .collect(
              Collectors.toMap(
                  pod -> ReplicaList.memberAt(pod.address()).id(),
                  PodSource.Pod::name,
                  (one, other) -> one + "," + other));
    } catch (UncheckedIOException failed) {
      warnings.accept("the pods cannot be listed: " + failed.getMessage());
      return Map.of();
    }
  }

  /** Replicas that were given IPv6 addresses listen on those of a name that has both families. */
  private static List<Member> inFamilyInUse(ReplicaList list) {
    List<Member> usual = list.members();
    List<Member> ipv6 = list.preferringIpv6().members();
    return !ipv6.equals(usual) && anyListens(ipv6) && !anyListens(usual) ? ipv6 : usual;
  }

  private static boolean anyListens(List<Member> members) {
    List<CompletableFuture<Boolean>> attempts =
        members.stream()
            .map(
                each ->
                    CompletableFuture.supplyAsync(() -> listens(each), Thread::startVirtualThread))
            .toList();
    return attempts.stream().anyMatch(CompletableFuture::join);
  }

  private static boolean listens(Member member) {
    HostPort address = HostPort.split(member.address()).orElseThrow();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(address.host(), address.portNumber()), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }

  /**
   * The replica that an option names by its address, its id or its pod. It need not be listed yet.
   */
  static Member named(ReplicaList list, List<Member> listed, Arguments arguments, String option)
      throws UsageException {
    return arguments.required(
        option, text -> ClusterOptions.find(listed, text).orElseGet(() -> at(list, text)));
  }

  private static Member at(ReplicaList list, String text) {
    String expected = "the address of a replica, such as 10.0.0.1:7400";
    Member member;
    try {
      member = ReplicaList.memberAt(podAddress(list, text).orElseGet(() -> list.spell(text)));
    } catch (UncheckedIOException unresolved) {
      throw new IllegalArgumentException(expected + ": " + unresolved.getMessage(), unresolved);
    }
    if (list.isFixed()) {
      return ClusterOptions.find(list.members(), member.id())
          .orElseThrow(() -> new IllegalArgumentException("one of " + list));
    }
    if (!isAddress(member.address())) {
      throw new IllegalArgumentException(expected);
    }
    return member;
  }

  private static Optional<String> podAddress(ReplicaList list, String name) {
    return list.isPods() && name.matches("[^:]*[a-z][^:]*")
        ? list.pods().stream()
            .filter(pod -> pod.name().equals(name))
            .map(PodSource.Pod::address)
            .findFirst()
        : Optional.empty();
  }

  private static boolean isAddress(String text) {
    return new SocketTransport().addressFault(text).isEmpty();
  }

  /** The replica that a probe checks: the one that the options name, or that of this machine. */
  static Member own(ReplicaList list, Arguments arguments)
      throws UsageException, InterruptedException {
    if (arguments.has("replica-address")) {
      return named(list, List.of(), arguments, "replica-address");
    }
    List<Member> listed = listedForProbe(list);
    if (arguments.has("id")) {
      return named(list, listed, arguments, "id");
    }
    String found;
    try {
      List<Member> local = list.onThisMachine(listed);
      if (local.size() == 1) {
        return locate(local.getFirst(), list, arguments);
      }
      found = "%s has %d addresses of this machine".formatted(list, local.size());
    } catch (UncheckedIOException unresolved) {
      found = String.valueOf(unresolved.getMessage());
    }
    throw new UsageException(
        "the replica to ask is unknown: %s; specify it with --replica-address".formatted(found));
  }

  /** Probes of all pods would load the API server, so they rely on the host name. */
  private static List<Member> listedForProbe(ReplicaList list) {
    if (list.isPods()) {
      return List.of();
    }
    return list.isFixed()
        ? list.members()
        : CompletableFuture.supplyAsync(list::members, Thread::startVirtualThread)
            .orTimeout(PROBE_LOOKUP_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
            .exceptionally(unresolved -> List.of())
            .join();
  }

  /**
   * A replica may be at another address of this machine than the {@code likely} one: it has not
   * moved to its listed address yet, or it has moved and the name no longer resolves.
   */
  private static Member locate(Member likely, ReplicaList list, Arguments arguments)
      throws UsageException, InterruptedException {
    if (list.isFixed() || ReplicaListRules.isLoopback(likely.address())) {
      return likely;
    }
    List<Member> candidates =
        Stream.concat(Stream.of(likely), atInterfaces(list)).distinct().toList();
    if (candidates.size() == 1) {
      return likely;
    }
    try (Client client = Client.of(candidates, arguments, 1, 5)) {
      return firstAnswering(
          arguments.has("groups")
              ? client.to(ClusterOptions.groups(arguments).getFirst())
              : client);
    }
  }

  private static Stream<Member> atInterfaces(ReplicaList list) {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(each -> !each.isLoopbackAddress() && !each.isLinkLocalAddress())
          .map(each -> each.getHostAddress().replaceFirst("%.*", ""))
          .map(host -> ReplicaList.memberAt(list.spell(host)));
    } catch (SocketException unavailable) {
      return Stream.empty();
    }
  }

  /** The first member of the client that answers as itself; the very first if none does. */
  static Member firstAnswering(Client client) throws InterruptedException {
    for (Member candidate : client.members()) {
      if (MemberAnswer.query(candidate, client).status().isPresent()) {
        return candidate;
      }
    }
    return client.members().getFirst();
  }

  /** Members hide addresses from other machines, but the id of a replica is usually its address. */
  static StatusReply withAddresses(StatusReply status) {
    return new StatusReply(
        status.sender(),
        status.role(),
        status.term(),
        status.leader(),
        status.active(),
        status.leaseRemainingNanos(),
        status.configuration().mapMembers(Replicas::withAddress));
  }

  private static ConfigurationMember withAddress(ConfigurationMember member) {
    String address = ReplicaIds.asAddresses(member.id());
    return member.address().isEmpty() && isAddress(address)
        ? new ConfigurationMember(
            member.id(), address, member.priority(), member.voter(), member.identity())
        : member;
  }
}
