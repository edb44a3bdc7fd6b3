/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The member processes of one round, at most one on each host, and the wanted member list. */
final class Cluster implements AutoCloseable {

  /** A member with its state directory. {@code founders} is empty for a member that joins. */
  private record Installation(String id, List<Member> founders) {}

  private final Topology topology;
  private final Network network;
  private final History history;
  private final Path directory;
  private final List<Host> hosts;
  private final Map<Integer, Installation> installations = new TreeMap<>();
  private final Map<Integer, MemberJvm> running = new TreeMap<>();
  private final Map<String, Member> members = new TreeMap<>();
  private int installed;
  private long version;

  /**
   * The library build of a host's members, whether they use {@link SlowDisk}, and their ceiling.
   */
  record Host(String classPath, boolean slowDisk, Stretching stretching) {}

  Cluster(Topology topology, List<Host> hosts, Network network, History history, Path directory) {
    this.topology = topology;
    this.hosts = hosts;
    this.network = network;
    this.history = history;
    this.directory = directory;
  }

  /** Installs a founder on each host but the last. */
  void installFounders() {
    List<Member> founders =
        IntStream.range(0, topology.voters()).mapToObj(this::newMember).toList();
    for (int host = 0; host < founders.size(); host++) {
      Member founder = founders.get(host);
      installations.put(host, new Installation(founder.id(), founders));
      members.put(founder.id(), founder);
    }
  }

  /** Installs a joining member with a new id and an empty state directory on {@code host}. */
  Member install(int host) {
    Member member = newMember(host);
    installations.put(host, new Installation(member.id(), List.of()));
    return member;
  }

  private Member newMember(int host) {
    return Member.of((char) ('a' + host) + "" + installed++, network.address(host));
  }

  /** Kills the member on {@code host} for good, and returns its id. */
  String uninstall(int host) throws IOException {
    kill(host);
    return installations.remove(host).id();
  }

  /** Starts every installed member that does not run. */
  void startAll() throws IOException {
    for (int host : installations.keySet()) {
      start(host);
    }
    for (MemberJvm jvm : running.values()) {
      jvm.awaitReady();
    }
  }

  /** Starts the member on {@code host} unless it runs, without waiting for its elections. */
  void start(int host) throws IOException {
    if (running.containsKey(host)) {
      return;
    }
    Installation member = installations.get(host);
    Path hostsFile = Files.write(directory.resolve("hosts-" + host), network.hostsFile(host));
    List<String> arguments = new ArrayList<>();
    arguments.add("-Djdk.net.hosts.file=" + hostsFile);
    arguments.addAll(List.of("-cp", hosts.get(host).classPath(), MemberMain.class.getName()));
    arguments.addAll(List.of(topology.format(), directory.resolve(member.id()).toString()));
    arguments.add(hosts.get(host).stretching().name());
    arguments.addAll(
        List.of(Boolean.toString(hasSlowDisk(host)), member.id(), network.address(host)));
    if (!member.founders().isEmpty()) {
      arguments.add(MemberList.format(member.founders()));
    }
    MemberJvm jvm =
        new MemberJvm(member.id(), arguments, directory.resolve(member.id() + ".log"), history);
    running.put(host, jvm);
    jvm.send(membersCommand());
  }

  void kill(int host) throws IOException {
    MemberJvm jvm = running.remove(host);
    if (jvm != null) {
      jvm.kill();
    }
  }

  void shutDown(int host) throws IOException {
    if (running.containsKey(host)) {
      running.get(host).close();
      running.remove(host);
    }
  }

  Optional<MemberJvm> jvm(int host) {
    return Optional.ofNullable(running.get(host));
  }

  Collection<MemberJvm> jvms() {
    return running.values();
  }

  /** The hosts whose members have longer times than the configured ones. */
  List<Integer> stretchedHosts() {
    return running.keySet().stream()
        .filter(host -> running.get(host).timeout().compareTo(topology.timeouts(1)) > 0)
        .toList();
  }

  /** The longest of the shortest election timeouts that are in force in the running processes. */
  Duration timeout() {
    return Stream.concat(Stream.of(topology.timeouts(1)), jvms().stream().map(MemberJvm::timeout))
        .max(Duration::compareTo)
        .orElseThrow();
  }

  String id(int host) {
    return installations.get(host).id();
  }

  boolean hasSlowDisk(int host) {
    return hosts.get(host).slowDisk();
  }

  boolean isWitness(int host) {
    return members.get(id(host)).priority() == 0;
  }

  /** Changes the wanted members, and instructs the leaders to bring the change about. */
  void changeMembers(List<String> removed, List<Member> added) {
    removed.forEach(members::remove);
    added.forEach(member -> members.put(member.id(), member));
    publishMembers();
  }

  /** Sends the wanted members under a new version, which each group has to confirm. */
  void publishMembers() {
    version++;
    running.values().forEach(jvm -> jvm.send(membersCommand()));
  }

  private String membersCommand() {
    return "members " + version + " " + MemberList.format(members.values());
  }

  List<String> unconfirmedGroups() {
    return history.unconfirmed(version);
  }

  @Override
  public void close() throws IOException {
    for (int host : List.copyOf(running.keySet())) {
      kill(host);
    }
  }
}
