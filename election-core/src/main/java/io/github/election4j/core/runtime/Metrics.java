/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionCounters.Absence;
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
import io.github.election4j.ElectionEvent.RoleChanged;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Effect.HandOverOutcome;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.Observation;
import io.github.election4j.spi.Observation.Activity;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells what happens to a member, and counts it. When a leadership ends, first the view says so,
 * then its tasks are interrupted, then listeners are told. Nothing waits for any of them. A
 * heartbeat in time costs a few comparisons here, and neither a lock nor an allocation.
 */
final class Metrics {

  /** A heartbeat is late if twice the interval has passed since the one before. */
  private static final int LATE_INTERVALS = 2;

  private static final long NO_TERM = -1;

  private final PublishedView views;
  private final TaskTracker tasks;
  private final EventDispatcher observers;
  private final MemberLog log;
  private final long intervalNanos;
  private final LatencyWarnings latency;
  private final Clock clocks;

  // The counters. Maps without locks, in the order of the kinds.

  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong won = new AtomicLong();
  private final Map<Defeat, Long> defeats = new ConcurrentSkipListMap<>();
  private final AtomicLong votes = new AtomicLong();
  private final Map<Verdict, Long> refusedVotes = new ConcurrentSkipListMap<>();
  private final AtomicLong preVotes = new AtomicLong();
  private final Map<Verdict, Long> refusedPreVotes = new ConcurrentSkipListMap<>();
  private final Map<Gain, Long> gains = new ConcurrentSkipListMap<>();
  private final Map<Loss, Long> losses = new ConcurrentSkipListMap<>();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();

  /** Heartbeats that were sent again and answered again. */
  private final AtomicLong repeated = new AtomicLong();

  private final AtomicLong late = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final Map<Evidence, Long> evidence = new ConcurrentSkipListMap<>();
  private final Map<Refusal, Long> refusedRequests = new ConcurrentSkipListMap<>();
  private final Map<Refusal, Long> refusedReplies = new ConcurrentSkipListMap<>();
  private volatile Leaderless leaderless = new Leaderless(true, System.nanoTime(), 0, 0);

  // Used within steps alone.

  /** The term of the leadership whose gain was told and whose loss was not. */
  private OptionalLong gained = OptionalLong.empty();

  /** When the latest event of a step happened. */
  private Instant latest = Instant.EPOCH;

  private boolean stopped;
  private OptionalLong campaignSince = OptionalLong.empty();
  private OptionalLong handOverSince = OptionalLong.empty();

  /** Whether this member has begun an election that has not ended. */
  private boolean candidate;

  private Gain chance = Gain.NO_LEADER;

  /** Written by one thread at a time, mostly. */
  private volatile long heardTerm = NO_TERM;

  private volatile long heardNanos = System.nanoTime();

  Metrics(
      PublishedView views,
      TaskTracker tasks,
      EventDispatcher observers,
      MemberLog log,
      Duration heartbeatInterval,
      LatencyWarnings latency,
      Clock clocks) {
    this.clocks = clocks;
    this.views = views;
    this.tasks = tasks;
    this.observers = observers;
    this.log = log;
    intervalNanos = heartbeatInterval.toNanos();
    this.latency = latency;
  }

  private static <K> void count(Map<K, Long> counts, K kind) {
    var unused = counts.merge(kind, 1L, Long::sum);
  }

  // ---- within steps

  void publish(NodeView view) {
    if (views.publish(view)
        && gained.isPresent()
        && !PublishedView.isTenure(view, gained.getAsLong())) {
      tasks.interrupt();
    }
  }

  /** Tells an event of a step, which found this lease at this moment. */
  void announce(Effect.Announce told, Lease before, long stepNanos) {
    announce(momentOf(told.event(), before, stepNanos), told.event(), told.cause());
  }

  /**
   * When something happened that a step tells: at the step, however late it is told, so that no
   * gain looks later than its loss. A lease ends by itself: a process that stood still meanwhile
   * notices it later.
   */
  private Instant momentOf(ElectionEvent event, Lease before, long stepNanos) {
    boolean endedBefore =
        event instanceof ElectionEvent.LeadershipLost
            && before.held()
            && before.untilNanos() - stepNanos < 0;
    Instant moment = clocks.instantOf(endedBefore ? before.untilNanos() : stepNanos);
    // Readings differ by microseconds; events that are told one after the other keep their order.
    boolean imprecise =
        moment.isBefore(latest) && moment.plusNanos(Clock.LONGEST_READING_NANOS).isAfter(latest);
    latest = imprecise ? latest : moment;
    return latest;
  }

