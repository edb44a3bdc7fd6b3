/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.PeerStatus;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.SocketTransport;
import io.github.election4j.wire.ConfigurationId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster of three members in this JVM, on loopback, with timeouts that are long enough for a
 * busy machine. The lease still expires if the machine pauses for a second, so a test that requires
 * a stable leader must be tagged {@code real-time}.
 */
final class ThreeMembers implements AutoCloseable {

  static final List<String> IDS = List.of("a", "b", "c");

  /**
   * The configuration version in which the leader has recorded the identities of the members'
   * disks. This version comes after the initial configuration and the first leader's configuration.
   */
  private static final long WITH_DISKS = 3;

  private static final Duration HEARTBEAT = Duration.ofMillis(200);
  private static final Duration MAX_PROMISE = Duration.ofSeconds(2);

  /** Sets the options of one member. */
  interface Choice {
    void of(String id, ElectionBuilder member) throws Exception;
  }

  private final Path folder;
  private final Choice choice;
  private final List<Member> members = new ArrayList<>();
  private final Map<String, Election> running = new LinkedHashMap<>();

  /**
   * The id of the configuration that all members had at the last check. {@code heldSinceNanos} is
   * the time since which the members have had this configuration.
   */
  private ConfigurationId held = ConfigurationId.NONE;

  private long heldSinceNanos;

  private ThreeMembers(Path folder, Choice choice) {
    this.folder = folder;
    this.choice = choice;
  }

  static ThreeMembers start(Path folder) throws Exception {
    return start(folder, (id, member) -> member.transport(new SocketTransport()));
  }

  /**
   * Starts the cluster, and waits until a leader is active and the other members follow that
   * leader.
   */
  static ThreeMembers start(Path folder, Choice choice) throws Exception {
    ThreeMembers cluster = new ThreeMembers(folder, choice);
    IDS.forEach(id -> cluster.members.add(Member.of(id, FreePorts.nextAddress())));
    try {
      cluster.startAll();
    } catch (Exception | AssertionError incomplete) {
      cluster.close();
      throw incomplete;
    }
    return cluster;
  }

  private void startAll() throws Exception {
    for (String id : IDS) {
      running.put(id, start(id, members, state(id)));
    }
    awaitLeader();
  }

  /** Starts the member {@code id}. The caller must close the returned {@code Election}. */
  Election start(String id, List<Member> known, Path state) throws Exception {
    ElectionBuilder member =
        Election.builder(id)
            .members(known)
            .stateDirectory(state)
            .timing(ElectionSettings.Timing.LOCAL)
            .heartbeatInterval(HEARTBEAT)
            .electionTimeout(Duration.ofSeconds(1), MAX_PROMISE)
            .lease(Duration.ofSeconds(1));
    choice.of(id, member);
    return member.start();
  }

  void startAgain(String id) throws Exception {
    get(id).close();
    running.put(id, start(id, members, state(id)));
  }

  /** Closes all members, and starts them again with their existing state directories. */
  void startAgain() throws Exception {
    close();
    startAll();
  }

  /**
   * Waits until all members follow one active leader and the configuration is stable. On a busy
   * machine, the leader may change during this wait.
   */
  void awaitLeader() {
    Await.until(
        "one is active, and all follow it with its members", this::isSettled, this::statuses);
  }

  private boolean isSettled() {
    Optional<Leader> leader = get("a").leader();
    return leader.isPresent()
        && all().stream().allMatch(election -> election.leader().equals(leader))
        && isConfirmed(leader.get())
        // A leader that has just restarted is not active until any earlier lease has expired.
        && get(leader.get().id()).isLeader();
  }

  /**
   * Returns whether the configuration has stopped changing. A new leader first writes a
   * configuration version with its own term. Next, the leader records each member's disk identity,
   * which takes two versions if one follower replies later than the other. After a leader change,
   * the identities may already be recorded, so a configuration that has been unchanged for longer
   * than {@link #MAX_PROMISE} is considered stable as well.
   */
  private boolean isConfirmed(Leader leader) {
    List<ConfigurationId> ids =
        statuses().stream().map(ElectionStatus::configurationId).distinct().toList();
    ConfigurationId common = ids.size() == 1 ? ids.getFirst() : ConfigurationId.NONE;
    if (!common.equals(held)) {
      held = common;
      heldSinceNanos = System.nanoTime();
    }
    return common.term() == leader.term()
        && (common.version() >= WITH_DISKS || heldFor().compareTo(MAX_PROMISE) > 0)
        && get(leader.id()).status().peers().stream().allMatch(this::hasAnsweredSince);
  }

  private Duration heldFor() {
    return Duration.ofNanos(System.nanoTime() - heldSinceNanos);
  }

  /**
   * Returns whether the peer replied more than one heartbeat interval after the current
   * configuration had reached all members. An earlier reply could belong to an older request.
   */
  private boolean hasAnsweredSince(PeerStatus peer) {
    return peer.isOfUse()
        && peer.sinceContact()
            .filter(since -> since.plus(HEARTBEAT).compareTo(heldFor()) < 0)
            .isPresent();
  }

  Path state(String id) {
    return folder.resolve(id);
  }

  List<Member> members() {
    return members;
  }

  Collection<Election> all() {
    return running.values();
  }

  Election get(String id) {
    return running.get(id);
  }

  /** Returns the leader's member id. */
  String leader() {
    return get("a").leader().orElseThrow().id();
  }

  private List<ElectionStatus> statuses() {
    return all().stream().map(Election::status).toList();
  }

  /** Returns the part of each member's state that an attacker must not be able to change. */
  List<String> view() {
    return statuses().stream()
        .map(status ->
            "%s %s %s %s %s %s %s"
                .formatted(
                    status.memberId(),
                    status.role(),
                    status.term(),
                    status.leader().map(Leader::id),
                    status.configurationId(),
                    status.members(),
                    status.failure()))
        .toList();
  }

  @Override
  public void close() {
    all().forEach(Election::close);
    running.clear();
  }
}
