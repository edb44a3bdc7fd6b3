/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import io.github.election4j.core.records.RecordMessage.Kind;
import io.github.election4j.core.records.RecordMessage.Memory;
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
 * Replicates the job records during one leadership. The leader first reads the other members'
 * records, and then sends its own records to all members (design, section 10 rules 2 to 4). At most
 * one call to each peer is in flight, so records that change during a call are batched into the
 * next message.
 */
public final class RecordLeader {

  /**
   * The interval at which changes are sent to a peer when no run is waiting for them to be
   * confirmed, or when the peer is not a voter.
   */
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The initial retry delay for a call to a peer whose reply is needed to start a tick or to finish
   * the initial read of the records. The delay applies after a failed call, and after a call that
   * ended in {@link PeerState#TOO_EARLY}.
   */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The phases of a leadership, in chronological order. */
  private enum Phase {
    /**
     * The leader is reading its peers' records. Writes are not allowed, because a write could
     * replace a record that has not been read yet.
     */
    READING,
    /**
     * A tick that has started may be missing from the records, so the leader does not mark the
     * records as complete when it sends them.
     */
    IN_DOUBT,
    /**
     * The records are complete, so a peer that has received them all may treat its own copy as
     * complete.
     */
    COMPLETE,
    /**
     * The leader will not claim any more ticks in this term, and sends its records marked as final.
     */
    FLUSHING,
    /** The leadership has ended, but replies to its calls can still arrive. */
    ENDED
  }

  /** The state of a peer, according to the result of the latest call. */
  private enum PeerState {
    RESPONSIVE,
    /**
     * The latest call reached the peer before this leader's first heartbeat, and is retried soon.
     */
    TOO_EARLY,
    /**
     * One call got no reply, and is repeated at once, because a single lost message must not cause
     * a doubt.
     */
    RETRYING,

    /**
     * The peer has refused a call, or two calls in a row got no reply. Until the peer replies, the
     * leader retries at increasing intervals, with messages that carry no records.
     */
    FAILING
  }

  /**
   * Whether the last message of a {@link #flush} has been sent to a peer, and whether the peer has
   * confirmed it.
   */
  private enum Flush {
    NOT_SENT,
    SENT,
    CONFIRMED
  }

  private final RecordStore store;
  private final boolean hasFollowed;
  private final boolean isFirstLeader;
  private final String self;
  private final long term;

  private final Map<String, Peer> peers = new LinkedHashMap<>();
  private Configuration configuration = Configuration.NONE;
  private Phase phase = Phase.READING;

  /**
   * Whether the peers have sent every claim that this leader lacked. The read still continues,
   * because the peers' remaining records may contain the ends of runs. But if the peers leave the
   * cluster first, this leader is not in doubt.
   */
  private boolean hasAllClaims;

  /** The records up to this position in the store must be sent to the voters immediately. */
  private long urgentPosition;

  /** Whether this leader has become active, and so has planned each job that it has. */
  private boolean hasPlanned;

  /**
   * Creates an instance for one term. {@code hasFollowed} is true if this process has followed an
   * earlier leader. {@code isFirstLeader} is true if this process has won the first election of its
   * cluster.
   */
  RecordLeader(
      RecordStore store, boolean hasFollowed, boolean isFirstLeader, String self, long term) {
    this.isFirstLeader = isFirstLeader;
    this.hasFollowed = hasFollowed;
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

  void update(Configuration current, long nowNanos) {
    tryEndRead();
    // Keep the old configuration while a peer's records are still being read. The previous leader
    // has the newest records, and a leader that is shutting down may be removed from the
    // configuration before its reply arrives.
    if (!isReading() || !awaitsAnswer()) {
      setConfiguration(current, nowNanos);
    }
    tryEndRead();
  }

  /**
   * Ends this leadership. Safety: a late reply to its read must not be merged, because this member
   * may lead again by then, and may have planned ticks from the same store.
   */
  void end() {
    phase = Phase.ENDED;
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

  /** Reports that a peer has restarted. The new process may lack records. */
  void onRestarted(String id) {
    Peer peer = peers.get(id);
    if (peer != null) {
      peer.needsCall = true;
      peer.state = peer.isFailing() ? PeerState.RESPONSIVE : peer.state;
    }
  }

  /** Returns the number of other voters that meet a condition. */
  private int voters(Predicate<Peer> condition) {
    int count = 0;
    for (Peer peer : peers.values()) {
      count += peer.member.voter() && condition.test(peer) ? 1 : 0;
    }
    return count;
  }

  /**
   * Returns whether {@code others} voters form a majority. If {@code withSelf} is true and this
   * leader is a voter, the leader is counted in addition to {@code others}.
   */
  private boolean isMajority(int others, boolean withSelf) {
    return others + (withSelf && configuration.isVoter(self) ? 1 : 0) >= configuration.quorum();
  }

  // ---- reading

  /**
   * Ends the {@link Phase#READING} phase as soon as the records are certain to be complete.
   * Otherwise the phase ends when a majority and every reachable member have answered. Observers do
   * not count towards a majority, but the leader still reads from them, because an observer may
   * hold the only remaining copy of a record.
   */
  private void tryEndRead() {
    if (!isReading() || configuration.members().isEmpty()) {
      return;
    }
    hasAllClaims |= isCertainWith(peer -> true);
    if (isCertainWith(peer -> peer.hasSentAll)
        || (isMajority(voters(peer -> !peer.isUnread()), true) && !awaitsAnswer())) {
      // If this process has followed a leader, the cluster is not new. The earlier leader may since
      // have been removed from the configuration, and is therefore treated as a member that has not
      // answered.
      boolean isNewCluster =
          store.isEmpty() && !hasFollowed && (isFirstLeader || !anyPeer(Peer::isUnread));
      phase = hasAllClaims || isNewCluster ? Phase.COMPLETE : Phase.IN_DOUBT;
      announce();
    }
  }

  /** Returns whether this leader and the {@code counted} peers together must have every claim. */
  private boolean isCertainWith(Predicate<Peer> counted) {
    return isMajority(
            voters(counted.and(peer -> remembers(peer.memory))), remembers(store.memory()))
        || hasPreviousTerm(store.memory())
        || anyPeer(counted.and(peer -> hasPreviousTerm(peer.memory)));
  }

  private boolean awaitsAnswer() {
    return anyPeer(peer -> peer.isUnread() && !peer.isFailing());
  }

  private boolean anyPeer(Predicate<Peer> condition) {
    return peers.values().stream().anyMatch(condition);
  }

  /**
   * Returns whether a voter with the given {@code memory} counts towards the majority that the
   * initial read needs. Safety: a restarted voter may have lost a record that it confirmed earlier,
   * so the voter does not count until it has received all of a leader's records. In addition, two
   * majorities are certain to share a voter only if their configurations are at most one change
   * apart.
   */
  private boolean remembers(Memory memory) {
    return memory.configuration() > 0
        && Math.abs(memory.configuration() - configuration.id().version()) <= 1;
  }

  /**
   * Returns whether {@code memory} describes a store that contains every tick that was claimed in
   * the previous term. Only leaders write records, so such a store is up to date.
   */
  private boolean hasPreviousTerm(Memory memory) {
    return memory.completeTerm() > 0 && memory.completeTerm() == term - 1;
  }

  boolean isReading() {
    return phase == Phase.READING;
  }

  /**
   * Returns whether the read has ended, and an earlier leader may have started a tick that the
   * records lack. Returns false after {@link #recordDoubt}.
   */
  public boolean isInDoubt() {
    return phase == Phase.IN_DOUBT;
  }

  /**
   * If the records may be incomplete, writes the {@link JobRecord#DOUBT} record, which indicates
   * that any tick up to {@code gained} may have started. Later leaders rely on this leader's
   * records, so the uncertainty must be passed on to them, even for jobs that this leader has not
   * scheduled. Call this method before any other write.
   */
  public void recordDoubt(Instant gained) {
    hasPlanned = true;
    if (isInDoubt()) {
      write(JobRecord.of(JobRecord.DOUBT, "", gained, Optional.empty()), true);
      phase = Phase.COMPLETE;
      announce();
    }
  }

  boolean isPlanning() {
    return hasPlanned && phase == Phase.COMPLETE;
  }

  private boolean isComplete() {
    return phase == Phase.COMPLETE || phase == Phase.FLUSHING;
  }

  /**
   * Schedules a call to each peer after the phase or the configuration has changed. If the records
   * are complete, this method also updates the local store's {@link Memory}.
   */
  private void announce() {
    peers.values().forEach(peer -> peer.needsCall = true);
    if (isComplete()) {
      store.setMemory(new Memory(configuration.id().version(), term));
    }
  }

  // ---- writing

  /**
   * Writes a record, and returns the position of the write in the store. An {@code urgent} write is
   * sent to the voters at once.
   */
  public long write(JobRecord record, boolean urgent) {
    store.write(record, term);
    urgentPosition = urgent ? store.position() : urgentPosition;
    return store.position();
  }

  /**
   * Returns whether a majority of the voters has stored the records up to {@code position}.
   *
   * <p>Safety: the result says nothing about a record that has been written again since, because
   * that record has moved to a later position. So a pending claim must be withdrawn before its
   * job's record changes.
   */
  public boolean isCommitted(long position) {
    return isMajority(voters(peer -> peer.held >= position), true);
  }

  /**
   * Returns a number that changes whenever the initial read of the records makes progress, or a
   * majority confirms more records. Returns empty if neither the read nor an urgent write is
   * waiting for the voters.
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

  /**
   * Immediately sends all records, and marks them as final. The mark means that this leader will
   * not claim any more ticks in this term. The next leader can therefore rely on these records
   * after this leader has stopped. Returns true when a majority has confirmed the final records, or
   * when all remaining voters are failing.
   */
  public boolean flush() {
    urgentPosition = store.position();
    if (phase != Phase.FLUSHING) {
      phase = Phase.FLUSHING;
      announce();
      // A peer that failed earlier may have recovered, so each voter is called again.
      peers.values().stream()
          .filter(Peer::isFailing)
          .forEach(peer -> peer.state = PeerState.RETRYING);
    }
    return isMajority(voters(Peer::isFlushed), true) || !awaitsFlush();
  }

  /**
   * Returns whether a {@link #flush} confirmation is outstanding from any voter that is still
   * expected to reply.
   */
  public boolean awaitsFlush() {
    return voters(peer -> !peer.isFailing() && !peer.isFlushed()) > 0;
  }

  // ---- calls

  /**
   * Passes the calls that are due to {@code calls}, and returns the nanoseconds until the next call
   * is due.
   */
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

    /** Whether a message must be sent to the peer even if no record has changed. */
    private boolean needsCall;

    private long lastCallNanos;
    private long failingSinceNanos;

    /** The position in the peer's store up to which this leader has read the records. */
    private long read;

    /** The peer reports its {@link Memory} once it has sent every claim that this leader lacked. */
    private Memory memory = Memory.NONE;

    /** Whether the peer has sent all of its records. */
    private boolean hasSentAll;

    /** The position in this leader's store up to which the peer has confirmed the records. */
    private long held;

    /**
     * The incarnation in the latest reply, and so the process that {@link #held} describes. Empty
     * until the first reply.
     */
    private OptionalLong incarnation = OptionalLong.empty();

    Peer(ConfigurationMember member, long nowNanos) {
      this.member = member;
      addedNanos = nowNanos;
      lastCallNanos = nowNanos - REPORT_NANOS;
    }

    boolean isUnread() {
      return !hasSentAll;
    }

    boolean isFlushed() {
      return flush == Flush.CONFIRMED && held >= urgentPosition;
    }

    boolean isFailing() {
      return state == PeerState.FAILING;
    }

    long nanosUntilCall(long nowNanos) {
      boolean wanted = isReading() ? isUnread() : needsCall || held < store.position();
      if (inFlight || !wanted) {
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
      return new RecordCall(member.id(), isReading() ? nextRead() : nextAppend(), this);
    }

    private RecordMessage nextRead() {
      return RecordMessage.of(Kind.READ, term, read).with(Kind.READ, store.memory());
    }

    private RecordMessage nextAppend() {
      if (isFailing()) {
        return RecordMessage.of(Kind.APPEND, term, held);
      }
      RecordMessage append = store.changesAfter(held, Kind.APPEND, term);
      needsCall = append.through() < store.position() || incarnation.isEmpty();
      if (needsCall || !isComplete()) {
        return append;
      }
      boolean isFinal = phase == Phase.FLUSHING;
      flush = isFinal && flush == Flush.NOT_SENT ? Flush.SENT : flush;
      long completeTerm = isFinal ? term : 0;
      Memory complete = new Memory(configuration.id().version(), completeTerm);
      return append.with(Kind.APPEND, complete).withIncarnation(incarnation.getAsLong());
    }

    @Override
    public void onReply(RecordMessage reply, long nowNanos) {
      inFlight = false;
      // A peer that has confirmed records was following this leader, so its refusal is a failure.
      if (reply.kind() == Kind.NOT_FOLLOWING && held == 0 && nowNanos - addedNanos < REPORT_NANOS) {
        state = isFailing() ? state : PeerState.TOO_EARLY;
        needsCall = true;
      } else if (reply.term() != term) {
        fail(nowNanos);
      } else {
        switch (reply.kind()) {
          case SOME_RECORDS, LAST_RECORDS -> onRecords(reply);
          case APPENDED -> onAppended(reply);
          default -> fail(nowNanos);
        }
      }
    }

    private void onRecords(RecordMessage reply) {
      state = PeerState.RESPONSIVE;
      // Ignore records that arrive after the read has ended, because a merge could change a record
      // that this leader has already used to plan or claim a tick.
      if (isReading()) {
        reply.records().forEach(store::merge);
        read = reply.through();
        incarnation = OptionalLong.of(reply.incarnation());
        memory = reply.memory();
        hasSentAll = reply.kind() == Kind.LAST_RECORDS;
      }
    }

    private void onAppended(RecordMessage reply) {
      long position = Math.min(reply.through(), store.position());
      OptionalLong replier = OptionalLong.of(reply.incarnation());
      // A new process has ignored the Memory, which named the incarnation of its predecessor.
      boolean isNewProcess = !replier.equals(incarnation);
      needsCall |= isFailing() || isNewProcess;
      held = position;
      incarnation = replier;
      flush = flush == Flush.NOT_SENT || isNewProcess ? Flush.NOT_SENT : Flush.CONFIRMED;
      state = PeerState.RESPONSIVE;
    }

    @Override
    public void onFailure(long nowNanos) {
      boolean isFirst = state != PeerState.RETRYING && !isFailing();
      fail(nowNanos);
      state = isFirst ? PeerState.RETRYING : state;
    }

    private void fail(long nowNanos) {
      inFlight = false;
      failingSinceNanos = isFailing() ? failingSinceNanos : nowNanos;
      state = PeerState.FAILING;
      needsCall = true;
    }
  }
}
