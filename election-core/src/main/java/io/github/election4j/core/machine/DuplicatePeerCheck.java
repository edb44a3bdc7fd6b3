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
 * Detects two processes with one peer's id. It refuses a later incarnation while an earlier one is
 * still heard; a real restart passes, because a restarted process is silent at first (design,
 * section 5 rule 14, Two processes with one id).
 *
 * <p>A restarted process waits for the shortest election timeout before it campaigns. The earlier
 * process counts as alive only if it sends a message after the later process has asked. The refused
 * incarnation is not recorded, because recording it would prevent the original process from voting.
 * However, a voter that knows only the copy refuses the original until that voter restarts.
 *
 * <p>A vote record holds the candidate's id but not its incarnation. So a voter that restarts
 * between the requests of two copies can vote for both in one term.
 */
final class DuplicatePeerCheck {

  private final RaftState state;

  /** By peer: when the earlier incarnation was last heard, as of the later one's last request. */
  private Map<String, Long> heardAtNanos = Map.of();

  DuplicatePeerCheck(RaftState state) {
    this.state = state;
  }

  /**
   * Returns {@code GRANTED} if no earlier incarnation is heard, and {@code UNAVAILABLE} while it
   * may have ended since it was last heard. Returns {@code ANOTHER_ALIVE} if it was heard again
   * after the later one's previous request, which alone proves that both run.
   */
  Verdict check(Sender sender, long nowNanos) {
    long known = state.incarnations().incarnationOf(sender.id());
    if (known == Incarnations.UNKNOWN || sender.incarnation() <= known) {
      return Verdict.GRANTED;
    }
    Optional<Long> heard = heardAt(sender.id(), nowNanos);
    Optional<Long> before = Optional.ofNullable(heardAtNanos.get(sender.id()));
    recordHeardAt(sender.id(), heard);
    if (heard.isEmpty()) {
      return Verdict.GRANTED;
    }
    return before.isEmpty() || before.equals(heard) ? Verdict.UNAVAILABLE : Verdict.ANOTHER_ALIVE;
  }

  private void recordHeardAt(String peer, Optional<Long> heard) {
    Map<String, Long> all = new HashMap<>(heardAtNanos);
    all.remove(peer);
    heard.ifPresent(at -> all.put(peer, at));
    heardAtNanos = Collections.unmodifiableMap(all);
  }

  /** When a member was heard, if that was within the shortest election timeout. */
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
