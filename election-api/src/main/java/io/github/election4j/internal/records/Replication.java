/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import io.github.election4j.internal.records.RecordMessage.Kind;
import io.github.election4j.internal.records.RecordMessage.Memory;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One member's part in keeping the records: as a follower it answers its leader, and as the elected
 * leader it has a {@link RecordLeader}. It sends nothing until a member has a job. The caller
 * reports what happens, and then calls {@link #update} and {@link #poll}. Not thread-safe.
 */
public final class Replication {

  private static final long PROBE_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long SWEEP_NANOS = TimeUnit.HOURS.toNanos(1);

  /** No record expires so soon after the start, because its job may not be registered yet. */
  private static final long STARTUP_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final RecordStore store;
  private final LegacyMembers legacy;
  private Optional<RecordLeader> leader = Optional.empty();
  private boolean wanted;
  private boolean hasFollowed;

  /** This member's identity in its latest configuration, or 0. */
  private long identity;

  private boolean hasLeader;

  /** The term that {@link #held}, {@link #isCaughtUp} and {@link #probe} belong to. */
  private long term;

  /** The position in the leader's store up to which this follower has all records. */
  private long held;

  private boolean isCaughtUp;
  private Probe probe = new Probe(0);
  private long sweptNanos;
  private OptionalLong startNanos = OptionalLong.empty();

  public Replication(RecordStore store, LegacyMembers legacy) {
    this.store = store;
    this.legacy = legacy;
  }

  /** This member has a job or leads a timetable, so the cluster needs records. */
  public void onNeeded() {
    wanted = true;
  }

  public void onPeerRestarted(String id) {
    leader.ifPresent(own -> own.onRestarted(id));
  }

  /** Present while this member is the elected leader, and its read has ended. */
  public Optional<RecordLeader> writer() {
    return leader.filter(own -> !own.isReading());
  }

  /** As {@link RecordLeader#progress}; empty unless this member is the elected leader. */
  public OptionalLong progress() {
    return leader.map(RecordLeader::progress).orElse(OptionalLong.empty());
  }

  /** Whether this member follows a leader that has sent it all records. */
  public boolean isCaughtUp() {
    return hasLeader && isCaughtUp;
  }

  /** Takes the present state of the cluster. */
  public void update(Members members, long nowNanos, Instant wall) {
    // Safety: a replica enters another cluster with another identity. The versions of two clusters'
    // configurations say nothing about a common voter.
    if (identity != 0 && identity != members.identityOf(members.self())) {
      store.setMemory(Memory.NONE);
    }
    identity = members.identityOf(members.self());
    hasLeader = members.leader().isPresent();
    if (members.term() != term) {
      term = members.term();
      held = 0;
      isCaughtUp = false;
      probe = new Probe(term);
      leader = Optional.empty();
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
      leader = Optional.empty();
    } else if (leader.isEmpty() && (wanted || !store.isEmpty())) {
      leader = Optional.of(new RecordLeader(store, legacy, hasFollowed, members.self(), term));
    }
    leader.ifPresent(own -> own.update(members.configuration(), nowNanos));
  }

  /**
   * Answers a request of {@code sender}. {@link #update} must have had the same {@code members}.
   */
  public RecordMessage answer(String sender, RecordMessage request, Members members) {
    if (request.kind() == Kind.PROBE) {
      wanted |= members.configuration().names(sender);
      return RecordMessage.of(Kind.PROBE, request.term(), 0);
    }
    // Safety: terms only rise. So a member that has answered a read confirms no later append of an
    // earlier leader, which could then start a tick that the reader has not seen.
    // A read need not wait for the first heartbeat, which a closing predecessor may never get.
    boolean mayAsk =
        request.kind() == Kind.READ
            ? members.configuration().names(sender)
            : members.isLedBy(sender);
    if (request.term() != term || !mayAsk) {
      return RecordMessage.of(Kind.NOT_FOLLOWING, request.term(), 0);
    }
    probe.answered = true;
    if (request.kind() == Kind.APPEND) {
      return append(request);
    }
    RecordMessage some = store.changesAfter(request.after(), Kind.SOME_RECORDS, term);
    return some.through() < store.position() ? some : some.with(Kind.LAST_RECORDS, store.memory());
  }

  private RecordMessage append(RecordMessage request) {
    request.records().forEach(store::merge);
    // A range that begins later leaves a gap, because this process has started since.
    if (request.after() <= held) {
      held = Math.max(held, request.through());
      long version = request.memory().configuration();
      if (version > 0) {
        isCaughtUp = true;
        store.setMemory(
            new Memory(
                version, Math.max(store.memory().completeTerm(), request.memory().completeTerm())));
      }
    }
    return RecordMessage.of(Kind.APPENDED, term, held);
  }

  /** Ends a run of a leadership that is over. A later leader's record of that job prevails. */
  public void writeLate(JobRecord record, long ledTerm) {
    store.write(record, ledTerm);
  }

  /** Passes on the calls that are due, and returns the time until the next one. */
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

  /** Finds out whether the leader of one term keeps records. Its silence would not tell. */
  private final class Probe implements RecordCall.Receiver {

    private final long leaderTerm;
    private boolean inFlight;
    private boolean answered;
    private OptionalLong failedNanos = OptionalLong.empty();

    Probe(long leaderTerm) {
      this.leaderTerm = leaderTerm;
    }

    @Override
    public void onReply(RecordMessage reply, long nowNanos) {
      answered = true;
    }

    @Override
    public void onFailure(long nowNanos) {
      inFlight = false;
      failedNanos = OptionalLong.of(nowNanos);
    }

    @Override
    public void onUnsupported() {
      answered = true;
      legacy.onLegacyLeader(leaderTerm);
    }
  }
}
