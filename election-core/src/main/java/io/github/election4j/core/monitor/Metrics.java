/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionCounters.Answers;
import io.github.election4j.ElectionCounters.Defeat;
import io.github.election4j.ElectionCounters.Elections;
import io.github.election4j.ElectionCounters.Events;
import io.github.election4j.ElectionCounters.Gain;
import io.github.election4j.ElectionCounters.Heartbeats;
import io.github.election4j.ElectionCounters.Leaderships;
import io.github.election4j.ElectionCounters.Loss;
import io.github.election4j.ElectionCounters.Messages;
import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.ElectionCounters.Writes;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.core.driver.context.Counter;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.spi.Evidence;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/** The counters of one election. They take no lock, and counting a heartbeat allocates nothing. */
final class Metrics {

  private final Clock clock;

  // The maps are sorted, so that readers get the kinds in the order of their enum.
  private final AtomicLong electionsBegun = new AtomicLong();
  private final AtomicLong electionsWon = new AtomicLong();
  private final Map<Defeat, Long> defeats = new ConcurrentSkipListMap<>();
  private final AtomicLong votesGranted = new AtomicLong();
  private final Map<Verdict, Long> votesRefused = new ConcurrentSkipListMap<>();
  private final AtomicLong preVotesGranted = new AtomicLong();
  private final Map<Verdict, Long> preVotesRefused = new ConcurrentSkipListMap<>();
  private final Map<Gain, Long> gains = new ConcurrentSkipListMap<>();
  private final Map<Loss, Long> losses = new ConcurrentSkipListMap<>();
  private final AtomicLong heartbeatsSent = new AtomicLong();
  private final AtomicLong heartbeatsAnswered = new AtomicLong();
  private final AtomicLong beatsConfirmed = new AtomicLong();
  private final AtomicLong heartbeatsLate = new AtomicLong();
  private final AtomicLong heartbeatsFailed = new AtomicLong();
  private final Map<Evidence, Long> evidence = new ConcurrentSkipListMap<>();
  private final Map<Refusal, Long> requestsRefused = new ConcurrentSkipListMap<>();
  private final Map<Refusal, Long> repliesRefused = new ConcurrentSkipListMap<>();
  private final Map<Counter, Long> others = new ConcurrentSkipListMap<>();
  private volatile TimeWithoutLeader withoutLeader;

  // Used within steps only.
  private boolean candidate;

  /** How the latest election began, which is how the next leadership was gained. */
  private Gain nextGain = Gain.NO_LEADER;

  Metrics(Clock clock) {
    this.clock = clock;
    withoutLeader = new TimeWithoutLeader(true, clock.nanoTime(), 0, 0);
  }

  ElectionCounters counters(Map<String, Long> transport, Writes writes, Events events) {
    // A confirmed beat counts as a heartbeat that was sent and answered.
    long beats = beatsConfirmed.get();
    return new ElectionCounters(
        new Elections(
            electionsBegun.get(),
            electionsWon.get(),
            defeats,
            new Answers(votesGranted.get(), votesRefused),
            new Answers(preVotesGranted.get(), preVotesRefused)),
        new Leaderships(gains, losses, withoutLeader.snapshot(clock.nanoTime())),
        new Heartbeats(
            heartbeatsSent.get() + beats,
            heartbeatsAnswered.get() + beats,
            heartbeatsLate.get(),
            heartbeatsFailed.get()),
        new Messages(requestsRefused, repliesRefused, evidence, transport),
        writes,
        events);
  }

  void increment(Counter counter) {
    increment(others, counter);
  }

  long get(Counter counter) {
    return others.getOrDefault(counter, 0L);
  }

  void onEvent(ElectionEvent event, Cause cause) {
    switch (event) {
      case ElectionEvent.RoleChanged changed -> onRoleChanged(changed, cause);
      case ElectionEvent.LeaderElected elected ->
          withoutLeader = withoutLeader.with(elected.leader().isEmpty(), clock.nanoTime());
      case ElectionEvent.LeadershipGained _ -> increment(gains, nextGain);
      case ElectionEvent.LeadershipLost _ -> increment(losses, lossBy(cause));
      case ElectionEvent.Stopped _ -> {
        withoutLeader = withoutLeader.with(false, clock.nanoTime());
        if (candidate) {
          // A member that ends without its machine announces no change of role.
          increment(defeats, Defeat.INTERRUPTED);
        }
      }
      default -> {}
    }
  }

