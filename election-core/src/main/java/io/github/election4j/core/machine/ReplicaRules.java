/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Determines which configurations a replica accepts, and restarts a replica as a new member
 * (design, section 8). {@code core.replicas} decides which members to propose and when to restart.
 *
 * <p>A replica joins only through a configuration that already records its identity. Only a leader
 * that is itself a replica records the identity of a new member in advance, so a persistent leader
 * cannot add a replica.
 */
final class ReplicaRules {

  private final RaftState state;
  private final ConfigurationInstaller installer;
  private final HandOver handOver;

  ReplicaRules(RaftState state, ConfigurationInstaller installer, HandOver handOver) {
    this.handOver = handOver;
    this.state = state;
    this.installer = installer;
  }

  /**
   * Whether this node may install a newer configuration. Safety: a replica without a cluster
   * accepts only a configuration that records the replica's current identity. Otherwise the replica
   * could end up in the cluster of an earlier process at its address, or in the cluster that it has
   * just left.
   */
  boolean mayTake(Configuration newer) {
    return !state.replica
        || BootstrapState.hasElectedLeader(state.configuration())
        || recordsSelf(newer);
  }

  private boolean recordsSelf(Configuration configuration) {
    return Configurations.records(configuration, state.self, state.sender().identity());
  }

  /**
   * Adopts the list of initial members that this replica proposes, or drops the current proposal if
   * {@code founders} is empty. Returns whether {@code founders} is now this node's configuration.
   */
  boolean onFoundersChosen(List<ConfigurationMember> founders, long nowNanos) {
    Configuration list =
        founders.isEmpty() ? Configuration.NONE : Configurations.ofReplicas(founders);
    boolean taken = recordsSelf(list);
    if (taken || founders.isEmpty()) {
      replaceList(list, nowNanos);
    }
    return taken && state.configuration().equals(list);
  }

  /**
   * Adopts the list of initial members that a request proposes, if the sender is the proposer (the
   * first member of the list). A list from any other member is ignored, because the proposer may
   * have replaced that list in the meantime.
   */
  void onListShown(String sender, Configuration list, long nowNanos) {
    if (state.replica
        && DiscoveredBootstrap.isReplaceable(list)
        && recordsSelf(list)
        && isProposer(sender, list)) {
      replaceList(list, nowNanos);
    }
  }

  static boolean isProposer(String id, Configuration list) {
    return list.members().getFirst().id().equals(id);
  }

  private void replaceList(Configuration list, long nowNanos) {
    if (Configurations.allowsDiscovery(state.configuration())
        && list.origin() != state.configuration().origin()) {
      installer.replaceFirst(list, nowNanos);
    }
  }

  /**
   * Leaves the cluster and continues as a new member with {@code identity}. Safety: no
   * configuration records the new identity, so to the peers this is the same as a crash of the old
   * member. The new member is not a voter, so it does not have to honour the old member's votes or
   * promises.
   */
  void onRestarted(long identity, long nowNanos) {
    if (state.replica && !(state.role() instanceof Leader)) {
      installer.leaveCluster(identity, nowNanos);
    }
  }

  /**
   * Continues as a new process at another address, if this node is a replica without a
   * configuration. Returns whether the node has moved. Safety: a node without a configuration has
   * neither a vote nor a lease, so nothing that was meant for the old id can count for the new id.
   */
  boolean onMoved(NodeIdentity next, long nowNanos) {
    if (!state.replica || !state.configuration().equals(Configuration.NONE)) {
      return false;
    }
    state.self = next.self().id();
    state.durable.rename(state.self, next.incarnationHint());
    installer.leaveCluster(next.identityHint(), nowNanos);
    return true;
  }

  NodeStatus status(long nowNanos) {
    return new NodeStatus(
        state.sender(),
        state.term(),
        state.configuration(),
        state
            .leader()
            .filter(LeaderContact::heard)
            .flatMap(contact -> contact.toLeader(state.configuration(), Optional.empty())),
        state.isEligible(),
        state.isCaretakerWanted(),
        state.timing(),
        state.role() instanceof Leader leading
            ? Optional.of(leading(leading, nowNanos))
            : Optional.empty());
  }

  private NodeStatus.Leading leading(Leader leading, long nowNanos) {
    Map<String, NodeStatus.Follower> followers = new HashMap<>();
    for (ProgressTracker.Ack ack : leading.progress().acks()) {
      followers.put(
          ack.peer(), new NodeStatus.Follower(ack.receivedAtNanos(), state.isEligible(ack.peer())));
    }
    return new NodeStatus.Leading(
        Map.copyOf(followers),
        leading.change().wanted().isPresent(),
        state.durable.isStaging(),
        leading.tenure().wasAnnounced(),
        handOver.canHandOver(leading, nowNanos));
  }
}
