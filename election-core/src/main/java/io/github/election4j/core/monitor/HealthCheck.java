/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionHealth.Condition;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.PeerStatus;
import io.github.election4j.PeerStatus.Kind;
import io.github.election4j.Role;
import io.github.election4j.core.driver.context.Eligibility;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.replicas.explain.Caution;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains the state of this member: which peers it reaches, which reach it, and why there is no
 * leader. Everything is computed when it is read. For any thread.
 */
final class HealthCheck {

  final AdvisedCommands commands;
  private final Supplier<Member> self;
  private final long identity;
  private final MachineSettings settings;
  private final Clock clock;
  private final PeerStatsTable peers;
  private final LeaderSilence leaderSilence;
  private volatile Optional<Supplier<String>> founderSearch = Optional.empty();
  private volatile Set<Eligibility.Reason> ineligible = Set.of();

  /**
   * A replica changes its identity when it starts again, so {@link #identity} says nothing of it.
   */
  volatile boolean replica;

  private volatile Supplier<List<Caution>> cautions = List::of;
  private volatile long bootstrapWaitNanos;
  private volatile Supplier<List<Optional<String>>> awaitedByHandOver = List::of;

  HealthCheck(
      Supplier<Member> self,
      long identity,
      AdvisedCommands commands,
      MachineSettings settings,
      Clock clock,
      PeerStatsTable peers,
      LeaderSilence leaderSilence) {
    this.self = self;
    this.identity = identity;
    this.settings = settings;
    this.commands = commands;
    this.clock = clock;
    this.peers = peers;
    this.leaderSilence = leaderSilence;
  }

  void setFounderSearch(Supplier<String> progress) {
    founderSearch = Optional.of(progress);
  }

  void setReplica(ReplicaCondition condition) {
    replica = true;
    setFounderSearch(condition::progress);
    cautions = condition::cautions;
    bootstrapWaitNanos = condition.bootstrapWaitNanos();
  }

  /** Zero unless this member is a replica. */
  long bootstrapWaitNanos() {
    return bootstrapWaitNanos;
  }

  void setAwaitedByHandOver(Supplier<List<Optional<String>>> runs) {
    awaitedByHandOver = runs;
  }

  /** What this leader's hand-over is waiting for; empty if no run holds it up. */
  Optional<String> handOver(NodeView view) {
    return view.role() != Role.LEADER || view.lease().held()
        ? Optional.empty()
        : Optional.of(awaitedByHandOver.get())
            .filter(runs -> !runs.isEmpty())
            .map(OperatorMessages::handOver);
  }

  List<Caution> cautions() {
    return cautions.get();
  }

  /** A replica in another application's cluster looks well in every other respect. */
  private String unlistedMember() {
    return cautions().stream()
        .filter(caution -> caution.kind() == Caution.Kind.UNLISTED_MEMBER)
        .map(caution -> ". " + withoutPeriod(caution.message()))
        .collect(Collectors.joining());
  }

  void setIneligible(Set<Eligibility.Reason> reasons) {
    ineligible = reasons;
  }

