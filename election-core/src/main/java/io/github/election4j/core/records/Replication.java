/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import io.github.election4j.core.records.RecordMessage.Kind;
import io.github.election4j.core.records.RecordMessage.Memory;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Replicates the job records for one member. On a follower, this class answers the leader's
 * requests. On the elected leader, it delegates to a {@link RecordLeader}. Nothing is sent until
 * some member of the cluster schedules a job. The caller reports each event, and then calls {@link
 * #update} and {@link #poll}. Not thread-safe.
 */
public final class Replication {

  private static final long PROBE_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long SWEEP_NANOS = TimeUnit.HOURS.toNanos(1);

  /**
   * How long after startup records are exempt from expiry, because a record's job may not be
   * registered yet.
   */
  private static final long STARTUP_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final RecordStore store;
  private final long incarnation;
  private Optional<RecordLeader> leader = Optional.empty();
  private boolean wanted;
  private boolean hasFollowed;

  /** See {@link #onBootstrapping}. */
  private volatile long bootstrapTerm = -1;

  /** This member's identity according to the latest configuration, or 0 if none is recorded. */
  private long identity;

  private boolean hasLeader;

  /** The term that {@link #held}, {@link #isCaughtUp} and {@link #probe} belong to. */
  private long term;

  /** The position in the leader's store up to which this follower has all records. */
  private long held;

  private boolean isCaughtUp;
  private Probe probe = new Probe();
  private long sweptNanos;
  private OptionalLong startNanos = OptionalLong.empty();

  /** {@code incarnation} is positive, and differs from that of this member's earlier processes. */
  public Replication(RecordStore store, long incarnation) {
    this.incarnation = incarnation;
    this.store = store;
  }

  /**
   * Reports that job records must be replicated, because this member has scheduled a job, or has
   * become the active leader and started its {@code Timetable}.
   */
  public void onNeeded() {
    wanted = true;
  }

  /**
   * Reports that the cluster has had no active leader before {@code currentTerm}, so no tick can
   * have started. May be called from any thread.
   */
  public void onBootstrapping(long currentTerm) {
    bootstrapTerm = currentTerm;
  }

  public void onPeerRestarted(String id) {
    leader.ifPresent(own -> own.onRestarted(id));
  }

  /**
   * Returns the {@link RecordLeader} if this member is the elected leader and has finished reading
   * the other members' records.
   */
  public Optional<RecordLeader> writer() {
    return leader.filter(own -> !own.isReading());
  }

  /** Returns {@link RecordLeader#progress}, or empty if this member is not the elected leader. */
  public OptionalLong progress() {
    return leader.map(RecordLeader::progress).orElse(OptionalLong.empty());
  }

  /**
   * Returns whether this member is a follower and has received all of the current leader's records.
   */
  public boolean isCaughtUp() {
    return hasLeader && isCaughtUp;
  }

  /** Asks the leader again how far its records go. {@link #isConfirmed} gives the result. */
  public void askLeader() {
    probe = new Probe();
  }

  /**
   * Returns whether an active leader has replied since {@link #askLeader}, and this follower has
   * every record that the leader had then.
   */
  public boolean isConfirmed() {
    return held >= probe.position;
  }

  /**
   * Applies the current term, leader and configuration, and periodically removes outdated records.
   */
  public void update(Members members, long nowNanos, Instant wall) {
    // Safety: a new identity means that this replica has joined another cluster. Reset the Memory,
    // because similar configuration versions in two different clusters do not imply a common voter.
    if (identity != 0 && identity != members.identityOf(members.self())) {
      store.setMemory(Memory.NONE);
    }
    identity = members.identityOf(members.self());
    hasLeader = members.leader().isPresent();
    if (members.term() != term) {
      term = members.term();
      held = 0;
      isCaughtUp = false;
      probe = new Probe();
      endLeadership();
      sweptNanos = nowNanos - SWEEP_NANOS;
    }
    if (hasLeader && nowNanos - sweptNanos >= SWEEP_NANOS) {
      startNanos = OptionalLong.of(startNanos.orElse(nowNanos));
      store.removeOutdated(
          term, nowNanos - startNanos.getAsLong() < STARTUP_NANOS ? Instant.EPOCH : wall);
      sweptNanos = nowNanos;
    }
    if (!members.isLedBy(members.self())) {
      hasFollowed |= hasLeader;
      endLeadership();
    } else if (leader.isEmpty() && (wanted || !store.isEmpty())) {
      leader =
          Optional.of(
              new RecordLeader(store, hasFollowed, term == bootstrapTerm, members.self(), term));
    }
    leader.ifPresent(own -> own.update(members.configuration(), nowNanos));
  }

  private void endLeadership() {
    leader.ifPresent(RecordLeader::end);
    leader = Optional.empty();
  }

  /**
   * Answers a request from {@code sender}. {@link #update} must have been called with the same
   * {@code members}.
   */
  public RecordMessage answer(String sender, RecordMessage request, Members members) {
    if (request.kind() == Kind.PROBE) {
      wanted |= members.configuration().names(sender);
      boolean isPlanning =
          request.term() == term && leader.filter(RecordLeader::isPlanning).isPresent();
      return RecordMessage.of(
          isPlanning ? Kind.PROBE : Kind.NOT_FOLLOWING, request.term(), store.position());
    }
    // Safety: terms only increase. So a member that has answered a new leader's READ rejects every
    // APPEND from an earlier leader. Otherwise the earlier leader could start a tick that is
    // missing from the new leader's records. A READ is accepted before the new leader's first
    // heartbeat, because a previous leader that is shutting down may never receive that heartbeat.
    boolean mayAsk =
        request.kind() == Kind.READ
            ? members.configuration().names(sender)
            : members.isLedBy(sender);
    if (request.term() != term || !mayAsk) {
      return RecordMessage.of(Kind.NOT_FOLLOWING, request.term(), 0);
    }
    probe.answered = true;
    RecordMessage reply = request.kind() == Kind.APPEND ? append(request) : read(request);
    return reply.withIncarnation(incarnation);
  }

  private RecordMessage read(RecordMessage request) {
    RecordMessage some = store.changesAfter(request.after(), Kind.SOME_RECORDS, term);
    if (some.through() == store.position()) {
      return some.with(Kind.LAST_RECORDS, store.memory());
    }
    // Safety: a reply with a Memory can make the leader certain, so the leader must not need any of
    // the remaining records. The leader has every claim up to the request's completeTerm.
    return store.hasLaterTerm(some.through(), request.memory().completeTerm())
        ? some
        : some.with(Kind.SOME_RECORDS, store.memory());
  }

  private RecordMessage append(RecordMessage request) {
    request.records().forEach(store::merge);
    // If request.after() is greater than held, some earlier records are missing, so the range is
    // not confirmed. This happens if this process has restarted since the leader sent the earlier
    // records.
    if (request.after() <= held) {
      held = Math.max(held, request.through());
      long version = request.memory().configuration();
      // Safety: a transport may deliver a message for an earlier process again. That process may
      // have confirmed later claims, so the message proves nothing about this process's memory.
      if (version > 0 && request.incarnation() == incarnation) {
        // A late duplicate must not make the memory look older.
        version = isCaughtUp ? Math.max(version, store.memory().configuration()) : version;
        isCaughtUp = true;
        store.setMemory(
            new Memory(
                version, Math.max(store.memory().completeTerm(), request.memory().completeTerm())));
      }
    }
    return RecordMessage.of(Kind.APPENDED, term, held);
  }

  /**
   * Stores an update to a job's record, such as the end of a run, after this member has stopped
   * leading in {@code ledTerm}. A later leader's record of the same job takes precedence.
   */
  public void writeLate(JobRecord record, long ledTerm) {
    store.write(record, ledTerm);
  }

  /**
   * Passes the calls that are due to {@code calls}, and returns the nanoseconds until the next call
   * is due.
   */
  public long poll(Members members, long nowNanos, Consumer<RecordCall> calls) {
    if (leader.isPresent()) {
      return leader.get().poll(nowNanos, calls);
    }
    if (members.leader().isEmpty()
        || probe.answered
        || probe.inFlight
        || (!wanted && store.isEmpty())) {
      return Long.MAX_VALUE;
    }
    long untilNanos =
        probe.failedNanos.isEmpty()
            ? 0
            : PROBE_RETRY_NANOS - (nowNanos - probe.failedNanos.getAsLong());
    if (untilNanos > 0) {
      return untilNanos;
    }
    probe.inFlight = true;
    calls.accept(
        new RecordCall(members.leader().get(), RecordMessage.of(Kind.PROBE, term, 0), probe));
    return Long.MAX_VALUE;
  }

  /**
   * Asks the leader of one term to replicate the records, because a leader sends none until they
   * are needed.
   */
  private static final class Probe implements RecordCall.Receiver {

    private boolean inFlight;
    private boolean answered;
    private long position = Long.MAX_VALUE;
    private OptionalLong failedNanos = OptionalLong.empty();

    @Override
    public void onReply(RecordMessage reply, long nowNanos) {
      position = reply.kind() == Kind.PROBE ? reply.through() : position;
      answered = true;
    }

    @Override
    public void onFailure(long nowNanos) {
      inFlight = false;
      failedNanos = OptionalLong.of(nowNanos);
    }
  }
}