  /**
   * Tells an event. Exactly one loss follows each gain, also if the store fails in between and the
   * machine cannot report the loss.
   */
  void announce(Instant at, ElectionEvent event, Cause cause) {
    if (stopped) {
      return;
    }
    switch (event) {
      case ElectionEvent.LeadershipGained begun -> {
        lose(at, Cause.OVERTAKEN, "another leadership began");
        gained = OptionalLong.of(begun.term());
        tasks.begin(views.leadership(begun.term()));
        tell(at, begun, cause, () -> {});
      }
      case ElectionEvent.LeadershipLost lost -> lose(at, cause, lost.reason());
      case ElectionEvent.Stopped last -> {
        lose(
            at,
            last.failure().isPresent() ? Cause.FAILED : Cause.CLOSED,
            last.failure().orElse("it was closed"));
        stopped = true;
        tasks.close();
        tell(at, last, cause, () -> {});
      }
      default -> tell(at, event, cause, () -> {});
    }
  }

  private void lose(Instant at, Cause cause, String reason) {
    if (gained.isPresent()) {
      long term = gained.getAsLong();
      gained = OptionalLong.empty();
      tasks.interrupt();
      tell(
          at,
          new ElectionEvent.LeadershipLost(term, reason),
          cause,
          () -> tasks.awaitInterrupts(term));
    }
  }

  private void tell(Instant at, ElectionEvent event, Cause cause, Runnable beforehand) {
    count(event, cause);
    observers.dispatch(at, event, beforehand);
    OperatorMessages.write(log.in(event.term()), event);
  }

  /** The machine gave the cause of an event. */
  private void count(ElectionEvent event, Cause cause) {
    switch (event) {
      case RoleChanged changed -> changed(changed, cause);
      case ElectionEvent.LeaderElected elected ->
          leaderless = leaderless.noted(elected.leader().isEmpty(), System.nanoTime());
      case ElectionEvent.LeadershipGained ignored -> count(gains, chance);
      case ElectionEvent.LeadershipLost ignored ->
          count(losses, kindOf(cause, Loss.class, Loss.HANDED_OVER));
      case ElectionEvent.Stopped ignored -> {
        leaderless = leaderless.noted(false, System.nanoTime());
        if (candidate) {
          // A member that ends without its machine tells of no other role.
          count(defeats, Defeat.INTERRUPTED);
        }
      }
      default -> {}
    }
  }

  private void changed(RoleChanged changed, Cause cause) {
    boolean leads = changed.to() == Role.LEADER;
    if (changed.from() == Role.CANDIDATE) {
      if (leads) {
        won.incrementAndGet();
      } else {
        count(defeats, kindOf(cause, Defeat.class, Defeat.INTERRUPTED));
      }
    }
    candidate = changed.to() == Role.CANDIDATE;
    if (candidate) {
      begun.incrementAndGet();
      chance = cause == Cause.CONSENT ? Gain.HANDED_OVER : Gain.NO_LEADER;
    }
    // A campaign goes from the first pre-vote to victory or defeat, through all terms between.
    boolean campaigns = candidate || changed.to() == Role.PRE_CANDIDATE;
    if (campaigns && campaignSince.isEmpty()) {
      campaignSince = OptionalLong.of(System.nanoTime());
      observers.dispatch(new Observation.Begun(changed.term(), Activity.CAMPAIGN));
    } else if (!campaigns && campaignSince.isPresent()) {
      observers.dispatch(
          new Observation.CampaignEnded(
              changed.term(), leads, changed.reason(), since(campaignSince)));
      campaignSince = OptionalLong.empty();
    }
  }

  /** The kind that has the name of the cause. */
  private static <K extends Enum<K>> K kindOf(Cause cause, Class<K> kinds, K otherwise) {
    return EnumSet.allOf(kinds).stream()
        .filter(kind -> kind.name().equals(cause.name()))
        .findFirst()
        .orElse(otherwise);
  }

  /** This leader has given up its lease, so that a successor can be active. */
  void handOverBegun(long term) {
    handOverSince = OptionalLong.of(System.nanoTime());
    observers.dispatch(new Observation.Begun(term, Activity.HAND_OVER));
  }

