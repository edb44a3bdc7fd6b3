/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionHealth.Condition;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.PeerStatus;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.runtime.PeerClient.PeerStats;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The state of this member for people: the peers that it reaches, the peers that reach it, and the
 * reason for a missing leader. It is computed when the status is read, and once a second for
 * warnings. It decides nothing.
 */
final class HealthCheck {

  private final GroupDriver driver;
  private final Member self;
  private final long patienceNanos;
  private volatile Optional<Supplier<String>> search = Optional.empty();

  private volatile long ledUntilNanos = System.nanoTime();
  private volatile boolean leads;

  // Used by the thread that looks.

  /** How often in a row no leader had been heard for long. */
  private int silentLooks;

  /** Where the others call this member, by the configuration that was looked at last. */
  private String calledAt;

  private Configuration lookedAt = Configuration.NONE;

  /** All is well so far. A silence that is shorter than the patience is nothing unusual. */
  HealthCheck(GroupDriver driver, long patienceNanos) {
    this.driver = driver;
    this.patienceNanos = patienceNanos;
    self = driver.machine.self();
    calledAt = self.address();
  }

  /** The progress of a search for founders, while this member belongs to no cluster. */
  void joinsBy(Supplier<String> founderSearch) {
    search = Optional.of(founderSearch);
  }

  /** The view has changed. By one thread at a time. */
  void noted(NodeView view) {
    boolean led = leads;
    leads = view.role() == Role.LEADER;
    if (led && !leads) {
      ledUntilNanos = System.nanoTime();
    }
  }

  // ---- warnings

  /** Once a second, by one thread. */
  void look() {
    NodeView view = driver.views.current();
    long now = System.nanoTime();
    Configuration configuration = view.cluster().configuration();
    if (!configuration.equals(lookedAt)) {
      lookedAt = configuration;
      lookAtOwnAddress(configuration);
    }
    for (PeerStats contact : driver.peers.contacts()) {
      // Of a thousand elections hardly one has more to look at.
      if (contact.missed || contact.failure.isPresent()) {
        configuration.member(contact.id()).ifPresent(member -> lookAt(member, contact, view, now));
      }
    }
    silentLooks = isSilent(now) ? silentLooks + 1 : 0;
    // Not at the first look, because a paused process could not hear anybody.
    if (silentLooks == 2) {
      driver.warn(
          "no heartbeat for %d ms: %s"
              .formatted(Duration.ofNanos(silenceNanos(now)).toMillis(), describe(view)));
    }
  }

  /** A member that listens at another address than the others call is heard, and hears nobody. */
  private void lookAtOwnAddress(Configuration configuration) {
    String address =
        configuration.member(self.id()).map(ConfigurationMember::address).orElse(self.address());
    if (!address.equals(calledAt) && !address.equals(self.address())) {
      driver.warn(OperatorMessages.otherAddress(self, configuration, address));
    }
    calledAt = address;
  }

  private void lookAt(ConfigurationMember member, PeerStats contact, NodeView view, long now) {
    long silentNanos = contact.failingForNanos();
    if (!contact.missed && silentNanos >= patienceNanos) {
      contact.missed = true;
      String moved =
          contact.callsWhileSilent()
              ? OperatorMessages.moved(
                  view.cluster().configuration(), member.id(), contact.calledFrom)
              : "";
      driver.warn(
          "no answer for %d ms: %s%s"
              .formatted(
                  Duration.ofNanos(silentNanos).toMillis(),
                  OperatorMessages.describe(peer(member, now)),
                  moved));
    } else if (contact.missed && contact.failure.isEmpty()) {
      contact.missed = false;
      driver.warn("'%s' at %s answers again".formatted(member.id(), member.address()));
    }
  }

  // ---- the status

  List<PeerStatus> peers(NodeView view) {
    long now = System.nanoTime();
    return view.cluster().configuration().members().stream()
        .filter(member -> !member.id().equals(self.id()))
        .map(member -> peer(member, now))
        .toList();
  }

  private PeerStatus peer(ConfigurationMember member, long nowNanos) {
    Member itself = Configurations.member(member);
    PeerStats contact = driver.peers.find(member.id()).orElseGet(() -> new PeerStats(itself));
    return new PeerStatus(
        itself,
        contact.sinceMet(nowNanos),
        contact.roundTrips.snapshot(nowNanos),
        OperatorMessages.trouble(member, contact));
  }

  /** How many more voters must answer before there can be a leader; 0 while one is known. */
  int missingVoters(NodeView view, List<PeerStatus> others) {
    Configuration configuration = view.cluster().configuration();
    return view.leader().isPresent() || configuration.members().isEmpty()
        ? 0
        : Math.max(0, needed(configuration) - answering(configuration, others));
  }

