/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Leader;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.Sender;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of a node's state between two steps of the state machine, for {@code core.replicas}.
 *
 * @param configuration the configuration in effect, which may be newer than the published
 *     configuration
 * @param leader this node if it leads, or else the leader whose heartbeats this node receives
 *     directly
 * @param caretakerWanted the value of the latest {@link Input.CaretakerWanted}
 * @param timing the timeouts in effect
 * @param leading present while this node has the role of leader
 */
public record NodeStatus(
    Sender sender,
    long term,
    Configuration configuration,
    Optional<Leader> leader,
    boolean eligible,
    boolean caretakerWanted,
    MachineSettings.Timing timing,
    Optional<Leading> leading) {

  /**
   * The part of the status that only a leader has.
   *
   * @param followers the members that have replied in this term, by their ids
   * @param changing whether a membership change is unfinished
   * @param staging whether the next configuration is being written
   * @param active whether the leader has become active; false for a caretaker, which runs no tasks
   * @param canHandOver whether a successor is ready, and this leader has a lease to release
   */
  public record Leading(
      Map<String, Follower> followers,
      boolean changing,
      boolean staging,
      boolean active,
      boolean canHandOver) {}

  /** When a member last confirmed a heartbeat, and whether it was eligible to lead at that time. */
  public record Follower(long heardNanos, boolean eligible) {}

  /**
   * Whether a leader has been elected with {@code configuration}. Before that election, the
   * configuration is only a list of initial members, and does not count as a cluster.
   */
  public boolean hasCluster() {
    return BootstrapState.hasElectedLeader(configuration);
  }

  /**
   * Whether the cluster is still bootstrapping. During the bootstrap, a leader becomes active only
   * after every member has confirmed the configuration.
   */
  public boolean isBootstrapping() {
    return BootstrapState.isInProgress(configuration);
  }

  /**
   * Whether {@code configuration} contains this node with its current identity. An entry for an
   * earlier process at the same address does not count.
   */
  public boolean isMember() {
    return Configurations.records(configuration, sender.id(), sender.identity());
  }
}
