/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import io.github.election4j.internal.records.RecordMessage.Kind;
import io.github.election4j.internal.records.RecordMessage.Memory;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The records of one elected leader: it first reads those of the other members, and then sends its
 * own to all members (design, section 10 rules 2 to 4). At most one call to each peer is under way,
 * so the records that change meanwhile share the next message.
 */
public final class RecordLeader {

  /** How long a change waits if no run waits for it, or if the peer has no vote. */
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The first pause after a failed call, or one that came too early, if a tick or the read is
   * waiting.
   */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The steps of a leader, in their order. */
  private enum Phase {
    /** No write is allowed, because it could replace a record that is still unread. */
    READING,
    /** The records may lack a tick, so the peers are not told to rely on them. */
    IN_DOUBT,
    /** A peer that has all records may rely on them. */
    COMPLETE,
    /** No further claim follows in this term, and the peers are told so. */
    FLUSHING
  }

  /** What the latest call to a peer has shown. */
  private enum PeerState {
    RESPONSIVE,
    /** The call has reached the peer before the first heartbeat, and is repeated soon. */
    TOO_EARLY,
    /** The peer gets empty messages, with growing pauses, until it answers. */
    FAILING,
    /** The peer has no envelopes, and gets no call until it restarts. */
    LEGACY
  }

  /** Whether a peer has the message that completes {@link #flush}. */
  private enum Flush {
    NOT_SENT,
    SENT,
    CONFIRMED
  }

  private final RecordStore store;
  private final LegacyMembers legacy;
  private final boolean hasFollowed;
  private final String self;
  private final long term;

  private final Map<String, Peer> peers = new LinkedHashMap<>();
  private Configuration configuration = Configuration.NONE;
  private Phase phase = Phase.READING;
  private ReadResult result = new ReadResult.InDoubt();

  /** The voters must get the records up to this position without delay. */
  private long urgentPosition;

  /** {@code hasFollowed} says whether this process has followed an earlier leader. */
  RecordLeader(
      RecordStore store, LegacyMembers legacy, boolean hasFollowed, String self, long term) {
    this.hasFollowed = hasFollowed;
    this.store = store;
    this.legacy = legacy;
    this.self = self;
    this.term = term;
  }

  public long term() {
    return term;
  }

  public String self() {
    return self;
  }

  void update(Configuration current, long nowNanos) {
    tryEndRead();
    // A predecessor that leaves may be removed before its answer arrives, and it knows the most.
    if (!isReading() || !awaitsAnswer()) {
      setConfiguration(current, nowNanos);
    }
    tryEndRead();
  }

  private void setConfiguration(Configuration current, long nowNanos) {
    if (!current.equals(configuration)) {
      configuration = current;
      peers.keySet().removeIf(id -> !current.names(id));
      for (ConfigurationMember member : current.members()) {
        if (!member.id().equals(self)) {
          peers.computeIfAbsent(member.id(), id -> new Peer(member, nowNanos)).member = member;
        }
      }
      announce();
    }
  }

  /**
   * Another process now answers under this id. It has no records, and may be of another release.
   */
  void onRestarted(String id) {
    Peer peer = peers.get(id);
    if (peer != null) {
      peer.needsCall = true;
      peer.state = peer.mayAnswer() ? peer.state : PeerState.RESPONSIVE;
    }
  }

  /** The number of other voters that meet a condition. */
  private int voters(Predicate<Peer> condition) {
    int count = 0;
    for (Peer peer : peers.values()) {
      count += peer.member.voter() && condition.test(peer) ? 1 : 0;
    }
    return count;
  }

  /** Whether so many other voters form a majority, together with this leader if it counts. */
  private boolean isMajority(int others, boolean withSelf) {
    return others + (withSelf && configuration.isVoter(self) ? 1 : 0) >= configuration.quorum();
  }

  // ---- reading

  /**
   * Ends the read as soon as it is certain, or else when every reachable member has answered. A
   * member without a vote proves nothing, but may hold the only records that are left.
   */
  private void tryEndRead() {
    if (!isReading() || configuration.members().isEmpty()) {
      return;
    }
    boolean certain =
        isMajority(
                voters(peer -> peer.answer.filter(this::remembers).isPresent()),
                remembers(store.memory()))
            || hasPreviousTerm(store.memory())
            || anyPeer(peer -> peer.answer.filter(this::hasPreviousTerm).isPresent());
    if (certain || (isMajority(voters(peer -> !peer.isUnread()), true) && !awaitsAnswer())) {
      // A predecessor that has been removed is a member that has not answered, too.
      boolean isNewCluster = store.isEmpty() && !anyPeer(Peer::isUnread) && !hasFollowed;
      OptionalLong assumedNanos = legacy.ranUntilNanos();
      // A legacy voter cannot be read, so the leader relies on what this process has witnessed. A
      // process that has just started has witnessed nothing, and its saved records may be old.
      boolean hasWitnessed = hasFollowed || store.memory().configuration() > 0;
      if (certain
          || isNewCluster
          || (hasLegacyVoter() && hasWitnessed)
          || legacy.wasPredecessor()) {
        result =
            assumedNanos.isPresent()
                ? new ReadResult.AssumedUntil(assumedNanos.getAsLong())
                : new ReadResult.Certain();
      }
      phase = result instanceof ReadResult.InDoubt ? Phase.IN_DOUBT : Phase.COMPLETE;
      announce();
    }
  }

