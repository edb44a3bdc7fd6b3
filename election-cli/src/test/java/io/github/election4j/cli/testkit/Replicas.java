/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs replicas in this JVM over loopback sockets, with a replica list that is always up to date.
 */
public final class Replicas implements AutoCloseable {

  /** Adds a test's own settings to a replica's builder. */
  public interface Setup {
    void apply(String address, ElectionBuilder builder) throws IOException;
  }

  private static final int MAX_VOTERS = 5;

  private final Setup setup;
  private final List<String> listed = new CopyOnWriteArrayList<>();
  private final List<Election> running = new ArrayList<>();

  /**
   * The ports that {@link #newAddress} has already returned. The set has a fixed size, so that heap
   * measurements do not mistake the set for a memory leak.
   */
  private final BitSet usedPorts = new BitSet(1 << 16);

  public Replicas(Setup setup) {
    this.setup = setup;
  }

  /**
   * Adds {@code count} new addresses to the replica list, and then starts a replica at each
   * address.
   */
  public List<Election> start(int count) throws IOException {
    List<String> addresses = new ArrayList<>();
    while (addresses.size() < count) {
      addresses.add(newAddress());
    }
    listed.addAll(addresses);
    List<Election> started = new ArrayList<>();
    for (String address : addresses) {
      ElectionBuilder builder =
          Election.builder()
              .replicas(this::listed)
              .replicaAddress(address)
              .replicaStaleness(Duration.ZERO)
              .transport("socket")
              .timing(Timing.SHARED)
              .rehearse(false);
      setup.apply(address, builder);
      started.add(builder.start());
      running.add(started.getLast());
    }
    return started;
  }

  /** Returns a free address that this method has not returned before. */
  public String newAddress() throws IOException {
    while (true) {
      int port = FreePorts.next();
      if (!usedPorts.get(port)) {
        usedPorts.set(port);
        return "127.0.0.1:" + port;
      }
    }
  }

  /** Closes a replica, and then removes it from the replica list. */
  public void stop(Election replica) {
    String address = replica.status().memberId();
    replica.close();
    running.remove(replica);
    listed.remove(address);
  }

  public List<String> listed() {
    return List.copyOf(listed);
  }

  /** Returns the running replicas, oldest first. */
  public List<Election> all() {
    return List.copyOf(running);
  }

  /**
   * Waits until all replicas have joined the cluster and agree on the configuration, and returns
   * the active leader.
   */
  public Election awaitSettled() {
    return awaitSettled(running.size());
  }

  /**
   * Waits until exactly {@code members} replicas have joined the cluster and agree on the
   * configuration, and returns the active leader.
   */
  public Election awaitSettled(int members) {
    AtomicReference<Optional<Election>> found = new AtomicReference<>(Optional.empty());
    Await.until(
        members + " replicas follow one leader",
        () -> {
          found.set(running.stream().filter(each -> leads(each, members)).findFirst());
          return found.get().isPresent();
        },
        this::describe);
    return found.get().orElseThrow();
  }

  private boolean leads(Election replica, int members) {
    if (!replica.isLeader()) {
      return false;
    }
    ElectionStatus own = replica.status();
    int voters = Math.min(MAX_VOTERS, members % 2 == 0 ? members - 1 : members);
    return own.members().size() == members
        && own.members().stream().filter(Member::voter).count() == voters
        && running.stream().filter(each -> agrees(each.status(), own)).count() == members;
  }

  private static boolean agrees(ElectionStatus follower, ElectionStatus leader) {
    return follower.leader().equals(leader.leader())
        && follower.configurationId().equals(leader.configurationId())
        && leader.members().stream().anyMatch(each -> each.id().equals(follower.memberId()));
  }

  private List<String> describe() {
    return running.stream()
        .map(each ->
            "%s in term %d with %d members: %s"
                .formatted(
                    each.status().role(),
                    each.status().term(),
                    each.status().members().size(),
                    each.health().detail()))
        .distinct()
        .toList();
  }

  @Override
  public void close() {
    Election.closeAll(running);
  }
}
