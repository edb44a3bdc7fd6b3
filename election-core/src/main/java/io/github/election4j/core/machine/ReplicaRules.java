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
 * Which configurations a replica takes, and how it becomes a new member (design, section 8). The
 * choices themselves come from {@code core.replicas}.
 *
 * <p>Only a leader that is itself a replica records the identity of a new member in advance. So a
 * persistent leader cannot add a replica.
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
   * Whether this node may take a newer configuration. Safety: a replica without a cluster takes
   * only one with its own identity. Otherwise it would have a cluster that is not its own: that of
   * an earlier process at its address, or the one that it has just left.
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
   * Takes this node's own proposal, or drops any if there are no founders. Returns whether it took
   * one.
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
   * Takes the proposal in a request. Only its first member may send it: the others could bring back
   * a list that the proposer has replaced.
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
   * Goes on as a new member. Safety: no configuration records the new identity, so for its peers
   * the old member has crashed, and no vote or promise of the old one is forgotten by a voter.
   */
  void onRestarted(long identity, long nowNanos) {
    if (state.replica && !(state.role() instanceof Leader)) {
      installer.leaveCluster(identity, nowNanos);
    }
  }

  /**
   * Goes on as a new process at another address, and returns whether it does. Safety: without a
   * configuration this node has no vote and no lease, so nothing counts for the new id that was
   * meant for the old one.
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