  /** The hand-over has ended, or could not begin. */
  void handOverEnded(Effect.HandOverEnded ended) {
    boolean released = ended.outcome() == HandOverOutcome.RELEASED;
    observers.dispatch(
        new Observation.HandOverEnded(term(), released, ended.detail(), since(handOverSince)));
    handOverSince = OptionalLong.empty();
  }

  void writeBegun() {
    observers.dispatch(new Observation.Begun(term(), Activity.WRITE));
  }

  /** A request of a peer was answered; it had come at a moment of the monotonic clock. */
  void answered(PeerRequest request, String origin, Verdict verdict, long cameNanos) {
    boolean granted = verdict == Verdict.GRANTED;
    if (request instanceof Heartbeat heartbeat && granted) {
      heard(heartbeat, cameNanos);
    } else if (request instanceof PeerRequest.VoteRequest) {
      countVote(verdict, votes, refusedVotes);
    } else if (request instanceof PeerRequest.PreVoteRequest) {
      countVote(verdict, preVotes, refusedPreVotes);
    }
    if (!granted) {
      refusalBy(verdict).ifPresent(refusal -> count(refusedRequests, refusal));
      tellOfRefusal(request, origin, Optional.of(verdict));
    }
  }

  private static void countVote(Verdict verdict, AtomicLong granted, Map<Verdict, Long> refused) {
    if (verdict == Verdict.GRANTED) {
      granted.incrementAndGet();
    } else {
      count(refused, verdict);
    }
  }

  /** The heartbeat that was heard last was repeated. */
  void heardAgain(Heartbeat heartbeat, long nanos) {
    if (nanos - heardNanos > LATE_INTERVALS * intervalNanos) {
      heard(heartbeat, nanos);
    } else {
      heardNanos = nanos;
    }
  }

  /** When a leader was heard last, or else when this member started. For any thread. */
  long heardNanos() {
    return heardNanos;
  }

  private void heard(Heartbeat heartbeat, long nanos) {
    long term = heartbeat.header().term();
    long lateNanos = heardLateBy(term, nanos);
    if (lateNanos > 0) {
      observers.dispatch(
          new Observation.HeartbeatLate(
              term, heartbeat.header().sender().id(), Duration.ofNanos(lateNanos)));
    }
  }

  /**
   * How much later than an interval after the one before a heartbeat came; 0 if it is not late, or
   * the first of its leader.
   */
  long heardLateBy(long term, long nanos) {
    long gap = nanos - heardNanos;
    boolean late = term == heardTerm && gap > LATE_INTERVALS * intervalNanos;
    heardTerm = term;
    heardNanos = nanos;
    return late ? gap - intervalNanos : 0;
  }

  /** Members refuse each other every day for other reasons, which are not counted. */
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

  void refusedReply(Refusal refusal) {
    count(refusedReplies, refusal);
  }

  // ---- on any thread

  void writeEnded(boolean durable, long tookNanos) {
    observers.dispatch(new Observation.WriteEnded(term(), durable, Duration.ofNanos(tookNanos)));
  }

  /** A request came from another speaker than it names, so the machine did not see it. */
  void refusedSpeaker(PeerRequest request, String origin) {
    count(refusedRequests, Refusal.OTHER_SPEAKER);
    tellOfRefusal(request, origin, Optional.empty());
  }

  private void tellOfRefusal(PeerRequest request, String origin, Optional<Verdict> verdict) {
    if (observers.areThere()) {
      observers.dispatch(
          new Observation.RequestRefused(term(), request.header().sender().id(), origin, verdict));
    }
  }

  void asked(PeerRequest request) {
    if (request instanceof Heartbeat) {
      sent.incrementAndGet();
    }
  }

  void answeredBy(String peer, PeerRequest request, long tookNanos) {
    if (request instanceof Heartbeat) {
      answered.incrementAndGet();
      if (!latency.isTolerated(tookNanos)) {
        answeredLate(peer, tookNanos);
      }
    }
  }

  /** Counts a repetition; returns whether its answer came in time. */
  boolean answeredAgain(long tookNanos) {
    repeated.incrementAndGet();
    return latency.isTolerated(tookNanos);
  }

  void answeredLate(String peer, long tookNanos) {
    latency.onReplyLate(peer, tookNanos);
    late.incrementAndGet();
    observers.dispatch(new Observation.AnswerLate(term(), peer, Duration.ofNanos(tookNanos)));
  }

