/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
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
 * A cluster on loopback whose members are in this process, with times that a busy machine keeps. A
 * stall of a second ends the lease, so a test that expects one leader throughout has the tag {@code
 * real-time}.
 */
final class ThreeMembers implements AutoCloseable {

  static final List<String> IDS = List.of("a", "b", "c");

  /** The founders' version, the first leader's, and the one that names the disks. */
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

  /** What all held when they were looked at last, and since when. */
  private ConfigurationId held = ConfigurationId.NONE;

  private long heldSinceNanos;

  private ThreeMembers(Path folder, Choice choice) {
    this.folder = folder;
    this.choice = choice;
  }

  static ThreeMembers start(Path folder) throws Exception {
    return start(folder, (id, member) -> member.transport(new SocketTransport()));
  }

  /** Returns when one is active, and the others follow it. */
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

  /** Starts a process of a member. The caller closes it. */
  Election start(String id, List<Member> known, Path state) throws Exception {
    ElectionBuilder member =
        Election.builder(id)
            .members(known)
            .stateDirectory(state)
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

  /** Ends all, and starts them with the disks that they have. */
  void startAgain() throws Exception {
    close();
    startAll();
  }

  /** On a busy machine the first leader need not be the one that stays. */
  void awaitLeader() {
    Await.until(
        "one is active, and all follow it with its members", this::isSettled, this::statuses);
  }

  private boolean isSettled() {
    Optional<Leader> leader = get("a").leader();
    return leader.isPresent()
        && all().stream().allMatch(election -> election.leader().equals(leader))
        && isConfirmed(leader.get())
        // One that has just been started again waits for what may have been promised before.
        && get(leader.get().id()).isLeader();
  }

  /**
   * The leader first gives the configuration its own term, then writes down who has which disk: in
   * one configuration more if one of them has answered later than the other. A second leader may
   * find that done; then no version follows when the promises to the first one have run out.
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

  /** Not only what was under way: so long after all held it that it was asked anew. */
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

  /** The id of the one that all follow. */
  String leader() {
    return get("a").leader().orElseThrow().id();
  }

  private List<ElectionStatus> statuses() {
    return all().stream().map(Election::status).toList();
  }

  /** The state that no stranger may change. */
  List<String> view() {
    return statuses().stream()
        .map(
            status ->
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
