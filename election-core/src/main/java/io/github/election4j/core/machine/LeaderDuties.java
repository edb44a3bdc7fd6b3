/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.core.machine.Acknowledgements.Answer;
import io.github.election4j.core.machine.Acknowledgements.SentRound;
import io.github.election4j.core.machine.Input.AnsweredAgain.Beat;
import io.github.election4j.core.machine.RoleState.Candidate;
import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.RequestHeader;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The work of a leader: it sends heartbeats, and renews its lease while a quorum answers (Raft 5.2;
 * design, section 4).
 */
final class LeaderDuties {

  /** After a repetition has ended, rounds are apart by at least this part of the interval. */
  private static final int SOONEST_PART = 4;

  private final Node node;
  private final StepDown stepDown;
  private final Founders founders;

  LeaderDuties(Node node, StepDown stepDown, Founders founders) {
    this.node = node;
    this.stepDown = stepDown;
    this.founders = founders;
  }

  /**
   * Begins to lead after a won election. It writes the configuration again under the new term, so
   * that holders of an older one can no longer win (design, section 5 rule 3).
   */
  void begin(Candidate candidate, long nowNanos) {
    Invariants.check(
        node.isBallotDurable(), "a vote of term %d counts that is not durable", node.term());
    long activeFrom =
        node.settings.activation() == Activation.WHEN_ELECTED
            ? nowNanos
            : candidate.activeFromNanos();
    Tenure tenure =
        new Tenure(
            new Tenure.Start(nowNanos, activeFrom, candidate.activeFromNanos()),
            nowNanos,
            Tenure.Stage.ELECTED);
    String voters = String.join(", ", candidate.round().granted());
    node.durable.configure(underNewTerm());
    node.become(
        new Leader(
            votesAsAnswers(candidate, nowNanos),
            tenure,
            HandOverProgress.NONE,
            node.inheritedChange()),
        Cause.ELECTED,
        "it won the election of term " + node.term() + " with the votes of " + voters);
    node.know(LeaderContact.heard(node.term(), node.sender(), nowNanos));
    node.announceLeader();
    sendHeartbeats(nowNanos);
    renewLease(nowNanos);
  }

  private Configuration underNewTerm() {
    Configuration current = node.configuration();
    return current
        .withId(new ConfigurationId(node.term(), current.id().version()))
        .mapMembers(
            member ->
                member.id().equals(node.self)
                    ? node.withDeclaredPriority(member).withIdentity(node.sender().identity())
                    : member);
  }

  /** A granted vote is a promise, too. So the election itself gives the first lease. */
  private Acknowledgements votesAsAnswers(Candidate candidate, long nowNanos) {
    Round votes = candidate.round();
    SentRound round = new SentRound(votes.number(), votes.sentAtNanos());
    List<Answer> answers =
        votes.granted().stream()
            .sorted()
            .map(voter -> new Answer(voter, round, nowNanos, ConfigurationId.NONE, nowNanos))
            .toList();
    return new Acknowledgements(List.of(round), round.number(), answers, nowNanos, Set.of());
  }

  // ---- heartbeats

  /** Sends the next round to all members. The time is read before any byte is sent. */
  void sendHeartbeats(long nowNanos) {
    Leader leading = leading();
    node.forgetLongPromises(nowNanos);
    RequestHeader header = node.header(node.nextRound());
    node.remain(
        leading.with(
            leading
                .rounds()
                .sending(
                    header.round(),
                    nowNanos,
                    node.settings.promiseNanos(),
                    nowNanos + node.settings.timing().heartbeatNanos())));
    Heartbeat heartbeat =
        new Heartbeat(
            header, node.settings.promiseNanos(), node.configuration().id(), Optional.empty());
    Set<String> leaving = leaving(leading, nowNanos);
    if (leaving.isEmpty()) {
      for (ConfigurationMember member : node.configuration().members()) {
        send(heartbeat, member.id(), leading);
      }
    } else {
      Set<String> all = new TreeSet<>(leaving);
      node.configuration().members().forEach(member -> all.add(member.id()));
      all.forEach(peer -> send(heartbeat, peer, leading));
    }
  }

  /** Removed members, and members of an unconfirmed change, which still get heartbeats. */
  private static Set<String> leaving(Leader leading, long nowNanos) {
    Change change = leading.change();
    boolean farewell = !Moments.isDue(change.farewell().untilNanos(), nowNanos);
    if (change.previous().isEmpty() && !farewell) {
      return Set.of();
    }
    Set<String> leaving = new HashSet<>(farewell ? change.farewell().members() : Set.of());
    change
        .previous()
        .ifPresent(before -> before.members().forEach(member -> leaving.add(member.id())));
    return leaving;
  }

