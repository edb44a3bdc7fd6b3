/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.core.machine.Input.HeartbeatsAcked.Beat;
import io.github.election4j.wire.ConfigurationId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The heartbeat rounds that a leader has sent, and the newest one that each peer has granted.
 * Immutable. Rounds before {@code electorateSince} predate the last change of voters, and renew no
 * lease. The {@code repeating} peers have confirmed a repeated heartbeat since their last plain
 * reply.
 */
record ProgressTracker(
    List<SentRound> sent,
    long electorateSince,
    List<Answer> answered,
    long heartbeatDueNanos,
    Set<String> repeating)
    implements Confirmations {

  /**
   * The leader reads the time before any byte of the round is sent, because the lease counts from
   * there.
   */
  record SentRound(long number, long sentAtNanos) {}

  /**
   * The newest round that a peer has granted, the configuration that it confirmed in that reply,
   * and since when its replies have come without a gap.
   */
  record Answer(
      String peer,
      SentRound round,
      long receivedAtNanos,
      ConfigurationId held,
      long steadySinceNanos) {

    private Answer holdingNothing() {
      return new Answer(peer, round, receivedAtNanos, ConfigurationId.NONE, steadySinceNanos);
    }
  }

  ProgressTracker sending(long number, long nowNanos, long keepNanos, long dueNanos) {
    int over = 0;
    while (over < sent.size() && nowNanos - sent.get(over).sentAtNanos >= keepNanos) {
      over++;
    }
    SentRound[] kept = new SentRound[sent.size() - over + 1];
    for (int i = over; i < sent.size(); i++) {
      kept[i - over] = sent.get(i);
    }
    kept[sent.size() - over] = new SentRound(number, nowNanos);
    return new ProgressTracker(List.of(kept), electorateSince, answered, dueNanos, repeating);
  }

  /** Marks all repetitions as ended, and makes the next heartbeat due by {@code nanos}. */
  ProgressTracker dueAt(long nanos) {
    return new ProgressTracker(
        sent, electorateSince, answered, NanoTime.earlier(heartbeatDueNanos, nanos), Set.of());
  }

  Optional<SentRound> sentRound(long number) {
    int index = sent.size() - 1;
    while (index >= 0 && sent.get(index).number != number) {
      index--;
    }
    return index < 0 ? Optional.empty() : Optional.of(sent.get(index));
  }

  /** Records the reply to a plain heartbeat. The peer no longer counts as {@code repeating}. */
  ProgressTracker withAnswer(Answer answer) {
    int known = indexOf(answer.peer);
    return withAnswers(known < 0 ? inserted(answer) : replaced(known, answer))
        .repeatedNoMoreTo(answer.peer);
  }

  ProgressTracker repeatedNoMoreTo(String peer) {
    if (!repeating.contains(peer)) {
      return this;
    }
    Set<String> left = new HashSet<>(repeating);
    left.remove(peer);
    return new ProgressTracker(
        sent, electorateSince, answered, heartbeatDueNanos, Set.copyOf(left));
  }

  private List<Answer> inserted(Answer answer) {
    return Stream.concat(answered.stream(), Stream.of(answer))
        .sorted(Comparator.comparing(Answer::peer))
        .toList();
  }

  private List<Answer> replaced(int index, Answer answer) {
    Answer[] all = answered.toArray(new Answer[answered.size()]);
    Answer before = all[index];
    all[index] =
        answer.round.number >= before.round.number
            ? answer
            : new Answer(
                before.peer,
                before.round,
                answer.receivedAtNanos,
                before.held,
                answer.steadySinceNanos);
    return List.of(all);
  }

  /**
   * Advances each peer's send time to that of its confirmed beat. Safety: a beat counts only if
   * this leader has accepted the peer's reply to that round or a later one. Otherwise the transport
   * is repeating a reply that the machine refused.
   */
  ProgressTracker withAcks(Map<String, Beat> beats, long gapNanos) {
    Answer[] all = answered.toArray(new Answer[answered.size()]);
    Set<String> counted = new HashSet<>();
    for (int i = 0; i < all.length; i++) {
      Answer before = all[i];
      Beat beat = beats.get(before.peer);
      if (beat != null && hasAnswered(beat.round(), before.peer)) {
        counted.add(before.peer);
        long sent = NanoTime.later(before.round.sentAtNanos, beat.sentNanos());
        all[i] =
            new Answer(
                before.peer,
                new SentRound(before.round.number, sent),
                NanoTime.later(before.receivedAtNanos, sent),
                before.held,
                steadySinceNanos(before.peer, gapNanos, sent));
      }
    }
    return new ProgressTracker(
        sent, electorateSince, List.of(all), heartbeatDueNanos, Set.copyOf(counted));
  }

  /** Forgets which configuration a peer holds. Its earlier replies still count as promises. */
  ProgressTracker withNothingHeldBy(String peer) {
    return withAnswers(
        answered.stream()
            .map(answer -> answer.peer.equals(peer) ? answer.holdingNothing() : answer)
            .toList());
  }

  private ProgressTracker withAnswers(List<Answer> answers) {
    return new ProgressTracker(sent, electorateSince, answers, heartbeatDueNanos, repeating);
  }

  ProgressTracker withElectorateSince(long round) {
    return new ProgressTracker(sent, round, answered, heartbeatDueNanos, repeating);
  }

  Optional<Answer> answerOf(String peer) {
    int index = indexOf(peer);
    return index < 0 ? Optional.empty() : Optional.of(answered.get(index));
  }

  private int indexOf(String peer) {
    int index = answered.size() - 1;
    while (index >= 0 && !answered.get(index).peer.equals(peer)) {
      index--;
    }
    return index;
  }

  /** Whether a peer's newest reply confirms this configuration. */
  boolean isHeldBy(String peer, ConfigurationId configuration) {
    int index = indexOf(peer);
    return index >= 0 && answered.get(index).held.equals(configuration);
  }

  boolean hasAnsweredWithin(long nanos, String peer, long nowNanos) {
    int index = indexOf(peer);
    return index >= 0 && nowNanos - answered.get(index).receivedAtNanos < nanos;
  }

  /**
   * Since when a peer has replied without a gap of {@code gapNanos}; {@code nowNanos} after a gap,
   * or if it has never replied.
   */
  long steadySinceNanos(String peer, long gapNanos, long nowNanos) {
    int index = indexOf(peer);
    boolean steady = index >= 0 && nowNanos - answered.get(index).receivedAtNanos < gapNanos;
    return steady ? answered.get(index).steadySinceNanos : nowNanos;
  }

  boolean hasAnsweredSince(long round, String peer) {
    return hasAnswered(round + 1, peer);
  }

  /** Whether a peer has granted this round or a newer one. */
  boolean hasAnswered(long round, String peer) {
    int index = indexOf(peer);
    return index >= 0 && answered.get(index).round.number >= round;
  }

  /** A reply to a round from before the last change of voters does not count. */
  @Override
  public long confirmedSentNanos(String peer, long never) {
    int index = indexOf(peer);
    boolean current = index >= 0 && answered.get(index).round.number >= electorateSince;
    return current ? answered.get(index).round.sentAtNanos : never;
  }
}
