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
 * What {@code core.replicas} knows of its node between two steps.
 *
 * @param configuration the one in force, which may be newer than the published one
 * @param leader a leader that this node hears itself, or is
 * @param caretakerWanted the value of the latest {@link Input.CaretakerWanted}
 * @param timing the times in force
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
   * What a leader knows.
   *
   * @param followers the members that have replied in this term, by their ids
   * @param changing whether a change of members is unfinished
   * @param staging whether the next configuration is being written
   * @param active whether it uses its lease, which a caretaker does not
   * @param canHandOver whether a successor is ready, and this leader has a lease to release to it
   */
  public record Leading(
      Map<String, Follower> followers,
      boolean changing,
      boolean staging,
      boolean active,
      boolean canHandOver) {}

  /** When a member has last confirmed a heartbeat, and whether it was eligible. */
  public record Follower(long heardNanos, boolean eligible) {}

  /**
   * Whether a leader was elected with the configuration. A list of founders alone is no cluster.
   */
  public boolean hasCluster() {
    return BootstrapState.hasElectedLeader(configuration);
  }

  /** Whether the cluster still needs every member for its first active leader. */
  public boolean isBootstrapping() {
    return BootstrapState.isInProgress(configuration);
  }

  /** Whether the configuration has this node, and not an earlier process at its address. */
  public boolean isMember() {
    return Configurations.records(configuration, sender.id(), sender.identity());
  }
}
