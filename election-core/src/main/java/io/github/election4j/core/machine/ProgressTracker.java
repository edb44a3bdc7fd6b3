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
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The heartbeat rounds that a leader has sent, and the newest one that each peer has granted.
 * Immutable. Rounds before {@code firstCountedRound} predate the last change of voters, and renew
 * no lease. The {@code repeating} peers have confirmed a repeated heartbeat since their last plain
 * reply.
 */
record ProgressTracker(
    List<SentRound> sent,
    long firstCountedRound,
    List<Ack> acks,
    long heartbeatDueNanos,
    Set<String> repeating) {

  /**
   * The leader reads the time before any byte of the round is sent, because the lease counts from
   * there.
   */
  record SentRound(long number, long sentAtNanos) {}

  /** A peer's process, and when it first replied to this leader. */
  record Arrival(long incarnation, long firstReplyNanos) {

    /** A late reply of an earlier process never gets here, because the machine refuses it. */
    private Arrival orEarlier(Arrival before) {
      return incarnation == before.incarnation ? before : this;
    }
  }

  /**
   * The newest round that a peer has granted, the configuration that it confirmed in that reply,
   * since when its replies have come without a gap, what it has promised, and the round trip of the
   * reply before.
   */
  record Ack(
      String peer,
      Arrival arrival,
      SentRound round,
      long receivedAtNanos,
      ConfigurationId held,
      long steadySinceNanos,
      Grant grant,
      long previousRoundTripNanos) {

    /** The first reply of a peer. */
    Ack(
        String peer,
        long incarnation,
        SentRound round,
        long receivedAtNanos,
        ConfigurationId held,
        long steadySinceNanos,
        Grant grant) {
      this(
          peer,
          new Arrival(incarnation, receivedAtNanos),
          round,
          receivedAtNanos,
          held,
          steadySinceNanos,
          grant,
          0);
    }

    /** The shorter of the last two round trips, since a single reply may have waited for a disk. */
    long distanceNanos() {
      return Math.min(roundTripNanos(), previousRoundTripNanos);
    }

    long roundTripNanos() {
      return receivedAtNanos - round.sentAtNanos;
    }

    private Ack withoutConfiguration() {
      return new Ack(
          peer,
          arrival,
          round,
          receivedAtNanos,
          ConfigurationId.NONE,
          steadySinceNanos,
          grant,
          previousRoundTripNanos);
    }
  }

  /**
   * The length of promise that a peer has granted, and can grant again without a write, and the
   * latest end of a lease that one of its promises supports.
   */
  record Grant(long promiseNanos, long leaseEndNanos) {

    /** Safety: each promise counts with its own length, from the sending of its own request. */
    static Grant of(long promiseNanos, long sentNanos, MachineSettings settings) {
      return new Grant(
          promiseNanos, Lease.untilNanos(sentNanos, settings.leaseNanos(promiseNanos)));
    }

    /** A later, shorter promise takes back no earlier one. */
    Grant and(Grant other) {
      boolean covered =
          other.promiseNanos >= promiseNanos && NanoTime.isDue(leaseEndNanos, other.leaseEndNanos);
      return covered
          ? other
          : new Grant(
              Math.max(promiseNanos, other.promiseNanos),
              NanoTime.later(leaseEndNanos, other.leaseEndNanos));
    }

    private Grant atMost(long nanos) {
      return promiseNanos <= nanos ? this : new Grant(nanos, leaseEndNanos);
    }
  }

  ProgressTracker withSentRound(long number, long nowNanos, long keepNanos, long dueNanos) {
    int expired = 0;
    while (expired < sent.size() && nowNanos - sent.get(expired).sentAtNanos >= keepNanos) {
      expired++;
    }
    SentRound[] kept = new SentRound[sent.size() - expired + 1];
    for (int i = expired; i < sent.size(); i++) {
      kept[i - expired] = sent.get(i);
    }
    kept[sent.size() - expired] = new SentRound(number, nowNanos);
    return new ProgressTracker(List.of(kept), firstCountedRound, acks, dueNanos, repeating);
  }

  /** Marks all repetitions as ended, and makes the next heartbeat due by {@code nanos}. */
  ProgressTracker dueAt(long nanos) {
    return new ProgressTracker(
        sent, firstCountedRound, acks, NanoTime.earlier(heartbeatDueNanos, nanos), Set.of());
  }

  Optional<SentRound> sentRound(long number) {
    int index = sent.size() - 1;
    while (index >= 0 && sent.get(index).number != number) {
      index--;
    }
    return index < 0 ? Optional.empty() : Optional.of(sent.get(index));
  }

  /**
   * Records the reply to a plain heartbeat. The peer no longer counts as {@code repeating}. The
   * peer will remove a promise above {@code inForceNanos} from its disk, so that length is
   * forgotten.
   */
  ProgressTracker withAck(Ack ack, long inForceNanos) {
    int known = indexOf(ack.peer);
    return withAcks(known < 0 ? inserted(ack) : replaced(known, ack, inForceNanos))
        .withoutRepetitionTo(ack.peer);
  }

  ProgressTracker withoutRepetitionTo(String peer) {
    if (!repeating.contains(peer)) {
      return this;
    }
    Set<String> left = new HashSet<>(repeating);
    left.remove(peer);
    return new ProgressTracker(sent, firstCountedRound, acks, heartbeatDueNanos, Set.copyOf(left));
  }

  private List<Ack> inserted(Ack ack) {
    return Stream.concat(acks.stream(), Stream.of(ack))
        .sorted(Comparator.comparing(Ack::peer))
        .toList();
  }

  private List<Ack> replaced(int index, Ack ack, long inForceNanos) {
    Ack[] all = acks.toArray(new Ack[acks.size()]);
    Ack before = all[index];
    Ack newest = ack.round.number >= before.round.number ? ack : before;
    boolean bothCount = counts(ack) && counts(before);
    Grant grant = bothCount ? before.grant.and(ack.grant) : newest.grant;
    all[index] =
        new Ack(
            ack.peer,
            ack.arrival.orEarlier(before.arrival),
            newest.round,
            ack.receivedAtNanos,
            newest.held,
            ack.steadySinceNanos,
            grant.atMost(inForceNanos),
            before.roundTripNanos());
    return List.of(all);
  }

  /**
   * Advances each peer's send time to that of its confirmed beat. Safety: a beat counts only if
   * this leader has accepted the peer's reply to that round or a later one. Otherwise the transport
   * is repeating a reply that the machine refused.
   */
  ProgressTracker withBeats(Map<String, Beat> beats, long gapNanos, MachineSettings settings) {
    Ack[] all = acks.toArray(new Ack[acks.size()]);
    Set<String> counted = new HashSet<>();
    for (int i = 0; i < all.length; i++) {
      Ack before = all[i];
      Beat beat = beats.get(before.peer);
      if (beat != null && hasAcked(beat.round(), before.peer)) {
        counted.add(before.peer);
        long sent = NanoTime.later(before.round.sentAtNanos, beat.sentNanos());
        long received =
            NanoTime.later(before.receivedAtNanos, beat.sentNanos() + beat.roundTripNanos());
        all[i] =
            new Ack(
                before.peer,
                before.arrival,
                new SentRound(before.round.number, sent),
                received,
                before.held,
                steadySinceNanos(before.peer, gapNanos, received),
                before.grant.and(Grant.of(beat.promiseNanos(), beat.sentNanos(), settings)),
                // A beat waits for no disk, and the machine may not have learned of the one before.
                beat.roundTripNanos());
      }
    }
    return new ProgressTracker(
        sent, firstCountedRound, List.of(all), heartbeatDueNanos, Set.copyOf(counted));
  }

  /** Forgets which configuration a peer holds. Its earlier replies still count as promises. */
  ProgressTracker withoutConfigurationOf(String peer) {
    return withAcks(
        acks.stream()
            .map(ack -> ack.peer.equals(peer) ? ack.withoutConfiguration() : ack)
            .toList());
  }

  /** Forgets the replies of former members, which would add up under a long leadership. */
  ProgressTracker retaining(Predicate<String> members) {
    return withAcks(acks.stream().filter(ack -> members.test(ack.peer)).toList());
  }

  private ProgressTracker withAcks(List<Ack> newAcks) {
    return new ProgressTracker(sent, firstCountedRound, newAcks, heartbeatDueNanos, repeating);
  }

  ProgressTracker withFirstCountedRound(long round) {
    return new ProgressTracker(sent, round, acks, heartbeatDueNanos, repeating);
  }

  Optional<Ack> ackOf(String peer) {
    int index = indexOf(peer);
    return index < 0 ? Optional.empty() : Optional.of(acks.get(index));
  }

  private int indexOf(String peer) {
    int index = acks.size() - 1;
    while (index >= 0 && !acks.get(index).peer.equals(peer)) {
      index--;
    }
    return index;
  }

  /** Whether a peer's newest reply confirms this configuration. */
  boolean isHeldBy(String peer, ConfigurationId configuration) {
    int index = indexOf(peer);
    return index >= 0 && acks.get(index).held.equals(configuration);
  }

  boolean hasAckedWithin(long nanos, String peer, long nowNanos) {
    int index = indexOf(peer);
    return index >= 0 && nowNanos - acks.get(index).receivedAtNanos < nanos;
  }

  /**
   * Since when a peer has replied without a gap of {@code gapNanos}; {@code nowNanos} after a gap,
   * or if it has never replied.
   */
  long steadySinceNanos(String peer, long gapNanos, long nowNanos) {
    int index = indexOf(peer);
    boolean steady = index >= 0 && nowNanos - acks.get(index).receivedAtNanos < gapNanos;
    return steady ? acks.get(index).steadySinceNanos : nowNanos;
  }

  boolean hasAckedAfter(long round, String peer) {
    return hasAcked(round + 1, peer);
  }

  /** Whether a peer has granted this round or a newer one. */
  boolean hasAcked(long round, String peer) {
    int index = indexOf(peer);
    return index >= 0 && acks.get(index).round.number >= round;
  }

  /** The length of promise that a peer has granted, or {@code otherwise} before its first reply. */
  long grantedNanos(String peer, long otherwise) {
    int index = indexOf(peer);
    return index < 0 ? otherwise : acks.get(index).grant.promiseNanos;
  }

  /** The peers' {@link Confirmations} of the lease: until when their promises support it. */
  long leaseEndNanos(String peer, long never) {
    int index = indexOf(peer);
    return index >= 0 && counts(acks.get(index)) ? acks.get(index).grant.leaseEndNanos : never;
  }

  /** The peers' {@link Confirmations} of send times: when their newest granted rounds left. */
  long sentNanos(String peer, long never) {
    int index = indexOf(peer);
    return index >= 0 && counts(acks.get(index)) ? acks.get(index).round.sentAtNanos : never;
  }

  /** A reply to a round from before the last change of voters does not count. */
  private boolean counts(Ack ack) {
    return ack.round.number >= firstCountedRound;
  }
}