  /**
   * One sentence on what a member without heartbeats is waiting for. Empty if its search for
   * replicas or founders has logged that.
   */
  Optional<String> waitingFor(NodeView view) {
    Configuration configuration = view.cluster().configuration();
    if (progress().isPresent() && (replica || configuration.members().isEmpty())) {
      return Optional.empty();
    }
    if (configuration.members().isEmpty()) {
      return Optional.of("Waiting to be added to a cluster.");
    }
    if (view.leader().isPresent()) {
      return Optional.of(
          "Waiting for heartbeats of leader '%s'.".formatted(view.leader().get().id()));
    }
    List<PeerStatus> others = peers(view);
    List<String> absent =
        others.stream()
            .map(peer -> peer.member().id())
            .filter(id -> peers.find(id).flatMap(PeerStats::failure).isPresent())
            .toList();
    if (missingVoters(view, others) > 0 && !absent.isEmpty()) {
      return Optional.of(
          OperatorMessages.waitingFor(
                  absent,
                  configuration.members().size(),
                  others.stream()
                      .anyMatch(peer ->
                          absent.contains(peer.member().id()) && peer.sinceContact().isPresent()))
              + others.stream()
                  .filter(peer -> absent.contains(peer.member().id()))
                  .filter(
                      peer -> peer.trouble().filter(why -> why.kind() != Kind.REFUSED).isPresent())
                  .map(peer -> " " + OperatorMessages.describe(peer))
                  .collect(Collectors.joining()));
    }
    return Optional.of(
        ineligible.contains(Eligibility.Reason.APPLICATION)
            ? "Waiting until a member is ready to lead."
            : "Waiting for the election of a leader.");
  }

  private Optional<String> notEligible() {
    return Optional.of(ineligible)
        .filter(reasons -> !reasons.isEmpty())
        .map(OperatorMessages::notEligible);
  }

  List<PeerStatus> peers(NodeView view) {
    long now = clock.nanoTime();
    return view.cluster().configuration().members().stream()
        .filter(member -> !member.id().equals(self.get().id()))
        .map(member -> peer(member, now))
        .toList();
  }

  PeerStatus peer(ConfigurationMember member, long nowNanos) {
    PeerStats stats = peers.find(member.id()).orElseGet(() -> new PeerStats(member.id()));
    return new PeerStatus(
        Configurations.member(member),
        stats.sinceContact(nowNanos),
        stats.roundTrip(nowNanos),
        PeerTroubles.of(commands, self.get(), member, stats)
            .map(trouble -> replica ? PeerTroubles.ofReplica(trouble) : trouble));
  }

  /** How many more voters must answer before there can be a leader; 0 while one is known. */
  int missingVoters(NodeView view, List<PeerStatus> others) {
    Configuration configuration = view.cluster().configuration();
    return view.leader().isPresent() || configuration.members().isEmpty()
        ? 0
        : Math.max(0, settings.votersNeeded(configuration) - answering(configuration, others));
  }

  private int answering(Configuration configuration, List<PeerStatus> others) {
    long useful = others.stream().filter(peer -> peer.member().voter() && peer.isOfUse()).count();
    boolean hasVote =
        configuration
            .member(self.get().id())
            .filter(own -> own.voter() && !isOtherDisk(own))
            .isPresent();
    return (int) useful + (hasVote ? 1 : 0);
  }

  private boolean isOtherDisk(ConfigurationMember own) {
    return !replica && own.isIdentified() && own.identity() != identity;
  }

  ElectionHealth health(NodeView view) {
    long now = clock.nanoTime();
    Condition condition = condition(view, leaderSilence.isLongSilent(now), now);
    if (condition == Condition.WELL && hasLostVote(view)) {
      return new ElectionHealth(Condition.JOINING, leads(view) + "." + ownDisk(view));
    }
    if (condition == Condition.WELL && awaitsConfiguration(view)) {
      return new ElectionHealth(
          Condition.JOINING, leads(view) + ", but has not sent its configuration yet");
    }
    if (condition == Condition.WELL && isOutsideConfiguration(view)) {
      return new ElectionHealth(Condition.JOINING, describe(view));
    }
    return new ElectionHealth(
        condition,
        switch (condition) {
          case WELL -> leads(view) + unlistedMember() + notEligible().map(". "::concat).orElse("");
          case FAILED -> view.cluster().failure().orElse("it has failed");
          case CLOSED -> "it was closed";
          case LEADER_NOT_ACTIVE -> trouble(view).orElseGet(() -> whyNotActive(view));
          case NOT_STARTED, JOINING, NO_LEADER, LEADER_UNHEARD -> describe(view);
        });
  }

