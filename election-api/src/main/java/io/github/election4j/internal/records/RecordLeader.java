/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import io.github.election4j.internal.records.RecordMessage.Kind;
import io.github.election4j.internal.records.RecordMessage.Memory;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The records of one elected leader: it first reads those of the voters, and then sends its own to
 * all members (design, section 10 rules 2 to 4). At most one call to each peer is under way, so the
 * records that change meanwhile share the next message.
 */
public final class RecordLeader {

  /** How long a change waits if no run waits for it, or if the peer has no vote. */
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The first pause after a failed call, or one that came too early, if a tick or the read is
   * waiting.
   */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final RecordStore store;
  private final String self;
  private final long term;

  private final Map<String, Peer> peers = new LinkedHashMap<>();
  private Configuration configuration = Configuration.NONE;
  private boolean reading = true;
  private boolean doubtful;
  private boolean flushing;

  /** The voters must get the records up to this position without delay. */
  private long urgentPosition;

  RecordLeader(RecordStore store, String self, long term) {
    this.store = store;
    this.self = self;
    this.term = term;
  }

  public long term() {
    return term;
  }

  public String self() {
    return self;
  }

  /** Takes the present configuration, and returns whether the read has ended now. */
  boolean update(Configuration current, long nowNanos) {
    boolean wasReading = reading;
    if (reading && !configuration.members().isEmpty()) {
      tryEndRead();
    }
    // A predecessor that leaves may be removed before its answer arrives, and it knows the most.
    if (!reading || !awaitsAnswer()) {
      setConfiguration(current, nowNanos);
    }
    if (reading) {
      tryEndRead();
    }
    return wasReading && !reading;
  }

  private void setConfiguration(Configuration current, long nowNanos) {
    if (!current.equals(configuration)) {
      configuration = current;
      peers.keySet().removeIf(id -> !current.names(id));
      for (ConfigurationMember member : current.members()) {
        if (!member.id().equals(self)) {
          Peer peer = peers.computeIfAbsent(member.id(), id -> new Peer(id, nowNanos));
          peer.voter = member.voter();
          peer.needsCall = true;
        }
      }
      vouch();
    }
  }

  /**
   * Another process now answers under this id. It has no records, and may be of another release.
   */
  void onRestarted(String id) {
    Peer peer = peers.get(id);
    if (peer != null) {
      peer.needsCall = true;
      peer.legacy = false;
      peer.failed = false;
    }
  }

  /** The number of other voters that meet a condition. */
  private int voters(Predicate<Peer> condition) {
    int count = 0;
    for (Peer peer : peers.values()) {
      count += peer.voter && condition.test(peer) ? 1 : 0;
    }
    return count;
  }

  /** Whether so many other voters form a majority, together with this leader if it counts. */
  private boolean isMajority(int others, boolean withSelf) {
    return others + (withSelf && configuration.isVoter(self) ? 1 : 0) >= configuration.quorum();
  }

  // ---- reading

  /** Ends the read if enough voters have answered. */
  private void tryEndRead() {
    boolean selfRemembers = remembers(store.memory());
    int remembering = voters(peer -> peer.answer.filter(this::remembers).isPresent());
    boolean certain =
        isMajority(remembering, selfRemembers)
            || hasPreviousTerm(store.memory())
            || voters(peer -> peer.answer.filter(this::hasPreviousTerm).isPresent()) > 0;
    int silent = voters(peer -> peer.answer.isEmpty() && !peer.legacy);
    boolean heardAllReachable = isMajority(voters(peer -> true) - silent, true) && !awaitsAnswer();
    if (certain || heardAllReachable) {
      reading = false;
      // The records may be out of date, or silent voters may have some that we lack. With neither,
      // the cluster is new or has forgotten everything.
      boolean mayLackStart = !store.isEmpty() || isMajority(remembering + silent, selfRemembers);
      doubtful = !certain && mayLackStart && !hasLegacyVoter();
      peers.values().forEach(peer -> peer.needsCall = true);
      vouch();
    }
  }