  private boolean awaitsAnswer() {
    return anyPeer(peer -> peer.isUnread() && !peer.isFailing());
  }

  private boolean anyPeer(Predicate<Peer> condition) {
    return peers.values().stream().anyMatch(condition);
  }

  /**
   * Safety: a restarted voter may have forgotten a record that it has confirmed, so it counts only
   * after a leader has sent it all records. And majorities are certain to share a voter only if
   * their configurations are at most one change apart.
   */
  private boolean remembers(Memory memory) {
    return memory.configuration() > 0
        && Math.abs(memory.configuration() - configuration.id().version()) <= 1;
  }

  /** Only leaders write, so a store that is complete for the previous term has all records. */
  private boolean hasPreviousTerm(Memory memory) {
    return memory.completeTerm() > 0 && memory.completeTerm() == term - 1;
  }

  boolean isReading() {
    return phase == Phase.READING;
  }

  /** Only for a leader whose read has ended. */
  public ReadResult result() {
    return result;
  }

  /**
   * If this leader is in doubt, records that any tick up to {@code gained} may have started. Later
   * leaders rely on this leader's records, so they must inherit the doubt, even about jobs that
   * this leader lacks. Must precede all other writes.
   */
  public void recordDoubt(Instant gained) {
    if (phase == Phase.IN_DOUBT) {
      write(JobRecord.of(JobRecord.DOUBT, "", gained, Optional.empty()), true);
      phase = Phase.COMPLETE;
      announce();
    }
  }

  private boolean isComplete() {
    return phase == Phase.COMPLETE || phase == Phase.FLUSHING;
  }

  /** Tells this member's store and all peers of a new phase or configuration. */
  private void announce() {
    peers.values().forEach(peer -> peer.needsCall = true);
    if (isComplete()) {
      store.setMemory(new Memory(configuration.id().version(), term));
    }
  }

  // ---- writing

  /** Returns the position of the write. An {@code urgent} write is sent to the voters at once. */
  public long write(JobRecord record, boolean urgent) {
    store.write(record, term);
    urgentPosition = urgent ? store.position() : urgentPosition;
    return store.position();
  }

  /**
   * Whether a majority holds the records up to a position. Legacy voters are not waited for: they
   * count once each other voter has confirmed or failed.
   */
  public boolean isCommitted(long position) {
    int holding = voters(peer -> !peer.isLegacy() && peer.held >= position);
    return isMajority(holding, true)
        || (isMajority(holding + voters(peer -> peer.isLegacy()), true)
            && !awaitsAnyVoter(position));
  }

  /**
   * Empty if no read and no urgent write is waiting for the voters. Otherwise a number that changes
   * whenever the read, or the position that a majority holds, advances.
   */
  OptionalLong progress() {
    if (isReading()) {
      return OptionalLong.of(-1 - peers.values().stream().mapToLong(peer -> peer.read).sum());
    }
    return isCommitted(urgentPosition)
        ? OptionalLong.empty()
        : OptionalLong.of(
            peers.values().stream()
                .mapToLong(peer -> peer.held)
                .filter(this::isCommitted)
                .max()
                .orElse(0));
  }

  private boolean awaitsAnyVoter(long position) {
    return voters(peer -> peer.mayAnswer() && peer.held < position) > 0;
  }

  /**
   * Sends all records at once, and tells the members that no claim of this term follows. The
   * successor may then rely on them when this leader has gone. Returns true when a majority knows
   * that, or no further voter can learn it.
   */
  public boolean flush() {
    urgentPosition = store.position();
    if (phase != Phase.FLUSHING) {
      phase = Phase.FLUSHING;
      announce();
      // An earlier failure says little about now, so each voter gets another call.
      peers.values().stream()
          .filter(Peer::isFailing)
          .forEach(peer -> peer.state = PeerState.RESPONSIVE);
    }
    Predicate<Peer> isFlushed =
        peer -> peer.flush == Flush.CONFIRMED && peer.held >= urgentPosition;
    return isMajority(voters(isFlushed), true)
        || voters(peer -> peer.mayAnswer() && !isFlushed.test(peer)) == 0;
  }

  public boolean hasLegacyVoter() {
    return voters(peer -> peer.isLegacy()) > 0;
  }

  // ---- calls