  private String whyNotActive(NodeView view) {
    return replica && !ineligible.isEmpty()
        ? "it leads term %d only to change the members. %s"
            .formatted(view.term(), OperatorMessages.notEligible(ineligible))
        : "it was elected in term %d, and is not active yet, because the previous leader's lease may still be valid"
            .formatted(view.term());
  }

  /** The machine makes a voter an observer if it runs with another state directory. */
  boolean hasLostVote(NodeView view) {
    return !replica
        && view.role() == Role.OBSERVER
        && view.cluster().configuration().isVoter(self.get().id());
  }

  /**
   * A voter with a new disk follows for one heartbeat before the leader sends the configuration
   * from which it learns that it has no vote. A probe in between must not find it ready.
   */
  private static boolean awaitsConfiguration(NodeView view) {
    return view.role() == Role.FOLLOWER
        && view.cluster().configuration().id().equals(ConfigurationId.FIRST);
  }

  /**
   * A leader keeps calling the address of a removed member for two election timeouts. A process
   * that joins there meanwhile follows that leader, although nobody has added it.
   */
  private boolean isOutsideConfiguration(NodeView view) {
    Configuration configuration = view.cluster().configuration();
    return !replica && !configuration.members().isEmpty() && !configuration.names(self.get().id());
  }

  private static String leads(NodeView view) {
    return view.leader()
        .map(leader -> "'%s' leads term %d".formatted(leader.id(), leader.term()))
        .orElse("it leads");
  }

  private static String withoutPeriod(String text) {
    return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
  }

  /** {@code silent} says whether this member has heard no leader for long. */
  static Condition condition(NodeView view, boolean silent, long nowNanos) {
    return switch (view.role()) {
      case LEADER -> view.isActive(nowNanos) ? Condition.WELL : Condition.LEADER_NOT_ACTIVE;
      case FOLLOWER, PRE_CANDIDATE, CANDIDATE, OBSERVER -> conditionOfNonLeader(view, silent);
      case CLOSED -> Condition.CLOSED;
      case FAILED -> Condition.FAILED;
    };
  }

  private static Condition conditionOfNonLeader(NodeView view, boolean silent) {
    if (view.cluster().configuration().members().isEmpty()) {
      return Condition.JOINING;
    }
    if (view.leader().isEmpty()) {
      return Condition.NO_LEADER;
    }
    if (Configurations.isDiscoveryInProgress(view.cluster().configuration())) {
      // The leader may be active already, because the end of the bootstrap reaches followers later.
      return Condition.JOINING;
    }
    return silent ? Condition.LEADER_UNHEARD : Condition.WELL;
  }

  /** Why this member has no active leader that reaches it; empty if it has one, or has ended. */
  Optional<String> trouble(NodeView view) {
    // The first leader is already active when it writes the configuration that ends the bootstrap.
    boolean troubled =
        view.leader().isEmpty()
            || isOutsideConfiguration(view)
            || (Configurations.isDiscoveryInProgress(view.cluster().configuration())
                && !view.isActive(clock.nanoTime()))
            || (view.role() != Role.LEADER && leaderSilence.isLongSilent(clock.nanoTime()));
    return troubled && !view.isEnded() ? Optional.of(describe(view)) : handOver(view);
  }

  /** Why no leader is known, or why the leader that is known does not reach this member. */
  String describe(NodeView view) {
    return describe(view, "");
  }

  /** The warning after {@code silenceNanos} without a heartbeat. */
  String describeSilence(NodeView view, long silenceNanos) {
    return describe(view, " for " + OperatorMessages.duration(silenceNanos));
  }