  private boolean awaitsAnswer() {
    return voters(peer -> peer.answer.isEmpty() && !peer.legacy && !peer.failed) > 0;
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

  /** No write is allowed while this is true, because it could replace a record that is unread. */
  public boolean isReading() {
    return reading;
  }

  /** Whether an earlier leader may have started a tick that the read has not found. */
  public boolean isDoubtful() {
    return doubtful;
  }

  /** The records now cover all ticks in doubt, so a later leader can rely on them. */
  public void onDoubtRecorded() {
    if (doubtful) {
      doubtful = false;
      peers.values().forEach(peer -> peer.needsCall = true);
      vouch();
    }
  }

  private void vouch() {
    if (!reading && !doubtful) {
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
    int holding = voters(peer -> !peer.legacy && peer.held >= position);
    return isMajority(holding, true)
        || (isMajority(holding + voters(peer -> peer.legacy), true) && !awaitsAnyVoter(position));
  }

  /**
   * Empty if no read and no urgent write is waiting for the voters. Otherwise a number that changes
   * whenever the read, or the position that a majority holds, advances.
   */
  OptionalLong progress() {
    if (reading) {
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
    return voters(peer -> !peer.legacy && !peer.failed && peer.held < position) > 0;
  }

  /**
   * Sends all records at once, and tells the members that no claim of this term follows. The
   * successor may then rely on them when this leader has gone. Returns true when a majority knows
   * that, or no further voter can learn it.
   */
  public boolean flush() {
    urgentPosition = store.position();
    if (!flushing) {
      flushing = true;
      for (Peer peer : peers.values()) {
        // An earlier failure says little about now, so each voter gets another call.
        peer.failed = false;
        peer.needsCall = true;
      }
    }
    Predicate<Peer> isFlushed = peer -> peer.flushed && peer.held >= urgentPosition;
    return isMajority(voters(isFlushed), true)
        || voters(peer -> !peer.legacy && !peer.failed && !isFlushed.test(peer)) == 0;
  }

  public boolean hasLegacyVoter() {
    return voters(peer -> peer.legacy) > 0;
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

    private final String id;
    private final long addedNanos;
    private boolean voter;
    private boolean legacy;
    private boolean inFlight;

    /** Whether the latest call has failed. */
    private boolean failed;

    private long failedSinceNanos;

    /** Whether the latest call has reached the peer before the first heartbeat. */
    private boolean tooEarly;

    /** Whether the peer must get a message even if no record has changed. */
    private boolean needsCall;

    private long lastCallNanos;

    /** The position in the peer's store up to which this leader has read. */
    private long read;

    /** Present once all records of the peer are read. */
    private Optional<Memory> answer = Optional.empty();

    /** The position in this leader's store up to which the peer has confirmed. */
    private long held;

    /** Whether the latest call completes {@link #flush}, and whether such a call was confirmed. */
    private boolean sendsFlush;

    private boolean flushed;

    Peer(String id, long nowNanos) {
      this.id = id;
      addedNanos = nowNanos;
      lastCallNanos = nowNanos - REPORT_NANOS;
    }

    long nanosUntilCall(long nowNanos) {
      boolean wanted = reading ? voter && answer.isEmpty() : needsCall || held < store.position();
      if (inFlight || legacy || !wanted) {
        return Long.MAX_VALUE;
      }
      long pauseNanos;
      if (failed) {
        long growingNanos =
            Math.clamp((lastCallNanos - failedSinceNanos) / 8, RETRY_NANOS, REPORT_NANOS);
        pauseNanos =
            voter && (reading || !isCommitted(urgentPosition)) ? growingNanos : REPORT_NANOS;
      } else if (reading || needsCall || (voter && held < urgentPosition)) {
        pauseNanos = tooEarly ? RETRY_NANOS : 0;
      } else {
        pauseNanos = REPORT_NANOS;
      }
      return pauseNanos - (nowNanos - lastCallNanos);
    }

    RecordCall call(long nowNanos) {
      inFlight = true;
      needsCall = false;
      sendsFlush = false;
      lastCallNanos = nowNanos;
      if (reading) {
        return new RecordCall(id, RecordMessage.of(Kind.READ, term, read), this);
      }
      if (failed) {
        // The peer may be dead, so it gets no records until it answers.
        return new RecordCall(id, RecordMessage.of(Kind.APPEND, term, held), this);
      }
      RecordMessage append = store.changesAfter(held, Kind.APPEND, term);
      boolean isLast = append.through() == store.position();
      needsCall = !isLast;
      sendsFlush = flushing && isLast;
      Memory memory =
          isLast && !doubtful
              ? new Memory(
                  store.memory().configuration(), sendsFlush && !hasLegacyVoter() ? term : 0)
              : Memory.NONE;
      return new RecordCall(id, append.with(Kind.APPEND, memory), this);
    }

    @Override
    public void onReply(RecordMessage reply, long nowNanos) {
      tooEarly = reply.kind() == Kind.NOT_FOLLOWING && nowNanos - addedNanos < REPORT_NANOS;
      if (tooEarly) {
        inFlight = false;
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
      inFlight = false;
      failed = false;
      // After the read, a merge could change a record on which a tick of this leader relies.
      if (reading) {
        reply.records().forEach(store::merge);
        read = reply.through();
        answer = reply.kind() == Kind.LAST_RECORDS ? Optional.of(reply.memory()) : Optional.empty();
      }
    }

    private void onAppended(long position) {
      // The position decreases if the peer has restarted.
      needsCall |= failed || position < held;
      held = position;
      flushed |= sendsFlush;
      inFlight = false;
      failed = false;
    }

    @Override
    public void onFailure(long nowNanos) {
      inFlight = false;
      failedSinceNanos = failed ? failedSinceNanos : nowNanos;
      failed = true;
      needsCall = true;
    }

    @Override
    public void onUnsupported() {
      inFlight = false;
      legacy = true;
    }
  }
}