  private void onRoleChanged(ElectionEvent.RoleChanged changed, Cause cause) {
    if (changed.from() == Role.CANDIDATE) {
      if (changed.to() == Role.LEADER) {
        electionsWon.incrementAndGet();
      } else {
        increment(defeats, defeatBy(cause));
      }
    }
    candidate = changed.to() == Role.CANDIDATE;
    if (candidate) {
      electionsBegun.incrementAndGet();
      nextGain = cause == Cause.HAND_OVER ? Gain.HANDED_OVER : Gain.NO_LEADER;
    }
  }

  private static Loss lossBy(Cause cause) {
    return switch (cause) {
      case LEASE_ENDED -> Loss.LEASE_ENDED;
      case OVERTAKEN -> Loss.OVERTAKEN;
      case RESET -> Loss.RESET;
      case SUSPENDED -> Loss.SUSPENDED;
      case CLOSED -> Loss.CLOSED;
      case FAILED -> Loss.FAILED;
      case RESIGNED, RECONFIGURED, FOUNDERS_DIFFER, NOT_ELIGIBLE -> Loss.HANDED_OVER;
      // No leadership ends for one of these.
      case NONE, NO_LEADER, HAND_OVER, ELECTED, TIMED_OUT, REFUSED, BEFORE_OWN_VOTE ->
          Loss.HANDED_OVER;
    };
  }

  private static Defeat defeatBy(Cause cause) {
    return switch (cause) {
      case TIMED_OUT -> Defeat.TIMED_OUT;
      case REFUSED -> Defeat.REFUSED;
      case OVERTAKEN -> Defeat.OVERTAKEN;
      case BEFORE_OWN_VOTE -> Defeat.BEFORE_OWN_VOTE;
      case NONE,
          NO_LEADER,
          HAND_OVER,
          ELECTED,
          LEASE_ENDED,
          RESIGNED,
          RESET,
          SUSPENDED,
          RECONFIGURED,
          FOUNDERS_DIFFER,
          NOT_ELIGIBLE,
          CLOSED,
          FAILED ->
          Defeat.INTERRUPTED;
    };
  }

  void onRequestAnswered(PeerRequest request, Verdict verdict) {
    if (request instanceof PeerRequest.VoteRequest) {
      countVote(verdict, votesGranted, votesRefused);
    } else if (request instanceof PeerRequest.PreVoteRequest) {
      countVote(verdict, preVotesGranted, preVotesRefused);
    }
    refusalBy(verdict).ifPresent(refusal -> increment(requestsRefused, refusal));
  }

  private static void countVote(Verdict verdict, AtomicLong granted, Map<Verdict, Long> refused) {
    if (verdict == Verdict.GRANTED) {
      granted.incrementAndGet();
    } else {
      increment(refused, verdict);
    }
  }

  /** Empty for the verdicts that are part of every election, such as a stale term. */
  private static Optional<Refusal> refusalBy(Verdict verdict) {
    return switch (verdict) {
      case NOT_A_MEMBER -> Optional.of(Refusal.NO_MEMBER);
      case WRONG_IDENTITY -> Optional.of(Refusal.OTHER_DISK);
      case STALE_INCARNATION -> Optional.of(Refusal.EARLIER_START);
      case ANOTHER_ALIVE -> Optional.of(Refusal.SECOND_PROCESS);
      case FOUNDERS_DIFFER -> Optional.of(Refusal.OTHER_FOUNDERS);
      case IMPLAUSIBLE -> Optional.of(Refusal.IMPLAUSIBLE);
      case ALREADY_HEARD -> Optional.of(Refusal.ALREADY_HEARD);
      default -> Optional.empty();
    };
  }

  void onReplyRefused(Refusal refusal) {
    increment(repliesRefused, refusal);
  }

  void onSpeakerRefused() {
    increment(requestsRefused, Refusal.OTHER_SPEAKER);
  }

  void onEvidence(Evidence kind) {
    increment(evidence, kind);
  }

  void onHeartbeatSent() {
    heartbeatsSent.incrementAndGet();
  }

  void onHeartbeatAnswered() {
    heartbeatsAnswered.incrementAndGet();
  }

  void onBeatConfirmed() {
    beatsConfirmed.incrementAndGet();
  }

  void onHeartbeatLate() {
    heartbeatsLate.incrementAndGet();
  }

  void onHeartbeatFailed() {
    heartbeatsFailed.incrementAndGet();
  }

  private static <K> void increment(Map<K, Long> counts, K kind) {
    counts.merge(kind, 1L, Long::sum);
  }
}