  void notAnswered(PeerRequest request) {
    if (request instanceof Heartbeat) {
      failed.incrementAndGet();
    }
  }

  void suspected(Evidence seen) {
    count(evidence, seen);
  }

  private long term() {
    return views.current().term();
  }

  private static Duration since(OptionalLong nanos) {
    return nanos.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(System.nanoTime() - nanos.getAsLong());
  }

  // ---- the counters for readers

  ElectionCounters counters(Map<String, Long> transport, Writes writes, Events events) {
    long again = repeated.get();
    return new ElectionCounters(
        new Elections(
            begun.get(),
            won.get(),
            defeats,
            new Answers(votes.get(), refusedVotes),
            new Answers(preVotes.get(), refusedPreVotes)),
        new Leaderships(gains, losses, leaderless.soFar(System.nanoTime())),
        new Heartbeats(sent.get() + again, answered.get() + again, late.get(), failed.get()),
        new Messages(refusedRequests, refusedReplies, evidence, transport),
        writes,
        events);
  }

  /**
   * The time without a known leader: whether there is none now and since when, and the longest and
   * the total time that is over. It allocates only when a leader comes or goes.
   */
  record Leaderless(boolean now, long sinceNanos, long longestNanos, long totalNanos) {

    Leaderless noted(boolean missing, long nanos) {
      if (missing == now) {
        return this;
      }
      long length = lengthNanos(nanos);
      return new Leaderless(missing, nanos, Math.max(longestNanos, length), totalNanos + length);
    }

    private long lengthNanos(long nanos) {
      return now ? Math.max(0, nanos - sinceNanos) : 0;
    }

    Absence soFar(long nanos) {
      long length = lengthNanos(nanos);
      return new Absence(
          Duration.ofNanos(length),
          Duration.ofNanos(Math.max(longestNanos, length)),
          Duration.ofNanos(totalNanos + length));
    }
  }

  /** Each number by the name that operators read, in this order; times are in microseconds. */
  static Map<String, Long> told(ElectionCounters all) {
    Map<String, Long> told = new LinkedHashMap<>();
    tell(told, "elections-begun", all.elections().begun());
    tell(told, "elections-won", all.elections().won());
    tell(told, "elections-lost", all.elections().lost());
    tell(told, "votes-granted", all.elections().votes().granted());
    tell(told, "votes-refused", all.elections().votes().refused());
    tell(told, "pre-votes-granted", all.elections().preVotes().granted());
    tell(told, "pre-votes-refused", all.elections().preVotes().refused());
    tell(told, "leaderships-gained", all.leaderships().gained());
    tell(told, "leaderships-lost", all.leaderships().lost());
    tell(told, "without-leader-now", all.leaderships().absence().now());
    tell(told, "without-leader-longest", all.leaderships().absence().longest());
    tell(told, "without-leader-total", all.leaderships().absence().total());
    tell(told, "heartbeats-sent", all.heartbeats().sent());
    tell(told, "heartbeats-answered", all.heartbeats().answered());
    tell(told, "heartbeats-late", all.heartbeats().late());
    tell(told, "heartbeats-failed", all.heartbeats().failed());
    tell(told, "writes", all.writes().count());
    tell(told, "writes-mean", all.writes().mean());
    tell(told, "writes-worst", all.writes().worst());
    tell(told, "events-waiting", all.events().waiting());
    tell(told, "events-left-out", all.events().leftOut());
    tell(told, "evidence", all.messages().evidence());
    tell(told, "refused", all.messages().refusedRequests());
    tell(told, "refused-replies", all.messages().refusedReplies());
    // A transport of the user may use any names and numbers.
    all.messages()
        .transport()
        .forEach(
            (name, number) -> {
              if (told.size() < WireLimits.MAX_COUNTERS && WireLimits.isName(name) && number >= 0) {
                long unused = told.merge(name, number, (ours, theirs) -> ours);
              }
            });
    return told;
  }

  private static void tell(Map<String, Long> told, String name, Duration time) {
    told.put(name + "-micros", time.toNanos() / 1_000);
  }

  private static void tell(Map<String, Long> told, String name, long number) {
    told.put(name, number);
  }

  private static void tell(
      Map<String, Long> told, String name, Map<? extends Enum<?>, Long> kinds) {
    kinds.forEach(
        (kind, number) ->
            told.put(name + "-" + kind.name().toLowerCase(Locale.ROOT).replace('_', '-'), number));
  }
}