  private int needed(Configuration configuration) {
    return Math.max(driver.settings.minimumQuorum(), configuration.quorum());
  }

  private int answering(Configuration configuration, List<PeerStatus> others) {
    long useful = others.stream().filter(peer -> peer.member().voter() && peer.isOfUse()).count();
    boolean hasVote =
        configuration.member(self.id()).filter(own -> own.voter() && !isOtherDisk(own)).isPresent();
    return (int) useful + (hasVote ? 1 : 0);
  }

  private boolean isOtherDisk(ConfigurationMember own) {
    return own.isIdentified() && own.identity() != driver.machine.sender().identity();
  }

  private boolean isSilent(long nowNanos) {
    return !leads && silenceNanos(nowNanos) >= patienceNanos;
  }

  private long silenceNanos(long nowNanos) {
    return Math.min(nowNanos - ledUntilNanos, nowNanos - driver.metrics.heardNanos());
  }

  ElectionHealth health(NodeView view) {
    long now = System.nanoTime();
    Condition condition = condition(view, isSilent(now), now);
    return new ElectionHealth(
        condition,
        switch (condition) {
          case WELL ->
              view.leader()
                  .map(leader -> "'%s' leads term %d".formatted(leader.id(), leader.term()))
                  .orElse("it leads");
          case FAILED -> view.cluster().failure().orElse("it has failed");
          case CLOSED -> "it was closed";
          case LEADER_NOT_ACTIVE ->
              trouble(view)
                  .orElse(
                      "it was elected in term %d, and is not active, since another leader could be"
                          .formatted(view.term()));
          case NOT_STARTED, JOINING, NO_LEADER, LEADER_UNHEARD -> describe(view);
        });
  }

  /** The condition at a moment. A member is silent if it has heard no leader for long. */
  static Condition condition(NodeView view, boolean silent, long nowNanos) {
    return switch (view.role()) {
      case LEADER -> view.isActive(nowNanos) ? Condition.WELL : Condition.LEADER_NOT_ACTIVE;
      case FOLLOWER, PRE_CANDIDATE, CANDIDATE, OBSERVER -> ofOthers(view, silent);
      case CLOSED -> Condition.CLOSED;
      case FAILED -> Condition.FAILED;
    };
  }

  private static Condition ofOthers(NodeView view, boolean silent) {
    if (view.cluster().configuration().members().isEmpty()) {
      return Condition.JOINING;
    }
    if (view.leader().isEmpty()) {
      return Condition.NO_LEADER;
    }
    if (Configurations.areGathering(view.cluster().configuration())) {
      return Condition.LEADER_NOT_ACTIVE;
    }
    return silent ? Condition.LEADER_UNHEARD : Condition.WELL;
  }

  /** Why all is not well; empty if it is. */
  Optional<String> trouble(NodeView view) {
    boolean unwell =
        view.leader().isEmpty()
            || Configurations.areGathering(view.cluster().configuration())
            || (view.role() != Role.LEADER && isSilent(System.nanoTime()));
    return unwell && !PublishedView.isEnded(view) ? Optional.of(describe(view)) : Optional.empty();
  }

  /** Why no leader is known, or why the leader that is known does not reach this member. */
  String describe(NodeView view) {
    Configuration configuration = view.cluster().configuration();
    if (configuration.members().isEmpty()) {
      return search.map(Supplier::get).orElseGet(() -> OperatorMessages.joiner(self));
    }
    List<PeerStatus> others = peers(view);
    return view.leader()
            .map(leader -> withLeader(leader, configuration))
            .orElseGet(() -> noLeader(view, others))
        + OperatorMessages.otherFounders(view)
        + others.stream()
            .map(OperatorMessages::describe)
            .collect(Collectors.joining("; ", others.isEmpty() ? "" : ". ", ""))
        + configuration
            .member(self.id())
            .filter(this::isOtherDisk)
            .map(own -> OperatorMessages.OWN_DISK)
            .orElse("");
  }

  private String withLeader(Leader leader, Configuration configuration) {
    return Configurations.areGathering(configuration)
        ? "'%s' leads term %d, and is not active before all %d founders hold the list of them"
            .formatted(leader.id(), leader.term(), configuration.members().size())
        : OperatorMessages.unreached(self, leader, configuration);
  }

  private String noLeader(NodeView view, List<PeerStatus> others) {
    Configuration configuration = view.cluster().configuration();
    int missing = missingVoters(view, others);
    return "no leader is known to '%s' (%s, term %d): %d of %d voters are needed, %d answer%s"
        .formatted(
            self.id(),
            view.role(),
            view.term(),
            needed(configuration),
            configuration.voterCount(),
            answering(configuration, others),
            missing > 0 ? ", so %d more must".formatted(missing) : "");
  }
}
