/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.ElectionEvent;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.simulation.checks.Step;
import io.github.election4j.simulation.messages.Messenger.OutgoingCall;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.VoteRecord;
import java.util.Optional;

/** Is told what processes do, as they do it. Throws {@code Violation} if that is wrong. */
public interface Watch {

  default void started(int node, Sender sender, MachineSettings settings) {}

  default void crashed(int node) {}

  /** The node's disk is empty: what it comes back as is not the member that it was. */
  default void wiped(int node) {}

  default void takes(int node, Input input, NodeProcess.Instant instant) {}

  /** A reply is about to reach the process that asked. */
  default void replied(
      int node, OutgoingCall call, PeerReply reply, NodeView view, long nowNanos) {}

  /** A step was made; its effects have not been executed yet. */
  default void stepped(int node, Step step, Optional<VoteRecord> durable) {}

  default void persists(int node, VoteRecord record) {}

  default void persisted(int node, VoteRecord record, long nowNanos) {}

  default void calls(int node, PeerRequest request, Optional<VoteRecord> durable, long nowNanos) {}

  default long promisedToOthers(int node, PeerRequest request, long nowNanos) {
    return 0;
  }

  /** An answer leaves the node, which made its step at that time of its clock. */
  default void responds(
      int node, NodeProcess.Asked asked, Effect.Respond effect, NodeProcess.Instant instant) {}

  default void publishes(
      int node, NodeView before, NodeView view, long stepNanos, NodeProcess.Instant instant) {}

  /** All effects of a step have been executed, and this is shown; that is how the node is. */
  default void shown(int node, NodeView shown, NodeView actual) {}

  default void announces(
      int node, ElectionEvent event, NodeView view, long stepNanos, Optional<VoteRecord> durable) {}

  default void changesMembers(int node, Effect.MembersOutcome outcome, NodeView view) {}

  default void endsTasks(int node, long term, NodeView view, long nowNanos) {}

  /** The node announces a configuration, which it does before it sends or publishes it. */
  default void appliesMembers(int node, Optional<VoteRecord> durable, long nowNanos) {}
}
