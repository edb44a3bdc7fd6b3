/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.replicas.explain.Caution;
import io.github.election4j.core.replicas.explain.Explanation;
import io.github.election4j.wire.PeerRequest;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The result of one {@link ReplicaPolicy#review}.
 *
 * @param delayNanos when to review again if nothing happens; empty for never
 * @param left whether a closing member is no longer needed
 * @param progress what this replica waits for; {@link Explanation#NONE} if nothing
 * @param stalled whether waiting will not give it a leader. A readiness probe then passes, so that
 *     a rollout removes the old pods that block a bootstrap
 * @param podNames the name of the pod at each address, as far as it is known
 */
public record Decision(
    List<Action> actions,
    OptionalLong delayNanos,
    boolean left,
    Explanation progress,
    List<Caution> cautions,
    boolean stalled,
    Map<String, String> podNames) {

  /** Something for the caller to do. None blocks. */
  public sealed interface Action {}

  /**
   * Looks the list up, and reports to {@link ReplicaPolicy#onListed} or {@link
   * ReplicaPolicy#onLookupFailed}. An earlier lookup that has not ended is cancelled, and reports
   * nothing.
   */
  public record LookUp() implements Action {}

  /**
   * Sends an inquiry, and reports to {@link ReplicaPolicy#onReply} or {@link
   * ReplicaPolicy#onInquiryFailed}.
   */
  public record Ask(Member peer, PeerRequest request) implements Action {}

  /** Gives the machine an input. */
  public record Submit(Input input) implements Action {}

  /** Gives the machine {@link Input.Restarted} with a new identity, and warns of the reason. */
  public record Restart(String reason) implements Action {}

  /** Interrupts the runs that a hand-over waits for, after the inputs of earlier actions. */
  public record EndGrace() implements Action {}

  /** Warns the operator once. Repeated warnings are counted by their topic. */
  public record Warn(String topic, String message) implements Action {}
}
