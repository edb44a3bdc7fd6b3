/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Leader;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.spi.Evidence;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Release;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Makes the log line for each new leader: who leads which term, how long this member knew no
 * leader, and why the previous leadership ended as far as this member has seen. Used within steps
 * only, except {@link #onEvidence}.
 *
 * <p>Only the election tells a hand-over from a failover, because the old leader's heartbeats stop
 * and its connections close in both cases. So a member that was not asked for its vote, such as an
 * observer or a replica that is joining, reports neither.
 *
 * <p>The lines are concatenated, because the first use of a {@code Formatter} with a number loads
 * locale data. That took 20 to 40 ms of the step in which a leader must send its first heartbeats.
 */
final class LeaderChanges {

  /** A line, and the topic by which the log recognizes the same change in other groups. */
  record Line(String topic, String text) {

    void writeTo(MemberLog log) {
      if (topic.equals(FIRST_LEADER)) {
        log.event(topic, text);
      } else {
        log.info(topic, text);
      }
    }
  }

  /** The topic of the only line that says no more than its event. */
  private static final String FIRST_LEADER = "first leader";

  private static final String LEASE_WAIT =
      " By default, work resumes once the old lease has ended.";

  private static final long NO_TERM = -1;

  private record Suspicion(Evidence evidence, long atNanos) {}

  private final Supplier<String> self;
  private final LeaderSilence silence;

  /** The latest leader that was known. It stays while none is known. */
  private volatile Optional<Leader> previous = Optional.empty();

  // What this member has seen of the end of that leader.
  private volatile Optional<Suspicion> suspicion = Optional.empty();
  private OptionalLong unknownSince = OptionalLong.empty();
  private OptionalLong lastHeartbeat = OptionalLong.empty();
  private Optional<String> ownReason = Optional.empty();
  private boolean handedOver;

  /** The highest term for which a candidate has asked for this member's vote without a release. */
  private long failoverTerm = NO_TERM;

  LeaderChanges(Supplier<String> self, LeaderSilence silence) {
    this.self = self;
    this.silence = silence;
  }

  /** For any thread. */
  void onEvidence(String peer, Evidence evidence, long nowNanos) {
    if (previous.filter(leader -> leader.id().equals(peer)).isPresent()) {
      suspicion = Optional.of(new Suspicion(evidence, nowNanos));
    }
  }

  /**
   * Notes whether the candidate has the previous leader's release, even if this member has refused
   * its vote. The answer can follow the new leader's first heartbeat, so the release may belong to
   * an earlier leader.
   */
  void onVoteAnswered(PeerRequest.VoteRequest vote) {
    if (vote.release().isEmpty()) {
      failoverTerm = Math.max(failoverTerm, vote.header().term());
    } else if (vote.release().equals(previous.map(old -> new Release(old.id(), old.term())))) {
      handedOver = true;
    }
  }

  /** Returns the line, if the event names a leader. */
  Optional<Line> onEvent(ElectionEvent event, Cause cause, long nowNanos) {
    switch (event) {
      case ElectionEvent.LeadershipLost lost -> onOwnEnd(lost.reason(), cause);
      case ElectionEvent.RoleChanged changed when changed.from() == Role.LEADER ->
          onOwnEnd(changed.reason(), cause);
      case ElectionEvent.RoleChanged _ -> handedOver |= cause == Cause.HAND_OVER;
      case ElectionEvent.LeaderElected elected -> {
        if (unknownSince.isEmpty()) {
          unknownSince = OptionalLong.of(nowNanos);
          previous.ifPresent(leader -> lastHeartbeat = silence.heardNanos(leader.term()));
        }
        return elected.leader().map(leader -> onLeader(leader, nowNanos));
      }
      default -> {}
    }
    return Optional.empty();
  }

  private void onOwnEnd(String reason, Cause cause) {
    if (ownReason.isEmpty()) {
      ownReason = Optional.of(reason);
      handedOver = cause == Cause.RESIGNED;
    }
  }

  private Line onLeader(Leader leader, long nowNanos) {
    String leads = "'" + leader.id() + "' is the leader of term " + leader.term();
    Line line =
        previous
            .map(old -> afterLeader(old, leader, leads, nowNanos))
            .orElseGet(() -> new Line(FIRST_LEADER, leads + "."));
    previous = Optional.of(leader);
    suspicion = Optional.empty();
    unknownSince = OptionalLong.empty();
    ownReason = Optional.empty();
    handedOver = false;
    failoverTerm = NO_TERM;
    return line;
  }

  private Line afterLeader(Leader old, Leader next, String leads, long nowNanos) {
    long unknownNanos = nowNanos - unknownSince.orElse(nowNanos);
    String after =
        leads + ", after " + OperatorMessages.duration(unknownNanos) + " without a known leader.";
    if (old.term() == next.term()) {
      // Without a gap, only the leader's address has changed.
      return new Line(
          "same leader " + old.id(),
          unknownNanos == 0 ? leads + "." : after + " The leader has not changed.");
    }
    if (old.id().equals(next.id())) {
      return new Line(
          "re-election of " + old.id(),
          after + " Re-elected after its previous term ended: " + reason(old, nowNanos) + ".");
    }
    if (handedOver) {
      return new Line("hand-over from " + old.id(), after + " Hand-over from '" + old.id() + "'.");
    }
    if (tookPart(old, next)) {
      return new Line(
          "failover from " + old.id(),
          after + " Failover from '" + old.id() + "': " + reason(old, nowNanos) + "." + LEASE_WAIT);
    }
    // A joining replica can know a leader that has not sent it a heartbeat yet, which is no fault.
    String seen = lastHeartbeat.isEmpty() ? "" : ": " + reason(old, nowNanos);
    return new Line(
        "leader after " + old.id(),
        after + " The previous leader was '" + old.id() + "'" + seen + ".");
  }

  /** Whether this member would have learned of a hand-over from {@code old} to {@code next}. */
  private boolean tookPart(Leader old, Leader next) {
    String id = self.get();
    return old.id().equals(id) || next.id().equals(id) || failoverTerm == next.term();
  }

  private String reason(Leader old, long nowNanos) {
    if (old.id().equals(self.get())) {
      return ownReason.orElse("it stepped down");
    }
    if (lastHeartbeat.isEmpty()) {
      return suspicion.map(LeaderChanges::describe).orElse("none of its heartbeats arrived");
    }
    long heardNanos = lastHeartbeat.getAsLong();
    String why =
        suspicion
            // A later heartbeat has refuted the evidence.
            .filter(latest -> latest.atNanos() - heardNanos >= 0)
            .map(LeaderChanges::describe)
            .orElse(
                silence.isLate(unknownSince.orElse(nowNanos) - heardNanos)
                    ? "its heartbeats stopped"
                    : "another election began");
    return why + " (last heartbeat " + OperatorMessages.duration(nowNanos - heardNanos) + " ago)";
  }

  private static String describe(Suspicion suspicion) {
    return switch (suspicion.evidence()) {
      case CONNECTION_ENDED -> "its connection was lost";
      case CONNECT_REFUSED -> "its address refused connections";
      case NEW_INCARNATION -> "its process was restarted";
    };
  }
}