  /** Passes on the calls that are due, and returns the time until the next one. */
  long poll(long nowNanos, Consumer<RecordCall> calls) {
    long waitNanos = Long.MAX_VALUE;
    for (Peer peer : peers.values()) {
      long untilNanos = peer.nanosUntilCall(nowNanos);
      if (untilNanos <= 0) {
        calls.accept(peer.call(nowNanos));
      } else {
        waitNanos = Math.min(waitNanos, untilNanos);
      }
    }
    return waitNanos;
  }

  private final class Peer implements RecordCall.Receiver {
    private final long addedNanos;
    private ConfigurationMember member;
    private PeerState state = PeerState.RESPONSIVE;
    private Flush flush = Flush.NOT_SENT;
    private boolean inFlight;

    /** Whether the peer must get a message even if no record has changed. */
    private boolean needsCall;

    private long lastCallNanos;
    private long failingSinceNanos;

    /** The position in the peer's store up to which this leader has read. */
    private long read;

    /** Present once all records of the peer are read. */
    private Optional<Memory> answer = Optional.empty();

    /** The position in this leader's store up to which the peer has confirmed. */
    private long held;

    Peer(ConfigurationMember member, long nowNanos) {
      this.member = member;
      addedNanos = nowNanos;
      lastCallNanos = nowNanos - REPORT_NANOS;
    }

    boolean isLegacy() {
      return state == PeerState.LEGACY;
    }

    boolean isUnread() {
      return answer.isEmpty() && !isLegacy();
    }

    boolean isFailing() {
      return state == PeerState.FAILING;
    }

    /** Whether it makes sense to wait for this peer. */
    boolean mayAnswer() {
      return !isLegacy() && !isFailing();
    }

    long nanosUntilCall(long nowNanos) {
      boolean wanted = isReading() ? isUnread() : needsCall || held < store.position();
      if (inFlight || isLegacy() || !wanted) {
        return Long.MAX_VALUE;
      }
      long pauseNanos = REPORT_NANOS;
      if (isFailing()) {
        if (member.voter() && (isReading() || !isCommitted(urgentPosition))) {
          pauseNanos =
              Math.clamp((lastCallNanos - failingSinceNanos) / 8, RETRY_NANOS, REPORT_NANOS);
        }
      } else if (isReading() || needsCall || (member.voter() && held < urgentPosition)) {
        pauseNanos = state == PeerState.TOO_EARLY ? RETRY_NANOS : 0;
      }
      return pauseNanos - (nowNanos - lastCallNanos);
    }

    RecordCall call(long nowNanos) {
      inFlight = true;
      needsCall = false;
      flush = flush == Flush.SENT ? Flush.NOT_SENT : flush;
      lastCallNanos = nowNanos;
      return new RecordCall(
          member.id(), isReading() ? RecordMessage.of(Kind.READ, term, read) : nextAppend(), this);
    }

    private RecordMessage nextAppend() {
      if (isFailing()) {
        return RecordMessage.of(Kind.APPEND, term, held);
      }
      RecordMessage append = store.changesAfter(held, Kind.APPEND, term);
      needsCall = append.through() < store.position();
      if (needsCall || !isComplete()) {
        return append;
      }
      boolean isFinal = phase == Phase.FLUSHING;
      flush = isFinal && flush == Flush.NOT_SENT ? Flush.SENT : flush;
      return append.with(
          Kind.APPEND,
          new Memory(configuration.id().version(), isFinal && !hasLegacyVoter() ? term : 0));
    }

    @Override
    public void onReply(RecordMessage reply, long nowNanos) {
      inFlight = false;
      if (reply.kind() == Kind.NOT_FOLLOWING && nowNanos - addedNanos < REPORT_NANOS) {
        state = isFailing() ? state : PeerState.TOO_EARLY;
        needsCall = true;
      } else if (reply.term() != term) {
        onFailure(nowNanos);
      } else {
        switch (reply.kind()) {
          case SOME_RECORDS, LAST_RECORDS -> onRecords(reply);
          case APPENDED -> onAppended(Math.min(reply.through(), store.position()));
          default -> onFailure(nowNanos);
        }
      }
    }

    private void onRecords(RecordMessage reply) {
      state = PeerState.RESPONSIVE;
      // After the read, a merge could change a record on which a tick of this leader relies.
      if (isReading()) {
        reply.records().forEach(store::merge);
        read = reply.through();
        answer = reply.kind() == Kind.LAST_RECORDS ? Optional.of(reply.memory()) : Optional.empty();
      }
    }

    private void onAppended(long position) {
      // The position decreases if the peer has restarted.
      needsCall |= isFailing() || position < held;
      held = position;
      flush = flush == Flush.SENT ? Flush.CONFIRMED : flush;
      state = PeerState.RESPONSIVE;
    }

    @Override
    public void onFailure(long nowNanos) {
      inFlight = false;
      failingSinceNanos = isFailing() ? failingSinceNanos : nowNanos;
      state = PeerState.FAILING;
      needsCall = true;
    }

    @Override
    public void onUnsupported() {
      inFlight = false;
      state = PeerState.LEGACY;
    }
  }
}
