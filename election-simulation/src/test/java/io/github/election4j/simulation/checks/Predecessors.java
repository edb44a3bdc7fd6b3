/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.ElectionEvent;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Succession;
import io.github.election4j.core.machine.Succession.Predecessor;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks {@link Invariant#FAILOVER_IS_KNOWN} against the messages and events of all nodes. A leader
 * that wrongly skips its wait would run its program beside that of an earlier leader.
 *
 * <p>One case is excused. If the first leader fails before its configuration has reached a quorum,
 * a process that has neither voted for it nor heard from it is not required to know of that leader.
 */
public final class Predecessors {

  /** The first term in which a leader has been active. */
  private long firstActiveTerm = Long.MAX_VALUE;

  /** Returns the check of a process that starts with {@code loaded} as its configuration. */
  public OfProcess newProcess(String id, Configuration loaded) {
    return new OfProcess(id, loaded.id().isNewerThan(ConfigurationId.FIRST));
  }

  /** The facts about one process. */
  public final class OfProcess {

    private final String id;
    private final Set<Long> releasedTerms = new HashSet<>();
    private final Set<Long> ownTerms = new HashSet<>();
    private boolean hasMetLeader;

    private OfProcess(String id, boolean hasMetLeader) {
      this.id = id;
      this.hasMetLeader = hasMetLeader;
    }

    public void onRequest(PeerRequest request) {
      if (request instanceof PeerRequest.TimeoutNow handOver) {
        releasedTerms.add(handOver.release().term());
      }
    }

    /** Takes an effect that the driver executes, and the state machine's answer at that time. */
    public void onEffect(Effect effect, Succession answer) {
      switch (effect) {
        case Effect.Respond(long number, PeerReply.VoteReply vote) ->
            hasMetLeader |= vote.granted();
        case Effect.Respond(long number, PeerReply.HeartbeatReply heartbeat) ->
            hasMetLeader |= heartbeat.configurationId().isNewerThan(ConfigurationId.FIRST);
        case Effect.Announce told when told.event() instanceof ElectionEvent.LeadershipGained ->
            onActive(told.event().term(), answer);
        default -> {}
      }
    }

    private void onActive(long term, Succession answer) {
      boolean isNeeded =
          firstActiveTerm < term
              && hasMetLeader
              && !releasedTerms.contains(term - 1)
              && !ownTerms.contains(term - 1);
      boolean waits = answer.term() == term && answer.predecessor() == Predecessor.UNKNOWN;
      if (isNeeded && !waits) {
        throw new Violation(
            Invariant.FAILOVER_IS_KNOWN,
            "%s is active in term %d after a failover, but has %s".formatted(id, term, answer));
      }
      firstActiveTerm = Math.min(firstActiveTerm, term);
      ownTerms.add(term);
      hasMetLeader = true;
    }
  }
}