  /** Sends the configuration, too, if the peer does not have it. */
  private void send(Heartbeat heartbeat, String peer, Leader leading) {
    if (peer.equals(node.self)) {
      return;
    }
    boolean holdsIt = leading.rounds().isHeldBy(peer, heartbeat.configurationId());
    node.tell(new Effect.Call(peer, holdsIt ? heartbeat : withConfiguration(heartbeat), 0));
  }

  private Heartbeat withConfiguration(Heartbeat heartbeat) {
    return new Heartbeat(
        heartbeat.header(),
        heartbeat.promiseNanos(),
        heartbeat.configurationId(),
        Optional.of(node.configuration()));
  }

  /** Takes an answer. Refusals and answers to old rounds give no lease. */
  void onAnswer(HeartbeatReply reply, long nowNanos) {
    Leader leading = leading();
    Optional<SentRound> round = leading.rounds().sentRound(reply.header().round());
    if (!reply.granted() || round.isEmpty()) {
      return;
    }
    String peer = reply.header().sender().id();
    long gap = node.settings.timing().minElectionNanos();
    Answer answer =
        new Answer(
            peer,
            round.get(),
            nowNanos,
            reply.configurationId(),
            leading.rounds().steadySinceNanos(peer, gap, nowNanos));
    node.remain(leading.with(leading.rounds().withAnswer(answer)));
    renewLease(nowNanos);
  }

  /**
   * Takes answers that peers have given again. Each counts from the moment at which the heartbeat
   * was sent again.
   */
  void onAnswersAgain(Map<String, Beat> beats, long nowNanos) {
    if (!(node.role() instanceof Leader leading)) {
      return;
    }
    long latest = leading.rounds().sent().getLast().sentAtNanos();
    for (Beat beat : beats.values()) {
      latest = Moments.later(latest, beat.sentNanos());
    }
    node.remain(
        leading.with(
            leading
                .rounds()
                .answeredAgain(beats, node.settings.timing().minElectionNanos())
                .sending(
                    node.nextRound(),
                    latest,
                    node.settings.promiseNanos(),
                    leading.rounds().heartbeatDueNanos())));
    renewLease(nowNanos);
  }

  // ---- lease

  /** Steps down before anything else in this step if the lease is over (check-quorum). */
  void endIfLeaseIsOver(long nowNanos) {
    if (node.role() instanceof Leader leading && Moments.isDue(stepDownAt(leading), nowNanos)) {
      stepDown.stepDown(
          nowNanos, Cause.LEASE_ENDED, "no quorum has answered for the length of the lease");
    }
  }

  private long stepDownAt(Leader leading) {
    return leading.tenure().stepDownAtNanos(node.settings.leaseNanos());
  }

  /** Computes the lease from the answers of the quorum. Nothing else extends it. */
  void renewLease(long nowNanos) {
    Leader leading = leading();
    node.remain(leading.with(leading.tenure().withLease(leaseUntilNanos(leading, nowNanos))));
    noteGain(nowNanos);
  }

  private long leaseUntilNanos(Leader leading, long nowNanos) {
    if (node.isSoleVoter() && leading.change().previous().isEmpty()) {
      return leading.tenure().start().electedAtNanos() + Lease.WITHOUT_END_NANOS;
    }
    long never = nowNanos - 2 * node.settings.promiseNanos();
    long length = node.settings.leaseNanos();
    long moment = latestQuorumMoment(node.configuration(), leading.rounds(), never);
    Optional<Configuration> previous = leading.change().previous();
    return previous.isEmpty()
        ? Lease.untilNanos(moment, length)
        : Lease.untilNanosDuringChange(
            moment,
            latestQuorumMoment(previous.get(), leading.rounds(), never),
            length,
            leading.change().frozenLeaseNanos());
  }

  private long latestQuorumMoment(
      Configuration configuration, Acknowledgements rounds, long never) {
    // The leader answers its own rounds at once.
    long own = rounds.sent().getLast().sentAtNanos();
    return Quorum.latestMoment(
        configuration, node.settings.minimumQuorum(), rounds, node.self, own, never);
  }

  /**
   * Announces the leadership when it is active. Promises to others have run out, the founders
   * agree, and the lease lasts until the answers to the next heartbeats. A shorter lease would be
   * lost while they are under way.
   */
  void noteGain(long nowNanos) {
    Leader leading = leading();
    Tenure tenure = leading.tenure();
    if (tenure.stage() == Tenure.Stage.ELECTED
        && tenure.mayBecomeActive(nowNanos, untilNextAnswersNanos(tenure))
        && founders.letBegin(leading, nowNanos)) {
      node.remain(leading.with(tenure.with(Tenure.Stage.GAINED)));
      node.publishChanges();
      node.tell(new Effect.Announce(new ElectionEvent.LeadershipGained(node.term())));
    }
  }