  private String describe(NodeView view, String forHowLong) {
    Configuration configuration = view.cluster().configuration();
    if (configuration.members().isEmpty()) {
      return (forHowLong.isEmpty() ? "" : "No leader" + forHowLong + ". ")
          + progress()
              .orElseGet(() ->
                  replica
                      ? "This replica has not joined a cluster."
                      : OperatorMessages.joiner(commands, self.get()));
    }
    if (view.leader().isPresent() && isOutsideConfiguration(view)) {
      return OperatorMessages.outsideConfiguration(commands, self.get(), view.leader().get());
    }
    List<PeerStatus> others = peers(view);
    if (view.leader().isPresent()) {
      return (forHowLong.isEmpty() ? "" : "No heartbeat" + forHowLong + ". ")
          + withLeader(view.leader().get(), configuration)
          + causes(view, others.stream().filter(peer -> peer.trouble().isPresent()));
    }
    List<PeerStatus> unheard = others.stream().filter(this::isUnheardSinceLeader).toList();
    return "No leader%s: %d of %d voters reachable, %d needed."
            .formatted(
                forHowLong,
                answering(configuration, others) - unheard.size(),
                configuration.voterCount(),
                settings.votersNeeded(configuration))
        + notEligible().map(" "::concat).orElse("")
        + (reachesOnlyWitnesses(configuration, others) ? " " + OperatorMessages.ONLY_WITNESSES : "")
        + causes(
            view,
            others.stream().filter(peer -> !peer.isOfUse() && (!replica || peer.member().voter())))
        + unheard.stream()
            .map(peer -> " " + OperatorMessages.unheard(peer))
            .collect(Collectors.joining())
        + (awaitsFounders(view, others) ? " " + OperatorMessages.AWAITS_FOUNDERS : "")
        + progress().filter(text -> replica).map(" "::concat).orElse("");
  }

  /** Whether enough voters answer for an election, but all of them have priority 0. */
  private boolean reachesOnlyWitnesses(Configuration configuration, List<PeerStatus> others) {
    return answering(configuration, others) >= settings.votersNeeded(configuration)
        && configuration.member(self.get().id()).filter(ConfigurationMember::mayLead).isEmpty()
        && others.stream()
            .filter(PeerStatus::isOfUse)
            .noneMatch(peer -> peer.member().voter() && peer.member().priority() > 0);
  }

  private boolean awaitsFounders(NodeView view, List<PeerStatus> others) {
    Configuration list = view.cluster().configuration();
    return view.leader().isEmpty() && settings.lacksFounders(list, answering(list, others));
  }

  /** A voter that has frozen shows no trouble until a call to it has timed out. */
  private boolean isUnheardSinceLeader(PeerStatus peer) {
    long silenceNanos = leaderSilence.silenceNanos(clock.nanoTime());
    return peer.member().voter()
        && peer.isOfUse()
        && !leaderSilence.awaitsFirstLeader()
        && peer.sinceContact().filter(time -> time.toNanos() > silenceNanos).isPresent();
  }

  private Optional<String> progress() {
    return founderSearch.map(Supplier::get).filter(text -> !text.isEmpty());
  }

  /** One sentence for each cause, each after a blank. */
  private String causes(NodeView view, Stream<PeerStatus> troubled) {
    return OperatorMessages.otherFounders(view)
        + troubled.map(peer -> " " + OperatorMessages.describe(peer)).collect(Collectors.joining())
        + ownDisk(view);
  }

  /**
   * Returns advice with a leading space if this member has the wrong state directory, or else an
   * empty string.
   */
  private String ownDisk(NodeView view) {
    Optional<ConfigurationMember> own = view.cluster().configuration().member(self.get().id());
    return own.filter(this::isOtherDisk)
        .map(stored -> " " + OperatorMessages.ownDisk(commands, Configurations.member(stored)))
        .orElse("");
  }

  private String withLeader(Leader leader, Configuration configuration) {
    return Configurations.isDiscoveryInProgress(configuration)
        ? "'%s' leads term %d. This member waits for the end of the bootstrap, for which all %d initial members must store the member list."
            .formatted(leader.id(), leader.term(), configuration.members().size())
        : OperatorMessages.unreached(self.get(), leader, configuration);
  }
}
