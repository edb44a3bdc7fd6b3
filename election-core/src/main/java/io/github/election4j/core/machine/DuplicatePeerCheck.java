/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Detects two processes that use the same peer id (design, section 5 rule 14, Two processes with
 * one id). A later incarnation is refused while messages from an earlier incarnation still arrive.
 * A real restart is not refused, because a restarted process waits for the shortest election
 * timeout before it campaigns.
 *
 * <p>The earlier process counts as alive only if it sends a message after a request of the later
 * process. The refused incarnation is not recorded, because recording it would prevent the original
 * process from voting. However, a voter that knows only the process on the copied state directory
 * refuses the original process until that voter restarts.
 *
 * <p>A vote record holds the candidate's id but not the candidate's incarnation. So a voter that
 * restarts between the requests of two such processes can vote for both in one term.
 */
final class DuplicatePeerCheck {

  private final RaftState state;

  /** The latest overlap of each peer id. */
  private Map<String, Overlap> overlaps = Map.of();

  /**
   * A request of {@code laterIncarnation} has arrived shortly after the earlier incarnation's
   * message of {@code heardAtNanos}.
   */
  private record Overlap(long laterIncarnation, long heardAtNanos) {}

  DuplicatePeerCheck(RaftState state) {
    this.state = state;
  }

  /**
   * Checks whether an earlier incarnation of {@code sender} is still running. Returns {@code
   * GRANTED} if no earlier incarnation has sent a message recently. Returns {@code UNAVAILABLE} if
   * an earlier incarnation has sent a message recently but may have ended since. Returns {@code
   * ANOTHER_ALIVE} if the earlier incarnation has sent another message since the previous request
   * of {@code sender}, because only this proves that both processes are running.
   */
  Verdict check(Sender sender, long nowNanos) {
    long known = state.incarnations().incarnationOf(sender.id());
    if (known == Incarnations.UNKNOWN || sender.incarnation() <= known) {
      return Verdict.GRANTED;
    }
    Optional<Overlap> overlap =
        heardAt(sender.id(), nowNanos).map(at -> new Overlap(sender.incarnation(), at));
    Optional<Overlap> before =
        Optional.ofNullable(overlaps.get(sender.id()))
            .filter(earlier -> earlier.laterIncarnation() == sender.incarnation());
    recordOverlap(sender.id(), overlap);
    if (overlap.isEmpty()) {
      return Verdict.GRANTED;
    }
    return before.isEmpty() || before.equals(overlap) ? Verdict.UNAVAILABLE : Verdict.ANOTHER_ALIVE;
  }

  private void recordOverlap(String peer, Optional<Overlap> overlap) {
    Map<String, Overlap> all = new HashMap<>(overlaps);
    all.remove(peer);
    overlap.ifPresent(latest -> all.put(peer, latest));
    overlaps = Collections.unmodifiableMap(all);
  }

  /**
   * Returns when this node last received a heartbeat or a heartbeat reply from {@code peer}, or
   * empty if none arrived within the shortest election timeout.
   */
  private Optional<Long> heardAt(String peer, long nowNanos) {
    long within = state.timing().minElectionNanos();
    if (state.role() instanceof RoleState.Leader leading) {
      return leading
          .progress()
          .ackOf(peer)
          .map(ProgressTracker.Ack::receivedAtNanos)
          .filter(at -> nowNanos - at < within);
    }
    return state
        .leader()
        .filter(contact -> contact.id().equals(peer) && contact.isAlive(nowNanos, within))
        .map(LeaderContact::heardAtNanos);
  }
}