  /**
   * A heartbeat interval, or the time that the votes took if that is longer. Voters write the
   * configuration of the first heartbeats before they answer, as they wrote their votes.
   */
  private long untilNextAnswersNanos(Tenure tenure) {
    long votesTook = tenure.votesTookNanos(node.settings.leaseNanos());
    return Math.max(node.settings.timing().heartbeatNanos(), votesTook);
  }

  // ---- timers

  void onTimer(Leader leading, long nowNanos) {
    noteGain(nowNanos);
    if (Moments.isDue(heartbeatDueNanos(leading, nowNanos), nowNanos)) {
      beat(nowNanos);
    }
  }

  /**
   * When this leader sends heartbeats itself. It sends none while the transport repeats them to all
   * peers, and fewer if the others are silent: they have given up this leader already.
   */
  private long heartbeatDueNanos(Leader leading, long nowNanos) {
    Acknowledgements rounds = leading.rounds();
    long silence = node.settings.timing().minElectionNanos();
    boolean mayBeSilent = nowNanos - leading.tenure().start().electedAtNanos() >= silence;
    boolean anySilent = false;
    List<ConfigurationMember> members = node.configuration().members();
    for (int i = 0; i < members.size(); i++) {
      String peer = members.get(i).id();
      boolean lately = rounds.hasAnsweredWithin(silence, peer, nowNanos);
      if (!peer.equals(node.self) && !(lately && isRepeatedTo(leading, peer))) {
        if (!mayBeSilent || lately) {
          return rounds.heartbeatDueNanos();
        }
        anySilent = true;
      }
    }
    if (!leaving(leading, nowNanos).isEmpty()) {
      return rounds.heartbeatDueNanos();
    }
    return anySilent
        ? rounds.heartbeatDueNanos() + silence - node.settings.timing().heartbeatNanos()
        : nowNanos + node.settings.promiseNanos();
  }

  /**
   * Whether the transport still repeats the heartbeat to a peer. Giving up the lease and changing
   * the configuration end all repetitions without an input. A leader that overlooked that would
   * fall silent, and lose its followers while its tasks still use their grace.
   */
  private boolean isRepeatedTo(Leader leading, String peer) {
    return leading.rounds().repeating().contains(peer)
        && leading.tenure().wasAnnounced()
        && leading.rounds().isHeldBy(peer, node.configuration().id());
  }

  /** Whether it is active with a lease that ends, and has no farewell to send. */
  boolean onlyBeats(Leader leading, long nowNanos) {
    return leading.tenure().wasAnnounced()
        && !node.isSoleVoter()
        && leaving(leading, nowNanos).isEmpty();
  }

  private void beat(long nowNanos) {
    if (leading().handOver().phase() != HandOverProgress.Phase.RELEASED) {
      sendHeartbeats(nowNanos);
      renewLease(nowNanos);
    }
  }

  /**
   * The transport has stopped repeating the heartbeat. The next one leaves at once, but not before
   * a part of the interval has passed since the last round.
   */
  void onHeartbeatDue(long nowNanos) {
    if (node.role() instanceof Leader leading) {
      long soonest =
          leading.rounds().sent().getLast().sentAtNanos()
              + node.settings.timing().heartbeatNanos() / SOONEST_PART;
      node.remain(leading.with(leading.rounds().dueAt(soonest)));
      onTimer((Leader) node.role(), nowNanos);
    }
  }

  long wakeAt(Leader leading, long nowNanos) {
    long wake = stepDownAt(leading);
    if (leading.handOver().phase() != HandOverProgress.Phase.RELEASED) {
      wake = Moments.earlier(wake, heartbeatDueNanos(leading, nowNanos));
    }
    if (leading.handOver().hasPatience()) {
      wake = Moments.earlier(wake, leading.handOver().patienceUntilNanos());
    }
    return leading.tenure().stage() == Tenure.Stage.ELECTED
        ? earliestGain(leading, wake, nowNanos)
        : wake;
  }

  private long earliestGain(Leader leading, long wake, long nowNanos) {
    Tenure.Start start = leading.tenure().start();
    if (!Moments.isDue(start.activeFromNanos(), nowNanos)) {
      return Moments.earlier(wake, start.activeFromNanos());
    }
    return founders.letBegin(leading, nowNanos)
        ? wake
        : Moments.earlier(wake, founders.waitUntil(start.electedAtNanos()).orElse(wake));
  }

  private Leader leading() {
    Invariants.check(
        node.role() instanceof Leader, "only a leader does this; role is %s", node.role().role());
    return (Leader) node.role();
  }
}
